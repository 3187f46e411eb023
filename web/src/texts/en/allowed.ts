// SPDX-License-Identifier: Apache-2.0
// English texts for people with partial rights.  The first page does not load them.
import en from "../en";

const texts = {
  allowed: {
    toRead: (admins: string): string => `To read them, ask an admin: ${admins}.`,
    nodeLacks:
      "This server may not read them, or has not caught up yet. Under “People and roles”, an admin can let it read them.",
    hiddenTitle: (collection: string): string =>
      `${collection}: private values are hidden from you.`,
    onlyStaff: "Only the staff of the organisations that they are for can read them.",
    askManager: (managers: string): string =>
      `A manager of your organisation can allow it: ${managers}.`,
    notAccepted: "Your organisation has not accepted the reading rights of this version yet.",
    recordClosed: "Your roles do not open this record.",
    addedOutside: (key: string, others: number): string =>
      others === 0
        ? `${key} is saved, but your roles do not open it.`
        : `${key} and ${others} more are saved, but your roles do not open them.`,
    askToCorrect:
      "Your list leaves out such records. If a value is wrong, ask someone who sees all records.",
    replacesHidden: "The present value is hidden from you, and an entry replaces it.",
    closedReason: "The reason is private. Your roles do not open reasons, not even your own.",

    needsRole: (task: string, roles: string): string => `${task} needs the role ${roles}.`,
    askAdmin: (admins: string): string => `An admin can give it to you: ${admins}.`,
    using: (label: string): string => `“${label}”`,
    changing: (label: string): string => `Changing ${label}`,
    stepping: (label: string, from: string, to: string): string =>
      `Changing ${label} from “${from}” to “${to}”`,
    otherState: "Any other state",
    restoring: "Adding a deleted record again",
    nobodyChanges: (label: string): string => `No role may change ${label}.`,
    nobodyRestores: "No role may add this deleted record again.",

    setTo: (state: string): string => `Set to “${state}”`,
    onlyBySteps: (label: string): string => `${label} changes only by its steps.`,
    seeSteps: "Open the record to see them.",
    noOwnSteps: "Your roles have none.",
    allowAnyState: "The tick “Imports and restores” on the page Rights allows other states.",
    noStep: (label: string, from: string, to: string): string =>
      `${label} has no step from “${from}” to “${to}”.`,
    firstState: (label: string, state: string): string =>
      `A new record begins with ${label} “${state}”.`,
    stepEffect: (label: string, state: string): string => `${label} becomes “${state}”.`,
    leftOut: (count: number): string =>
      count === 1
        ? "The step does not fit 1 selected record, which stays as it is."
        : `The step does not fit ${count} selected records, which stay as they are.`,
  },
};
Object.assign(en, texts);

export type AllowedTexts = typeof texts;
