// SPDX-License-Identifier: Apache-2.0
import type {LostTexts} from "../en/lost";

const texts: LostTexts = {
  lost: {
    notSaved: "Nicht gespeichert",
    saveAgain: "Erneut speichern",
    discard: "Verwerfen",
    inOrder:
      "Beginnen Sie mit der ersten nicht gespeicherten Änderung. Was ihr nur folgt, wird mit ihr gespeichert.",
    needsCheck:
      "Eine frühere Änderung hatte ein anderes Ergebnis. Diese kann jetzt einen fremden Eintrag betreffen. Prüfen Sie das zuerst.",
    otherResult: "Anders gespeichert",
    otherKey: (now, before) => `Es ist jetzt ${now} und nicht mehr ${before}.`,
    otherValue: (key, column, now, before) =>
      `In ${key} ist ${column} jetzt ${now} und nicht mehr ${before}.`,
    alsoChanged: (key) => `Sie hat auch ${key} geändert.`,
    notChanged: (key) => `Sie ändert ${key} nicht mehr.`,
    noted: "Verstanden",
    causes: {
      seq_gap: "Sie folgte auf eine frühere Änderung von Ihnen, die nicht gespeichert wurde.",
      seq_used: "Zur selben Zeit hat Ihr Wallet auf einem anderen Knoten etwas anderes geändert.",
      token_expired: "Sie hat zu lange auf die anderen Knoten gewartet.",
    },
  },
};
export default texts;
