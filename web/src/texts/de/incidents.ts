// SPDX-License-Identifier: Apache-2.0
import type {IncidentTexts} from "../en/incidents";

const texts: IncidentTexts = {
  incidents: {
    title: "Störungen",
    about: "Tragen Sie jeden Ausfall und die Maßnahmen ein. Prüfnachweise zeigen sie.",
    addFailure: "Ausfall eintragen",
    addContract: "Verzeichnis der Störungen anlegen",
    needsApproval:
      "Zuerst müssen die anderen Admins dem Verzeichnis zustimmen. Versuchen Sie es dann erneut.",
    afterRestore: "Nach der Wiederherstellung",
    doubt: (from, to) => `Änderungen von ${from} bis ${to} können verloren sein.`,
    advice: "Fragen Sie nach, was in dieser Zeit getan wurde, und gehen Sie diese Liste durch.",
    numbers: (list) => `Laufende Nummern in „${list}“`,
    skipAdvice:
      "Setzen Sie nach der höchsten ausgegebenen Nummer fort, damit keine doppelt vorkommt.",
    needsVersion:
      "Speichern Sie eine neue Version des Registers, um ausgegebene Nummern zu überspringen.",
    needsRole: "Eine berechtigte Person muss die ausgegebenen Nummern überspringen.",
    continueAdvice: (next) =>
      `Die nächste wäre ${next}. Wurde sie schon ausgegeben, erfassen Sie zuerst den Eintrag mit der höchsten ausgegebenen Nummer oder einen neuen mit einer höheren.`,
    needsWriter:
      "Eine berechtigte Person muss zuerst den Eintrag mit der höchsten ausgegebenen Nummer erfassen.",
    skip: "Nummern überspringen",
    newVersion: "Neue Version",
    checks: {
      wallets: [
        "Gesperrte Wallets",
        "Sperren Sie sie erneut, und wiederholen Sie Änderungen von Rollen und Schlüsseln.",
      ],
      certificates: [
        "Zertifikate",
        "Führen Sie „jotchain site“ aus. Der Befehl behält und nennt die verlorenen.",
      ],
      withdrawals: ["Rücknahmen", "Nehmen Sie Zertifikate und Abzeichnungen erneut zurück."],
      erasures: ["Löschungen", "Gelöschte Werte sind wieder da. Löschen Sie sie erneut."],
      records: ["Einträge", "Geben Sie verlorene Einträge und Korrekturen erneut ein."],
    },
    entry: "Eintrag der Störung",
    entryAdvice:
      "Diese Liste bleibt, bis ein Admin den Eintrag signiert. Prüfnachweise zeigen ihn.",
    addRestore: "Wiederherstellung eintragen",
  },
};

export default texts;
