// SPDX-License-Identifier: Apache-2.0
import type {GuideTexts} from "../en/guide";

const texts: GuideTexts = {
  guide: {
    introduction: "Jede Änderung zeigt, von wem sie stammt.",
    tasks: {
      signOn: [
        "Anmelden",
        "Wählen Sie den ersten Knopf, und nutzen Sie Ihr gewohntes Konto.",
        "Sie bleiben nach dem Neuladen und in allen Tabs angemeldet.",
        "Melden Sie sich unter Einstellungen ab. Den Browser zu schließen genügt nicht.",
      ],
      signIn: [
        "Anmelden",
        "Wählen Sie Ihre Wallet-Datei und geben Sie die Passphrase ein.",
        "Geben Sie beides nie weiter. Damit wird in Ihrem Namen signiert.",
        "Mit einem Passkey genügt auf diesem Computer eine Berührung. Behalten Sie die Datei.",
        "Melden Sie sich unter Einstellungen ab, wenn Sie gehen.",
      ],
      add: [
        "Eintrag anlegen",
        "Öffnen Sie die Tabelle im Menü und wählen Sie dort Anlegen.",
        "Füllen Sie das Formular aus. Andere Einträge finden Sie über einen Teil ihres Namens.",
        "Speichern Sie.",
      ],
      cells: [
        "In der Tabelle arbeiten",
        "Gehen Sie zu einer Zelle, und tippen Sie. Beim Verlassen der Zeile wird sie gespeichert.",
        "Zeilen, die einen Grund brauchen, warten. Strg+Eingabe speichert alle mit einem Grund.",
        "Die letzte Zeile legt einen Eintrag an. Die Leertaste öffnet einen Eintrag.",
        "Strg+Z macht eine Änderung rückgängig. Der Verlauf zeigt beides.",
      ],
      filter: [
        "Einträge finden",
        "Öffnen Sie die Tabelle oder eine Ansicht darunter im Menü.",
        "Wählen Sie Filter, Spalte und Bedingung. Überschriften sortieren, ihr Pfeil blendet aus.",
        "Spalten und Gruppieren ordnen die Tabelle. Als Ansicht gespeichert, steht sie im Menü.",
        "In einer gruppierten Tabelle zeigt Diagramm die Summen als Balken oder Linie.",
      ],
      several: [
        "Mehrere Einträge ändern",
        "Kreuzen Sie Zeilen an, oder oben alle Treffer.",
        "Wählen Sie in der Leiste eine Aktion und bestätigen Sie.",
        "Wird ein Eintrag abgelehnt, sehen Sie den Grund. Für die anderen wird die Aktion ausgeführt.",
      ],
      design: [
        "Register anlegen oder ändern",
        "Wählen Sie Neues Register und dann eine Datei. Ihre Tabellen können auch ein Register ergänzen.",
        "Prüfen Sie die Tabellen, beantworten Sie Fragen, und bestätigen Sie, was nicht privat ist. Alles Weitere steht unter Anpassen.",
        "Ansichten, Prüfungen und weitere Tabellen finden Sie unter Mehr und Register ändern.",
      ],
      columns: [
        "Spalte ergänzen oder ändern",
        "Wählen Sie den Pfeil in ihrer Überschrift oder + hinter der letzten.",
        "Eine Spalte vom Typ Formel rechnet, etwa Betrag - SUMME(Zahlungen.Betrag).",
        "Lesen Sie, was sich ändert, und übernehmen Sie es.",
      ],
      correct: [
        "Eintrag korrigieren",
        "Drücken Sie / und tippen Sie einen Namen oder eine ID.",
        "Öffnen Sie den Eintrag und wählen Sie Korrigieren.",
        "Speichern Sie. Der Verlauf zeigt Ihre Änderung.",
      ],
      signOff: [
        "Einen Eintrag abzeichnen",
        "Öffnen Sie den Eintrag, und wählen Sie „Abzeichnen“.",
        "Prüfen Sie die Werte, und bestätigen Sie mit Passphrase, Passkey oder Konto.",
        "Wählen Sie nach einem Irrtum „Abzeichnung zurücknehmen“, und nennen Sie den Grund.",
      ],
      import: [
        "Tabelle importieren",
        "Wählen Sie Ihre Datei: .xlsx, .ods oder CSV.",
        "Ordnen Sie die Spalten zu und korrigieren Sie die markierten Zeilen.",
        "Bestätigen Sie. Importieren Sie nach einem Abbruch dieselbe Datei erneut.",
      ],
      request: [
        "Auskunft erteilen",
        "Öffnen Sie den Eintrag und wählen Sie unter Mehr Alle Daten.",
        "Exportieren Sie die Daten, oder löschen Sie die privaten Werte.",
        "Was nicht privat ist, bleibt dauerhaft. Tragen Sie dort deshalb nie Namen ein.",
      ],
    },
    saving: "Speichern",
    saved:
      "Eine Änderung ist normalerweise sofort gespeichert. Alle Büros haben sie dann, und " +
      "sie bleibt. Ein Eintrag ohne Kennzeichen ist gespeichert.",
    badges: "Wenn Sie ein anderes Kennzeichen sehen",
    states: {
      waiting: "Die Änderung ist unterwegs. Lassen Sie diesen Tab offen.",
      saved: "Die Änderung ist eingetragen, Sie können weiterarbeiten. Die Bestätigung steht aus.",
      alone: "Es gibt noch keine Kopie. Der Server muss weiterlaufen.",
      refused: "Nichts wurde geändert. Die Seite Ihre Änderungen nennt den Grund.",
    },
    trouble: "Wenn etwas nicht klappt",
    answers: [
      ["Der Server antwortet nicht.", "Lassen Sie den Tab offen. Er sendet Ihre Änderung später."],
      ["Jemand hat dasselbe geändert.", "Sie sehen beide Änderungen und wählen, welche gilt."],
      [
        "Namen oder Schaltflächen fehlen.",
        "Melden Sie sich unter der Adresse Ihrer Stelle an, oder bitten Sie um eine Rolle.",
      ],
      [
        "Wallet oder Passphrase ist verloren.",
        "Sagen Sie es sofort einem Admin, der Ihren Schlüssel ersetzen kann. In einer " +
          "Organisation nimmt Ihre Leitung stattdessen ein neues Wallet auf.",
      ],
    ],
  },
};
export default texts;
