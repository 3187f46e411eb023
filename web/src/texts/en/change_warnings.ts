// SPDX-License-Identifier: Apache-2.0
// English texts that warn an admin before an approval.
import en from "../en";

const texts = {
  changeWarnings: {
    lower_finality_timeout: () => [
      "Approve this only if a witness is permanently lost.",
      "If it still runs in a part of the network that is cut off, both parts can make " +
        "different blocks final. Proofs of later records will also need a new pin.",
    ],
    protocol_version: () => [
      "This changes the version of the protocol.",
      "The network cannot go back. Nodes with an older program stop until they are upgraded.",
    ],
    older_programs: (names) => [
      `These still run an older program: ${names}.`,
      "They would stop. Their nodes should be upgraded before you approve.",
    ],
    unseen_programs: (names) => [
      `This node cannot see which program these run: ${names}.`,
      "It does not reach them. Ask their operators.",
    ],
    too_few_programs: () => [
      "Without them, nothing becomes final after the switch.",
      "That needs a miner and two thirds of the witnesses.",
    ],
    miner_spacing: () => [
      "Changes will not become final faster.",
      "With three or more miners, that needs the parameter miner_spacing to be 1.",
    ],
    checkpoint_interval: () => [
      "The interval between checkpoints stays.",
      "It cannot change, so a change needs more blocks than in a new network.",
    ],
    trails: () => [
      "The audit trail begins with the switch.",
      "It begins with all existing records. Audit statements show only the changes from then on.",
    ],
    ended_approval: (name) => [
      `The approval of ${name} no longer counts.`,
      "The key of this wallet was replaced. This admin can approve again.",
    ],
    unsupported_protocol: () => [
      "This node does not support that version of the protocol.",
      "It would stop. First install a newer version of jotchain on its machine.",
    ],
    replaced_key: (name) => [
      `The key of ${name} was replaced after it approved this.`,
      "That approval still counts, although a thief may have signed it. Ask before you approve.",
    ],
    possibly_replaced_key: (name) => [
      `An old key of ${name} may have approved this.`,
      "This node cannot tell yet. A thief may have had that key, so ask before you approve.",
    ],
    proposer_alone: (name, day) => [
      `${name} can apply this alone from ${day} on.`,
      "Another admin prevents that by saving anything before that day.",
    ],
  } as Record<string, (name: string, day: string) => string[]>,
};
Object.assign(en, texts);

export type ChangeWarningTexts = typeof texts;
