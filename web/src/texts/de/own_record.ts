// SPDX-License-Identifier: Apache-2.0
import type {OwnRecordTexts} from "../en/own_record";

const texts: OwnRecordTexts = {
  ownRecord: {
    yours: "Ihr Eintrag",
    certificates: "Zertifikate",
    isNew: "Neu",
    markSeen: "Als gesehen markieren",
    moreInRecord: (count) => `In Ihrem Eintrag ${count === 1 ? "steht" : "stehen"} noch ${count}.`,
    invite: "Einladen",
    invitation: "Einladung",
    send:
      "Senden Sie der Person diesen Link. Er gibt kein Recht. Sie erstellt ein Wallet und " +
      "erhält einen Code.",
    youCompare: "Ihre Anfrage erscheint dann hier, und Sie vergleichen den Code.",
    othersCompare: "Diesen nennt sie einem Admin oder der Leitung, um aufgenommen zu werden.",
    hasWallet: "Das Wallet dieser Person steht im Eintrag.",
    longKey: "Der Schlüssel dieses Eintrags hat mehr als 64 Zeichen und kann kein Wallet benennen.",
    named: (key) => `Ihr Wallet erhält den Namen „${key}“.`,
    whyNamed:
      "Der Name eines Wallets ist nicht privat. Darum ist er der Schlüssel Ihres " + "Eintrags.",
    legend: "Eigener Eintrag",
    opens: "Das Wallet wird hier eingetragen. Prüfen Sie, dass es dieser Person gehört.",
    replaces: (name) =>
      `Dieser Eintrag hat das Wallet ${name}, das ihn verlieren würde. Fehlt der Person nur der Schlüssel, wählen Sie bei diesem Wallet „Verlorenen Schlüssel ersetzen“.`,
    entering: "Das Eintragen des Wallets",
    changed: "Der Eintrag wurde inzwischen geändert. Öffnen Sie diesen Dialog erneut.",
    reason: "Das Wallet der Person wurde bestätigt.",
  },
};

export default texts;
