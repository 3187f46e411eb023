// SPDX-License-Identifier: Apache-2.0
import type {SharingTexts} from "../en/sharing";

const texts: SharingTexts = {
  accounts: {
    introduction:
      "Mit einem Dienstkonto und seinem API-Schlüssel liest und ändert ein anderes Programm Einträge. Der Verlauf zeigt seinen Namen.",
    none: "Es gibt noch kein Dienstkonto.",
    noneAdvice:
      "Legen Sie für jedes Programm eines an, etwa für einen Webshop oder einen Bericht in Excel.",
    unavailable: "Dieser Server kann zurzeit keine Dienstkonten verwenden.",
    add: "Neues Dienstkonto",
    create: "Anlegen und Schlüssel zeigen",
    name: "Name des Programms",
    nameHint: "Er ist nicht privat und lässt sich nicht ändern.",
    noName: "Geben Sie den Namen des Programms ein.",
    longName: "Dieser Name ist zu lang. Kürzen Sie ihn.",
    usedName: "Ein anderes Dienstkonto hat diesen Namen.",
    changeRoles: "Rechte ändern",
    remove: "Entfernen",
    removeEffect:
      "Seine Schlüssel werden dauerhaft ungültig. Was es gespeichert hat, bleibt, und der Verlauf behält seinen Namen.",
    finish: "Aufnehmen",
    states: {
      waiting: "Dieses Konto ist noch nicht aufgenommen. Seine Schlüssel gelten daher nicht.",
      revoked: "Dieses Konto ist gesperrt. Seine Schlüssel gelten daher nicht.",
      privileged:
        "Seine Schlüssel gelten nicht, solange dieses Konto zur Leitung gehört oder eine wichtige Rolle hat.",
    },
    key: "API-Schlüssel",
    keyId: "ID des Schlüssels",
    listedAs: (id) => `Die Liste zeigt nur seine ID, ${id}.`,
    noKeys: "Dieses Konto hat keinen Schlüssel. Kein Programm kann es verwenden.",
    addKey: "Schlüssel hinzufügen",
    twoKeys:
      "Ein Konto kann zwei Schlüssel haben. Geben Sie dem Programm den neuen, und widerrufen Sie dann den alten.",
    created: "Angelegt",
    lastDay: "Gültig bis",
    lastDayHint: "Ohne Datum gilt der Schlüssel, bis Sie ihn widerrufen.",
    badDay:
      "Geben Sie ein vollständiges Datum ein, das nicht vergangen ist, oder lassen Sie es leer.",
    noEnd: "Unbefristet",
    lastUse: "Zuletzt verwendet",
    noUse: "Nicht vermerkt",
    keyStates: {expired: "Abgelaufen", unconfirmed: "Nicht bestätigt"},
    shownOnce: "Kopieren Sie den Schlüssel jetzt. Er wird nicht noch einmal gezeigt.",
    keepSecret:
      "Verwahren Sie ihn wie ein Passwort: Wer ihn hat, darf alles, was dieses Konto darf.",
    tryIt: "Im Terminal ausprobieren",
    moreRequests: "Jede Tabelle zeigt weitere Anfragen unter Mehr, „Aus einem Programm nutzen“.",
    revoke: "Widerrufen",
    revokeEffect:
      "Ein Programm mit diesem Schlüssel kann nichts mehr lesen oder speichern. Das lässt sich nicht zurücknehmen.",
    restored:
      "Dieser Server wurde aus einer Sicherung wiederhergestellt. API-Schlüssel gelten erst wieder, wenn Sie sie bestätigen.",
    restoredAdvice:
      "Ein Schlüssel, der nach der Sicherung widerrufen wurde, kann wieder in der Liste stehen. Widerrufen Sie ihn zuerst.",
    confirm: "Schlüssel bestätigen",
  },
  programs: {
    introduction:
      "Diese Befehle laufen in einem Terminal mit bash oder zsh. Sie brauchen einen API-Schlüssel, den die Leitung hier anlegt:",
    keyHint:
      "Fügen Sie ihn ein, damit er statt $KEY in den Befehlen steht. Diese Seite speichert ihn nicht.",
    badKey: "Ein API-Schlüssel beginnt mit jotkey_ und hat keine Leerzeichen.",
    read: "Einträge lesen",
    csv: "Ganze Tabelle als CSV abrufen",
    create: "Eintrag anlegen",
    isReal: "Das speichert einen echten Eintrag mit Beispielwerten.",
    adapt: "Passen Sie die Werte zuerst an, denn diese würde das Register ablehnen.",
    change: "Eintrag ändern",
    record: "Schlüssel des Eintrags",
    recordHint: "Jede Antwort nennt ihn unter _key. Nur die Spalten im Befehl ändern sich.",
    example: "Beispiel",
    exampleReason: "Test der API",
    spreadsheets:
      "Fragt ein Programm nach Benutzername und Passwort, geben Sie einen beliebigen Namen und als Passwort den API-Schlüssel ein.",
  },
  outsideForms: {
    form: "Formular",
    newForm: "Ein neues Formular",
    name: "Titel des Formulars",
    usualName: "Antrag",
    introduction: "Einleitung",
    office: "Stelle, die es erhält (freiwillig)",
    declaration: "Erklärung, die beim Absenden anzukreuzen ist (freiwillig)",
    reference: "Auch einen verknüpften Eintrag ausfüllen",
    noReference: "Nein",
    file: "Eine Datei",
    columnsHint:
      "Kreuzen Sie mindestens eine an. Was sonst fehlt, wird beim Annehmen ergänzt. Für ein Pflichtfeld wählen Sie in der Tabelle im Menü seiner Spalte „Pflichtangabe“.",
    isDeclared: "Dieses Formular ist schon so eingerichtet.",
    change: "Formular ändern",
    remove: "Formular entfernen",
    removeEffect:
      "Das Formular lässt sich danach nicht mehr anbieten. Wartende Einsendungen bleiben im Posteingang.",
    cannotShow: "Dieser Server kann das Formular nicht anbieten.",
    willSend: "Alle werden das folgende Formular absenden können.",
    waits: "Jede Einsendung wartet auf diesem Server, bis sie angenommen oder abgelehnt wird.",
    optional: "freiwillig",
    publicColumns: (columns) =>
      `Nach dem Annehmen sind diese Spalten nicht privat und nie mehr löschbar: ${columns}.`,
  },
  publishing: {
    introduction:
      "Alle, die diesen Server erreichen, können ohne Anmeldung eine eingeschaltete Ansicht lesen oder ein eingeschaltetes Formular absenden.",
    none: "Nichts ist veröffentlicht.",
    noneAdvice:
      "Dazu öffnet ein Admin die Tabelle und wählt Mehr, dann „Veröffentlichen“ oder „Formular für Außenstehende“.",
    showAll: "Alle Ansichten und Formulare",
    mayKeepOn:
      "Danach zeigt dieser Dialog, was Außenstehende sehen werden, und Sie können es eingeschaltet lassen.",
    hasEnded: (name) =>
      `Die Änderung hat „${name}“ ausgeschaltet. Prüfen Sie die Vorschau, und lassen Sie es eingeschaltet, wenn sie stimmt.`,
    keepOn: "Eingeschaltet lassen",
    notYet: "Dieser Schritt veröffentlicht noch nichts.",
    previewFirst:
      "Danach zeigt eine Vorschau, was Außenstehende sehen werden. Erst dort wird eingeschaltet.",
    isDeclared: "Diese Ansicht ist mit diesen Spalten schon eingerichtet.",
    asGallery: "Als Galerie zeigen",
    onlyPictures: "Außenstehende erhalten nur Dateien in den Formaten PNG, JPEG und WebP.",
    picture: "Ein Bild",
    withoutSearch: "Ihre Suche schränkt die Veröffentlichung nicht ein. Das tun nur Bedingungen.",
    view: "Ansicht",
    newView: "Eine neue Ansicht",
    name: "Titel der Liste",
    usualName: (table) => `Verzeichnis ${table}`,
    table: "Tabelle",
    records: "Einträge",
    all: "Alle",
    allRecords: "Ohne Bedingung werden alle Einträge veröffentlicht.",
    conditionsHint: "Ein Eintrag ist veröffentlicht, solange alle Bedingungen gelten.",
    columns: "Spalten",
    columnsHint: "Wählen Sie mindestens eine. Ein Verweis zeigt nur seinen Schlüssel.",
    privateColumn: (label) => `${label} (privat)`,
    changeColumns: "Spalten ändern",
    withdraw: "Zurückziehen",
    withdrawEffect:
      "Die Ansicht lässt sich danach nicht mehr veröffentlichen. Intern bleibt sie nutzbar.",
    states: {
      on: "Eingeschaltet",
      off: "Ausgeschaltet",
      unavailable: "Für Außenstehende nicht verfügbar",
      outdated: "Aus seit der Änderung oder Wiederherstellung des Registers",
    },
    by: "Eingeschaltet von",
    whoSwitches:
      "Einschalten kann die Leitung der Organisation dieses Servers, oder ein Admin, wenn er keine hat.",
    cannotShow: "Dieser Server kann die Ansicht nicht veröffentlichen.",
    look: "Ansehen und einschalten",
    preview: "Was Außenstehende sehen",
    willSee: (count, written) =>
      `Alle werden die folgende Liste mit ${written} ${count === 1 ? "Eintrag" : "Einträgen"} lesen und kopieren können.`,
    staysCurrent: "Neue und korrigierte Einträge erscheinen ohne weitere Rückfrage.",
    switchOn: "Einschalten",
    switchOff: "Ausschalten",
    leaveOff: "Ausgeschaltet lassen",
    isOutdated: (view) =>
      `„${view}“ ist nicht mehr veröffentlicht, weil das Register geändert oder wiederhergestellt wurde.`,
    isUnavailable: (view) => `„${view}“ ist eingeschaltet, aber für Außenstehende nicht verfügbar.`,
    openPage: "Seite öffnen",
    links: {page: "Webseite", csv: "CSV für Tabellenkalkulationen", json: "JSON für Programme"},
  },
};
export default texts;
