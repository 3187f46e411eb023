// SPDX-License-Identifier: Apache-2.0
// English texts about columns: their menus, their formulas, and what a change does to them.
import en from "../en";

const texts = {
  column: {
    menu: (label: string): string => `Options: ${label}`,
    menuHint: "Alt+↓ opens the menu of this column.",
    hide: "Hide the column",
    add: "Add a column",
    ascending: "Sort ascending",
    descending: "Sort descending",
    filter: "Filter by this column",
    required: {
      on: "The column becomes required, so each new record needs a value.",
      off: "The column becomes optional, so its cells can be empty. All values stay.",
      noneEmpty: "No record has an empty cell in it.",
      empty: (count: string): string => `Records with an empty cell: ${count}.`,
      uncounted: "You cannot see whether records have an empty cell.",
      fillLater:
        "They stay as they are, but the next change of such a record must fill in the cell. To find them, filter by this column.",
      mayStayEmpty: "They stay as they are, and can still be changed.",
    },
    colourOf: (label: string): string => `Colour: ${label}`,
    anyColour: "Automatic",
    colours: {
      grey: "Grey",
      red: "Red",
      orange: "Orange",
      yellow: "Yellow",
      green: "Green",
      blue: "Blue",
      purple: "Purple",
      brown: "Brown",
    },
    tasks: {
      rename: "Rename",
      required: "Required",
      choices: "Edit the choices and colours",
      formula: "Edit the formula",
      length: "Change the length",
      type: "Change the type",
      remove: "Remove the column",
    },
    renameAffectsPrograms:
      "Programs work here through service accounts. If the name of the column changes in the API, they can still write it, but must read and filter by the new name. Tell their developers first.",
    renameTable: "Rename the table",
    recordName: "Name of one record",
    tableNamesStay: "Programs keep using the present names.",
    inMenus: "To add or change a column, use the headings of the table.",
    openTable: "Open the table",
    checking: "The change is being checked…",
    overtaken: "Somebody has changed the register meanwhile. Check what your change does now.",
    changedMeanwhile:
      "Somebody has changed this column meanwhile. Close this dialog, and look at it again.",
    otherWaits: "The register has a change that waits for approval. A further one can follow then.",
    isUsed:
      "This change does not suit a view, a check, a formula or an action that uses the column. " +
      "Remove or change that first.",
    choice: (label: string): string => `Choice: ${label}`,
    offered: "Offered",
    newChoices: "New choices, one in each line",
    needsStep:
      "No step leads to a new choice yet, so nobody can change a record to it. Add a step on the page Rights afterwards.",
    needsRight: "A role that changes only some columns gets this one on the page Rights.",
    choicesStay:
      "The list of choices is permanent and not private, so put no person’s name into it.",
    length: "Most characters",
    badLength: "Type a whole number of characters, such as 200.",
    shorter: "Present values may be longer, so the next step checks them.",
    next: "Continue",
    presentType: (type: string): string => `${type} (as now)`,
  },
  formula: {
    title: "Formula",
    automatic: "as needed",
    insert: "Click a column to insert it",
    count: "Number of records",
    sum: (label: string): string => `Sum of ${label}`,
    examplesTitle: "Examples",
    examples: [
      ["Price * Quantity * (1 + 19%)", "Arithmetic. An empty cell counts as 0."],
      [
        "Amount - SUM(Payments.Amount)",
        "The records that refer to this one. Also AVERAGE, MIN and MAX.",
      ],
      ['Room.Seats - COUNT(Bookings WHERE State <> "cancelled")', "A column of a linked record."],
      ['IF(Due < TODAY(), "late", "")', "A condition."],
      ["EDATE([Issued on], 12)", "A date, twelve months later."],
      ['DATEDIF([Born on], TODAY(), "Y")', "Whole years between two dates."],
    ],
    isPublic: "The formula is not private. A result is private if it uses a private column.",
    marks: {
      withheld: "uses hidden values",
      erased: "uses erased values",
      not_delivered: "waits for values",
      not_converted: "waits for a change of type",
      outdated: "waits for a recalculation",
      division_by_zero: "division by zero",
      too_large: "too large",
      too_many: "too many linked records",
      invalid: "cannot be calculated",
    },
    undecided: (count: string): string =>
      `Records left out because a filter needs a value that is hidden or has no result: ${count}.`,
    erasedApart: (count: string): string => `Erased records that are not counted here: ${count}.`,
    notSigned: (labels: string): string =>
      `The sign-off covers only the values above, not what is calculated from them: ${labels}.`,
    notStated: (labels: string): string =>
      `The statement covers only the stored values, not what is calculated from them: ${labels}.`,
  },
  plain: {
    title: (name: string, version: number): string =>
      version > 1 ? `Change the register ${name} (version ${version})` : `New register ${name}`,
    effect: "Its rules then decide who can change and delete the records of these tables.",
    forDevelopers: "Details for developers",
    quote: (text: string): string => `“${text}”`,
    renamed: (subject: string, label: string): string => `${subject} is renamed to ${label}.`,
    recordCalled: (table: string, label: string): string =>
      `One record of ${table} is called “${label}”.`,
    grouped: (table: string, group?: string): string =>
      group ? `${table} moves to the group “${group}”.` : `${table} leaves its group.`,
    coloured: (choice: string, colour: string): string => `${choice} gets the colour “${colour}”.`,
    choiceOf: (choice: string, column: string): string => `The choice ${choice} of ${column}`,
    hasType: (label: string, type: string): string => `${label} has the type “${type}”.`,
    hasChoices: (label: string, choices: string): string => `${label} has the choices ${choices}.`,
    isEmpty: (label: string): string => `${label} is empty`,
    isFilled: (label: string): string => `${label} is filled in`,
    /** For the words of a formula or a check. */
    terms: {
      "&&": "and",
      "||": "or",
      in: "in",
      by: "by",
      where: "where",
      today: "today",
      days: "days",
      months: "months",
      caller: "the user",
      sum: "SUM",
      average: "AVERAGE",
      count: "COUNT",
    },
    /** These replace the node's sentences with the same codes.  `$1` is the first value. */
    sentences: {
      "subject.member": "$1 in $2",
      "subject.argument": "The field $1 of $2",
      "audience.everyone": "not private",
      "certificate.stated":
        "A certificate of $1 ends on the day in $2, which is not private once it is issued. " +
        "One that was issued without a last day is out of date after that day.",
      "callers.all": "everyone",
      "callers.roles": "those with the role $1",
      "certificate.until":
        "New certificates of $1 get their last day in another way. The issued ones keep theirs.",
      "collection.new": "The register gets the table $1.",
      "collection.description": "The titles, hints or order of columns in $1 change.",
      "collection.check_added":
        "$1 gets the check “$2”. A record that fails it must be corrected at its next change.",
      "collection.check_removed": "$1 loses the check “$2”.",
      "derived.new": "$1 is calculated as $2. Sign-offs and statements cover only its inputs.",
      "derived.removed": "$1 is removed. No stored value changes.",
      "form.new":
        "The form $1 is new: anybody, without signing in, can send $2 for $3. It must first be " +
        "switched on, and each entry is accepted or rejected.",
      "formula.new": "$1 is calculated as $2.",
      "formula.changed": "$1 is calculated as $2 instead of $3.",
      "formula.outdated": "The records of $1 are then recalculated.",
      "member.type": "$1 accepts other values than before.",
      "member.replaced": "The present values of $1 are converted, and move to the new column.",
      "member.initial": "$1 cannot be typed in. Only actions set it.",
      "member.not_initial": "$1 can be typed in.",
      "member.unique": "$1 must differ in each record.",
      "member.not_unique": "$1 can be the same in several records.",
      "rights.condition": "This is for records with $1.",
      "view.published":
        "The view $1 can be published: anybody, without signing in, can then read $2 in $3. " +
        "It must first be switched on.",
      "program.changed": "The action $1 gets a new program.",
    },
  },
};
Object.assign(en, texts);

export type ColumnTexts = typeof texts;
