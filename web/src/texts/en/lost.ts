// SPDX-License-Identifier: Apache-2.0
// English texts about changes that were lost.
import en from "../en";

const texts = {
  lost: {
    advice: "Check the record, and enter the change again if it is still needed.",
    causes: {
      seq_gap: "It followed an earlier change of yours that was lost.",
      seq_used: "At the same time, your wallet made another change on another node.",
      token_expired: "It has waited too long for the other nodes.",
    } as Record<string, string | undefined>,
  },
};
Object.assign(en, texts);

export type LostTexts = typeof texts;
