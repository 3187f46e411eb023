// SPDX-License-Identifier: Apache-2.0
import type {LostTexts} from "../en/lost";

const texts: LostTexts = {
  lost: {
    advice: "Prüfen Sie den Eintrag, und geben Sie die Änderung bei Bedarf erneut ein.",
    causes: {
      seq_gap: "Sie folgte auf eine frühere Änderung von Ihnen, die verloren ging.",
      seq_used: "Zur selben Zeit hat Ihr Wallet auf einem anderen Knoten etwas anderes geändert.",
      token_expired: "Sie hat zu lange auf die anderen Knoten gewartet.",
    },
  },
};
export default texts;
