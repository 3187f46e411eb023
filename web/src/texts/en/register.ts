// SPDX-License-Identifier: Apache-2.0
// English texts of the tables and forms of any register.  The first page does not load them.
import en from "../en";
import "./forms";

const texts = {
  register: {
    change: "Change the register",
    addWorkbook: "Add tables from a workbook",
    undecidedView: "This view depends on values that you cannot see, or that are missing",
    printedOn: (day: string): string => `Printed on ${day}`,
    selected: (count: number): string => `${count} selected`,
    selectNone: "Select none",
    searchForOthers: "Search to find others",
    showAll: (count: number): string => `Show all ${count}`,
    emptyView: "No record is in this view now",
    entries: (count: number): string => `${count} ${count === 1 ? "entry" : "entries"}`,
    records: (count: number): string => `${count} ${count === 1 ? "record" : "records"}`,
    andMore: (count: number): string => `and ${count} more`,
    columns: "Columns",
    whichColumns: "Show these columns",
    remembered: "This browser remembers your choice.",
    allColumns: "Show all",

    filter: "Filter",
    filters: "Filters",
    removeFilter: (label: string): string => `Remove the filter of ${label}`,
    column: "Column",
    condition: "Condition",
    conditions: {
      range: "is in a range",
      oneOf: "is one of",
      refers: "refers to",
      empty: "is empty",
      notEmpty: "is not empty",
    },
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
      revoked: (): string => "is revoked",
    },
    today: (days: number): string =>
      days === 0
        ? "today"
        : `today ${days < 0 ? "−" : "+"} ${Math.abs(days)} ${Math.abs(days) === 1 ? "day" : "days"}`,
    variables: {caller: "you", organisation: "your organisation", now: "now"},
    searches: {
      some: (table: string, tests: string): string =>
        `${table} has a linked record${tests && ` in which ${tests}`}`,
      none: (table: string, tests: string): string =>
        `${table} has no linked record${tests && ` in which ${tests}`}`,
    },
    matching: {some: "has a matching record", none: "has no matching record"},

    verbs: {
      update: "Correct",
      delete: "Delete",
      erase: "Erase private values",
      sign: "Sign",
      unsign: "Withdraw sign-off",
      recompute: "Recalculate",
    },
    onRecord: (verb: string): string => `Open a record, or tick several, and choose “${verb}”`,
    deleteTitle: (what: string): string => `Delete ${what}?`,
    deleteEffect:
      "A deleted record leaves its table. Its history stays, and shows what is not private.",
    lastValues: "These were its last values.",
    keptBriefly: "The private ones are kept only for a limited time.",
    valuesStay: (years?: number): string =>
      years
        ? `The private values stay in the history for ${years} ${years === 1 ? "year" : "years"}, ` +
          "unless they are erased."
        : "The private values stay in the history until they are erased.",
    othersErase: "Your roles do not allow you to erase them.",
    deleteAndErase: "Delete and erase",
    deleteAndEraseTitle: (what: string): string => `Delete and erase ${what}?`,
    changesTotals: "Erasing numbers changes totals and balances.",
    erasesNumbers: (columns: string): string =>
      `This concerns ${columns}. Totals then lack these numbers, and formulas that need them ` +
      "have no result. Leave out what you must keep for your accounts.",
    erasesEarlier:
      "This also erases the earlier values, and the private reasons of all changes. " +
      "That includes the values under earlier names of a column, and the reasons for changes " +
      "of other columns.",
    erasedEarlier: "erased earlier private values",
    erasedSince: (labels: string): string => `Erased since: ${labels}`,
    expiredSince: (labels: string): string => `No longer kept: ${labels}`,
    reasonForChange: "Reason for the change",
    ground: "Ground",
    grounds: [
      "The person has asked for it",
      "The period for keeping it has ended",
      "It was entered by mistake",
    ],
    otherGround: "Another ground",
    publicReason: "Write no personal data here.",
    eraseTitle: (what: string): string => `Erase private values of ${what}?`,
    erase: "Erase",
    sameValue: "All these records get the same value in it.",
    partlyDone: (done: number, all: number): string => `Done for ${done} of ${all} records.`,
    partlyDeleted: (done: number, all: number): string =>
      `${done} of ${all} records ${done === 1 ? "was" : "were"} deleted.`,
    stopped: "You have stopped the work, and the rest is still selected.",
    stillSelected: "These were refused, and are still selected:",
    unfoldColumns: "Show all columns",
    foldColumns: "Show fewer columns",
    showFormulas: "Show the formulas",
    hideFormulas: "Hide the formulas",
    rowActions: "Actions",
    unavailable: "Actions that are not possible now",
    notPrinted: (count: string) => `Further rows that are not printed: ${count}`,
    olderNotPrinted: "Older changes are not printed.",
    add: "Add",
    details: "Details",
    changedTechnical: "changed technical columns",
    newType: "new type",
    formerName: (name: string): string => `then “${name}”`,
    tooManyToPrint: (max: string): string =>
      `At most ${max} records can be printed. Filter the table, or export it.`,
    onlyOnePage: "This is only a part of the table. Its button “Print” prints all records.",
    hasApostrophes: (columns: string): string =>
      `The file has apostrophes before =, +, - or @ in texts of ${columns}.`,
    whyApostrophes:
      "They keep a spreadsheet program from running a text as a formula. The " +
      "import of a table removes them.",
    exactAdvice:
      "A workbook for Excel has the exact texts. Use the exact CSV file only for " +
      "other programs, and do not open it in a spreadsheet program.",
    exportExact: "Export exact CSV",

    date: (example: string): string => `a date such as ${example}`,
    decimalInRange: (decimals: number, min: string, max: string): string =>
      `a number from ${min} to ${max} with at most ${decimals} ${decimals === 1 ? "decimal" : "decimals"} after a point`,
    decimal: (decimals: number, example: string): string =>
      `a number with at most ${decimals} ${decimals === 1 ? "decimal" : "decimals"}, such as ${example}`,
    instant: (example: string): string => `a day and a time such as ${example}`,
    chooseFromList: (label: string): string => `${label}: choose one from the list.`,
    numberFollows: "The record gets its running number when you save.",
    computed: (formula: string): string => `It is calculated when you save: ${formula}`,
    calendar: (label: string): string => `Calendar for ${label}`,
    defaultDay: (day: string): string => `If you leave it empty, ${day} is saved.`,
    hasDefault: "If you leave it empty, it is filled in for you.",
    isUsed: (label: string): string => `${label} is already used by another record.`,
    areUsed: (labels: string): string => `Another record already has the same ${labels}.`,
    refersToNothing: (label: string): string => `${label}: choose a record from the list.`,
    isReferredTo: (record: string, collection: string): string =>
      `${record} cannot be deleted while a record in ${collection} refers to it.`,
    unknownOrganisation: (label: string): string =>
      `${label}: this organisation is unknown or suspended. Choose another one.`,
    unknownWallet: (label: string): string =>
      `${label}: this person is unknown or revoked. Choose another one.`,
    readersChanged: (label: string): string =>
      `${label} gets other readers. Enter the value again, or empty it.`,
    readerMissing: (name: string): string =>
      `${name} must be able to read the private values. ` +
      "The record may have changed just now. Look at it, and try again.",
    numberRefused: "This running number cannot be chosen. Leave it out to get the next one.",
    isNotAddressed: "This record is not addressed to your organisation.",
    isReplaced: (label: string): string => `${label} has been replaced, and takes no new values.`,
    isForeign: "This record belongs to another organisation.",
    carried: {
      gone: (label: string, entry: string): string =>
        `The register has changed, and ${label} no longer takes your entry “${entry}”. It will not be saved.`,
      notPrivate: (label: string): string => `${label} is no longer private.`,
      moreReaders: "The register has changed, and more people could now read your entries.",
      saveAgain: "Check the form, and save again.",
    },
    hasChanged: "Somebody has changed this record just now. Look at it, and try again.",
    notSaved: (title: string): string => `Your correction of ${title} was not saved.`,
  },

  signs: {
    title: "Sign-offs",
    sign: "Sign",
    withdraw: "Withdraw sign-off",
    signedBy: "Signed by",
    notSigned: "Not signed",
    invalid: "not valid",
    uncovered: (labels: string): string => `The sign-off does not cover ${labels}.`,
    unsignedValue: "not signed",
    endWithErasure: "If a record loses a value, its sign-offs and their locks end.",
    notCounted:
      "This sign-off is not valid. The history does not show that its signer has given " +
      "it for the present values.",
    signTitle: (what: string): string => `Sign ${what}`,
    meaning: "Meaning",
    signer: "Signer",
    whatIsSigned: "You sign these values",
    unreadable: (labels: string): string => `You also sign values that you cannot read: ${labels}.`,
    willLock: "Afterwards, nobody can change or delete the record until the sign-off is withdrawn.",
    endsWithChange: "A later change of these values removes the sign-off.",
    passphrase: "Passphrase",
    passphraseHint: "Enter it again to confirm that it is you who signs.",
    withPasskey: "Your passkey will ask you to confirm.",
    inTerminal: "The terminal will ask for your passphrase.",
    wrongPassphrase: "This is not the passphrase of your wallet.",
    notConfirmed: "You have not confirmed the sign-off. Try again.",
    isLocked: (meanings: string): string => `This record is locked by its sign-off “${meanings}”.`,
    withdrawFirst:
      "It can be corrected or deleted after a signer has withdrawn that, with a reason.",
    refusedAsLocked: "A sign-off locks this record. A signer must withdraw it first.",
    isAuthor: "You have written this record, so somebody else must sign it.",
    changeRemoves: (meanings: string): string => `A correction removes the sign-off “${meanings}”.`,
    someAreSigned:
      "Some of these records are signed. A correction removes a sign-off, or is " +
      "refused if that locks the record.",
    hasSigned: (meaning: string): string => `signed it as “${meaning}”`,
    hasRemoved: (meaning: string): string => `removed the sign-off “${meaning}”`,
  },
};
Object.assign(en, texts);

export type RegisterTexts = typeof texts;
