// SPDX-License-Identifier: Apache-2.0
import type {BackupTexts} from "../en/backups";
import {formatNumber} from "../format";

const TELL_OPERATOR = "Sagen Sie es der Person, die diesen Server betreibt.";
const ASK_OPERATOR = `Laden Sie jetzt eine herunter. ${TELL_OPERATOR}`;

const texts: BackupTexts = {
  backups: {
    title: "Sicherungen",
    last: (time) => `Letzte Sicherung außerhalb dieses Servers: ${time}.`,
    none: "Noch hat keine Sicherung diesen Server verlassen.",
    about:
      "Eine heruntergeladene Sicherung enthält alle Daten und Schlüssel dieses Servers. Nur " +
      "sein Wiederherstellungsblatt öffnet die Datei.",
    alone: (count) =>
      `${formatNumber(count)} ${count === 1 ? "privater Wert hat" : "private Werte haben"} keine zweite Kopie.`,
    sinceBackup: (time) => `Die letzte Sicherung (${time}) enthält nur die früheren.`,
    aloneAdvice:
      "Fällt die Festplatte dieses Servers aus, gehen private Werte verloren. " +
      "Legen Sie eine Sicherung an.",
    problems: {
      missing: [
        "Dieser Server hat keine Sicherung.",
        "Fällt seine Festplatte aus, geht alles verloren, was nur er hat.",
      ],
      old: ["Die letzte Sicherung ist alt.", ASK_OPERATOR],
      new_sheet: [
        "Das neue Wiederherstellungsblatt öffnet die letzte Sicherung nicht.",
        "Behalten Sie das alte Wiederherstellungsblatt. Laden Sie eine neue Sicherung herunter.",
      ],
      no_key: [
        "Dieser Server kann keine Sicherungen erstellen.",
        "Die Person, die ihn betreibt, muss einmal den Code des Wiederherstellungsblatts eingeben.",
      ],
      failed: ["Die tägliche Sicherung ist fehlgeschlagen.", ASK_OPERATOR],
      damaged: ["Der letzten Sicherung fehlen beschädigte Dateien.", TELL_OPERATOR],
      corrupt: ["Die gespeicherten Sicherungen sind beschädigt.", ASK_OPERATOR],
      behind: ["Die neuesten Änderungen fehlen in den Sicherungen.", ASK_OPERATOR],
      not_sending: [
        "Es wird nichts an die Sicherungen gesendet.",
        "Bitten Sie die Person, die diesen Server betreibt, „jotchain backups run“ auszuführen.",
      ],
      shared: ["Eine Kopie dieses Servers schreibt in dieselben Sicherungen.", TELL_OPERATOR],
    },
    download: "Sicherung herunterladen",
    downloading: "Wird heruntergeladen …",
    saved: "Die Sicherung ist vollständig.",
    keep:
      "Bewahren Sie die Datei getrennt vom Wiederherstellungsblatt auf. Löschen Sie ältere Sicherungen, " +
      "denn sie enthalten gelöschte Werte.",
    lacksFiles: "Ihr fehlen Dateien, die auf dem Server beschädigt sind. Behalten Sie die älteren.",
    failed: "Es wurde keine Sicherung gespeichert.",
    incomplete: "Die Übertragung wurde unterbrochen. Versuchen Sie es noch einmal.",
    forbidden:
      "Das können nur Admins und die Leitung der Organisation dieses Servers, wenn sie " +
      "mit ihrem eigenen Wallet angemeldet sind.",
    help: "So funktionieren Sicherungen",
  },
};

export default texts;
