// SPDX-License-Identifier: Apache-2.0
// English texts about changes that were lost.
import en from "../en";

const texts = {
  lost: {
    notSaved: "Not saved",
    saveAgain: "Save again",
    discard: "Discard",
    inOrder:
      "Begin with the first change that is not saved. The changes that only follow it are saved with it.",
    needsCheck:
      "An earlier change has had another result, so this one may now concern a colleague’s record. Check that first.",
    otherResult: "Saved differently",
    otherKey: (now: string, before: string): string => `It is now ${now}, and no longer ${before}.`,
    otherValue: (key: string, column: string, now: string, before: string): string =>
      `In ${key}, ${column} is now ${now}, and no longer ${before}.`,
    alsoChanged: (key: string): string => `It has also changed ${key}.`,
    notChanged: (key: string): string => `It no longer changes ${key}.`,
    noted: "Understood",
    causes: {
      seq_gap: "It followed an earlier change of yours that was not saved.",
      seq_used: "At the same time, your wallet made another change on another node.",
      token_expired: "It has waited too long for the other nodes.",
    } as Record<string, string | undefined>,
  },
};
Object.assign(en, texts);

export type LostTexts = typeof texts;
