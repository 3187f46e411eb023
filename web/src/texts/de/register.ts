// SPDX-License-Identifier: Apache-2.0
import type {RegisterTexts} from "../en/register";

const texts: RegisterTexts = {
  register: {
    change: "Register ändern",
    addWorkbook: "Tabellen aus Datei ergänzen",
    undecidedView: "Diese Ansicht hängt von Werten ab, die Sie nicht sehen können oder die fehlen",
    printedOn: (day) => `Gedruckt am ${day}`,
    selected: (count) => `${count} ausgewählt`,
    selectNone: "Auswahl aufheben",
    searchForOthers: "Weitere finden Sie über die Suche",
    showAll: (count) => `Alle ${count} anzeigen`,
    emptyView: "Diese Ansicht enthält gerade keine Einträge",
    entries: (count) => `${count} ${count === 1 ? "Eintrag" : "Einträge"}`,
    records: (count) => `${count} ${count === 1 ? "Eintrag" : "Einträge"}`,
    andMore: (count) => `und ${count} weitere`,
    columns: "Spalten",
    whichColumns: "Diese Spalten zeigen",
    remembered: "Dieser Browser merkt sich Ihre Auswahl.",
    allColumns: "Alle zeigen",

    filter: "Filter",
    filters: "Filter",
    removeFilter: (label) => `Filter für ${label} entfernen`,
    column: "Spalte",
    condition: "Bedingung",
    conditions: {
      range: "liegt in einem Bereich",
      oneOf: "ist einer dieser Werte",
      refers: "verweist auf",
      empty: "ist leer",
      notEmpty: "ist nicht leer",
    },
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
      revoked: () => "ist gesperrt",
    },
    today: (days) =>
      days === 0
        ? "heute"
        : `heute ${days < 0 ? "−" : "+"} ${Math.abs(days)} ${Math.abs(days) === 1 ? "Tag" : "Tage"}`,
    variables: {caller: "Ihr Wallet", organisation: "Ihre Organisation", now: "jetzt"},
    searches: {
      some: (table, tests) => `${table} hat einen verknüpften Eintrag${tests && ` (${tests})`}`,
      none: (table, tests) => `${table} hat keinen verknüpften Eintrag${tests && ` (${tests})`}`,
    },
    matching: {some: "hat einen passenden Eintrag", none: "hat keinen passenden Eintrag"},

    verbs: {
      update: "Korrigieren",
      delete: "Löschen",
      erase: "Private Werte löschen",
      sign: "Abzeichnen",
      unsign: "Abzeichnung zurücknehmen",
      recompute: "Neu berechnen",
    },
    onRecord: (verb) => `Öffnen Sie einen Eintrag und wählen Sie „${verb}“`,
    deleteTitle: (what) => `${what} löschen?`,
    deleteEffect:
      "Ein gelöschter Eintrag verschwindet aus der Tabelle und ihren Ansichten. Sein Verlauf " +
      "bleibt und zeigt, was nicht privat ist.",
    lastValues: "Das waren seine letzten Werte.",
    keptBriefly: "Die Knoten bewahren private Werte nur für begrenzte Zeit auf.",
    valuesStay: (years) =>
      years
        ? `Die privaten Werte bleiben ${years} ${years === 1 ? "Jahr" : "Jahre"} im Verlauf, ` +
          "wenn niemand sie eigens löscht."
        : "Die privaten Werte bleiben im Verlauf, bis jemand sie eigens löscht.",
    othersErase: "Ihre Rollen erlauben Ihnen das nicht.",
    deleteAndErase: "Samt privaten Werten löschen",
    deleteAndEraseTitle: (what) => `${what} samt privaten Werten löschen?`,
    changesTotals: "Das Löschen von Zahlen ändert Summen und Salden.",
    erasesNumbers: (columns) =>
      `Das betrifft ${columns}. Diese Zahlen fehlen dann in Summen, und Formeln mit ihnen haben ` +
      "kein Ergebnis. Lassen Sie aus, was Sie für die Buchhaltung aufbewahren müssen.",
    erasesEarlier:
      "Das löscht auch die früheren Werte und die privaten Gründe aller Änderungen. " +
      "Dazu gehören die Werte unter früheren Namen einer Spalte und die Gründe für Änderungen " +
      "anderer Spalten.",
    erasedEarlier: "hat frühere private Werte gelöscht",
    erasedSince: (labels) => `Inzwischen gelöscht: ${labels}`,
    expiredSince: (labels) => `Nicht mehr aufbewahrt: ${labels}`,
    reasonForChange: "Grund der Änderung",
    ground: "Anlass",
    grounds: [
      "Die Person hat es verlangt",
      "Die Aufbewahrungsfrist ist abgelaufen",
      "Es wurde irrtümlich erfasst",
    ],
    otherGround: "Ein anderer Anlass",
    publicReason: "Schreiben Sie hier keine personenbezogenen Daten.",
    eraseTitle: (what) => `${what}: private Werte löschen?`,
    erase: "Werte löschen",
    sameValue: "Alle diese Einträge erhalten darin denselben Wert.",
    partlyDone: (done, all) => `Für ${done} von ${all} Einträgen erledigt.`,
    partlyDeleted: (done, all) => `${done} von ${all} Einträgen gelöscht.`,
    stopped: "Sie haben die Arbeit angehalten, und der Rest bleibt ausgewählt.",
    stillSelected: "Diese wurden abgelehnt und bleiben ausgewählt:",
    unfoldColumns: "Alle Spalten zeigen",
    foldColumns: "Weniger Spalten zeigen",
    showFormulas: "Formeln anzeigen",
    hideFormulas: "Formeln ausblenden",
    rowActions: "Aktionen",
    unavailable: "Aktionen, die gerade nicht möglich sind",
    notPrinted: (count: string) => `Weitere Zeilen, die nicht gedruckt sind: ${count}`,
    olderNotPrinted: "Ältere Änderungen sind nicht gedruckt.",
    add: "Hinzufügen",
    details: "Details",
    changedTechnical: "hat technische Spalten geändert",
    newType: "neuer Typ",
    formerName: (name) => `damals „${name}“`,
    tooManyToPrint: (max) =>
      `Es lassen sich höchstens ${max} Einträge drucken. Filtern oder ` +
      "exportieren Sie die Tabelle.",
    onlyOnePage:
      "Das ist nur ein Teil der Tabelle. Ihre Schaltfläche „Drucken“ druckt alle Einträge.",
    hasApostrophes: (columns) =>
      `Die Datei hat in Texten von ${columns} einen Apostroph vor =, +, - oder @.`,
    whyApostrophes:
      "So führt keine Tabellenkalkulation einen Text als Formel aus. Der Import " +
      "entfernt diese Apostrophe.",
    exactAdvice:
      "Eine Arbeitsmappe für Excel hat die unveränderten Texte. Verwenden Sie die " +
      "unveränderte CSV-Datei nur für andere Programme, und öffnen Sie sie in keiner " +
      "Tabellenkalkulation.",
    exportExact: "Unveränderte CSV-Datei exportieren",

    date: (example) => `ein Datum wie ${example}`,
    decimalInRange: (decimals, min, max) =>
      `eine Zahl von ${min} bis ${max} mit höchstens ${decimals} Nachkommastelle${decimals === 1 ? "" : "n"}`,
    decimal: (decimals, example) =>
      `eine Zahl wie ${example} mit höchstens ${decimals} Nachkommastelle${decimals === 1 ? "" : "n"}`,
    instant: (example) => `ein Tag mit Uhrzeit wie ${example}`,
    chooseFromList: (label) => `${label}: Wählen Sie aus der Liste.`,
    numberFollows: "Der Eintrag erhält beim Speichern seine laufende Nummer.",
    computed: (formula) => `Das wird beim Speichern berechnet: ${formula}`,
    calendar: (label) => `Kalender für ${label}`,
    defaultDay: (day) => `Bleibt das Feld leer, wird der ${day} gespeichert.`,
    hasDefault: "Bleibt das Feld leer, wird es für Sie ausgefüllt.",
    isUsed: (label) => `${label}: Ein anderer Eintrag hat bereits diesen Wert.`,
    areUsed: (labels) => `Ein anderer Eintrag hat bereits diese Kombination aus ${labels}.`,
    refersToNothing: (label) => `${label}: Wählen Sie einen Eintrag aus der Liste.`,
    isReferredTo: (record, collection) =>
      `${record} lässt sich nicht löschen, solange ein Eintrag in „${collection}“ darauf verweist.`,
    unknownOrganisation: (label) =>
      `${label}: Diese Organisation ist unbekannt oder gesperrt. Wählen Sie eine andere.`,
    unknownWallet: (label) =>
      `${label}: Diese Person ist unbekannt oder gesperrt. Wählen Sie eine andere.`,
    readersChanged: (label) =>
      `„${label}“ bekommt andere Lesende. Geben Sie den Wert neu ein, oder leeren Sie ihn.`,
    readerMissing: (name) =>
      `Die privaten Werte müssen für ${name} lesbar sein. Vielleicht wurde ` +
      "der Eintrag gerade geändert. Sehen Sie ihn an, und versuchen Sie es noch einmal.",
    numberRefused:
      "Diese laufende Nummer lässt sich nicht wählen. Ohne sie wird die nächste vergeben.",
    isNotAddressed: "Dieser Eintrag ist nicht an Ihre Organisation gerichtet.",
    isReplaced: (label) => `„${label}“ wurde ersetzt und nimmt keine neuen Werte an.`,
    isForeign: "Dieser Eintrag gehört einer anderen Organisation.",
    carried: {
      gone: (label, entry) =>
        `Das Register wurde geändert, und ${label} nimmt Ihre Eingabe „${entry}“ nicht mehr an. Sie wird nicht gespeichert.`,
      notPrivate: (label) => `${label} ist nicht mehr privat.`,
      moreReaders:
        "Das Register wurde geändert, und jetzt könnten mehr Personen Ihre Eingaben lesen.",
      saveAgain: "Prüfen Sie das Formular, und speichern Sie noch einmal.",
    },
    hasChanged:
      "Jemand hat diesen Eintrag gerade geändert. Prüfen Sie ihn und versuchen Sie es erneut.",
    notSaved: (title) => `Ihre Korrektur von ${title} wurde nicht gespeichert.`,
  },

  signs: {
    title: "Abzeichnungen",
    sign: "Abzeichnen",
    withdraw: "Abzeichnung zurücknehmen",
    signedBy: "Abgezeichnet von",
    notSigned: "Nicht abgezeichnet",
    invalid: "ungültig",
    uncovered: (labels) => `Die Abzeichnung gilt nicht für ${labels}.`,
    unsignedValue: "nicht abgezeichnet",
    endWithErasure: "Verliert ein Eintrag einen Wert, enden seine Abzeichnungen und deren Sperren.",
    notCounted:
      "Diese Abzeichnung ist ungültig. Der Verlauf zeigt nicht, dass die genannte " +
      "Person sie für die jetzigen Werte gegeben hat.",
    signTitle: (what) => `${what} abzeichnen`,
    meaning: "Bedeutung",
    signer: "Person",
    whatIsSigned: "Sie zeichnen diese Werte ab",
    unreadable: (labels) => `Sie zeichnen auch Werte ab, die Sie nicht lesen können: ${labels}.`,
    willLock:
      "Danach kann niemand den Eintrag ändern oder löschen, bis die Abzeichnung " +
      "zurückgenommen ist.",
    endsWithChange: "Eine spätere Änderung dieser Werte entfernt die Abzeichnung.",
    passphrase: "Passphrase",
    passphraseHint: "Geben Sie sie erneut ein, um zu bestätigen, dass Sie selbst abzeichnen.",
    withPasskey: "Ihr Passkey bittet Sie gleich um eine Bestätigung.",
    inTerminal: "Das Terminal fragt gleich nach Ihrer Passphrase.",
    wrongPassphrase: "Das ist nicht die Passphrase Ihres Wallets.",
    notConfirmed: "Sie haben die Abzeichnung nicht bestätigt. Versuchen Sie es erneut.",
    isLocked: (meanings) => `Dieser Eintrag ist durch die Abzeichnung „${meanings}“ gesperrt.`,
    withdrawFirst:
      "Er lässt sich erst korrigieren oder löschen, wenn sie mit einem Grund " +
      "zurückgenommen ist.",
    refusedAsLocked: "Eine Abzeichnung sperrt diesen Eintrag. Sie muss erst zurückgenommen werden.",
    isAuthor: "Sie haben diesen Eintrag geschrieben. Deshalb muss ihn jemand anderes abzeichnen.",
    changeRemoves: (meanings) => `Eine Korrektur entfernt die Abzeichnung „${meanings}“.`,
    someAreSigned:
      "Einige dieser Einträge sind abgezeichnet. Eine Korrektur entfernt eine " +
      "Abzeichnung oder wird abgelehnt, wenn diese den Eintrag sperrt.",
    hasSigned: (meaning) => `zeichnete als „${meaning}“ ab`,
    hasRemoved: (meaning) => `entfernte die Abzeichnung „${meaning}“`,
  },
};
export default texts;
