// SPDX-License-Identifier: Apache-2.0
import type {AttentionTexts} from "../en/attention";

const texts: AttentionTexts = {
  attention: {
    waiting: (count, written) =>
      `${written} ${count === 1 ? "Eintrag wartet" : "Einträge warten"}.`,
    refused: (count) =>
      `${count} Ihrer Änderungen ${count === 1 ? "wurde" : "wurden"} nicht gespeichert`,
    otherResults: (count) =>
      `${count} Ihrer Änderungen ${count === 1 ? "wurde" : "wurden"} anders gespeichert`,
    approvals: (count) =>
      `${count} ${count === 1 ? "Vorschlag wartet" : "Vorschläge warten"} auf Sie`,
    proposedBy: (names) => `Vorgeschlagen von ${names}.`,
    unconfirmed: "Die Admins haben für Ihre Organisation eine Leitung eingesetzt",
    needsAnswer: "Die bisherige Leitung muss das binnen 7 Tagen bestätigen oder ablehnen.",
    appointee: (id) => `Die Admins haben Sie als Leitung von ${id} eingesetzt`,
  },
};

export default texts;
