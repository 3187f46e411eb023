// SPDX-License-Identifier: Apache-2.0
import type english from "./en";

const texts: typeof english = {
  locale: "de",
  labels: {
    id: "ID", name: "Name", born: "Geburtsdatum", department: "Fachbereich", capacity: "Plätze",
    student: "Person", course: "Kurs", grade: "Note", description: "Beschreibung", by: "Von",
    students: "Studierende", courses: "Kurse", grades: "Noten", enrolments: "Belegungen",
    certificates: "Zeugnisse", proposals: "Abstimmungen", votes: "Stimmen", nfts: "Tokens",
    register_student: "Person einschreiben", update_student: "Person korrigieren",
    erase_student: "Namen löschen", add_course: "Kurs anlegen", update_course: "Kurs korrigieren",
    enrol_student: "Kurs belegen", issue_grade: "Note eintragen", erase_grade: "Note löschen",
    generate_nft: "Token erzeugen", transfer_nft: "Token weitergeben", vote_proposal: "Abstimmen",
    close_proposal: "Abstimmung schließen",
  },

  common: {
    save: "Speichern",
    cancel: "Abbrechen",
    close: "Schließen",
    back: "Zurück",
    copy: "Kopieren",
    copied: "Kopiert",
    search: "Suchen",
    print: "Drucken",
    export: "Exportieren",
    open: "Öffnen",
    yes: "Ja",
    no: "Nein",
    loading: "Wird geladen",
    retry: "Erneut versuchen",
    signIn: "Anmelden",
    qrCode: "QR-Code",
    nothingChanged: "Es wurde nichts geändert.",
    notFound: "Diese Seite gibt es nicht",
    checkAddress: "Vielleicht ist die Adresse falsch geschrieben.",
  },

  navigation: {
    main: "Hauptmenü",
    shortcuts: "Schnellzugriff",
    skip: "Zum Inhalt springen",
    more: "Mehr",
    home: "Start",
    records: "Register",
    work: "Arbeit",
    import: "Import",
    functions: "Funktionen",
    members: "Mitglieder",
    approvals: "Freigaben",
    network: "Netzwerk",
    guide: "Anleitung",
    settings: "Einstellungen",
  },

  errors: {
    noAnswer: "Der Knoten antwortet nicht.",
    busy: "Der Knoten ist ausgelastet. Versuchen Sie es gleich noch einmal.",
    signedOut: "Sie sind nicht angemeldet.",
    token_expired: "Das war zu lange unterwegs. Speichern Sie es noch einmal.",
    token_not_yet_valid: "Die Uhr dieses Computers geht vor. Stellen Sie sie richtig.",
    unknown_action: "Das ist in diesem Netzwerk nicht mehr möglich.",
    missing_role: "Dafür fehlt Ihnen die Rolle. Ein Admin kann sie Ihnen geben.",
    seq_used: "Ihr Wallet hat gerade anderswo gespeichert. Versuchen Sie es erneut.",
  },

  states: {
    waiting: "Wartet",
    saved: "Gespeichert",
    alone: "Gespeichert, Namen nur auf diesem Computer",
    final: "Endgültig",
    refused: "Abgelehnt",
  },

  changes: {
    title: "Ihre Änderungen",
    allFinal: "Alle Änderungen sind endgültig",
    none: "Sie haben noch nichts geändert",
    kept: "In diesem Tab aufbewahrt. Es wird gesendet, sobald der Knoten antwortet.",
    again: "Das Netzwerk nimmt das erneut auf. Sie müssen nichts tun.",
    slow: "Das ist noch nicht endgültig. Die Seite Netzwerk nennt den Grund.",
    proposed: "Es gilt, sobald genug Admins es freigegeben haben.",
    inTerminal: "Bestätigen Sie es im Terminal.",
    offline: (time) => `Der Knoten antwortet seit ${time} nicht.`,
    offlineAdvice: "Was Sie speichern, bleibt in diesem Tab und wird später gesendet.",
    unsent: "Einige Änderungen sind nicht gesendet. Melden Sie sich dazu wieder an.",
    alone: "Einige Namen oder Noten liegen nur auf diesem Computer.",
    aloneAdvice: "Lassen Sie ihn an. Sie werden kopiert, sobald ein berechtigtes Büro antwortet.",
  },

  private: {
    hidden: "verborgen",
    deleted: "gelöscht",
    notDelivered: (by) => `von ${by} noch nicht geliefert`,
    hiddenTitle: (collection) => `${collection}: Private Werte sind für Sie verborgen.`,
    askAdmin: (admins) => `Um sie zu lesen, fragen Sie einen Admin: ${admins}.`,
    nodeLacks: "Dieser Knoten darf sie nicht lesen oder ist noch nicht auf dem neuesten Stand.",
  },

  table: {
    previous: "Zurück",
    next: "Weiter",
    page: "Seite",
    range: (first, last, total) => `${first}–${last} von ${total}`,
    empty: "Es gibt noch keine Einträge",
    nothingFound: "Nichts gefunden",
    clear: "Suche leeren",
    selectPage: "Alle auf dieser Seite auswählen",
    select: (key) => `${key} auswählen`,
    selectNone: "Auswahl aufheben",
    selected: (count) => `${count} ausgewählt`,
  },

  home: {
  },

  campus: {
  },

  forms: {
    value: "Wert",
    optional: "optional",
    private: "vertraulich",
    publicAdvice:
      "Was nicht als vertraulich markiert ist, ist öffentlich und lässt sich nie löschen.",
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
    number: (range) => range ? `eine ganze Zahl (${range})` : "eine ganze Zahl",
    characters: (range) => `${range} Zeichen`,
    entries: (range) => `${range} Einträge`,
    missing: (label) => `${label} fehlt.`,
    mustBe: (label, limits) => `${label} muss ${limits} sein.`,
    mustHave: (label, limits, count) => `${label}: Erlaubt sind ${limits}, nicht ${count}.`,
    replaced: "Diese Funktion hat eine neue Version. Öffnen Sie das Formular erneut.",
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
  },

  records: {
    history: "Verlauf",
    older: "Ältere Änderungen zeigen",
    theNetwork: "Das Netzwerk",
    inSentence: (label) => label,
    added: "legte diesen Eintrag an",
    deletedRecord: "löschte diesen Eintrag",
    savedAgain: "speicherte ohne Änderung",
    changed: (label) => `änderte ${label}`,
    from: "von",
    to: "zu",
    set: (label) => `setzte ${label} auf`,
    removed: (label) => `löschte ${label}`,
    empty: "leer",
    block: (height) => `Block ${height}`,
    oldValueUntil: (day) => `Der alte vertrauliche Wert wird am ${day} gelöscht.`,
    overwritten: (name, key) =>
      `${name} hat ${key} kurz vor Ihnen geändert, und Sie haben diese Änderung ersetzt.`,
    yourSaving: "Ihr Speichern",
  },

  import: {
  },

  account: {
    openWallet: "Öffnen Sie Ihr Wallet",
    file: "Wallet-Datei",
    passphrase: "Passphrase",
    remember: "Verschlüsselte Datei auf diesem Computer merken",
    remembered: "Auf diesem Computer gemerkt",
    otherFile: "Andere Datei",
    staysHere: "Ihr Wallet verlässt diesen Computer nie. Liegt es in einem HSM, starten Sie",
    haveNone: "Ich habe kein Wallet",
    lost: "Wallet verloren",
    signedInAs: (name) => `Angemeldet als ${name}`,
    toOffice: "Zur Startseite",
    signOut: "Abmelden",
    chooseFile: "Wählen Sie Ihre Wallet-Datei.",
    wrongPassphrase: "Diese Passphrase öffnet das Wallet nicht.",
    noWallet: "Diese Datei ist kein Wallet.",
    inHsm: "Diese Datei enthält keinen Schlüssel. Nutzen Sie für ein HSM den Befehl unten.",
    replaced: "Dieser Schlüssel wurde ersetzt. Öffnen Sie Ihre neuere Wallet-Datei.",
    revoked: (day, admins) => `Ihr Wallet wurde am ${day} gesperrt. Fragen Sie ${admins}.`,
    wrongClock: (minutes, isFast) => `Die Uhr dieses Computers geht ${minutes} Minuten ` +
      `${isFast ? "vor" : "nach"}. Stellen Sie sie richtig und versuchen Sie es erneut.`,
    insecure: "Dieser Browser kann nur über https signieren. Fragen Sie den Betreiber des Knotens.",
    notices: {
      idle: "Sie wurden abgemeldet, weil die Seite eine Weile nicht benutzt wurde.",
      ended: "Ihre Sitzung ist beendet. Melden Sie sich erneut an.",
      linkUsed: "Dieser Link ist abgelaufen oder schon benutzt. Starten Sie den Befehl erneut.",
      signOutFirst: "Um diesen Link zu nutzen, melden Sie sich ab und öffnen Sie ihn erneut.",
    },
  },

  members: {
  },

  certificates: {
  },

  network: {
  },

  guide: {
  },
};
export default texts;
