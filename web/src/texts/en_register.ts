// SPDX-License-Identifier: Apache-2.0
// English texts of the tables and forms of any register.  The first page does not load them.
import en from "./en";
import "./en_forms";

const texts = {
  register: {
    change: "Change the register",
    emptyView: "No record is in this view now",
    entries: (count: number): string => `${count} ${count === 1 ? "entry" : "entries"}`,
    records: (count: number): string => `${count} ${count === 1 ? "record" : "records"}`,
    andMore: (count: number): string => `and ${count} more`,
    columns: "Columns",
    whichColumns: "Show these columns",
    remembered: "This browser remembers your choice.",
    allColumns: "Show all",

    showReferring: (label: string): string => `Show the records whose ${label} is`,
    moreMatch: "More match. Type more of the name to find them.",
    filter: "Filter",
    filters: "Filters",
    removeFilter: (label: string): string => `Remove the filter of ${label}`,
    column: "Column",
    condition: "Condition",
    conditions: {range: "is in a range", oneOf: "is one of", refers: "refers to", empty: "is empty",
      notEmpty: "is not empty"},
    from: "From",
    to: "To",
    record: "Record",
    values: "Values",
    enterLimit: "Enter at least one end of the range.",
    apply: "Apply",
    /** These follow the label of a member. */
    is: {
      eq: (value: string): string => `is ${value}`,
      ne: (value: string): string => `is not ${value}`,
      lt: (value: string): string => `< ${value}`,
      le: (value: string): string => `≤ ${value}`,
      gt: (value: string): string => `> ${value}`,
      ge: (value: string): string => `≥ ${value}`,
      range: (from: string, to: string): string => `${from} – ${to}`,
      empty: (): string => "is empty",
      notEmpty: (): string => "is not empty",
    },
    today: (days: number): string => days === 0 ? "today"
      : `today ${days < 0 ? "−" : "+"} ${Math.abs(days)} ${Math.abs(days) === 1 ? "day" : "days"}`,
    variables: {caller: "you", organisation: "your organisation"},

    verbs: {update: "Correct", delete: "Delete", erase: "Erase private values"},
    onRecord: (verb: string): string => `Open a record, or tick several, and choose “${verb}”`,
    deleteTitle: (what: string): string => `Delete ${what}?`,
    deleteEffect: "A deleted record leaves all lists. Its history stays, and shows its public values.",
    lastValues: "These were its last values. Nodes keep the private ones only for a limited time.",
    eraseTitle: (what: string): string => `Erase private values of ${what}?`,
    erase: "Erase",
    sameValue: "All these records get the same value in it.",
    partlyDone: (done: number, all: number): string => `Done for ${done} of ${all} records.`,
    partlyDeleted: (done: number, all: number): string =>
      `${done} of ${all} records ${done === 1 ? "was" : "were"} deleted.`,
    stillSelected: "These were refused, and are still selected:",
    unavailable: "Actions that are not possible now",
    noneRefer: "None yet.",
    formerName: (name: string): string => `then “${name}”`,
    tooManyToPrint: (max: string): string =>
      `At most ${max} records can be printed. Filter the list, or export it.`,
    onlyOnePage: "This is only a part of the list. Its button “Print” prints all records.",
    hasApostrophes: (columns: string): string =>
      `The file has apostrophes before =, +, - or @ in texts of ${columns}.`,
    whyApostrophes: "They keep a spreadsheet program from running a text as a formula. The " +
      "import removes them.",
    exactAdvice: "A workbook for Excel has the exact texts. Use the exact CSV file only for " +
      "other programs, and do not open it in a spreadsheet program.",
    exportExact: "Export exact CSV",

    date: (example: string): string => `a date such as ${example}`,
    decimal: (decimals: number, example: string): string =>
      `a number with at most ${decimals} ${decimals === 1 ? "decimal" : "decimals"}, such as ${example}`,
    calendar: (label: string): string => `Calendar for ${label}`,
    defaultDay: (day: string): string => `If you leave it empty, ${day} is saved.`,
    hasDefault: "If you leave it empty, it is filled in for you.",
    isUsed: (label: string): string => `${label} is already used by another record.`,
    areUsed: (labels: string): string => `Another record already has the same ${labels}.`,
    refersToNothing: (label: string): string => `${label}: choose a record from the list.`,
    isReferredTo: (record: string, collection: string): string =>
      `${record} cannot be deleted while a record in ${collection} refers to it.`,
    isForeign: "This record belongs to another organisation.",
    hasChanged: "Somebody has changed this record just now. Look at it, and try again.",
    notSaved: (title: string): string => `Your correction of ${title} was not saved.`,
  },
};
Object.assign(en, texts);

export type RegisterTexts = typeof texts;
