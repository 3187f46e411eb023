// SPDX-License-Identifier: Apache-2.0
// English texts of the import.
import en from "../en";
import "./forms";

type Values = Record<string, string>;

const texts = {
  import: {
    steps: ["File", "Columns", "Check", "Save"],
    signIn: "Sign in to import a table",
    noFunctions: "There are no tables yet",
    notAllowed: "You may not use this.",
    needsRole: (roles: string, admins: string) =>
      `It needs one of these roles: ${roles}. An admin can give you one: ${admins}.`,
    inTerminal: "Your wallet signs in a terminal.",
    inTerminalAdvice: "Import the file there. This command checks the rows and asks only once.",
    whereTo: "Where do the rows go?",
    byHeadings: "To the table that the headings fit",
    tables: "Tables",
    otherActions: "Other actions",
    whatToDo: "What is done with each row?",
    whichTable: (file: string) => `Which table is ${file} for?`,
    whichTableAdvice:
      "Its headings do not settle this. In a wrong table, values can lose their privacy.",
    fit: (table: string, count: number, all: number) => `${table} (headings: ${count} of ${all})`,
    goOn: "Continue",
    becomePublic: "These texts will not be private.",
    drop: "Drop a CSV file here, or a workbook",
    dropAdvice: "A workbook is an .xlsx or .ods file. One row should name the columns.",
    sentToNode:
      "The server reads the whole file, also the columns that you leave out, and keeps nothing.",
    unreadable: (_code: string, message: string) => message,
    refusedSize: "The server, or a proxy before it, refuses a file of this size. Split it.",
    sheet: "Sheet",
    headerRow: "Header row",
    picture: {
      title: (sheet: string) => `The rows of ${sheet}`,
      roles: {record: "record", left_out: "left out", header: "header", heading: "column"},
      doubtful: "a record?",
      choices: {
        record: "Record",
        left_out: "Leave out",
        header: "Header",
        new_table: "New table from here",
        heading: "Keep as a column",
      },
      columnChoices: {split: "New table from here", join: "Join the two tables"},
      folded: (count: string) => (count === "1" ? "1 more row" : `${count} more rows`),
      headingLabel: "Heading",
    },
    join: "Join columns",
    answerFirst: "Answer the questions above first.",
    moreNotes: (count: string) => `There are ${count} more such notes.`,
    checksAgain: "The rows are being checked again.",
    choices: {
      dmy: "Day, month, year",
      mdy: "Month, day, year",
      ymd: "Year, month, day",
      point: "Point",
      comma: "Comma",
    },
    choose: "Choose a file",
    example: "Save an example",
    tooLarge: (max: number) => `The file is larger than ${max} MiB. Split it.`,
    rows: (count: string) => (count === "1" ? "1 row" : `${count} rows`),
    whichColumn: "Which column is which?",
    inFile: "In your file",
    firstRow: "First row",
    becomes: "Becomes",
    visibility: "Visibility",
    column: (number: number) => `Column ${number}`,
    columnBecomes: (name: string) => `${name} becomes`,
    private: "Private",
    public: "Not private",
    encoding: (name: string) => `The file is in ${name}.`,
    purpose: {
      question: "What are the rows of this file?",
      changes: (label: string) => `Changes of the records that have the same ${label}`,
      adds: "New records",
      leftOut: (columns: string) => `Left out, because it would replace stored values: ${columns}.`,
      replaces: "Amounts are not added up, so a second part payment replaces the first.",
    },
    leaveOut: "Leave out",
    include: "Include",
    check: "Check the rows",
    checked: (done: string, all: string) => `${done} of ${all} rows checked`,
    waitsForPending:
      "Your earlier changes are still waiting. The check begins when they are saved.",
    needAttention: (count: string) =>
      count === "1" ? "1 row needs attention." : `${count} rows need attention.`,
    ready: (count: string) => (count === "1" ? "1 row is ready." : `${count} rows are ready.`),
    nothingToSave: "There is nothing to save.",
    overwrites: (count: string) =>
      count === "1"
        ? "1 row overwrites an existing record."
        : `${count} rows overwrite existing records.`,
    overwriteAdvice: "Compare the old and new values. The ID may belong to somebody else.",
    keepExisting: "Do not overwrite",
    keepsExisting: "Rows that would overwrite a record are left out.",
    overwriteExisting: "Include them",
    andOverwrite: (count: string) =>
      `and overwrite ${count} ${count === "1" ? "record" : "records"}`,
    faultyAdvice: "Faulty rows are left out unless you correct them.",
    warningAdvice: "Rows with a warning are saved.",
    warning: "Warning:",
    lists: {
      attention: "to look at",
      new: "new",
      corrected: "to overwrite",
      unchanged: "unchanged",
      odd: "unusual",
      jump: "far ahead",
      equal: "already stored",
    },
    doubts: {
      value: (count: string) =>
        count === "1"
          ? "1 row has a value that is probably wrong."
          : `${count} rows have values that are probably wrong.`,
      odd: (count: string) =>
        count === "1"
          ? "1 new row does not look like the others."
          : `${count} new rows do not look like the others.`,
      jump: (count: string) =>
        count === "1"
          ? "1 row has a number far above all others."
          : `${count} rows have numbers far above all others.`,
      equal: (count: string) =>
        count === "1" ? "1 row equals a stored record." : `${count} rows equal stored records.`,
      leftOut: (count: string) =>
        count === "1"
          ? "1 is left out unless you include it."
          : `${count} are left out unless you include them.`,
      includeAll: "Include all",
      leaveAllOut: "Leave all out",
    },
    is: {new: "New", unchanged: "Unchanged", faulty: "Faulty"},
    row: "Row",
    result: "Result",
    cell: (label: string, row: number) => `${label}, row ${row}`,
    readAs: (value: string) => `Read as ${value}`,
    notComparable: "cannot be compared",
    exported: "when it was exported:",
    wasEmpty: "empty",
    removed: "is removed",
    list: "a list in JSON, such as [1, 2]",
    leftOut: "You have left this row out.",
    mustHave: (label: string, limits: string) => `${label} must have ${limits}.`,
    /** These have the names of the node's codes. */
    remarks: {
      sheet: () => "Which sheet do you want to import?",
      encoding: () => "The file does not say how its letters are encoded. Which spelling is right?",
      no_column: ({label}: Values) => `No column is assigned to ${label} yet.`,
      several_columns: ({label}: Values) => `Several columns can mean ${label}. Which one is it?`,
      several_fields: ({column}: Values) => `What does the column ${column} mean?`,
      join: ({label}: Values) => `Which columns make up ${label}?`,
      time_zone_of_times: ({label}: Values) => `In which time zone are the times in ${label}?`,
      not_a_time: ({label, cause}: Values) =>
        `${label} must be a day and a time, such as 2027-12-31 14:30.` +
        (cause === "range" ? " It cannot be a range." : "") +
        (cause === "fraction" ? " Remove the fraction of a second." : ""),
      skipped_time: ({label}: Values) =>
        `${label} is a time that does not exist, because the clocks were put forward.`,
      repeated_time: ({label}: Values) =>
        `${label} occurs twice, because the clocks were put ` +
        "back. The earlier one is saved. For the later one, add its offset, such as +01:00.",
      no_time: ({label}: Values) => `${label} has no time of day, so midnight is saved.`,
      unknown_party: ({label, meant}: Values) =>
        `${label}: nobody has this name or ID.` + (meant ? ` Did you mean ${meant}?` : ""),
      ambiguous_party: ({label}: Values) => `${label}: several have this name. Write the ID.`,
      similar_party: ({label, meant}: Values) => `${label} is read as ${meant}.`,
      equal_record: ({key}: Values) => `The row has the same values as record ${key}.`,
      no_number: () =>
        "The row has no running number, and the table already has records. " +
        "It may be one of them.",
      computed_differs: ({label, value}: Values) =>
        `${label} is calculated, so this cell is ignored. The result is ${value || "empty"}.`,
      date_order: ({label}: Values) => `In which order is ${label} written?`,
      decimal_mark: ({label}: Values) => `Which sign comes before the decimals in ${label}?`,
      title_row: ({row}: Values) => `Row ${row} looks like a title, and is skipped.`,
      repeated_header: ({row}: Values) => `Row ${row} repeats the header, and is skipped.`,
      footer_row: ({row}: Values) => `Row ${row} looks like a total or a footnote, and is skipped.`,
      formula_rows: ({row, count}: Values) =>
        `Rows that have only formulas are skipped: ${count} from row ${row} on.`,
      beside_table: ({cell}: Values) => `The cells beside the table, from ${cell} on, are skipped.`,
      left_comments: ({places}: Values) => `Comments are left behind: ${places}.`,
      left_links: ({places}: Values) => `The addresses of links are left behind: ${places}.`,
      left_drawings: ({places}: Values) => `Pictures and charts are left behind: ${places}.`,
      left_validations: ({places}: Values) => `Validation rules are left behind: ${places}.`,
      left_formats: ({places}: Values) => `Conditional formats are left behind: ${places}.`,
      left_drop_downs: ({columns}: Values) => `These drop-downs are left behind: ${columns}.`,
      odd_row: () => "The row does not look like the other rows.",
      unusual_row: () => "The row has fewer or other cells than the rest.",
      odd_total: () => "The row looks like a total of other rows.",
      odd_header: () => "The row repeats the names of the columns.",
      odd_heading: () => "The row looks like a heading or a note.",
      odd_rows: ({rows}: Values) =>
        `These rows do not look like the records, and are left out: ${rows}.`,
      prepared_rows: ({rows}: Values) =>
        `These rows have only formulas or a number, and are left out: ${rows}.`,
      omitted_rows: ({rows}: Values) => `These rows are left out, as chosen: ${rows}.`,
      omitted_records: ({rows}: Values) =>
        `These rows look like records, but are left out: ${rows}.`,
      outside_table: ({cells}: Values) =>
        `These cells are outside the table, and are left out: ${cells}.`,
      below_range: ({row}: Values) =>
        `The rows from ${row} on are below the table, and are left out.`,
      doubtful_header: ({row}: Values) =>
        `Row ${row} looks like a record. Does it name the columns?`,
      side_by_side: ({range}: Values) => `Do the columns beside ${range} belong to this table?`,
      stacked_tables: ({range}: Values) =>
        `An empty row parts ${range} from other rows. Are they one table?`,
      rival_headers: () => "Which row names the columns? These names will not be private.",
      odd_numbering: () => "The row numbers the columns.",
      numbering_rows: ({rows}: Values) =>
        `These rows number the columns, and are left out: ${rows}.`,
      possible_key: ({label}: Values) =>
        `Shall ${label} be the key? If so, it is never private. ` +
        "Otherwise it stays private, and the records get running numbers.",
      personal_key: ({label}: Values) =>
        `The numbers in ${label} may identify people. Shall they be the key nevertheless? ` +
        "If so, they are never private.",
      doubtful_reference: ({label, table}: Values) =>
        `Do the values in ${label} mean the records of ${table}? If so, they are never private.`,
      sibling_sheets: ({sheets}: Values) =>
        `The sheets ${sheets} have the same columns. Shall they become one table? ` +
        "It gets a column for the name of the sheet, and no formulas or drop-downs.",
      joined: () => "Its records are in the joined table below.",
      joined_rows_of: ({rows}: Values) =>
        `In notes on this table, the rows count through: ${rows}.`,
      side_block: () => "These cells may be a note, a list of choices or a calculation.",
      further_rows: ({count}: Values) =>
        `${count} further rows are skipped or faulty. The import names them.`,
      number_taken: ({key}: Values) =>
        `The register has given the number ${key} to a record that may be another one. ` +
        "If the rows are changes, go back and say so. If the row is a new record, empty its number.",
      no_record: ({key}: Values) => `No record has the ID ${key}.`,
      several_meanings: ({label}: Values) =>
        `What do the cells for ${label} contain? Each choice shows how many it finds.`,
      unknown_unique: ({label}: Values) => `No record has this ${label}.`,
      unknown_name: ({label}: Values) =>
        `${label} is not the name of exactly one record that you can read. ` +
        "Add that record, or write its key.",
      repeated_name: ({label, table}: Values) =>
        `${label} has a name that several rows of ${table} have. Write the key in its place.`,
      may_be_range: ({label}: Values) =>
        `${label} may be a range, and a time takes its end for an offset from UTC.`,
      no_rows: () => "The file has no rows below the names of the columns.",
      hidden_column: ({label}: Values) => `${label} comes from a hidden column.`,
      too_many_cells: ({cells, columns}: Values) =>
        `The row has ${cells} cells, but the header has ${columns}. Correct it in your file.`,
      line_break: () =>
        "A cell has a line break, so it may hold private values of other rows. Look for stray quotes.",
      summary_row: () => "The row looks like a total.",
      other_header: ({row}: Values) =>
        `Row ${row} names the columns differently. Import the rows from there on separately.`,
      formula: ({label}: Values) =>
        `${label} is a formula without its result. Open the file in a spreadsheet program and save it.`,
      too_long: () => "The row is too long. Shorten its values.",
      error_value: ({label}: Values) => `${label} is an error value of a spreadsheet.`,
      emptied: ({label}: Values) => `${label} has no value of its type, and counts as empty.`,
      rounded: ({label}: Values) => `${label} is rounded to the decimals of its column.`,
      emptied_cells: ({label, count, row}: Values) =>
        `Cells of ${label} with an error or a stray word stay empty: ${count}, the first in row ${row}. ` +
        "Their rows are imported.",
      refused_cells: ({label, count, row}: Values) =>
        `${label} is required, so rows with an error or a stray word in it are refused: ` +
        `${count}, the first is row ${row}.`,
      rounded_cells: ({label, count, row, decimals}: Values) =>
        `Cells of ${label} are rounded to ${decimals} decimals: ${count}, the first in row ${row}.`,
      doubtful_key: ({columns}: Values) =>
        `The key (${columns}) does not look like an id, and will never be private.`,
      required_for_room: () =>
        "Columns without an empty cell are required, because that many optional ones do not fit.",
      no_register: ({contract}: Values) => `No register “${contract}” with tables is in use.`,
      no_room: ({sheets}: Values) =>
        `The register has no room for ${sheets}. ` +
        "Leave out sheets or columns, or make a register of their own.",
      other_contract: ({tables}: Values) =>
        `No column can refer to these tables, which are in another part of the register: ${tables}.`,
      unread_names: ({tables}: Values) =>
        `References by name may be missed, because you cannot read all values of: ${tables}.`,
      shortened_id: ({label}: Values) =>
        `The spreadsheet has shortened “${label}”. Format the column as text, and enter it again.`,
      same_values: ({row}: Values) => `The same values are also in row ${row}.`,
      same_record: ({key, row}: Values) => `The record ${key} is also in row ${row}.`,
      restores_erased: () => "This private value was erased or emptied. The row may bring it back.",
      conflict: ({label}: Values) => `Somebody has changed ${label} since your file was exported.`,
      key_taken: ({key}: Values) => `Somebody has added ${key} since your file was exported.`,
      was_deleted: () => "Somebody has deleted this record.",
      earlier_value: ({label}: Values) =>
        `${label} returns to an earlier value. If your file is old, this undoes a correction.`,
      empties_private: ({label}: Values) =>
        `This empties ${label}, but your file may only lack the value.`,
      parent_left_out: ({row}: Values) => `The row refers to row ${row}, which is left out.`,
      similar_heading: ({column, label}: Values) => `Does the column ${column} mean ${label}?`,
      repeated_lists: ({count}: Values) =>
        `The headings repeat. Shall these ${count} lists become one table?`,
      text_row: ({row, count}: Values) =>
        `Row ${row} alone turns ${count} columns of numbers or dates into texts. Is it a record?`,
      reverts: () => "This would undo a correction.",
      ends_sign_off: ({meaning}: Values) => `This removes the sign-off “${meaning}”.`,
      may_revert: () => "This may undo a correction. The earlier value cannot be compared.",
      lost_letter: ({label}: Values) => `${label} may have lost a letter.`,
      garbled: ({label}: Values) => `${label} looks garbled by a wrong encoding.`,
      decimal_id: ({label}: Values) => `${label} has decimals, which a spreadsheet may have added.`,
      rounded_id: ({label}: Values) => `A spreadsheet may have rounded ${label}.`,
      other_unit: ({label}: Values) =>
        `${label} has another unit or currency than the rows above, and a number keeps none.`,
      last_zero: ({label}: Values) =>
        `${label} lacks a last zero that other cells have. As numbers, 1.1 and 1.10 are the same.`,
      may_be_list: ({label}: Values) => `${label} may be a list of numbers.`,
      truth_word: ({label}: Values) => `${label} may be a code, and not the word for yes or no.`,
      time_of_day: ({label}: Values) => `${label} has a time of day, which a date does not keep.`,
      percent: ({label}: Values) =>
        `${label} is a percentage, and a number keeps 12.5% as 0.125, unless its label has (%).`,
      shown_code: ({label}: Values) => `${label} has leading zeros, which a number does not keep.`,
      lacks_value: ({label}: Values) =>
        `${label} has a mark in place of its value, so the new record gets none.`,
      exponent: ({label}: Values) => `${label} has an exponent. Write all its digits.`,
      joined_rows: ({label}: Values) =>
        `${label} has a line that looks like a row. Check for stray quotes.`,
      no_table: () => "This sheet is no table.",
      no_key: () => "No columns tell the rows of this sheet apart.",
      further: ({further}: Values) => `The same holds for ${further} further rows.`,
      lost_zeros: ({label}: Values) => `${label} may have lost its leading zeros.`,
      became_date: ({label}: Values) => `A spreadsheet may have turned ${label} into a date.`,
      unlikely_birth: ({label}: Values) => `${label} is unlikely for a birth. Check the year.`,
      guessed_century: ({label}: Values) =>
        `The year in ${label} has no century, so it is guessed.`,
      unlikely_date: ({label}: Values) => `${label} is unlikely. Check the year.`,
      time_zone: ({label}: Values) => `${label} has a time zone, and may be another day in yours.`,
      swapped_date: ({label}: Values) =>
        `A spreadsheet may have swapped day and month in ${label}.`,
      placeholder: ({label}: Values) => `${label} seems to mean a missing value.`,
      hidden_character: ({label}: Values) => `${label} has a tab or another invisible character.`,
      stray_separator: ({label}: Values) =>
        `${label} may go on in the next cell. In your file, ` +
        "put quotes around it, or remove the space after the separator.",
      hidden_row: () => "The row is hidden in the sheet.",
      merged_cell: () => "A value comes from a merged cell above the row.",
      half_name: ({label}: Values) => `One of the columns of ${label} is empty.`,
      misspelt: ({label, meant}: Values) =>
        `No other row has this ${label}. Did you mean ${meant}?`,
    },
    savedEarlier: "An earlier import has saved this row.",
    allow: {
      restore: "Also save rows that bring back erased values",
      revert: "Also save rows that undo a correction",
      unnumbered: "Add the rows without a running number as new records",
      repeat: "Save the rows of the earlier import a second time",
    },
    save: (count: string) => (count === "1" ? "Save 1 row" : `Save ${count} rows`),
    leaveEdited: "Your corrections are not saved yet. Leave anyway?",
    leaveRunning: "The import is not complete yet. Leave anyway?",
    saving: (done: string, all: string) => `${done} of ${all} rows saved`,
    pending: (count: string) => `Waiting: ${count}`,
    keepOpen: "Keep this tab open. If it closes, import the same file in this browser to continue.",
    saved: (count: string) => (count === "1" ? "1 row is saved." : `${count} rows are saved.`),
    wereLeftOut: (count: string) =>
      count === "1" ? "1 row was left out" : `${count} rows were left out`,
    showRecords: "Show the records",
    receipt: "Save the result file",
    receiptAdvice:
      "The result file has all values of your file. Delete it when you no longer need it.",
    another: "Import another file",
    notDecided: "It is not certain yet whether an earlier import has saved some rows. Try later.",
    registerChanged: "The register has changed during the import. Choose the file again.",
    walletUsed: "Your wallet has saved something else since the rows were checked.",
    stoppedAdvice: "The import has stopped. A new check finds the rows that are missing.",
    checkAgain: "Check again",
  },
};
Object.assign(en, texts);

export type ImportTexts = typeof texts;
