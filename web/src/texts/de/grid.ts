// SPDX-License-Identifier: Apache-2.0
import type {GridTexts} from "../en/grid";

const texts: GridTexts = {
  grid: {
    clearFilters: "Suche und Filter leeren",
    newRow: "Neuer Eintrag",
    newRowHint: "Tippen Sie hier, um einen Eintrag anzulegen.",
    saveRow: "Zeile speichern",
    discard: "Verwerfen",
    show: "Zeigen",
    useFromProgram: "Aus einem Programm nutzen",
    publish: "Veröffentlichen",
    outsideForm: "Formular für Außenstehende",
    unsaved: (count) => `${count} ${count === 1 ? "Zeile ist" : "Zeilen sind"} nicht gespeichert.`,
    held: {
      title: (count) => `${count} Zeilen speichern`,
      reason: {
        action: "Grund angeben…",
        advice: "Machen Sie weiter, oder geben Sie mit Strg+Eingabe einen Grund für alle an.",
      },
      confirmation: {
        action: "Prüfen…",
        advice: "Machen Sie weiter, oder öffnen Sie mit Strg+Eingabe die Warnung dazu.",
      },
    },
    leaveUnsaved: "Einige Zeilen sind nicht gespeichert. Diese Tabelle verlassen?",
    conflict: (label, value) =>
      `Jemand hat ${label} soeben ` +
      (value ? `in „${value}“ geändert. ` : "geändert oder geleert. ") +
      "Bearbeiten Sie die Zelle erneut, um das zu ersetzen, oder behalten Sie es mit Escape.",
    readOnly: {
      signIn: "Melden Sie sich an, um Einträge zu ändern.",
      roles: "Mit Ihren Rollen dürfen Sie diese Einträge nicht ändern.",
      byActions: "Nur eine Aktion ändert dies. Die Leertaste öffnet den Eintrag.",
      key: "Der Schlüssel eines Eintrags bleibt fest. Enter öffnet den Eintrag.",
      number: "Diese laufende Nummer wird beim Speichern vergeben.",
      computed: (formula) => `Dies wird berechnet als ${formula}.`,
      signOff: "Abgezeichnet wird auf der Seite des Eintrags. Die Leertaste öffnet sie.",
      needsForm: "Dafür brauchen Sie das Formular. Enter öffnet es.",
      hidden: "Sie können diesen Wert nicht lesen, daher ersetzt ihn nur das Formular.",
      isSent: "Dieser Eintrag wird gerade gespeichert.",
    },
    outdated: (count, shown) =>
      `${shown} ${count === 1 ? "Eintrag hat" : "Einträge haben"} Werte einer früheren Formel.`,
    recompute: "Neu berechnen",

    selectedCells: (rows, columns) =>
      `${rows} × ${columns} Zellen sind markiert. Strg+D kopiert die oberste Zeile nach unten.`,
    rowsMoved:
      "Die Zeilen der Tabelle haben sich inzwischen geändert. Markieren Sie die Zellen erneut.",
    clear: "Zellen leeren",
    fillDown: "Nach unten ausfüllen",
    selectMatches: "Alle Treffer auswählen",
    selectAll: (count) => `Alle ${count} Treffer auswählen`,
    issueCertificates: "Zertifikate ausstellen",
    moreActions: "Weitere Aktionen",
    onlyFirst: (max) => `Nur die ersten ${max} werden gezeigt. Filtern Sie die Tabelle.`,
    notChanged: (count) =>
      `${count} ${count === 1 ? "Eintrag wurde" : "Einträge wurden"} nicht geändert.`,

    undo: "Rückgängig",
    redo: "Wiederholen",
    reversed: {
      undo: (title) => `Rückgängig: „${title}“`,
      redo: (title) => `Wiederholen: „${title}“`,
    },
    staysOpen:
      "Sie können es jetzt oder später erneut versuchen. Überspringen Sie diese Einträge, " +
      "um zu Ihren anderen Schritten zu kommen.",
    tryAgain: "Erneut versuchen",
    skip: "Diese Einträge überspringen",
    changedSince: "Er wurde danach wieder geändert. Sein Verlauf zeigt die früheren Werte.",
    cannotReturn: (label) =>
      `Der frühere Wert von ${label} ist gelöscht, oder Sie können ihn nicht lesen.`,
    mayNotDelete: "Mit Ihren Rollen dürfen Sie ihn nicht löschen.",

    chart: {
      title: "Diagramm",
      bar: "Balken",
      line: "Linie",
      measure: "Was das Diagramm zeigt",
      records: "Anzahl der Einträge",
      caption: (measure, group) => `${measure} nach ${group}`,
      erasedRecords: (group, count) =>
        `Einträge mit gelöschtem Wert, die unter „${group}“ zählen: ${count}.`,
      erasedValues: (count) => `Gelöschte Werte, die nicht mitzählen: ${count}.`,
      incomplete: "unvollständig",
      legend: "* Dieses Ergebnis ist unvollständig. Werte fehlen, oder Sie dürfen sie nicht lesen.",
      tooMany: (max) =>
        `Ein Diagramm zeigt höchstens ${max} Gruppen, Monate oder Jahre. Filtern Sie, oder gruppieren Sie anders.`,
    },

    groupBy: "Gruppieren",
    noGroups: "Keine Gruppen",
    periods: {month: (label) => `${label} (Monat)`, year: (label) => `${label} (Jahr)`},
    without: (label) => `Ohne ${label}`,
    total: "Ergebnis",
    noTotal: "Kein Ergebnis",
    totalKinds: {sum: "Summe", mean: "Mittelwert", min: "Minimum", max: "Maximum", count: "Anzahl"},
    lostFilter: (label) => `Der Filter für ${label} gilt nicht mehr. Die Liste erscheint ohne ihn.`,
    missing: (count) => `unvollständig: ${count} ${count === "1" ? "fehlt" : "fehlen"}`,
    whyMissing: "Diese Werte sind gelöscht, nicht neu berechnet oder noch nicht umgewandelt.",
    erased: (count) => `ohne ${count} gelöschte`,
    allLacking: "für Sie verborgen",
    lacking: (count) => `ohne ${count}, die Sie nicht lesen können`,

    views: {
      save: "Als Ansicht speichern",
      name: "Name",
      hint: "Das Menü erhält eine Ansicht mit diesen Spalten, Filtern und Gruppen, so sortiert.",
      forWhom: "Wer sieht die Ansicht?",
      forMe: "Nur ich, in diesem Browser",
      forAll: "Alle: für das Register vorschlagen",
      onlyHere: "Dieser Browser merkt sich die Ansicht für Sie.",
      leftOut: "Die Suche gehört nicht zur Ansicht.",
      forMeOnNode: "Nur ich, in jedem Browser",
      onNode: "Der Server speichert Ihre eigene Ansicht, weil sie eine private Spalte filtert.",
      erasable: "Wird der Wert eines Filters gelöscht, verliert die Ansicht ihn und ihren Namen.",
      needsPrivate:
        "Diese Ansicht wählt nach privaten Werten aus und kann Ihnen deshalb nichts zeigen.",
      remove: "Diese Ansicht entfernen",
    },
  },
};

export default texts;
