// SPDX-License-Identifier: Apache-2.0
import type {ImportTexts} from "../en/import";

const texts: ImportTexts = {
  import: {
    steps: ["Datei", "Spalten", "Prüfen", "Speichern"],
    signIn: "Melden Sie sich an, um eine Tabelle zu importieren",
    noFunctions: "Es gibt noch keine Tabellen",
    notAllowed: "Das dürfen Sie nicht verwenden.",
    needsRole: (roles: string, admins: string) =>
      `Dafür brauchen Sie eine dieser Rollen: ${roles}. Fragen Sie einen Admin: ${admins}.`,
    inTerminal: "Ihr Wallet signiert in einem Terminal.",
    inTerminalAdvice:
      "Importieren Sie die Datei dort. Dieser Befehl prüft die Zeilen und fragt nur einmal.",
    whereTo: "Wohin kommen die Zeilen?",
    byHeadings: "In die Tabelle, zu der die Überschriften passen",
    tables: "Tabellen",
    otherActions: "Andere Aktionen",
    whatToDo: "Was geschieht mit jeder Zeile?",
    whichTable: (file: string) => `Für welche Tabelle ist ${file} bestimmt?`,
    whichTableAdvice:
      "Die Überschriften entscheiden das nicht. In einer falschen Tabelle bleiben Werte vielleicht nicht privat.",
    fit: (table, count, all) => `${table} (Überschriften: ${count} von ${all})`,
    goOn: "Weiter",
    becomePublic: "Diese Texte bleiben nicht privat.",
    drop: "Legen Sie hier eine CSV-Datei oder Arbeitsmappe ab",
    dropAdvice: "Arbeitsmappen enden auf .xlsx oder .ods. Eine Zeile sollte die Spalten benennen.",
    sentToNode:
      "Der Server liest die ganze Datei, auch weggelassene Spalten, und behält nichts davon.",
    unreadable: (code, message) =>
      ({
        too_large: "Die Datei ist zu groß. Teilen Sie sie auf.",
        too_many_rows: "Die Datei hat zu viele Zeilen. Teilen Sie sie auf.",
        too_many_cells: "Die Datei hat zu viele Zellen. Teilen Sie sie auf.",
        too_many_sheets:
          "Für so viele Blätter hat ein Register keinen Platz. Lassen Sie einige weg.",
        empty: "Die Datei ist leer.",
        damaged: "Die Datei ist beschädigt. Speichern Sie sie erneut.",
        encrypted: "Die Datei hat ein Passwort. Speichern Sie eine Kopie ohne Passwort.",
        other_format: "Speichern Sie die Tabelle als .xlsx, .ods oder CSV.",
        quotes:
          "Ein Anführungszeichen steht an der falschen Stelle" +
          `${/row \d+/i.exec(message)?.[0].replace(/row/i, ", in Zeile") ?? ""}.`,
        bad_choice: "Diese Auswahl passt nicht zur Datei.",
        bad_default: "Der Wert für vorhandene Einträge passt nicht zum Typ der Spalte.",
        bad_role: "Der Name einer Rolle hat nur Kleinbuchstaben, Ziffern und Unterstriche.",
        no_choices: "Geben Sie mindestens einen Wert zur Auswahl an.",
        no_meaning: "Geben Sie an, was die Abzeichnung bedeutet, mit höchstens 100 Zeichen.",
        no_label: "Eine Spalte braucht einen Namen.",
      })[code] ?? `Der Server lehnt das ab. Er meldet auf Englisch: ${message}`,
    refusedSize:
      "Der Server oder ein Proxy davor lehnt eine so große Datei ab. Teilen Sie sie auf.",
    sheet: "Tabellenblatt",
    headerRow: "Kopfzeile",
    picture: {
      title: (sheet) => `Die Zeilen von ${sheet}`,
      roles: {record: "Eintrag", left_out: "weggelassen", header: "Kopfzeile", heading: "Spalte"},
      doubtful: "ein Eintrag?",
      choices: {
        record: "Eintrag",
        left_out: "Weglassen",
        header: "Kopfzeile",
        new_table: "Neue Tabelle ab hier",
        heading: "Als Spalte behalten",
      },
      columnChoices: {split: "Neue Tabelle ab hier", join: "Beide Tabellen verbinden"},
      folded: (count) => (count === "1" ? "1 weitere Zeile" : `${count} weitere Zeilen`),
      headingLabel: "Überschrift",
    },
    join: "Spalten verbinden",
    answerFirst: "Beantworten Sie zuerst die Fragen oben.",
    moreNotes: (count) => `Es gibt ${count} weitere solche Hinweise.`,
    checksAgain: "Die Zeilen werden erneut geprüft.",
    choices: {
      dmy: "Tag, Monat, Jahr",
      mdy: "Monat, Tag, Jahr",
      ymd: "Jahr, Monat, Tag",
      point: "Punkt",
      comma: "Komma",
    },
    choose: "Datei auswählen",
    example: "Beispiel speichern",
    tooLarge: (max: number) => `Die Datei hat mehr als ${max} MiB. Teilen Sie sie auf.`,
    rows: (count: string) => (count === "1" ? "1 Zeile" : `${count} Zeilen`),
    whichColumn: "Welche Spalte enthält was?",
    inFile: "In Ihrer Datei",
    firstRow: "Erste Zeile",
    becomes: "Wird zu",
    visibility: "Sichtbarkeit",
    column: (number: number) => `Spalte ${number}`,
    columnBecomes: (name: string) => `${name} wird zu`,
    private: "Privat",
    public: "Nicht privat",
    encoding: (name: string) => `Die Datei ist in ${name} kodiert.`,
    purpose: {
      question: "Was sind die Zeilen dieser Datei?",
      changes: (label) => `Änderungen der Einträge mit demselben Wert in „${label}“`,
      adds: "Neue Einträge",
      leftOut: (columns) => `Weggelassen, weil es gespeicherte Werte ersetzen würde: ${columns}.`,
      replaces: "Beträge werden nicht addiert. Eine zweite Teilzahlung ersetzt also die erste.",
    },
    leaveOut: "Weglassen",
    include: "Aufnehmen",
    check: "Zeilen prüfen",
    checked: (done: string, all: string) => `${done} von ${all} Zeilen geprüft`,
    waitsForPending:
      "Ihre früheren Änderungen warten noch. Die Prüfung beginnt, sobald sie gespeichert sind.",
    needAttention: (count: string) =>
      count === "1" ? "Bitte prüfen Sie 1 Zeile." : `Bitte prüfen Sie ${count} Zeilen.`,
    ready: (count: string) =>
      count === "1" ? "1 Zeile ist bereit." : `${count} Zeilen sind bereit.`,
    nothingToSave: "Es gibt nichts zu speichern.",
    overwrites: (count) =>
      count === "1"
        ? "1 Zeile überschreibt einen vorhandenen Eintrag."
        : `${count} Zeilen überschreiben vorhandene Einträge.`,
    overwriteAdvice: "Vergleichen Sie alte und neue Werte. Die ID kann jemand anderem gehören.",
    keepExisting: "Nicht überschreiben",
    keepsExisting: "Zeilen, die einen Eintrag überschreiben würden, werden weggelassen.",
    overwriteExisting: "Wieder aufnehmen",
    andOverwrite: (count) => `und ${count} ${count === "1" ? "Eintrag" : "Einträge"} überschreiben`,
    faultyAdvice: "Fehlerhafte Zeilen werden weggelassen, wenn Sie sie nicht korrigieren.",
    warningAdvice: "Zeilen mit einer Warnung werden gespeichert.",
    warning: "Warnung:",
    doubts: {
      value: (count) =>
        count === "1"
          ? "1 Zeile hat einen Wert, der wohl falsch ist."
          : `${count} Zeilen haben Werte, die wohl falsch sind.`,
      odd: (count) =>
        count === "1"
          ? "1 neue Zeile sieht nicht wie die anderen aus."
          : `${count} neue Zeilen sehen nicht wie die anderen aus.`,
      jump: (count) =>
        count === "1"
          ? "1 Zeile hat eine Nummer weit über allen anderen."
          : `${count} Zeilen haben Nummern weit über allen anderen.`,
      equal: (count) =>
        count === "1"
          ? "1 Zeile gleicht einem gespeicherten Eintrag."
          : `${count} Zeilen gleichen gespeicherten Einträgen.`,
      leftOut: (count) =>
        `${count} ${count === "1" ? "wird" : "werden"} weggelassen, wenn Sie sie nicht aufnehmen.`,
      includeAll: "Alle aufnehmen",
      leaveAllOut: "Alle weglassen",
    },
    lists: {
      odd: "ungewöhnlich",
      jump: "weit voraus",
      equal: "schon gespeichert",
      attention: "zu prüfen",
      new: "neu",
      corrected: "zu überschreiben",
      unchanged: "unverändert",
    },
    is: {new: "Neu", unchanged: "Unverändert", faulty: "Fehlerhaft"},
    row: "Zeile",
    result: "Ergebnis",
    cell: (label: string, row: number) => `${label}, Zeile ${row}`,
    readAs: (value) => `Gelesen als ${value}`,
    notComparable: "nicht vergleichbar",
    exported: "beim Export:",
    wasEmpty: "leer",
    removed: "wird entfernt",
    list: "eine Liste in JSON wie [1, 2]",
    leftOut: "Sie haben diese Zeile weggelassen.",
    mustHave: (label, limits) => `„${label}“ muss ${limits} haben.`,
    remarks: {
      sheet: () => "Welches Tabellenblatt möchten Sie importieren?",
      encoding: () => "Die Datei nennt ihre Kodierung nicht. Welche Schreibweise ist richtig?",
      no_column: ({label}) => `Für „${label}“ ist noch keine Spalte gewählt.`,
      several_columns: ({label}) => `Mehrere Spalten passen zu „${label}“. Welche ist es?`,
      several_fields: ({column}) => `Was bedeutet die Spalte „${column}“?`,
      join: ({label}) => `Welche Spalten ergeben „${label}“?`,
      time_zone_of_times: ({label}) => `In welcher Zeitzone stehen die Zeiten in „${label}“?`,
      not_a_time: ({label, cause}) =>
        `„${label}“ muss ein Tag mit Uhrzeit sein, etwa 31.12.2027 14:30.` +
        (cause === "range" ? " Ein Zeitraum ist nicht möglich." : "") +
        (cause === "fraction" ? " Entfernen Sie den Bruchteil der Sekunde." : ""),
      skipped_time: ({label}) =>
        `„${label}“ ist eine Uhrzeit, die es wegen der Zeitumstellung nicht gibt.`,
      repeated_time: ({label}) =>
        `„${label}“ kommt wegen der Zeitumstellung zweimal vor. Die ` +
        "frühere Zeit wird gespeichert. Ergänzen Sie für die spätere den Versatz, etwa +01:00.",
      no_time: ({label}) => `„${label}“ hat keine Uhrzeit. Gespeichert wird Mitternacht.`,
      unknown_party: ({label, meant}) =>
        `${label}: Niemand hat diesen Namen oder diese ID.` +
        (meant ? ` Meinten Sie ${meant}?` : ""),
      ambiguous_party: ({label}) => `${label}: Mehrere haben diesen Namen. Schreiben Sie die ID.`,
      similar_party: ({label, meant}) => `„${label}“ wird als ${meant} gelesen.`,
      equal_record: ({key}) => `Die Zeile hat dieselben Werte wie der Eintrag ${key}.`,
      no_number: () =>
        "Die Zeile hat keine laufende Nummer, und die Tabelle hat schon Einträge. " +
        "Sie könnte einer davon sein.",
      computed_differs: ({label, value}) =>
        `„${label}“ wird berechnet, daher zählt diese Zelle nicht. Das Ergebnis ist ${value || "leer"}.`,
      date_order: ({label}) => `In welcher Reihenfolge ist „${label}“ geschrieben?`,
      decimal_mark: ({label}) => `Welches Zeichen steht in „${label}“ vor den Nachkommastellen?`,
      title_row: ({row}) => `Zeile ${row} sieht wie ein Titel aus und wird übersprungen.`,
      repeated_header: ({row}) => `Zeile ${row} wiederholt die Kopfzeile und wird übersprungen.`,
      footer_row: ({row}) =>
        `Zeile ${row} sieht wie eine Summe oder Fußnote aus und wird übersprungen.`,
      formula_rows: ({row, count}) =>
        `Zeilen, die nur Formeln haben, werden übersprungen: ${count} ab Zeile ${row}.`,
      beside_table: ({cell}) => `Die Zellen neben der Tabelle, ab ${cell}, werden übersprungen.`,
      left_comments: ({places}) => `Kommentare werden nicht übernommen: ${places}.`,
      left_links: ({places}) => `Die Adressen von Links werden nicht übernommen: ${places}.`,
      left_drawings: ({places}) => `Bilder und Diagramme werden nicht übernommen: ${places}.`,
      left_validations: ({places}) => `Gültigkeitsregeln werden nicht übernommen: ${places}.`,
      left_formats: ({places}) => `Bedingte Formate werden nicht übernommen: ${places}.`,
      left_drop_downs: ({columns}) => `Diese Auswahllisten werden nicht übernommen: ${columns}.`,
      odd_row: () => "Die Zeile sieht nicht wie die anderen Zeilen aus.",
      unusual_row: () => "Die Zeile hat weniger oder andere Zellen als die übrigen.",
      odd_total: () => "Die Zeile sieht wie eine Summe anderer Zeilen aus.",
      odd_header: () => "Die Zeile wiederholt die Namen der Spalten.",
      odd_heading: () => "Die Zeile sieht wie eine Überschrift oder eine Notiz aus.",
      odd_rows: ({rows}) =>
        `Diese Zeilen sehen nicht wie Einträge aus und werden weggelassen: ${rows}.`,
      prepared_rows: ({rows}) =>
        `Diese Zeilen haben nur Formeln oder eine Nummer und werden weggelassen: ${rows}.`,
      omitted_rows: ({rows}) => `Diese Zeilen werden wie gewählt weggelassen: ${rows}.`,
      omitted_records: ({rows}) =>
        `Diese Zeilen sehen wie Einträge aus, werden aber weggelassen: ${rows}.`,
      outside_table: ({cells}) =>
        `Diese Zellen liegen außerhalb der Tabelle und werden weggelassen: ${cells}.`,
      below_range: ({row}) =>
        `Die Zeilen ab ${row} liegen unter der Tabelle und werden weggelassen.`,
      doubtful_header: ({row}) =>
        `Zeile ${row} sieht wie ein Eintrag aus. Enthält sie die Namen der Spalten?`,
      side_by_side: ({range}) => `Gehören die Spalten neben ${range} zu dieser Tabelle?`,
      stacked_tables: ({range}) =>
        `Eine leere Zeile trennt ${range} von weiteren Zeilen. Sind sie eine Tabelle?`,
      rival_headers: () => "Welche Zeile benennt die Spalten? Diese Namen sind nicht privat.",
      odd_numbering: () => "Die Zeile nummeriert die Spalten.",
      numbering_rows: ({rows}) =>
        `Diese Zeilen nummerieren die Spalten und werden weggelassen: ${rows}.`,
      possible_key: ({label}) =>
        `Soll ${label} der Schlüssel sein? Die Spalte ist dann nie privat. ` +
        "Sonst bleibt sie privat, und die Einträge erhalten laufende Nummern.",
      personal_key: ({label}) =>
        `Die Nummern in ${label} können Personen identifizieren. Sollen sie trotzdem der ` +
        "Schlüssel sein? Sie sind dann nie privat.",
      doubtful_reference: ({label, table}) =>
        `Meinen die Werte in ${label} die Einträge von ${table}? ` + "Sie sind dann nie privat.",
      sibling_sheets: ({sheets}) =>
        `Die Blätter ${sheets} haben dieselben Spalten. Sollen sie eine Tabelle werden? ` +
        "Sie erhält eine Spalte für den Namen des Blatts, aber keine Formeln und Auswahllisten.",
      joined: () => "Seine Einträge stehen unten in der zusammengeführten Tabelle.",
      joined_rows_of: ({rows}) =>
        `In Hinweisen zu dieser Tabelle sind die Zeilen durchgezählt: ${rows}.`,
      side_block: () =>
        "Diese Zellen sind vielleicht eine Notiz, eine Auswahlliste oder eine Rechnung.",
      further_rows: ({count}) =>
        `${count} weitere Zeilen werden übersprungen oder sind fehlerhaft. Der Import nennt sie.`,
      number_taken: ({key}) =>
        `Das Register hat die Nummer ${key} vergeben, vielleicht für einen anderen Eintrag. ` +
        "Sind die Zeilen Änderungen, geben Sie das im vorigen Schritt an. Ist die Zeile neu, leeren Sie ihre Nummer.",
      no_record: ({key}) => `Kein Eintrag hat die ID ${key}.`,
      several_meanings: ({label}) =>
        `Was steht in den Zellen für „${label}“? Jede Auswahl zeigt, wie viele sie findet.`,
      unknown_unique: ({label}) => `Kein Eintrag hat diesen Wert in „${label}“.`,
      unknown_name: ({label}) =>
        `„${label}“ ist nicht der Name genau eines Eintrags, den Sie lesen können. ` +
        "Legen Sie den Eintrag an, oder schreiben Sie seinen Schlüssel.",
      repeated_name: ({label, table}) =>
        `„${label}“ enthält einen Namen, den mehrere Zeilen in „${table}“ haben. ` +
        "Schreiben Sie stattdessen den Schlüssel.",
      may_be_range: ({label}) =>
        `„${label}“ ist vielleicht ein Zeitraum. Eine Uhrzeit liest sein Ende als Abstand zu UTC.`,
      no_rows: () => "Die Datei hat unter den Namen der Spalten keine Zeilen.",
      hidden_column: ({label}) => `„${label}“ stammt aus einer ausgeblendeten Spalte.`,
      too_many_cells: ({cells, columns}) =>
        `Die Zeile hat ${cells} Zellen, die Kopfzeile aber ${columns}. Korrigieren Sie Ihre Datei.`,
      line_break: () =>
        "Eine Zelle hat einen Zeilenumbruch und könnte private Werte anderer Zeilen enthalten.",
      summary_row: () => "Die Zeile sieht wie eine Summe aus.",
      other_header: ({row}) =>
        `Zeile ${row} benennt die Spalten anders. Importieren Sie die Zeilen ab dort gesondert.`,
      formula: ({label}) =>
        `„${label}“ ist eine Formel ohne Ergebnis. Öffnen Sie die Datei und speichern Sie sie neu.`,
      too_long: () => "Die Zeile ist zu lang. Kürzen Sie ihre Werte.",
      error_value: ({label}) => `${label} ist ein Fehlerwert der Tabellenkalkulation.`,
      emptied: ({label}) => `„${label}“ hat keinen passenden Wert und gilt als leer.`,
      rounded: ({label}) => `„${label}“ wird auf die Nachkommastellen der Spalte gerundet.`,
      emptied_cells: ({label, count, row}) =>
        `In „${label}“ bleiben Zellen mit einem Fehler oder einem unpassenden Wort leer: ` +
        `${count}, zuerst in Zeile ${row}. Ihre Zeilen werden importiert.`,
      refused_cells: ({label, count, row}) =>
        `„${label}“ ist ein Pflichtfeld. Zeilen mit einem Fehler oder einem unpassenden Wort ` +
        `darin werden abgelehnt: ${count}, zuerst Zeile ${row}.`,
      rounded_cells: ({label, count, row, decimals}) =>
        `In „${label}“ werden Zellen auf ${decimals} Nachkommastellen gerundet: ` +
        `${count}, zuerst in Zeile ${row}.`,
      doubtful_key: ({columns}) =>
        `Der Schlüssel (${columns}) sieht nicht wie eine Kennung aus und ist nie privat.`,
      required_for_room: () =>
        "Spalten ohne leere Zelle sind Pflichtfelder, weil so viele optionale keinen Platz haben.",
      no_register: ({contract}) => `Es ist kein Register „${contract}“ mit Tabellen in Gebrauch.`,
      no_room: ({sheets}) =>
        `Das Register hat keinen Platz für ${sheets}. ` +
        "Lassen Sie Blätter oder Spalten weg, oder legen Sie ein eigenes Register an.",
      other_contract: ({tables}) =>
        `Auf diese Tabellen in einem anderen Teil des Registers kann keine Spalte verweisen: ${tables}.`,
      unread_names: ({tables}) =>
        `Verweise über Namen können fehlen, weil Sie hier nicht alle Werte lesen dürfen: ${tables}.`,
      shortened_id: ({label}) =>
        `Die Tabellenkalkulation hat „${label}“ gekürzt. Geben Sie den Wert als Text neu ein.`,
      same_values: ({row}) => `Dieselben Werte stehen auch in Zeile ${row}.`,
      same_record: ({key, row}) => `Der Eintrag ${key} steht auch in Zeile ${row}.`,
      restores_erased: () =>
        "Dieser private Wert wurde gelöscht oder geleert. Die Zeile kann ihn wiederherstellen.",
      conflict: ({label}) => `Jemand hat ${label} seit dem Export Ihrer Datei geändert.`,
      key_taken: ({key}) => `Jemand hat ${key} seit dem Export Ihrer Datei angelegt.`,
      was_deleted: () => "Jemand hat diesen Eintrag gelöscht.",
      earlier_value: ({label}) =>
        `${label} erhält einen früheren Wert. Ist Ihre Datei alt, macht das eine Korrektur rückgängig.`,
      empties_private: ({label}) =>
        `Das leert ${label}. Vielleicht fehlt der Wert aber nur in Ihrer Datei.`,
      parent_left_out: ({row}) => `Die Zeile verweist auf Zeile ${row}, die ausgelassen wird.`,
      similar_heading: ({column, label}) => `Ist mit der Spalte ${column} ${label} gemeint?`,
      repeated_lists: ({count}) =>
        `Die Überschriften wiederholen sich. Sollen diese ${count} Listen eine Tabelle werden?`,
      text_row: ({row, count}) =>
        `Nur Zeile ${row} macht aus ${count} Spalten mit Zahlen oder Daten Texte. Ist sie ein Eintrag?`,
      reverts: () => "Das würde eine Korrektur rückgängig machen.",
      ends_sign_off: ({meaning}) => `Das entfernt die Abzeichnung „${meaning}“.`,
      may_revert: () =>
        "Das macht vielleicht eine Korrektur rückgängig. Der frühere Wert ist nicht vergleichbar.",
      lost_letter: ({label}) => `In „${label}“ fehlt vielleicht ein Buchstabe.`,
      garbled: ({label}) => `„${label}“ scheint durch eine falsche Kodierung entstellt zu sein.`,
      decimal_id: ({label}) =>
        `„${label}“ hat Nachkommastellen, die vielleicht von der Tabellenkalkulation stammen.`,
      rounded_id: ({label}) => `Die Tabellenkalkulation hat „${label}“ vielleicht gerundet.`,
      other_unit: ({label}) =>
        `„${label}“ hat eine andere Einheit oder Währung als die Zeilen ` +
        "darüber, und eine Zahl behält keine.",
      last_zero: ({label}) =>
        `In „${label}“ fehlt eine letzte Null, die andere Zellen haben. ` +
        "Als Zahlen sind 1,1 und 1,10 gleich.",
      may_be_list: ({label}) => `„${label}“ ist vielleicht eine Liste aus zwei Zahlen.`,
      truth_word: ({label}) => `„${label}“ ist vielleicht ein Kürzel und nicht Ja oder Nein.`,
      time_of_day: ({label}) => `„${label}“ hat eine Uhrzeit, die ein Datum nicht behält.`,
      percent: ({label}) =>
        `„${label}“ ist ein Prozentwert. Eine Zahl speichert 12,5 % als 0,125, ` +
        "außer wenn der Name der Spalte (%) enthält.",
      shown_code: ({label}) => `„${label}“ hat führende Nullen, die eine Zahl nicht behält.`,
      lacks_value: ({label}) =>
        `„${label}“ hat eine Markierung statt eines Werts, daher erhält der neue Eintrag keinen.`,
      exponent: ({label}) => `„${label}“ hat einen Exponenten. Schreiben Sie alle Ziffern aus.`,
      joined_rows: ({label}) =>
        `„${label}“ enthält etwas, das wie eine weitere Zeile aussieht. ` +
        "Prüfen Sie die Anführungszeichen.",
      no_table: () => "Dieses Blatt ist keine Tabelle.",
      no_key: () => "Keine Spalten unterscheiden die Zeilen dieses Blatts.",
      further: ({further}) => `Dasselbe gilt für ${further} weitere Zeilen.`,
      lost_zeros: ({label}) => `In „${label}“ fehlen vielleicht führende Nullen.`,
      became_date: ({label}) =>
        `Die Tabellenkalkulation hat aus „${label}“ vielleicht ein Datum gemacht.`,
      unlikely_birth: ({label}) =>
        `„${label}“ ist für eine Geburt unwahrscheinlich. Prüfen Sie das Jahr.`,
      guessed_century: ({label}) => `In „${label}“ fehlt das Jahrhundert. Es wurde ergänzt.`,
      unlikely_date: ({label}) => `„${label}“ ist unwahrscheinlich. Prüfen Sie das Jahr.`,
      time_zone: ({label}) =>
        `„${label}“ hat eine Zeitzone und ist bei Ihnen vielleicht ein anderer Tag.`,
      swapped_date: ({label}) => `In „${label}“ sind vielleicht Tag und Monat vertauscht.`,
      placeholder: ({label}) => `„${label}“ scheint für einen fehlenden Wert zu stehen.`,
      hidden_character: ({label}) =>
        `„${label}“ enthält einen Tabulator oder ein anderes unsichtbares Zeichen.`,
      stray_separator: ({label}) =>
        `„${label}“ geht vielleicht in der nächsten Zelle weiter. ` +
        "Setzen Sie den Text in Anführungszeichen, oder entfernen Sie das Leerzeichen danach.",
      hidden_row: () => "Die Zeile ist in der Tabelle ausgeblendet.",
      merged_cell: () => "Ein Wert stammt aus einer verbundenen Zelle über der Zeile.",
      half_name: ({label}) => `Eine der Spalten für „${label}“ ist leer.`,
      misspelt: ({label, meant}) =>
        `Keine andere Zeile hat diesen Wert für „${label}“. Meinten Sie ${meant}?`,
    },
    savedEarlier: "Ein früherer Import hat diese Zeile gespeichert.",
    allow: {
      restore: "Auch Zeilen speichern, die gelöschte Werte wiederherstellen",
      revert: "Auch Zeilen speichern, die eine Korrektur rückgängig machen",
      unnumbered: "Zeilen ohne laufende Nummer als neue Einträge anlegen",
      repeat: "Die Zeilen des früheren Imports ein zweites Mal speichern",
    },
    save: (count: string) => (count === "1" ? "1 Zeile speichern" : `${count} Zeilen speichern`),
    leaveEdited: "Ihre Korrekturen sind noch nicht gespeichert. Trotzdem verlassen?",
    leaveRunning: "Der Import ist noch nicht fertig. Trotzdem verlassen?",
    saving: (done: string, all: string) => `${done} von ${all} Zeilen gespeichert`,
    pending: (count: string) => `Wartend: ${count}`,
    keepOpen:
      "Lassen Sie diesen Tab offen. Sonst importieren Sie dieselbe Datei in diesem Browser erneut.",
    saved: (count: string) =>
      count === "1" ? "1 Zeile ist gespeichert." : `${count} Zeilen sind gespeichert.`,
    wereLeftOut: (count: string) =>
      count === "1" ? "1 Zeile wurde weggelassen" : `${count} Zeilen wurden weggelassen`,
    showRecords: "Einträge anzeigen",
    receipt: "Ergebnisdatei speichern",
    receiptAdvice:
      "Die Ergebnisdatei enthält alle Ihre Werte. Löschen Sie sie, wenn Sie sie nicht mehr brauchen.",
    another: "Weitere Datei importieren",
    notDecided:
      "Es steht noch nicht fest, ob ein früherer Import Zeilen gespeichert hat. " +
      "Versuchen Sie es später.",
    registerChanged: "Das Register wurde während des Imports geändert. Wählen Sie die Datei neu.",
    walletUsed: "Ihr Wallet hat seit der Prüfung der Zeilen etwas anderes gespeichert.",
    stoppedAdvice: "Der Import wurde angehalten. Eine neue Prüfung findet die fehlenden Zeilen.",
    checkAgain: "Erneut prüfen",
  },
};
export default texts;
