// SPDX-License-Identifier: Apache-2.0
// German texts of the pages that make and change a register.  de.ts includes them.
import type {DesignerTexts} from "../en/designer";

const texts: DesignerTexts = {
  designer: {
    title: "Neues Register",
    purpose: "Machen Sie aus einer Datei Tabellen, und importieren Sie ihre Zeilen.",
    steps: ["Datei", "Entwurf", "Freigabe", "Import"],
    onlyAdmins: "Nur ein Admin kann ein Register anlegen oder ändern",
    drop: "Legen Sie hier eine Arbeitsmappe oder eine CSV-Datei ab",
    dropAdvice: "Jedes Blatt wird eine Tabelle. Eine Zeile sollte seine Spalten benennen.",
    registerName: "Name des Registers",
    shownTable: "Tabelle",
    listName: "Name der Tabelle",
    privateAdvice:
      "Lassen Sie persönliche Daten privat, damit sie sich löschen lassen. Schlüssel, Verweise " +
      "und Auswahllisten sind nie privat. Wählen Sie für Personen daher den Typ " +
      "„Tabelle von Namen“ oder „Text“.",
    adjust: "Anpassen",
    leaveTableOut: "Diese Tabelle weglassen",
    isLeftOut: "wird weggelassen",
    badPlace: "Diese Wahl ergibt keine Tabelle.",
    takeBack: "Letzte Wahl zurücknehmen",
    isHeader: "Sie benennt die Spalten und ist nicht privat:",
    isRecord: "Sie ist ein Eintrag:",
    rules: {
      title: "Rechte und Verlauf",
      nobody: "niemand",
      history: "Frühere private Werte werden aufbewahrt.",
      reasons: "Eine Korrektur braucht einen Grund.",
      sign: "Einträge werden abgezeichnet.",
    },
    destination: {
      title: "Wohin gehören die Tabellen?",
      advice: "Nur Tabellen desselben Registers können aufeinander verweisen.",
      own: "In ein neues Register",
      existing: (name) => `In das Register ${name}`,
    },
    addAndImport: "Ergänzen und importieren",
    noRoom: (name) => `Das Register ${name} hat keinen Platz für diese Tabellen.`,
    noRoomAdvice:
      "Nichts wurde geändert. Lassen Sie unter „Anpassen“ Tabellen oder Spalten aus, oder " +
      "legen Sie ein neues Register an.",
    changeWaits:
      "Eine andere Änderung dieses Registers wartet auf Freigabe. Sie muss erst entschieden sein.",
    name: "Name",
    examples: "Beispiele",
    type: "Typ",
    key: "Schlüssel",
    required: "Pflicht",
    types: {
      string: "Text",
      text: "Langer Text",
      int: "Ganze Zahl",
      decimal: "Dezimalzahl",
      date: "Datum",
      bool: "Ja oder nein",
      choice: "Auswahl",
      table: "Tabelle von Namen",
      file: "Datei",
      time: "Datum und Uhrzeit",
      organisation: "Organisation",
      wallet: "Person",
      email: "E-Mail-Adresse",
      number: "Laufende Nummer",
      computed: "Berechnet",
    },
    refersTo: (list) => `Eintrag aus ${list}`,
    misfits: (count, row) =>
      count === "1"
        ? `Die Zelle in Zeile ${row} passt nicht.`
        : `${count} Zellen passen nicht. Die erste steht in Zeile ${row}.`,
    missedType: (type, count, row) =>
      count === "1"
        ? `„${type}“ passt zu allen Zellen außer der in Zeile ${row}.`
        : `„${type}“ passt zu allen Zellen bis auf ${count}. Die erste steht in Zeile ${row}.`,
    columnTaken: (name) => `Eine andere Spalte heißt ${name}. Wählen Sie einen anderen Namen.`,
    countDecimals: (count) => (count === 1 ? "1 Nachkommastelle" : `${count} Nachkommastellen`),
    noKey: "Keine Spalte unterscheidet die Zeilen.",
    noKeyAdvice:
      "Kreuzen Sie unter „Anpassen“ die Spalten an, die es gemeinsam tun. Oder ergänzen Sie in " +
      "Ihrer Datei eine Spalte, die jeder Zeile eine eigene Nummer gibt, und wählen Sie sie erneut.",
    keyFaults: (count) =>
      (count === "1" ? "1 Zeile hat" : `${count} Zeilen haben`) + " keinen eigenen Schlüssel.",
    correctLater: "Sie können das beim Import korrigieren.",
    doubt: (row, remark) => `Zeile ${row}: ${remark}`,
    staysText: "Deshalb bleibt die Spalte Text.",
    adjustType: "Unter Anpassen können Sie ihren Typ ändern.",
    missedKey: (column) => `„${column}“ ist nicht der Schlüssel.`,
    missedKeyAdvice:
      "Das ist in Ordnung, wenn sich Werte wiederholen oder fehlen dürfen. Sonst machen Sie " +
      "diese Spalte unter „Anpassen“ zum Schlüssel, und korrigieren Sie ihre Zeilen beim Import.",
    repeats: (row, other) => `Zeile ${row} wiederholt Zeile ${other}.`,
    lacks: (row) => `Zeile ${row} hat keinen gültigen Wert.`,
    incomplete: "Klären Sie zuerst, was oben markiert ist.",
    noTable: "Nehmen Sie mindestens eine Tabelle auf.",
    trail: {
      title: "Prüfpfad",
      introduction: "Jede Änderung bleibt mit Person, Zeit und nicht privaten Werten im Verlauf.",
      history: "Auch frühere private Werte aufbewahren",
      howLong: "Wie lange",
      untilErased: "Bis jemand sie löscht",
      years: (count) => (count === 1 ? "1 Jahr" : `${count} Jahre`),
      eraseRole: "Rolle derer, die private Werte löschen",
      periodAdvice:
        "Die Frist beginnt mit der Korrektur oder der Löschung des Eintrags. Nur " +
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
    role: "Rolle derer, die schreiben",
    ownRoles: "Eigene Rollen für einzelne Tabellen",
    ownRolesAdvice:
      "Tabellen mit derselben Rolle bilden eine Gruppe. Ein leeres Feld steht für die Rolle oben.",
    roleIn: (table) => `Rolle für ${table}`,
    staffLater: "Die Leitung gibt die Rolle dann mit „Personen“ in ihrer Zeile an das Personal.",
    who: "Wer",
    rights: {
      hold: "Erhält die neue Rolle",
      write: "Schreibt",
      sign: "Zeichnet ab",
      erase: "Löscht private Werte",
      read: "Liest private Spalten",
    },
    you: "Sie",
    thisNode: "der Server",
    organisation: "Organisation",
    tooManyRoles: ({name, count, limit}) =>
      `${name} hätte ${count} Rollen, und die Grenze ist ${limit}. ` +
      "Jede Tabelle mit privaten Spalten braucht eine zum Lesen. Lassen Sie " +
      "Tabellen weg, oder entziehen Sie zuerst Rollen unter „Personen und Rollen“.",
    managersGive:
      "In einer Organisation gibt die Leitung diese Rollen unter „Organisationen“ an " +
      "ihr Personal und ihren Knoten weiter. Wenn Sie Ihre leiten, können Sie und dieser " +
      "Knoten sofort schreiben und lesen.",
    whatIsPublic: "Was nicht privat ist",
    publicAdvice: "Die übrigen Spalten sind privat, aber keine Überschrift.",
    confirmPublic: "Diese Spalten werden nie privat sein",
    confirmLists: ", ebenso diese Listen",
    listsArePublic:
      "Auch diese Auswahllisten sind nicht privat. Sie sollten daher keine Personen nennen.",
    listTable:
      "Diese Auswahlliste wird zu einer Tabelle. Ihre Namen sind privat und lassen sich löschen. " +
      "Andere Tabellen verweisen mit einer nicht privaten Nummer darauf.",
    leftBehind: "Prüfen Sie, wie dieses Blatt gelesen wird.",
    create: "Anlegen und importieren",
    propose: "Register vorschlagen",
    download: "Quelltext herunterladen",
    signing: "Das Register wird signiert und gespeichert. Lassen Sie diese Seite offen.",
    nameTaken: "Ein Register mit diesem Namen gibt es schon. Wählen Sie einen anderen Namen.",
    cannotCreate:
      "Dieses Register lässt sich nicht anlegen. Benennen Sie seine Tabellen um, " +
      "lassen Sie Spalten aus, oder machen Sie weniger Spalten privat.",
    otherTables: "Andere Tabellen dieses Registers ändern",
    textLimits: {
      string: "Ein Text ist eine Zeile mit bis zu 300 Zeichen.",
      text: "Ein langer Text hat bis zu 10.000 Zeichen.",
    },
    registerTooLarge:
      "Diese Tabellen sind zu groß für ein Register. Lassen Sie unter „Anpassen“ Tabellen oder " +
      "Spalten aus.",
    tooManySheets: ({limit}) =>
      `Ein Register dieses Netzwerks kann ${limit} Blätter einer Datei aufnehmen. Die übrigen ` +
      "werden ausgelassen.",
    error: (line, message, text) => `Zeile ${line} des Quelltexts, „${text}“: ${message}`,
    leave: "Ihr Entwurf ist nicht gespeichert. Seite verlassen?",
    comeBack:
      "Danach beginnt der Import. Sie können die Seite schließen und in diesem Browser " +
      "wiederkommen.",
    showChange: "Vorschlag anzeigen",
    giveUp: "Nicht importieren",
    takeRoles: "Rollen des Registers übernehmen",
    needsRole: (role) => `Um die Zeilen zu importieren, brauchen Sie die Rolle ${role}.`,
    fileAgain: "Wählen Sie die Datei noch einmal",
    fileAgainAdvice: "Das Register besteht jetzt. Diese Seite hat Ihre Zeilen nicht aufbewahrt.",
    otherColumns: "Diese Datei hat andere Spalten als die, aus der das Register entstanden ist.",
    tableIs: {
      retired: (table) => `„${table}“ wurde stillgelegt und nimmt keine Zeilen mehr an.`,
      changed: (table) =>
        `Die Spalten von „${table}“ wurden inzwischen geändert. Nutzen Sie den Import.`,
    },
    goOn: "Ohne diese Zeilen fortfahren",
    ready: "Das Register ist fertig.",
    another: "Weiteres Register anlegen",
    change: "Register ändern",
    version: (version) => `Version ${version}`,
    notDeclared:
      "Dieser Vertrag deklariert seine Spalten nicht. Er lässt sich nur im Quelltext ändern.",
    newName: "Name der Spalte",
    decimals: "Stellen",
    choices: "Auswahl, ein Wert je Zeile",
    oldRecordsGet: "Wert in alten Einträgen",
    noValue: "ohne",
    differences: "Was sich ändert",
    isOld: "Eine frühere Version von jotchain hat dieses Register erstellt.",
    correctOld:
      "Seine nächste Version behebt auch seine bekannten Fehler. Sie können " +
      "diese Version erstellen, ohne eine Spalte zu ändern.",
    recordsStay:
      "Die Einträge bleiben. Ihr Verlauf behält das Gespeicherte, auch aus einer " +
      "entfernten Spalte.",
    cannotChange: "Diese Änderung ist hier nicht möglich, nur im Quelltext.",
    apply: "Änderung übernehmen",
    proposeChange: "Änderung vorschlagen",
    changed: "Das Register ist geändert.",
    number: "Jedem Eintrag eine laufende Nummer geben",
    numberAdvice: "Sie ist der Schlüssel. Keine Spalte muss dann die Zeilen unterscheiden.",
    numberLabel: "Nr.",
    workbookFormulas: {
      formula_computed: () => "wird bei jeder Änderung berechnet.",
      formula_hard: () => "wird zu Werten, weil ein Register das nicht berechnen kann.",
      formula_differs: ({row}) =>
        `wird zu Werten, weil Zeile ${row} ein anderes Ergebnis hat. „Berechnet“ ignoriert es.`,
      formula_inputs: ({inputs}) =>
        `wird zu Werten, weil diese Spalten Text sind oder weggelassen werden: ${inputs}.`,
      formula_derived: () => "wird bei jedem Lesen berechnet.",
      today: () => "Das hängt vom Tag ab, daher wurden die Ergebnisse der Datei nicht verglichen.",
      decimals: ({decimals}) => `Die Ergebnisse werden auf ${decimals} Nachkommastellen gerundet.`,
      count: ({count, row, next, change}) =>
        `Abweichende Zellen werden ignoriert: ${count}, die erste in Zeile ${row}.` +
        (next ? ` Die nächsten solchen Zeilen sind: ${next}.` : "") +
        (change ? ` Das ändert die Summe um ${String(change).replace(".", ",")}.` : ""),
      total: ({total}) =>
        `Ihre Summe weicht daher um ${String(total).replace(".", ",")} von der in der Datei ab.`,
      formula_declined: () => "wird zu Werten.",
    },
    omissions: {
      only_lists: "Dieses Blatt enthält nur Auswahllisten.",
      hidden_sheet: "Dieses Blatt ist ausgeblendet.",
      too_many_sheets: "Für so viele Blätter hat ein Register keinen Platz.",
      too_many_columns: "Dieses Blatt hat mehr als 64 Spalten.",
    },
    addView: "Ansicht hinzufügen",
    addCheck: "Prüfung hinzufügen",
    addCertificate: "Zertifikat hinzufügen",
    changeCertificate: "Zertifikat ändern",
    addSignOff: "Abzeichnung hinzufügen",
    addList: "Tabelle hinzufügen",
    additions: {
      add_check: "Neue Prüfung",
      add_sign_off: "Neue Abzeichnung",
      add_view: "Neue Ansicht",
      add_collection: "Neue Tabelle",
    },
    discard: "Verwerfen",
    timeZone: "Zeitzone",
    noTimeZone: "Keine: jeweils die eigene",
    timeZoneAdvice:
      "Alle schreiben und lesen die Uhrzeiten dieses Registers in ihr, samt Sommerzeit. " +
      "Gespeicherte Zeiten behalten ihren Zeitpunkt, und Tage ändern sich nicht.",
    menuGroup: "Gruppe im Menü",
    viewsAndChecks: "Ansichten und Prüfungen",
    removeView: "Ansicht entfernen:",
    removeCheck: "Prüfung entfernen:",
    checkMessage: "Meldung, wenn ein Eintrag sie nicht besteht",
    firstColumn: "Name ihrer ersten Spalte",
    newListAdvice:
      "Ihre Einträge erhalten laufende Nummern. Weitere Spalten können Sie danach hinzufügen.",
    condition: {
      column: "Spalte",
      relation: "Bedingung",
      relations: {
        eq: "ist",
        ne: "ist nicht",
        lt: "ist kleiner als oder vor",
        le: "ist höchstens",
        gt: "ist größer als oder nach",
        ge: "ist mindestens",
        in: "ist eines von",
        empty: "ist leer",
        not_empty: "ist nicht leer",
      },
      operand: "Verglichen mit",
      aValue: "einem festen Wert",
      variables: {
        today: "heute",
        caller: "der angemeldeten Person",
        organisation: "der eigenen Organisation",
      },
      days: "Plus Tage",
      years: "Oder Jahre zurück",
      value: "Wert",
      add: "Bedingung hinzufügen",
      number: (number) => `Bedingung ${number}`,
      remove: (number) => `Bedingung ${number} entfernen`,
      secretText: (column) =>
        `${column} ist ein privater Text. Eine Bedingung ist nicht privat und kann deshalb keinen Wert nennen.`,
      makeChoice:
        "Wählen Sie für einen Vergleich zuerst im Menü dieser Spalte „Typ ändern“ und dann „Auswahl“. Die Spalte kann privat bleiben.",
      noSecrets:
        "Alle Bedingungen müssen gelten. Sie sind nicht privat und vergleichen eine private Spalte deshalb nur mit einer Auswahl, null oder heute. Eine berechnete Zahl darf auch eine Grenze haben.",
      onlyPublic: "Alle Bedingungen müssen gelten. Sie können keine privaten Spalten verwenden.",
    },
    view: {
      name: "Name der Ansicht",
      attention: "Ihre Einträge brauchen Aufmerksamkeit",
      attentionAdvice: "Sie erscheinen auf der Startseite und in der täglichen E-Mail.",
      sort: "Reihenfolge",
      none: "keine",
      group: "Gruppen",
      descending: (label) => `${label}, absteigend`,
      month: (label) => `${label}, nach Monat`,
      year: (label) => `${label}, nach Jahr`,
      propose: "Ansicht zum Register hinzufügen",
      isPublic:
        "Alle erhalten diese Ansicht. Ihr Name und die Werte ihrer Filter sind nicht privat.",
    },
    refusals: {
      no_upgrade: "Dieser Knoten hat keine neuere Version der Vorlage dieses Registers.",
      template_edited:
        "Die Aktualisierung kann diese Änderungen der Vorlage nicht übernehmen. Ein + steht vor einer Anweisung Ihres Quelltexts, ein - vor einer, die ihm fehlt. Nehmen Sie sie zurück, oder lassen Sie sie in die neue Vorlage einarbeiten.",
      template_conflict:
        "Ergänzungen dieses Registers passen in diesen Zeilen nicht zur neuen Vorlage. Entfernen Sie sie oder benennen Sie sie um, und versuchen Sie es erneut.",
      no_label: "Geben Sie einen Namen an.",
      form_taken: "Ein Formular heißt schon so. Wählen Sie einen anderen Namen.",
      bad_form:
        "Ein Formular braucht einen Titel mit Buchstaben und 1 bis 32 Spalten, davon höchstens drei Dateien. Die Einleitung kann 2.000 Zeichen haben, die Stelle 200 und die Erklärung 1.000.",
      table_taken: "Eine andere Tabelle heißt schon so. Wählen Sie einen anderen Namen.",
      bad_pattern:
        "Ein Muster hat eine Zahl wie {0000}, kann ein {year} haben und umfasst höchstens 40 Bytes.",
      view_taken: "Eine andere Ansicht heißt schon so. Wählen Sie einen anderen Namen.",
      bad_condition: "Vervollständigen Sie jede Bedingung.",
      private_condition: "Eine Prüfung kann keine privaten Spalten verwenden.",
      private_literal:
        "Eine Ansicht für alle ist nie privat und darf keinen privaten Text nennen. Entfernen Sie diesen Filter, oder speichern Sie die Ansicht nur für sich.",
      bad_time_zone: "Der Knoten kennt diese Zeitzone nicht. Wählen Sie einen Ort in der Nähe.",
      no_choice: "Die Spalte hat diesen Wert nicht mehr.",
      choice_taken: "Ein anderer Wert heißt oder hieß so. Wählen Sie einen anderen Namen.",
      last_choice: "Mindestens ein Wert muss zur Auswahl bleiben.",
      default_choice: "Neue Einträge erhalten diesen Wert. Er muss deshalb zur Auswahl bleiben.",
      certificate_taken: "Ein anderes Zertifikat hat diesen Titel. Wählen Sie einen anderen.",
      certified_column:
        "Ein Zertifikat verwendet diese Spalte. Ändern Sie zuerst das Zertifikat. Ausgestellte Zertifikate mit dieser Spalte veralten, wenn sie entfernt wird oder einen anderen Typ bekommt.",
      certified_table: "Diese Tabelle hat ein Zertifikat und lässt sich nicht einzeln stilllegen.",
      bad_length: "Die Länge muss zwischen 1 und 10.000 Zeichen liegen.",
      shorter_text:
        "Einträge können längere Texte haben. Ändern Sie zum Kürzen den Typ der Spalte.",
      formula_incomplete:
        "Die Formel endet zu früh. Es fehlt ein Wert, eine Klammer oder ein Anführungszeichen.",
      formula_syntax: "Die Formel ist ab hier nicht lesbar: $1",
      formula_column:
        'Keine Spalte heißt $1. Setzen Sie Namen mit Rechenzeichen in [Klammern] und Texte in "Anführungszeichen".',
      formula_whole_column:
        "$1 kann keine ganze Spalte dieser Tabelle auswerten. Das tut die Zeile unter der Tabelle. Nennen Sie mehrere Werte wie in $1(Gebühr; Steuer) oder verweisende Einträge wie in $1(Zahlungen.Betrag).",
      formula_choice:
        '"$1" steht in dieser Spalte nicht zur Auswahl. Schreiben Sie einen dieser Werte: $2',
      formula_conditional:
        'Nennen Sie statt $1 eine Tabelle, die auf diese verweist, etwa SUMME(Zahlungen.Betrag WHERE Art = "Karte") oder ANZAHL(Zahlungen). MITTELWERT, MIN und MAX schreiben Sie wie SUMME.',
      formula_look_up:
        "Schreiben Sie statt $1 die Spalte, die auf die andere Tabelle verweist, einen Punkt und die gesuchte Spalte, etwa Kurs.Preis.",
      formula_mean:
        "$1 nimmt die Einträge, die auf diesen verweisen, etwa MITTELWERT(Zahlungen.Betrag). Innerhalb eines Eintrags teilen Sie eine Summe. Den Mittelwert einer ganzen Spalte zeigt die Zeile unter der Tabelle.",
      formula_join:
        "Eine Formel kann Texte nicht mit $1 verbinden. Geben Sie jedem Text eine eigene Spalte. Bedingungen verbinden Sie mit UND(Gebühr > 0; Frist < HEUTE()).",
      formula_function: "Ein Register kennt die Funktion $1 nicht. Es kennt diese: $2",
      formula_count:
        "ANZAHL braucht eine Tabelle, deren Einträge auf diese verweisen, etwa ANZAHL(Zahlungen). Eine ganze Spalte zählt die Zeile unter der Tabelle.",
      formula_table:
        "$1 ist eine Tabelle. Schreiben Sie sie in SUMME, ANZAHL, MITTELWERT, MIN oder MAX, oder beginnen Sie mit der Spalte, die auf sie verweist.",
      formula_reference: "$1 ist kein Verweis auf eine Tabelle dieses Registers.",
      formula_unlinked: "Keine Spalte von $1 verweist auf diese Tabelle.",
      formula_by: "Geben Sie an, welche Spalte auf diese Tabelle verweist, etwa mit BY [$1].",
      formula_datedif: 'DATEDIF braucht zwei Datumswerte und danach "Y", "M" oder "D".',
      formula_number: "Schreiben Sie die Zahl $1 mit höchstens 15 Ziffern und ohne Tausenderpunkt.",
      formula_values:
        "Die Werte bei „$1“ passen nicht dazu. Prüfen Sie ihre Anzahl, und ob Zahlen, Datumswerte und Texte vermischt sind.",
      formula_digits: "Runden Sie auf eine feste Zahl von Stellen zwischen -9 und 9.",
      formula_result: "Eine Formel muss eine Zahl, ein Datum, einen Text oder Ja/Nein ergeben.",
      formula_long: "Die Formel ist zu lang. Verlegen Sie einen Teil in eine weitere Spalte.",
      formula_circle:
        "Die Formel braucht ihr eigenes Ergebnis oder eine Kette von mehr als 16 Formeln.",
      formula_input:
        "Die Formel von $1 verwendet diese Spalte. Ändern oder entfernen Sie zuerst diese Formel.",
      conversion_open:
        "In dieser Tabelle wird schon ein Typ geändert. Schließen Sie das zuerst ab.",
      bad_conversion: "Die Spalte kann diesen Typ nicht erhalten.",
      has_steps: "Die Spalte hat Schritte. Entfernen Sie diese zuerst unter „Rechte“.",
      decides_reading:
        "Die Spalte bestimmt, welche Einträge eine Rolle sieht. Ändern Sie das zuerst unter „Rechte“.",
      choice_of_step:
        "Ein Schritt führt zu diesem Wert, oder neue Einträge beginnen damit. Ändern Sie zuerst die Schritte unter „Rechte“.",
      bad_step: "Ein Schritt muss zu einem anderen Zustand führen.",
      no_role: "Geben Sie dieses Recht 1 bis 16 Rollen. Allen lässt es sich nicht geben.",
      right_of_everyone: "Alle haben dieses Recht. Entziehen Sie es zuerst allen.",
      last_eraser:
        "Jemand muss private Werte löschen können. Geben Sie dieses Recht zuerst einer anderen Rolle.",
      several_rights: "Dafür gibt es im Quelltext mehrere Regeln. Es lässt sich nur dort ändern.",
      no_update:
        "In diesem Register lässt sich nicht jeder Eintrag korrigieren, also auch nicht " +
        "umwandeln. Der Typ lässt sich nur im Quelltext ändern.",
      fixed_requirement:
        "Das Register setzt den Wert dieser Spalte, daher lässt sich das nicht umschalten.",
      table_used:
        "Diese Teile des Registers nutzen die Tabelle. Entfernen Sie sie zuerst, oder legen Sie das ganze Register still.",
      member_used:
        "Der Typ lässt sich nicht ändern, solange diese Teile des Registers die " +
        "Spalte verwenden. Ansichten und Prüfungen entfernen Sie unter " +
        "„Register ändern“, Formeln in ihrer Überschrift, alles andere nur im Quelltext.",
    },
    recompute: {
      keepOpen: "Lassen Sie diesen Tab offen. Sonst bietet die Tabelle später den Rest an.",
      title: "Neu berechnen",
      saved: (count, list) =>
        count === "1"
          ? `1 Eintrag in ${list} ist neu berechnet.`
          : `${count} Einträge in ${list} sind neu berechnet.`,
      foreign: (count) => `Für die übrigen ${count} müssen das andere tun.`,
      refused: (count) => `Das Register hat ${count} abgelehnt.`,
    },
    conversion: {
      title: "Typ ändern",
      steps: ["Neuer Typ", "Umwandeln", "Abschluss"],
      newType: "Neuer Typ",
      onlyPublic: (type) => `${type}, aber nicht privat`,
      onlyPrivate: (type) => `${type}, aber privat`,
      moreDecimals: "Dezimalzahl mit mehr Nachkommastellen",
      oldLabel: (label) => `${label.slice(0, 70)} (alt)`,
      isRequired: (label) => `${label.slice(0, 50)} braucht einen Wert`,
      reason: "Der Typ einer Spalte wurde geändert",
      values: "Die bisherigen Werte",
      warnings: (count) =>
        count === "1" ? "1 Eintrag hat eine Warnung." : `${count} Einträge haben eine Warnung.`,
      warningAdvice: "Lesen Sie unten, was der neue Typ aus den Werten macht.",
      allFit: (count) => (count === "1" ? "Der Wert passt." : `Alle ${count} Werte passen.`),
      misfits: (count) =>
        count === "1" ? "1 Eintrag passt nicht." : `${count} Einträge passen nicht.`,
      misfitAdvice:
        "Eine Korrektur gilt für alle Einträge ihrer Zeile. Ein leeres Feld lässt " +
        "sie ohne Wert.",
      matching: "Ein Text passt, wenn er Schlüssel, Titel oder Name genau eines Eintrags ist.",
      oldValue: "Bisheriger Wert",
      records: "Einträge",
      andMore: (count) => `und ${count} weitere`,
      correction: "Neuer Wert",
      fits: "Passt",
      staysEmpty: "Bleibt leer",
      misfit: "Dieser Wert passt nicht zum neuen Typ.",
      noChoice: "Dieser Wert steht nicht zur Auswahl.",
      needsValue: "Diese Spalte braucht einen Wert.",
      noRecord: (list) => `In ${list} gibt es keinen solchen Eintrag.`,
      severalRecords: (list) => `In ${list} gibt es mehrere solche Einträge.`,
      moreLines: (count) => `Weitere Werte, die nach und nach erscheinen: ${count}.`,
      correctionsWait:
        "Ihre Korrekturen werden beim Umwandeln gespeichert. Wenn Sie den Dialog " +
        "vorher schließen, fragt sie erneut danach.",
      othersLater: (count) =>
        `Einträge, die Sie nicht lesen oder ändern können: ${count}. ` +
        "Wer es kann, muss sie umwandeln, bevor die Änderung endet.",
      locked: (count) =>
        `Einträge, die eine Abzeichnung sperrt: ${count}. Ihre Abzeichnungen ` +
        "müssen erst zurückgenommen werden.",
      refused: (count) => `Einträge, die sich so nicht speichern lassen: ${count}.`,
      refusedAdvice:
        "Die Umwandlung muss jeden Eintrag speichern. Korrigieren Sie diese zuerst, oder schalten " +
        "Sie „Pflichtangabe“ im Menü der leeren Spalte aus, oder entfernen Sie die Prüfung unter " +
        "„Register ändern“.",
      cannotBeUndone: "Was sich nicht rückgängig machen lässt",
      becomesPublic: "Die Werte dieser Spalte werden nie wieder privat sein.",
      whoReads:
        "Das gilt auch für alle, die später dazukommen, und auch wenn jemand die Löschung verlangt.",
      samples: "Zum Beispiel:",
      duplicate: "Ein anderer Eintrag hat denselben Wert.",
      duplicateAdvice: "Jeder Wert darf nur einmal vorkommen. Ändern Sie einen der Einträge.",
      number: {
        name: "Laufende Nummer der Stelle",
        pattern: "Muster neuer Nummern",
        plain: "1, 2, 3",
        patternAdvice:
          "Die Nullen in RE-{0000} geben die Mindestzahl der Ziffern an. Mit {year} beginnt jedes Jahr bei 1. Ein Muster hat höchstens 40 Bytes.",
        next: (number) => `Die nächste Nummer ist ${number}.`,
        looksDated: "Ein Teil des Musters sieht wie ein Datum aus, aber nur {year} ändert sich.",
        others: (count) => `Werte in anderer Form bleiben, wie sie sind: ${count}.`,
      },
      effects: {
        keepsDate: (next) =>
          `Die nächste Nummer ist ${next}, und ihr Datum bleibt in allen weiteren.`,
        givesNumbers:
          "Die Nummern sind eindeutig und nicht privat. Jeder neue Eintrag erhält die nächste.",
        choicesArePublic:
          "Die Liste der Auswahl ist nicht privat. Der Wert jedes Eintrags bleibt privat.",
        staysInBlocks: "Die Werte waren nicht privat. Der Verlauf behält sie.",
        losesUnique: "Zwei Einträge können dann denselben Wert haben, weil er privat ist.",
        losesDefault: "Neue Einträge erhalten keinen vorgegebenen Wert mehr.",
        losesSignOffs: (count) => `Abgezeichnete Einträge verlieren ihre Abzeichnungen: ${count}.`,
        becomesAuthor:
          "Wer einen Eintrag umwandelt, hat ihn mitverfasst. Abzeichnen muss dann jemand anderes.",
        writesRecords:
          "Jeder Eintrag mit einem Wert wird in Ihrem Namen geändert. Die alte " +
          "Spalte kommt nicht zurück.",
        newName: (name, old) =>
          `Programme und SQL-Abfragen müssen den Namen ${name} statt ${old} verwenden.`,
      },
      confirm: "Ich habe das gelesen und will die Änderung",
      begin: "Typ ändern",
      comeBack:
        "Sie können dies schließen. Die Änderung geht über der Tabelle weiter, in jedem Browser.",
      keepOpen: "Die Einträge werden umgewandelt. Nach einer Unterbrechung geht es hier weiter.",
      twoColumns:
        "Bis dahin erfassen Filter, Gruppen und Summen entweder die alten oder die neuen Werte.",
      underWay: (label) => `Der Typ von ${label} wird gerade geändert.`,
      resume: "Änderung fortsetzen",
      convert: (count) => (count === "1" ? "1 Eintrag umwandeln" : `${count} Einträge umwandeln`),
      othersLeft: (count) => `Einträge, die auf andere warten: ${count}.`,
      owners: (names) => `Sie gehören ${names}.`,
      othersAdvice: "Wer sie lesen, korrigieren oder löschen darf, muss die Änderung fortsetzen.",
      allConverted: "Alle Einträge sind umgewandelt.",
      adminEnds: "Ein Admin entfernt nun die alte Spalte.",
      finish: "Alte Spalte entfernen",
      done: "Der Typ ist geändert.",
    },
  },
};
export default texts;
