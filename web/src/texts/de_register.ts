// SPDX-License-Identifier: Apache-2.0
import type {RegisterTexts} from "./en_register";

const texts: RegisterTexts = {
  register: {
    change: "Register ändern",
    emptyView: "Diese Ansicht enthält gerade keine Einträge",
    entries: (count) => `${count} ${count === 1 ? "Eintrag" : "Einträge"}`,
    records: (count) => `${count} ${count === 1 ? "Eintrag" : "Einträge"}`,
    andMore: (count) => `und ${count} weitere`,
    columns: "Spalten",
    whichColumns: "Diese Spalten zeigen",
    remembered: "Dieser Browser merkt sich Ihre Auswahl.",
    allColumns: "Alle zeigen",

    showReferring: (label) => `Einträge zeigen mit ${label}`,
    moreMatch: "Es gibt weitere Treffer. Geben Sie mehr vom Namen ein.",
    filter: "Filter",
    filters: "Filter",
    removeFilter: (label) => `Filter für ${label} entfernen`,
    column: "Spalte",
    condition: "Bedingung",
    conditions: {range: "liegt in einem Bereich", oneOf: "ist einer dieser Werte",
      refers: "verweist auf", empty: "ist leer", notEmpty: "ist nicht leer"},
    from: "Von",
    to: "Bis",
    record: "Eintrag",
    values: "Werte",
    enterLimit: "Geben Sie mindestens eine Grenze ein.",
    apply: "Anwenden",
    is: {
      eq: (value) => `ist ${value}`,
      ne: (value) => `ist nicht ${value}`,
      lt: (value) => `< ${value}`,
      le: (value) => `≤ ${value}`,
      gt: (value) => `> ${value}`,
      ge: (value) => `≥ ${value}`,
      range: (from, to) => `${from} – ${to}`,
      empty: () => "ist leer",
      notEmpty: () => "ist nicht leer",
    },
    today: (days) => days === 0 ? "heute"
      : `heute ${days < 0 ? "−" : "+"} ${Math.abs(days)} ${Math.abs(days) === 1 ? "Tag" : "Tage"}`,
    variables: {caller: "Ihr Wallet", organisation: "Ihre Organisation"},

    verbs: {update: "Korrigieren", delete: "Löschen", erase: "Private Werte löschen"},
    onRecord: (verb) => `Öffnen Sie einen Eintrag und wählen Sie „${verb}“`,
    deleteTitle: (what) => `${what} löschen?`,
    deleteEffect: "Ein gelöschter Eintrag verschwindet aus allen Listen. Sein Verlauf bleibt und " +
      "zeigt die öffentlichen Werte.",
    lastValues: "Das waren seine letzten Werte. Die Knoten bewahren private Werte nur für " +
      "begrenzte Zeit auf.",
    eraseTitle: (what) => `${what}: private Werte löschen?`,
    erase: "Werte löschen",
    sameValue: "Alle diese Einträge erhalten darin denselben Wert.",
    partlyDone: (done, all) => `Für ${done} von ${all} Einträgen erledigt.`,
    partlyDeleted: (done, all) => `${done} von ${all} Einträgen gelöscht.`,
    stillSelected: "Diese wurden abgelehnt und bleiben ausgewählt:",
    unavailable: "Aktionen, die gerade nicht möglich sind",
    noneRefer: "Noch keine.",
    formerName: (name) => `damals „${name}“`,
    tooManyToPrint: (max) => `Es lassen sich höchstens ${max} Einträge drucken. Filtern oder ` +
      "exportieren Sie die Liste.",
    onlyOnePage: "Das ist nur ein Teil der Liste. Ihre Schaltfläche „Drucken“ druckt alle Einträge.",
    hasApostrophes: (columns) =>
      `Die Datei hat in Texten von ${columns} einen Apostroph vor =, +, - oder @.`,
    whyApostrophes: "So führt keine Tabellenkalkulation einen Text als Formel aus. Der Import " +
      "entfernt diese Apostrophe.",
    exactAdvice: "Eine Arbeitsmappe für Excel hat die unveränderten Texte. Verwenden Sie die " +
      "unveränderte CSV-Datei nur für andere Programme, und öffnen Sie sie in keiner " +
      "Tabellenkalkulation.",
    exportExact: "Unveränderte CSV-Datei exportieren",

    date: (example) => `ein Datum wie ${example}`,
    decimal: (decimals, example) =>
      `eine Zahl wie ${example} mit höchstens ${decimals} Nachkommastelle${decimals === 1 ? "" : "n"}`,
    calendar: (label) => `Kalender für ${label}`,
    defaultDay: (day) => `Bleibt das Feld leer, wird der ${day} gespeichert.`,
    hasDefault: "Bleibt das Feld leer, wird es für Sie ausgefüllt.",
    isUsed: (label) => `${label}: Ein anderer Eintrag hat bereits diesen Wert.`,
    areUsed: (labels) => `Ein anderer Eintrag hat bereits diese Kombination aus ${labels}.`,
    refersToNothing: (label) => `${label}: Wählen Sie einen Eintrag aus der Liste.`,
    isReferredTo: (record, collection) =>
      `${record} lässt sich nicht löschen, solange ein Eintrag in „${collection}“ darauf verweist.`,
    isForeign: "Dieser Eintrag gehört einer anderen Organisation.",
    hasChanged: "Jemand hat diesen Eintrag gerade geändert. Prüfen Sie ihn und versuchen Sie es erneut.",
    notSaved: (title) => `Ihre Korrektur von ${title} wurde nicht gespeichert.`,
  },
};
export default texts;
