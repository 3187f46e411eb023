// SPDX-License-Identifier: Apache-2.0
import type {FormTexts} from "../en/forms";

const texts: FormTexts = {
  held: {
    key: "Schlüssel beim Knoten",
    signed: "vom Knoten signiert",
    hint: "Der Knoten der Organisation signiert für diese Person.",
    account: "Dienstkonto",
    accountHint:
      "Ein Programm nutzt dieses Konto mit einem API-Schlüssel, und der Server signiert dafür.",
    withOwnKey: (callers) => `${callers}, mit eigenem Schlüssel`,
    needsOwnKey:
      "Dafür brauchen Sie einen eigenen Schlüssel, aber der Knoten signiert für Sie. " +
      "Übernehmen Sie Ihr Wallet in Ihren Einstellungen, oder bitten Sie jemanden mit eigenem " +
      "Schlüssel.",
  },
  table: {
    previous: "Zurück",
    next: "Weiter",
    page: "Seite",
    range: (first, last, total) => `${first}–${last} von ${total}`,
    empty: "Es gibt noch keine Einträge",
    clear: "Suche leeren",
    selectPage: "Alle auf dieser Seite auswählen",
    select: (key) => `${key} auswählen`,
  },
  sending: {
    kept: "In diesem Tab aufbewahrt. Es wird gesendet, sobald der Server antwortet.",
    again: "Das wird erneut gespeichert. Sie müssen nichts tun.",
    dropped: "Das ist nicht gespeichert. Unter „Ihre Änderungen“ können Sie es erneut speichern.",
    slow: "Das ist noch nicht endgültig. Die Seite Netzwerk nennt den Grund.",
    proposed: "Es gilt, sobald genug Admins es freigegeben haben.",
    none: "Sie haben noch nichts geändert",
  },
  forms: {
    value: "Wert",
    required: "Pflichtfeld",
    notPrivate: "nicht privat",
    private: "privat",
    permanent: (readers) =>
      `${readers} können lesen, was nicht privat ist, und niemand kann es löschen.`,
    readers: {
      colleagues: "Alle Mitarbeitenden",
      signedIn: "Alle, die sich anmelden dürfen,",
      organisations: "Alle Organisationen",
      anyone: "Alle mit dem Link",
    },
    keepHidden: "Lassen Sie das Feld leer, um nichts zu ändern.",
    choose: "Bitte wählen",
    otherId: "Andere ID",
    search: "Geben Sie einen Namen oder eine ID ein.",
    unknownKey: "Kein Eintrag hat diese ID.",
    add: (list) => `Zu ${list} hinzufügen`,
    remove: (item) => `${item} entfernen`,
    include: (group) => `${group} angeben`,
    atMost: (max) => `höchstens ${max}`,
    atLeast: (min) => `mindestens ${min}`,
    exactly: (size) => `genau ${size}`,
    between: (min, max) => `${min} bis ${max}`,
    date: "ein Datum als Jahr-Monat-Tag wie 2004-02-29",
    noSuchDay: (label) => `${label}: Diesen Tag gibt es nicht. Prüfen Sie Monat und Tag.`,
    email: "eine E-Mail-Adresse, etwa ada@example.org",
    earlyYear: (label) => `${label}: Das Jahr liegt vor 1000. Schreiben Sie es aus, etwa 1985.`,
    tooManyBytes: (label) =>
      `${label} ist zu lang. Ein privater Wert hat höchstens 12.000 Bytes, und ein Zeichen kann mehrere brauchen.`,
    number: (range) => (range ? `eine ganze Zahl (${range})` : "eine ganze Zahl"),
    characters: (range) => `${range} Zeichen`,
    entries: (range) => `${range} Einträge`,
    missing: (label) => `${label} fehlt.`,
    mustBe: (label, limits) => `${label} muss ${limits} sein.`,
    mustHave: (label, limits, count) => `${label}: Erlaubt sind ${limits}, nicht ${count}.`,
    correct: "Korrigieren",
    correctTitle: (name) => `${name} korrigieren`,
    corrected: (name) => `${name} korrigiert`,
    staysInHistory: "Der Verlauf zeigt den früheren Stand.",
    deletedMeanwhile: "Jemand hat diesen Eintrag inzwischen gelöscht.",
    changedToo: (name) => `${name} hat dies auch geändert`,
    savedMeanwhile: (name, time) =>
      `${name} hat inzwischen gespeichert (${time}). Ihre Änderung ist noch nicht gespeichert.`,
    whichIsRight: (label) => `${label}: Was ist richtig?`,
    you: "Sie",
    before: "Vorher:",
    isKept: "Das bleibt erhalten.",
    introduction: "Dies alles lässt sich hier tun. Jede Aktion hat ein Formular.",
    searchFunctions: "Aktionen suchen",
    function: "Aktion",
    about: "Beschreibung",
    whoMay: "Erlaubt für",
    everyMember: "Alle",
    version: "Version",
    uses: "Verwendet",
    willSign: "Was Sie signieren",
    send: "Signieren und senden",
    notAllowed: "Sie dürfen dies nicht verwenden",
    needsRole: (roles, admins) =>
      `Dafür brauchen Sie eine dieser Rollen: ${roles}. Fragen Sie ${admins}.`,
  },

  records: {
    history: "Verlauf",
    older: "Ältere Änderungen zeigen",
    fromSnapshot: "Der Verlauf beginnt hier. Dieser Knoten prüft frühere Änderungen noch.",
    theNetwork: "Das Netzwerk",
    added: "legte diesen Eintrag an",
    deletedRecord: "löschte diesen Eintrag",
    savedAgain: "speicherte ohne Änderung",
    changed: (label) => `änderte ${label}`,
    from: "von",
    to: "zu",
    set: (label) => `setzte ${label} auf`,
    removed: (label) => `entfernte ${label}`,
    empty: "leer",
    block: (height) => `Block ${height}`,
    oldValueUntil: (day) => `Der alte private Wert wird am ${day} gelöscht.`,
    overwritten: (name, key) =>
      `${name} hat ${key} kurz vor Ihnen geändert, und Sie haben diese Änderung ersetzt.`,
    yourSaving: "Ihr Speichern",
    isDeleted: "Dieser Eintrag wurde gelöscht.",
    allData: "Alle Daten",
    allDataAbout: (name) => `Alle Daten über ${name}`,
    purpose: "Diese Seite hilft, wenn jemand Auskunft oder Löschung verlangt.",
    referring: (total) => `Gefundene Einträge: ${total}`,
    possible: "Diese Einträge betreffen vielleicht jemand anderen oder etwas anderes",
    exportPossible: "Auch exportieren und drucken",
    what: "Wo",
    content: "Inhalt",
    erasable: "Löschbar",
    notByYou: "Nicht mit Ihren Rollen",
    done: "Erledigt",
    inHistoryUntil: (day) => `Gelöscht, aber bis ${day} im Verlauf`,
    only: (labels) => `Nur ${labels}`,
    whatStays: "Was bleibt, und warum",
    publicValues: "Die ID und andere nicht private Werte",
    publicValuesStay:
      "Das Register bewahrt sie dauerhaft. Ohne die privaten Werte kann sie " +
      "nur zuordnen, wer eine andere Liste hat.",
    authors: "Wer wann was geändert hat",
    authorsStay: "Das nennt nur die Mitarbeitenden.",
    deletedMark: "(gelöscht)",
    doubts: {
      shared: "Er betrifft auch einen anderen Eintrag derselben Tabelle.",
      other: "Das ist ein anderer Eintrag derselben Tabelle. Was auf ihn verweist, fehlt hier.",
      former:
        "Nur eine frühere Version gehört hierher. Das Löschen trifft auch die späteren Werte. " +
        "Was auf ihn verweist, fehlt hier.",
      possible: "Er enthält dieselbe ID, die dort etwas anderes bedeuten kann.",
    },
    leftOut: "Was nicht enthalten ist",
    notSearched:
      "Die Suche folgt den Verweisen auf diesen Eintrag und auf jeden gefundenen. Es fehlen " +
      "Erwähnungen in Texten, in privaten und in entfernten Spalten sowie die Einträge, auf " +
      "die diese nur verweisen.",
    searchCut: (count) =>
      `Die Suche endete nach ${count} Einträgen. Weitere können auf sie verweisen.`,
    lacksHistory: "Dieser Knoten liest noch alte Blöcke. Gelöschte Einträge können daher fehlen.",
    othersLeftOut: (count) => `Ausgelassene Einträge, die andere betreffen können: ${count}`,
    versionsLeftOut: (record) => `${record}: Versionen, die andere betreffen können, fehlen.`,
    exportFull: "Diese Datei passt nicht mehr in den Export. Laden Sie sie beim Eintrag herunter.",
    earlierValues: "Frühere Versionen mit den abweichenden Werten",
    withdraws:
      "Ein zurückgezogenes Zertifikat gilt nicht mehr. Veröffentlichen Sie danach die Website neu.",
    notErased: "Die privaten Werte dieser Einträge können Sie nicht löschen. Sie bleiben:",
    copies: "Gespeicherte Kopien",
    copiesStay:
      "Das Register kann Exporte, Sicherungen und Ausdrucke nicht löschen. Löschen Sie Ihre " +
      "selbst.",
    erase: "Löschen …",
    eraseTitle: (name) => `Die Daten von ${name} löschen?`,
    linkedStay:
      "Verknüpfte Einträge und Zertifikate behalten ihre Werte. Haken Sie dafür die Zeilen " +
      "in der Tabelle an, und wählen Sie „Mit allen verknüpften Einträgen löschen“.",
    eraseEffect: (day) =>
      `Am ${day} werden die privaten Werte entfernt. Bis dahin stehen sie im ` +
      `Verlauf und in früheren Ständen, sodass Sie sie nach einem Irrtum neu eingeben können.`,
    untick: "Wählen Sie ab, was Sie aufbewahren müssen",
    onlyEarlier: (label) =>
      `${label}: nur die früheren privaten Werte. Die Spalte ist nicht mehr privat, ihr Wert bleibt.`,
    eraseTicked: "Daten löschen",
    nothingTicked: "Nichts ist ausgewählt.",
    erased: (key) => `Daten von ${key} gelöscht`,
    partlyErased: "Nur ein Teil wurde gelöscht",
  },
};
export default texts;
