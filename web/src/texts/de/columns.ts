// SPDX-License-Identifier: Apache-2.0
import type {ColumnTexts} from "../en/columns";

const texts: ColumnTexts = {
  column: {
    menu: (label) => `Optionen: ${label}`,
    menuHint: "Alt+↓ öffnet das Menü dieser Spalte.",
    hide: "Spalte ausblenden",
    add: "Spalte hinzufügen",
    ascending: "Aufsteigend sortieren",
    descending: "Absteigend sortieren",
    filter: "Nach dieser Spalte filtern",
    required: {
      on: "Die Spalte wird zur Pflichtangabe. Jeder neue Eintrag braucht dann einen Wert.",
      off: "Die Spalte wird freiwillig, ihre Zellen können also leer sein. Alle Werte bleiben.",
      noneEmpty: "Kein Eintrag hat hier eine leere Zelle.",
      empty: (count) => `Einträge mit leerer Zelle: ${count}.`,
      uncounted: "Sie können nicht sehen, ob Einträge eine leere Zelle haben.",
      fillLater:
        "Sie bleiben, wie sie sind, aber die nächste Änderung eines solchen Eintrags muss die Zelle füllen. Filtern Sie nach dieser Spalte, um sie zu finden.",
      mayStayEmpty: "Sie bleiben, wie sie sind, und lassen sich weiter ändern.",
    },
    colourOf: (label) => `Farbe: ${label}`,
    anyColour: "Automatisch",
    colours: {
      grey: "Grau",
      red: "Rot",
      orange: "Orange",
      yellow: "Gelb",
      green: "Grün",
      blue: "Blau",
      purple: "Violett",
      brown: "Braun",
    },
    tasks: {
      rename: "Umbenennen",
      required: "Pflichtangabe",
      choices: "Auswahl bearbeiten und färben",
      formula: "Formel bearbeiten",
      length: "Länge ändern",
      type: "Typ ändern",
      remove: "Spalte entfernen",
    },
    renameAffectsPrograms:
      "Programme nutzen dieses Netzwerk über Dienstkonten. Ändert sich der Name der Spalte in der API, können sie weiter schreiben, brauchen aber zum Lesen und Filtern den neuen Namen. Informieren Sie zuerst die Zuständigen.",
    renameTable: "Tabelle umbenennen",
    recordName: "Name eines Eintrags",
    tableNamesStay: "Programme verwenden weiter die bisherigen Namen.",
    inMenus: "Spalten ergänzen und ändern Sie in den Überschriften der Tabelle.",
    openTable: "Tabelle öffnen",
    checking: "Die Änderung wird geprüft…",
    overtaken:
      "Jemand hat das Register inzwischen geändert. Prüfen Sie, was Ihre Änderung jetzt bewirkt.",
    changedMeanwhile:
      "Jemand hat diese Spalte inzwischen geändert. Schließen Sie diesen Dialog, und sehen Sie sie noch einmal an.",
    otherWaits:
      "Eine Änderung des Registers wartet auf Zustimmung. Danach ist die nächste möglich.",
    isUsed:
      "Diese Änderung passt nicht zu einer Ansicht, Prüfung, Formel oder Aktion, die die Spalte " +
      "verwendet. Entfernen oder ändern Sie diese zuerst.",
    choice: (label) => `Wert: ${label}`,
    offered: "Angeboten",
    newChoices: "Neue Werte, einer je Zeile",
    needsStep:
      "Zu einem neuen Wert führt noch kein Schritt, niemand kann also einen Eintrag darauf setzen. Fügen Sie danach auf der Seite Rechte einen Schritt hinzu.",
    needsRight: "Eine Rolle, die nur manche Spalten ändert, erhält diese auf der Seite Rechte.",
    choicesStay:
      "Die Auswahlliste ist dauerhaft und nicht privat. Nennen Sie darin keine Personen.",
    length: "Höchstzahl der Zeichen",
    badLength: "Geben Sie eine ganze Zahl von Zeichen ein, etwa 200.",
    shorter: "Vorhandene Werte können länger sein. Der nächste Schritt prüft sie.",
    next: "Weiter",
    presentType: (type) => `${type} (wie bisher)`,
  },
  formula: {
    title: "Formel",
    automatic: "nach Bedarf",
    insert: "Ein Klick fügt eine Spalte ein",
    count: "Zahl der Einträge",
    sum: (label) => `Summe von ${label}`,
    examplesTitle: "Beispiele",
    examples: [
      ["Preis * Menge * (1 + 19%)", "Rechnen. Eine leere Zelle zählt als 0."],
      [
        "Betrag - SUMME(Zahlungen.Betrag)",
        "Einträge, die auf diesen verweisen. Auch MITTELWERT, MIN und MAX.",
      ],
      ['Raum.Plätze - ANZAHL(Buchungen WHERE Stand <> "storniert")', "Ein verknüpfter Eintrag."],
      ['WENN(Frist < HEUTE(); "überfällig"; "")', "Eine Bedingung."],
      ["EDATUM([Erteilt am]; 12)", "Ein Datum, zwölf Monate später."],
      ['DATEDIF([Geboren am]; HEUTE(); "Y")', "Ganze Jahre zwischen zwei Tagen."],
    ],
    isPublic:
      "Die Formel ist nicht privat. Nutzt sie eine private Spalte, ist ihr Ergebnis privat.",
    marks: {
      withheld: "nutzt verborgene Werte",
      erased: "nutzt gelöschte Werte",
      not_delivered: "wartet auf Werte",
      not_converted: "wartet auf eine Typänderung",
      outdated: "wartet auf eine Neuberechnung",
      division_by_zero: "Division durch null",
      too_large: "zu groß",
      too_many: "zu viele verknüpfte Einträge",
      invalid: "nicht berechenbar",
    },
    undecided: (count) =>
      `Ausgelassene Einträge, deren gefilterter Wert verborgen oder ohne Ergebnis ist: ${count}.`,
    erasedApart: (count) => `Einträge mit gelöschten Werten, die hier nicht mitzählen: ${count}.`,
    notSigned: (labels) =>
      `Die Abzeichnung gilt nur für die Werte oben, nicht für daraus Berechnetes: ${labels}.`,
    notStated: (labels) =>
      `Belegt werden nur die gespeicherten Werte, nicht daraus Berechnetes: ${labels}.`,
  },
  plain: {
    title: (name, version) =>
      version > 1 ? `Das Register ${name} ändern (Version ${version})` : `Neues Register ${name}`,
    effect:
      "Seine Regeln bestimmen dann, wer die Einträge dieser Tabellen ändern und löschen kann.",
    forDevelopers: "Technische Einzelheiten",
    quote: (text) => `„${text}“`,
    renamed: (subject, label) => `${subject} heißt künftig ${label}.`,
    recordCalled: (table, label) => `Ein Eintrag in ${table} heißt „${label}“.`,
    grouped: (table, group) =>
      group ? `${table} kommt in die Gruppe „${group}“.` : `${table} verlässt die Gruppe.`,
    coloured: (choice, colour) => `${choice} erhält die Farbe „${colour}“.`,
    choiceOf: (choice, column) => `Der Wert ${choice} von ${column}`,
    hasType: (label, type) => `${label} hat den Typ „${type}“.`,
    hasChoices: (label, choices) => `${label} bietet ${choices} zur Auswahl an.`,
    isEmpty: (label) => `${label} ist leer`,
    isFilled: (label) => `${label} ist ausgefüllt`,
    terms: {
      "&&": "und",
      "||": "oder",
      in: "in",
      by: "über",
      where: "mit",
      today: "heute",
      days: "Tage",
      months: "Monate",
      caller: "die angemeldete Person",
      sum: "SUMME",
      average: "MITTELWERT",
      count: "ANZAHL",
    },
    sentences: {
      "subject.member": "$1 in $2",
      "subject.argument": "Das Feld $1 von $2",
      "audience.everyone": "nicht privat",
      "certificate.stated":
        "Ein Zertifikat für $1 endet am Tag in $2, der ab dem Ausstellen nicht privat ist. " +
        "Eines, das ohne letzten Tag ausgestellt wurde, ist nach diesem Tag veraltet.",
      "callers.all": "alle",
      "callers.roles": "alle mit der Rolle $1",
      "certificate.until":
        "Neue Zertifikate für $1 erhalten ihren letzten Tag anders. Die ausgestellten behalten ihren.",
      "collection.new": "Das Register erhält die Tabelle $1.",
      "collection.description": "In $1 ändern sich Titel, Hinweise oder die Folge der Spalten.",
      "collection.check_added":
        "$1 erhält die Prüfung „$2“. Ein Eintrag, der sie nicht besteht, muss bei seiner " +
        "nächsten Änderung korrigiert werden.",
      "collection.check_removed": "In $1 entfällt die Prüfung „$2“.",
      "derived.new": "$1 wird als $2 berechnet. Abgezeichnet und belegt werden nur die Eingaben.",
      "derived.removed": "$1 entfällt. Kein gespeicherter Wert ändert sich.",
      "form.new":
        "Das Formular $1 ist neu: Alle können ohne Anmeldung $2 für $3 einsenden. Es muss erst " +
        "eingeschaltet werden, und jede Einsendung wird angenommen oder abgelehnt.",
      "formula.new": "$1 wird als $2 berechnet.",
      "formula.changed": "$1 wird als $2 statt als $3 berechnet.",
      "formula.outdated": "Die Einträge von $1 werden danach neu berechnet.",
      "member.type": "$1 nimmt andere Werte an als bisher.",
      "member.replaced": "Die Werte von $1 werden umgewandelt und in die neue Spalte übernommen.",
      "member.initial": "$1 lässt sich nicht eingeben. Nur Aktionen setzen den Wert.",
      "member.not_initial": "$1 lässt sich eingeben.",
      "member.unique": "$1 muss in jedem Eintrag anders sein.",
      "member.not_unique": "$1 darf in mehreren Einträgen gleich sein.",
      "rights.condition": "Das gilt für Einträge mit $1.",
      "view.published":
        "Die Ansicht $1 kann veröffentlicht werden: Alle können dann ohne Anmeldung $2 in $3 " +
        "lesen. Sie muss erst eingeschaltet werden.",
      "program.changed": "Die Aktion $1 erhält ein neues Programm.",
    },
  },
};
export default texts;
