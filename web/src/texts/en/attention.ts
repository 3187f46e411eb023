// SPDX-License-Identifier: Apache-2.0
// English texts of Needs attention.  A visitor does not load them.
import en from "../en";

const texts = {
  attention: {
    waiting: (count: number, written: string): string =>
      `${written} ${count === 1 ? "record is" : "records are"} waiting.`,
    refused: (count: number): string =>
      `${count} of your changes ${count === 1 ? "was" : "were"} not saved`,
    otherResults: (count: number): string =>
      `${count} of your changes ${count === 1 ? "was" : "were"} saved differently`,
    approvals: (count: number): string =>
      `${count} ${count === 1 ? "proposal is" : "proposals are"} waiting for you`,
    proposedBy: (names: string): string => `Proposed by ${names}.`,
    unconfirmed: "The admins have appointed a manager for your organisation",
    needsAnswer: "A manager must confirm or reject this within 7 days.",
    appointee: (id: string): string => `The admins have appointed you as a manager of ${id}`,
  },
};
Object.assign(en, texts);

export type AttentionTexts = typeof texts;
