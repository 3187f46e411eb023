// SPDX-License-Identifier: Apache-2.0
// German texts of the pages that make and change a register.  de.ts includes them.
import type {DesignerTexts} from "./en_designer";

const texts: DesignerTexts = {
  designer: {
    title: "Neues Register",
    purpose: "Machen Sie aus einer Tabelle ein Register, und importieren Sie ihre Zeilen.",
    steps: ["Datei", "Entwurf", "Freigabe", "Import"],
    onlyAdmins: "Nur ein Admin kann ein Register anlegen oder ändern",
    needsVersion2:
      "Register brauchen Protokollversion 2. Die Admins müssen das Netzwerk erst umstellen.",
    drop: "Legen Sie hier eine Arbeitsmappe oder eine CSV-Datei ab",
    dropAdvice: "Jedes Blatt wird eine Liste. Eine Zeile sollte seine Spalten benennen.",
    registerName: "Name des Registers",
    listName: "Name der Liste",
    privateByDefault: "Eine Spalte ist privat, solange Sie sie nicht öffentlich machen.",
    privateAdvice: "Private Werte liest nur, wen Sie unten wählen, und sie lassen sich löschen. " +
      "Lassen Sie persönliche Daten privat. Nur eine öffentliche Spalte kann eine Auswahl " +
      "anbieten.",
    leaveSheetOut: "Dieses Blatt auslassen",
    name: "Name",
    examples: "Beispiele",
    type: "Typ",
    key: "Schlüssel",
    required: "Pflicht",
    types: {string: "Text", text: "Langer Text", int: "Ganze Zahl", decimal: "Dezimalzahl",
      date: "Datum", bool: "Ja oder nein", choice: "Auswahl", file: "Datei"},
    refersTo: (list) => `Eintrag aus ${list}`,
    misfits: (count, row) => count === "1" ? `Die Zelle in Zeile ${row} passt nicht.`
      : `${count} Zellen passen nicht. Die erste steht in Zeile ${row}.`,
    missedType: (type, count, row) => count === "1"
      ? `„${type}“ passt zu allen Zellen außer der in Zeile ${row}.`
      : `„${type}“ passt zu allen Zellen bis auf ${count}. Die erste steht in Zeile ${row}.`,
    columnTaken: (name) => `Eine andere Spalte heißt ${name}. Wählen Sie einen anderen Namen.`,
    countDecimals: (count) => count === 1 ? "1 Nachkommastelle" : `${count} Nachkommastellen`,
    decimalsStay: "Die Zahl der Nachkommastellen lässt sich später nicht ändern.",
    noKey: "Keine Spalte unterscheidet die Zeilen.",
    noKeyAdvice: "Kreuzen Sie die Spalten an, die es gemeinsam tun. Oder ergänzen Sie in Ihrer " +
      "Datei eine Spalte, die jeder Zeile eine eigene Nummer gibt, und wählen Sie sie erneut.",
    keyFaults: (count) => (count === "1" ? "1 Zeile hat" : `${count} Zeilen haben`) +
      " keinen eigenen Schlüssel.",
    correctLater: "Sie können das beim Import korrigieren.",
    doubt: (row, remark) => `Zeile ${row}: ${remark}`,
    staysText: "Deshalb bleibt die Spalte Text.",
    missedKey: (column) => `„${column}“ ist nicht der Schlüssel.`,
    missedKeyAdvice: "Korrigieren Sie Ihre Datei, und wählen Sie sie erneut. Oder machen Sie " +
      "diese Spalte zum Schlüssel, und korrigieren Sie ihre Zeilen beim Import.",
    repeats: (row, other) => `Zeile ${row} wiederholt Zeile ${other}.`,
    lacks: (row) => `Zeile ${row} hat keinen gültigen Wert.`,
    incomplete: "Beantworten Sie die Fragen oben, und geben Sie jedem Blatt einen Schlüssel.",
    trail: {
      title: "Prüfpfad",
      introduction: "Jede Änderung bleibt mit Person, Zeit und öffentlichen Werten im Verlauf.",
      history: "Auch frühere private Werte aufbewahren",
      howLong: "Wie lange",
      untilErased: "Bis jemand sie löscht",
      years: (count) => count === 1 ? "1 Jahr" : `${count} Jahre`,
      eraseRole: "Rolle derer, die private Werte löschen",
      periodAdvice: "Die Frist beginnt mit der Korrektur oder der Löschung des Eintrags. Nur " +
        "diese Rolle kann sie vorzeitig beenden. Geben Sie sie niemandem, dessen Arbeit geprüft " +
        "wird.",
      reasons: "Für jede Korrektur und Löschung einen Grund verlangen",
      sign: "Jeden Eintrag von einer Person abzeichnen lassen",
      meaning: "Bedeutung der Abzeichnung",
      firstMeaning: "Geprüft",
      signRole: "Rolle derer, die abzeichnen",
      notAuthor: "Wer abzeichnet, darf den Eintrag nicht geschrieben haben",
      locks: "Ein abgezeichneter Eintrag bleibt gesperrt, bis die Abzeichnung zurückgenommen ist",
    },
    access: "Wer schreiben und lesen darf",
    everyoneReads: "Die öffentlichen Spalten können alle lesen, die Zugang zum Netzwerk haben.",
    role: "Rolle derer, die schreiben",
    who: "Wer",
    rights: {write: "Schreibt", sign: "Zeichnet ab", erase: "Löscht private Werte",
      read: "Liest private Spalten"},
    you: "Sie",
    thisNode: "dieser Knoten",
    organisation: "Organisation",
    tooManyRoles: (names, max) => `Ein Mitglied kann ${max} Rollen haben, und bei ${names} ` +
      "wären es mehr. Jede Liste mit privaten Spalten braucht eine zum Lesen. Lassen Sie Listen " +
      "weg, oder entziehen Sie zuerst Rollen unter „Netzwerkmitglieder“.",
    managersGive: "In einer Organisation gibt die Leitung diese Rollen unter „Organisationen“ an " +
      "ihr Personal und ihren Knoten weiter. Wenn Sie Ihre leiten, können Sie und dieser " +
      "Knoten sofort schreiben und lesen.",
    whatIsPublic: "Was öffentlich wird",
    keysArePublic:
      "Schlüssel und Verweise müssen öffentlich sein, ebenso die Namen der Listen und Spalten.",
    confirmPublic: "Diese Spalten dürfen dauerhaft öffentlich sein",
    create: "Anlegen und importieren",
    propose: "Register vorschlagen",
    download: "Quelltext herunterladen",
    signing: "Das Register wird signiert und gespeichert. Lassen Sie diese Seite offen.",
    nameTaken: "Ein Register mit diesem Namen gibt es schon. Wählen Sie einen anderen Namen.",
    cannotCreate: "Dieses Register lässt sich nicht anlegen. Benennen Sie seine Listen um, " +
      "lassen Sie Spalten aus, oder machen Sie einige öffentlich.",
    tooLarge: "Das Register ist zu groß für eine Transaktion. Lassen Sie Spalten aus.",
    error: (line, message, text) => `Zeile ${line} des Quelltexts, „${text}“: ${message}`,
    leave: "Ihr Entwurf ist nicht gespeichert. Seite verlassen?",
    comeBack: "Danach beginnt der Import. Sie können die Seite schließen und in diesem Browser " +
      "wiederkommen.",
    showChange: "Änderung anzeigen",
    giveUp: "Nicht importieren",
    takeRoles: "Rollen des Registers übernehmen",
    needsRole: (role) => `Um die Zeilen zu importieren, brauchen Sie die Rolle ${role}.`,
    fileAgain: "Wählen Sie die Datei noch einmal",
    fileAgainAdvice: "Das Register besteht jetzt. Diese Seite hat Ihre Zeilen nicht aufbewahrt.",
    otherColumns: "Diese Datei hat andere Spalten als die, aus der das Register entstanden ist.",
    goOn: "Ohne diese Zeilen fortfahren",
    ready: "Das Register ist fertig.",
    another: "Weiteres Register anlegen",
    change: "Register ändern",
    version: (version) => `Version ${version}`,
    notDeclared:
      "Dieser Vertrag deklariert seine Spalten nicht. Er lässt sich nur im Quelltext ändern.",
    remove: "Entfernen",
    addColumn: "Spalte hinzufügen",
    newColumn: "Neue Spalte",
    newName: "Name der Spalte",
    decimals: "Stellen",
    choices: "Auswahl, getrennt durch ;",
    oldRecordsGet: "Wert in alten Einträgen",
    noValue: "keiner",
    differences: "Was sich ändert",
    programs: "Programme, die sich mit ändern",
    isOld: "Eine frühere Version von jotchain hat dieses Register erstellt.",
    correctOld: "Seine nächste Version behebt auch bekannte Fehler in seinen Rechten. Sie können " +
      "diese Version erstellen, ohne eine Spalte zu ändern.",
    recordsStay: "Die Einträge bleiben. Ihr Verlauf behält das Gespeicherte, auch aus einer " +
      "entfernten Spalte.",
    cannotChange: "Diese Änderung ist hier nicht möglich, nur im Quelltext.",
    apply: "Änderung übernehmen",
    proposeChange: "Änderung vorschlagen",
    changed: "Das Register ist geändert.",
  },
};
export default texts;
