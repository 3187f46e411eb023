// SPDX-License-Identifier: Apache-2.0
// English texts of the pages that make and change a register.  This module adds them to those of
// en.ts.
import en from "../en";

type Values = Record<string, string | number>;

const texts = {
  designer: {
    title: "New register",
    purpose: "Make tables of a spreadsheet, and import its rows.",
    steps: ["File", "Design", "Approval", "Import"],
    onlyAdmins: "Only an admin can make or change a register",
    drop: "Drop a workbook here, or a CSV file",
    dropAdvice: "Each sheet becomes a table. One row should name its columns.",
    registerName: "Name of the register",
    listName: "Name of the table",
    privateAdvice:
      "Keep personal data private, so that it can be erased. Keys and references are not private. " +
      "Nor is a list of choices: for people, choose the type “Table of names” or “Text”.",
    adjust: "Adjust",
    shownTable: "Table",
    leaveTableOut: "Leave this table out",
    isLeftOut: "is left out",
    badPlace: "That choice gives no table.",
    takeBack: "Take back the last choice",
    isHeader: "It names the columns, and is not private:",
    isRecord: "It is a record:",
    rules: {
      title: "Rights and history",
      nobody: "nobody",
      history: "Earlier private values are kept.",
      reasons: "A correction needs a reason.",
      sign: "Records are signed off.",
    },
    destination: {
      title: "Where do the tables belong?",
      advice: "Only the tables of one register can refer to each other.",
      own: "In a new register",
      existing: (name: string): string => `In the register ${name}`,
    },
    addAndImport: "Add and import",
    noRoom: (name: string): string => `The register ${name} has no room for these tables.`,
    noRoomAdvice:
      "Nothing is changed. Leave out tables or columns under “Adjust”, or make a new register.",
    changeWaits: "Another change of this register waits for approval. It must be decided first.",
    name: "Name",
    examples: "Examples",
    type: "Type",
    key: "Key",
    required: "Required",
    types: {
      string: "Text",
      text: "Long text",
      int: "Whole number",
      decimal: "Decimal number",
      date: "Date",
      bool: "Yes or no",
      choice: "Choice",
      table: "Table of names",
      file: "File",
      time: "Date and time",
      organisation: "Organisation",
      wallet: "Person",
      email: "E-mail address",
      number: "Running number",
      computed: "Computed",
    },
    refersTo: (list: string): string => `One of ${list}`,
    misfits: (count: string, row: number): string =>
      count === "1"
        ? `The cell in row ${row} does not fit.`
        : `${count} cells do not fit. The first is in row ${row}.`,
    missedType: (type: string, count: string, row: number): string =>
      count === "1"
        ? `“${type}” fits all cells but the one in row ${row}.`
        : `“${type}” fits all cells but ${count}. The first is in row ${row}.`,
    columnTaken: (name: string): string => `Another column is called ${name}. Choose another name.`,
    countDecimals: (count: number): string => (count === 1 ? "1 decimal" : `${count} decimals`),
    noKey: "No column tells the rows apart.",
    noKeyAdvice:
      "Under “Adjust”, tick the columns that do so together. Or add a column to your file that " +
      "gives each row its own number, and choose the file again.",
    keyFaults: (count: string): string =>
      count === "1" ? "1 row has no key of its own." : `${count} rows have no key of their own.`,
    correctLater: "You can correct this during the import.",
    doubt: (row: number, remark: string): string => `Row ${row}: ${remark}`,
    staysText: "So the column stays text.",
    adjustType: "You can change its type under Adjust.",
    missedKey: (column: string): string => `“${column}” is not the key.`,
    missedKeyAdvice:
      "That is fine if its values may repeat or be missing. Otherwise make that column the " +
      "key under “Adjust”, and correct its rows during the import.",
    repeats: (row: number, other: number): string => `Row ${row} repeats row ${other}.`,
    lacks: (row: number): string => `Row ${row} has no valid value.`,
    incomplete: "First settle what is marked above.",
    noTable: "Include at least one table.",
    trail: {
      title: "Audit trail",
      introduction:
        "Each change stays in the history with its author, its time and what is not private.",
      history: "Also keep earlier private values",
      howLong: "For how long",
      untilErased: "Until they are erased",
      years: (count: number): string => (count === 1 ? "1 year" : `${count} years`),
      eraseRole: "Role of those who erase",
      periodAdvice:
        "The time counts from the correction or the deletion. Only an erasure ends " +
        "it early, so give that role to somebody whose work is not audited.",
      reasons: "Require a reason for each correction and deletion",
      sign: "Let a person sign each record",
      meaning: "Meaning of the sign-off",
      firstMeaning: "Checked",
      signRole: "Role of those who sign",
      notAuthor: "The signer must not have written the record",
      locks: "A signed record cannot be changed until the sign-off is withdrawn",
    },
    access: "Who may write and read",
    role: "Role of those who write",
    ownRoles: "Different roles for some tables",
    ownRolesAdvice: "Tables with the same role form a group. An empty field means the role above.",
    roleIn: (table: string): string => `Role for ${table}`,
    staffLater: "A manager then gives the role to the staff, with People in its row.",
    who: "Who",
    rights: {
      hold: "Gets the new role",
      write: "Writes",
      sign: "Signs",
      erase: "Erases",
      read: "Reads private columns",
    },
    you: "you",
    thisNode: "the server",
    organisation: "organisation",
    tooManyRoles: ({name, count, limit}: Values): string =>
      `${name} would have ${count} roles, and the limit is ${limit}. Each table with private ` +
      "columns needs one for reading. Leave out tables, or first take roles away under " +
      "“People and roles”.",
    managersGive:
      "In an organisation, a manager passes these roles on to its staff and its node, " +
      "under Organisations. If you manage yours, you and this node can write and read at once.",
    whatIsPublic: "What is not private",
    publicAdvice: "The other columns are private, but no heading is.",
    confirmPublic: "These columns will never be private",
    confirmLists: ", nor will these lists",
    listsArePublic:
      "These lists of choices are not private either, so they should not name people.",
    listTable:
      "The list of this drop-down becomes a table. Its names are private and can be erased. " +
      "Other tables refer to them by a number that is not private.",
    leftBehind: "Check how this sheet is read.",
    create: "Create and import",
    propose: "Propose the register",
    download: "Download the source",
    signing: "The register is being signed and saved. Keep this page open.",
    nameTaken: "A register with this name exists. Choose another name.",
    cannotCreate:
      "This register cannot be made. Rename its tables, leave some columns out, or " +
      "make fewer private.",
    otherTables: "Change other tables of this register",
    textLimits: {
      string: "A text is one line of up to 300 characters.",
      text: "A long text has up to 10,000 characters.",
    },
    registerTooLarge:
      "These tables are too large for one register. Leave out tables or columns under “Adjust”.",
    tooManySheets: ({limit}: Values): string =>
      `A register can take ${limit} sheets of a file. The others are left out.`,
    error: (line: number, message: string, text: string): string =>
      `Line ${line} of the source, “${text}”: ${message}`,
    leave: "Your design is not saved. Leave this page?",
    comeBack:
      "The import begins afterwards. You can close this page, and come back in this browser.",
    showChange: "Show the proposal",
    giveUp: "Do not import",
    takeRoles: "Take the roles of the register",
    needsRole: (role: string): string => `To import the rows, you need the role ${role}.`,
    fileAgain: "Choose the file again",
    fileAgainAdvice: "The register exists now. This page has not kept your rows.",
    otherColumns: "This file has other columns than the one from which the register was made.",
    tableIs: {
      retired: (table: string): string => `${table} has been retired, and takes no more rows.`,
      changed: (table: string): string =>
        `The columns of ${table} have changed meanwhile. Use Import for its rows.`,
    },
    goOn: "Go on without these rows",
    ready: "The register is ready.",
    another: "Make another register",
    change: "Change the register",
    version: (version: number): string => `Version ${version}`,
    notDeclared:
      "Only a developer can change this register, because it does not declare its columns.",
    newName: "Name of the column",
    decimals: "Decimals",
    choices: "Choices, one in each line",
    oldRecordsGet: "Value in old records",
    noValue: "none",
    differences: "What changes",
    isOld: "An earlier version of jotchain has made this register.",
    correctOld:
      "Its next version also corrects its known faults. You can make that " +
      "version without changing a column.",
    recordsStay: "The records stay. Their history keeps what was stored, also of a removed column.",
    cannotChange: "This change is not possible here. A developer can make it in the source.",
    apply: "Apply the change",
    proposeChange: "Propose the change",
    changed: "The register is changed.",
    number: "Give each record a running number",
    numberAdvice: "It is the key, so no column has to tell the rows apart.",
    numberLabel: "No.",
    workbookFormulas: {
      formula_computed: () => "is computed at each change.",
      formula_hard: () => "becomes values, because a register cannot compute it.",
      formula_differs: ({row}: Values) =>
        `becomes values, because row ${row} has another result. “Computed” would ignore it.`,
      formula_inputs: ({inputs}: Values) =>
        `becomes values, because these columns are texts or are left out: ${inputs}.`,
      formula_derived: () => "is computed whenever it is read.",
      today: () => "It depends on the day, so the results in the file were not compared.",
      decimals: ({decimals}: Values) => `Its results are rounded to ${decimals} decimals.`,
      count: ({count, row, next, change}: Values) =>
        `Cells that differ from it are ignored: ${count}, the first in row ${row}.` +
        (next ? ` The next such rows are: ${next}.` : "") +
        (change ? ` That changes the total by ${change}.` : ""),
      total: ({total}: Values) => `So their total differs by ${total} from that in the file.`,
      formula_declined: () => "becomes values.",
    },
    omissions: {
      only_lists: "This sheet has only the lists of drop-downs.",
      hidden_sheet: "This sheet is hidden.",
      too_many_sheets: "A register has no room for that many sheets.",
      too_many_columns: "This sheet has more than 64 columns.",
    },
    addView: "Add a view",
    addCheck: "Add a check",
    addCertificate: "Add a certificate",
    changeCertificate: "Change the certificate",
    addSignOff: "Add a sign-off",
    addList: "Add a table",
    additions: {
      add_check: "New check",
      add_sign_off: "New sign-off",
      add_view: "New view",
      add_collection: "New table",
    },
    discard: "Discard",
    timeZone: "Time zone",
    noTimeZone: "None: each user's own",
    timeZoneAdvice:
      "Everyone types and reads the times of this register in it, with its summer time. " +
      "Saved times keep their moment, and days do not change.",
    menuGroup: "Group in the menu",
    viewsAndChecks: "Views and checks",
    removeView: "Remove the view",
    removeCheck: "Remove the check",
    checkMessage: "Message if a record fails it",
    firstColumn: "Name of its first column",
    newListAdvice: "Its records get running numbers. You can add further columns afterwards.",
    condition: {
      column: "Column",
      relation: "Condition",
      relations: {
        eq: "is",
        ne: "is not",
        lt: "is less than or before",
        le: "is at most",
        gt: "is more than or after",
        ge: "is at least",
        in: "is one of",
        empty: "is empty",
        not_empty: "is not empty",
      },
      operand: "Compared with",
      aValue: "a fixed value",
      variables: {today: "today", caller: "the user", organisation: "the user’s organisation"},
      days: "Plus days",
      years: "Or years ago",
      value: "Value",
      add: "Add a condition",
      number: (number: number): string => `Condition ${number}`,
      remove: (number: number): string => `Remove condition ${number}`,
      secretText: (column: string): string =>
        `${column} is a private text, and a condition is not private, so it cannot name a value.`,
      makeChoice:
        "To compare it, first choose “Change the type” in the menu of that column, and make it a choice. The column can stay private.",
      noSecrets:
        "All conditions must hold. They are not private, so a private column is compared only with a choice, zero or today. A calculated number can also have a limit.",
      onlyPublic: "All conditions must hold. They cannot use private columns.",
    },
    view: {
      name: "Name of the view",
      attention: "Its records need attention",
      attentionAdvice: "They appear on Home, and in the daily mail.",
      sort: "Order",
      none: "none",
      group: "Groups",
      descending: (label: string): string => `${label}, descending`,
      month: (label: string): string => `${label}, by month`,
      year: (label: string): string => `${label}, by year`,
      propose: "Add a view to the register",
      isPublic: "Everyone gets this view. Its name and the values of its filters are not private.",
    },
    refusals: {
      no_upgrade: "The server has no newer version of the template of this register.",
      template_edited:
        "The upgrade cannot keep these edits of the template. A + marks a statement of your source, and a - one that it lacks. Undo them, or let a developer make them in the new template.",
      template_conflict:
        "What was added to this register does not fit the new template in these lines. Remove or rename it, and try again.",
      no_label: "Give it a name.",
      form_taken: "A form has this name. Choose another name.",
      bad_form:
        "A form needs a title with letters and 1 to 32 columns, of which three can be files. Its introduction can have 2,000 characters, its office 200, and its declaration 1,000.",
      table_taken: "Another table has this name. Choose another name.",
      bad_pattern:
        "A pattern has one number such as {0000}, can have one {year}, and has at most 40 bytes.",
      view_taken: "Another view has this name. Choose another name.",
      bad_condition: "Complete each condition.",
      private_condition: "A check cannot use private columns.",
      private_literal:
        "A view for everyone is never private, so it cannot name a private text. Remove that filter, or save the view only for yourself.",
      bad_time_zone: "The server does not know this time zone. Choose a place nearby.",
      no_choice: "The column no longer has this choice.",
      choice_taken: "Another choice has or had this name. Choose another one.",
      last_choice: "At least one choice must remain.",
      default_choice: "New records get this choice, so it cannot be retired.",
      certificate_taken: "Another certificate has this title. Choose another one.",
      certified_column:
        "A certificate uses this column. Change that certificate first. Issued certificates that show the column become out of date when it is removed or gets another type.",
      certified_table: "This table has a certificate, so it cannot be retired alone.",
      bad_length: "The length must be from 1 to 10,000 characters.",
      shorter_text: "Records can have longer texts. To shorten the column, change its type.",
      formula_incomplete:
        "The formula ends too early. A value, a bracket or a quotation mark is missing.",
      formula_syntax: "The formula cannot be read from here on: $1",
      formula_column:
        'No column is called $1. Put a name with signs in [brackets], and a text in "quotation marks".',
      formula_whole_column:
        "$1 cannot take a whole column of this table. The row below the table has such totals. Give it several values, as in $1(Fee, Tax), or the records that refer to this one, as in $1(Payments.Amount).",
      formula_choice: '"$1" is not a choice of its column. Write one of these: $2',
      formula_conditional:
        'Instead of $1, name a table that refers to this one, as in SUM(Payments.Amount WHERE Method = "Card") or COUNT(Payments). AVERAGE, MIN and MAX work like SUM.',
      formula_look_up:
        "Instead of $1, write the column that refers to the other table, a dot, and the column that you need, as in Course.Price.",
      formula_mean:
        "$1 takes the records that refer to this one, as in AVERAGE(Payments.Amount). Within a record, divide a sum. The row below the table has the mean of a whole column.",
      formula_join:
        "A formula cannot join texts with $1. Give each text its own column. To join conditions, write AND(Fee > 0, Due < TODAY()).",
      formula_function: "A register has no function $1. It has these: $2",
      formula_count:
        "COUNT takes a table whose records refer to this one, as in COUNT(Payments). The row below the table counts a whole column.",
      formula_table:
        "$1 is a table. Write it inside SUM, COUNT, AVERAGE, MIN or MAX, or begin with the column that refers to it.",
      formula_reference: "$1 is not a reference to a table of this register.",
      formula_unlinked: "No column of $1 refers to this table.",
      formula_by: "Say which column refers to this table, as in BY [$1].",
      formula_datedif: 'DATEDIF takes two dates, and then "Y", "M" or "D".',
      formula_number:
        "Write the number $1 with at most 15 digits, and with no separator for thousands.",
      formula_values:
        "The values around or inside “$1” do not suit it. Check how many there are, and that numbers, dates and texts are not mixed up.",
      formula_digits: "Round to a fixed number of decimals from -9 to 9.",
      formula_result: "A formula must give a number, a date, a text, or yes or no.",
      formula_long: "The formula is too long. Move a part of it to another column.",
      formula_circle: "The formula needs its own result, or a chain of more than 16 formulas.",
      formula_input: "The formula of $1 uses this column. Change or remove that formula first.",
      conversion_open: "Another type in this table is changing. Finish that first.",
      bad_conversion: "The column cannot get this type.",
      has_steps: "The column has steps. Remove them first, under Rights.",
      decides_reading:
        "The column decides which records a role sees. Change that first, under Rights.",
      choice_of_step:
        "A step leads to this choice, or new records begin with it. Change the steps first, under Rights.",
      bad_step: "A step must lead to another state.",
      no_role: "Give this right to 1 to 16 roles. It cannot be given to everyone.",
      right_of_everyone: "Everyone has this right. Take it from everyone first.",
      last_eraser:
        "Somebody must be able to erase private values. Give this right to another role first.",
      several_rights:
        "A developer has written several rules for this, so it must be changed in the source.",
      no_update:
        "This register does not let users correct every record, so they could not all " +
        "be converted. A developer can change the type in the source.",
      fixed_requirement: "The register sets the value of this column, so this cannot be switched.",
      table_used:
        "These parts of the register use the table. Remove them first, or retire the whole register.",
      member_used:
        "The type cannot change while these parts of the register use the column. You " +
        "can remove a view or a check under “Change the register”, and a formula in its " +
        "heading. The rest needs a developer.",
    },
    recompute: {
      keepOpen: "Keep this tab open. After an interruption, the table offers to do the rest.",
      title: "Recalculate",
      saved: (count: string, list: string): string =>
        count === "1"
          ? `1 record of ${list} is recalculated.`
          : `${count} records of ${list} are recalculated.`,
      foreign: (count: string): string => `Others must do this for the remaining ${count}.`,
      refused: (count: string): string => `The register has refused ${count}.`,
    },
    conversion: {
      title: "Change the type",
      steps: ["New type", "Conversion", "Last step"],
      newType: "New type",
      onlyPublic: (type: string): string => `${type}, but not private`,
      onlyPrivate: (type: string): string => `${type}, but private`,
      moreDecimals: "Decimal number with more decimals",
      oldLabel: (label: string): string => `${label.slice(0, 70)} (old)`,
      isRequired: (label: string): string => `${label.slice(0, 50)} needs a value`,
      reason: "The type of a column has changed",
      values: "The present values",
      warnings: (count: string): string =>
        count === "1" ? "1 record has a warning." : `${count} records have a warning.`,
      warningAdvice: "Read below what the new type does to the values.",
      allFit: (count: string): string =>
        count === "1" ? "The value fits." : `All ${count} values fit.`,
      misfits: (count: string): string =>
        count === "1" ? "1 record does not fit." : `${count} records do not fit.`,
      misfitAdvice:
        "A correction applies to all records in its line. An empty field leaves them " +
        "without a value.",
      matching: "A text fits if it is the key, the title or the name of exactly one record.",
      oldValue: "Present value",
      records: "Records",
      andMore: (count: string): string => `and ${count} more`,
      correction: "New value",
      fits: "Fits",
      staysEmpty: "Stays empty",
      misfit: "The new type does not take this value.",
      noChoice: "This is not among the choices.",
      needsValue: "This column needs a value.",
      noRecord: (list: string): string => `${list} has no such record.`,
      severalRecords: (list: string): string => `${list} has several such records.`,
      moreLines: (count: string): string => `Further values that appear as you go on: ${count}.`,
      correctionsWait:
        "Your corrections are saved when the records are converted. If you close " +
        "this dialog before that, it asks for them again.",
      othersLater: (count: string): string =>
        `Records that you cannot read or change: ${count}. ` +
        "Those who can must convert them before the change ends.",
      locked: (count: string): string =>
        `Records that a sign-off locks: ${count}. Their sign-offs must be withdrawn first.`,
      refused: (count: string): string => `Records that cannot be saved as they are: ${count}.`,
      refusedAdvice:
        "The conversion must save each record. First correct these, or switch off “Required” in " +
        "the menu of the empty column, or remove the check under “Change the register”.",
      cannotBeUndone: "What cannot be undone",
      becomesPublic: "The values of this column will never be private again.",
      whoReads:
        "That includes those who join later, and holds even if a person asks for an erasure.",
      samples: "For example:",
      duplicate: "Another record has the same value.",
      duplicateAdvice: "Each value may occur only once. Give one of these records a new one.",
      number: {
        name: "Number of the office",
        pattern: "Pattern of new numbers",
        plain: "1, 2, 3",
        patternAdvice:
          "The zeros in INV-{0000} give the least number of digits. With {year}, each year begins at 1. A pattern has at most 40 bytes.",
        next: (number: string): string => `The next number is ${number}.`,
        looksDated: "A part of the pattern looks like a date, but only {year} ever changes.",
        others: (count: string): string => `Values of another form stay as they are: ${count}.`,
      },
      effects: {
        keepsDate: (next: string): string =>
          `The next number is ${next}, and the date in it stays in all later ones.`,
        givesNumbers: "The numbers are unique, and not private. Each new record gets the next one.",
        choicesArePublic:
          "The list of choices is not private. The value of each record stays private.",
        staysInBlocks: "The values were not private, so the history keeps them.",
        losesUnique: "Two records can then have the same value, because it is private.",
        losesDefault: "New records no longer get a value by default.",
        losesSignOffs: (count: string): string => `Signed records lose their sign-offs: ${count}.`,
        becomesAuthor:
          "If you convert a record, you count as its author, so another person must sign it.",
        writesRecords:
          "Each record with a value is changed in your name. The old column does " +
          "not come back.",
        newName: (name: string, old: string): string =>
          `Programs and SQL queries must use the name ${name} instead of ${old}.`,
      },
      confirm: "I have read this, and want the change",
      begin: "Change the type",
      comeBack: "You can close this. The table then offers to continue, in any browser.",
      keepOpen: "The records are being converted. If this is interrupted, you can continue here.",
      twoColumns:
        "Until this ends, filters, groups and totals see either the old or the new values.",
      underWay: (label: string): string => `The type of ${label} is being changed.`,
      resume: "Continue the change",
      convert: (count: string): string =>
        count === "1" ? "Convert 1 record" : `Convert ${count} records`,
      othersLeft: (count: string): string => `Records that wait for somebody else: ${count}.`,
      owners: (names: string): string => `They belong to ${names}.`,
      othersAdvice: "A person who may read, correct or erase them must continue the change.",
      allConverted: "All records are converted.",
      adminEnds: "An admin now removes the old column.",
      finish: "Remove the old column",
      done: "The type is changed.",
    },
  },
};
Object.assign(en, texts);

export type DesignerTexts = typeof texts;
