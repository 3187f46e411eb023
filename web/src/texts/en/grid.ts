// SPDX-License-Identifier: Apache-2.0
// English texts of the grid.  The first page does not load them.
import en from "../en";
import "./register";

const texts = {
  grid: {
    clearFilters: "Clear the search and the filters",
    newRow: "New record",
    newRowHint: "Type here to add a record.",
    saveRow: "Save the row",
    discard: "Discard",
    show: "Show",
    useFromProgram: "Use from a program",
    publish: "Publish",
    outsideForm: "Form for outsiders",
    unsaved: (count: number): string =>
      `${count} ${count === 1 ? "row is" : "rows are"} not saved.`,
    held: {
      title: (count: number): string => `Save ${count} rows`,
      reason: {
        action: "Give the reason…",
        advice: "Go on, or press Ctrl+Enter to save with one reason.",
      },
      confirmation: {
        action: "Review…",
        advice: "Go on, or press Ctrl+Enter to read a warning and save.",
      },
    },
    leaveUnsaved: "Some rows are not saved. Leave this table?",
    conflict: (label: string, value: string): string =>
      "Somebody has just " +
      (value ? `changed ${label} to “${value}”. ` : `changed or emptied ${label}. `) +
      "Edit the cell again to replace that, or press Escape to keep it.",
    readOnly: {
      signIn: "Sign in to change records.",
      roles: "Your roles do not allow you to change these records.",
      byActions: "Only an action changes this. Space opens the record.",
      key: "The key of a record cannot change. Enter opens the record.",
      number: "This running number is given when a record is saved.",
      computed: (formula: string): string => `This is computed as ${formula}.`,
      signOff: "A sign-off is given on the page of the record. Space opens it.",
      needsForm: "This needs the form. Enter opens it.",
      hidden: "You cannot read this value, so only the form replaces it.",
      isSent: "This record is being saved.",
    },
    outdated: (count: number, shown: string): string =>
      `${shown} ${count === 1 ? "record has" : "records have"} values from an earlier formula.`,
    recompute: "Recalculate",

    selectedCells: (rows: number, columns: number): string =>
      `${rows} × ${columns} cells are selected. Ctrl+D copies the top row down.`,
    rowsMoved: "The rows of the table have changed meanwhile. Select the cells again.",
    clear: "Empty the cells",
    fillDown: "Fill down",
    selectMatches: "Select all that match",
    selectAll: (count: string): string => `Select all ${count} that match`,
    issueCertificates: "Issue certificates",
    moreActions: "More actions",
    onlyFirst: (max: string): string => `Only the first ${max} are shown. Filter the table.`,
    notChanged: (count: number): string =>
      `${count} ${count === 1 ? "record was" : "records were"} not changed.`,

    undo: "Undo",
    redo: "Redo",
    reversed: {
      undo: (title: string): string => `Undo “${title}”`,
      redo: (title: string): string => `Redo “${title}”`,
    },
    staysOpen: "You can try these again, now or later. Skip them to reach your other steps.",
    tryAgain: "Try again",
    skip: "Skip these records",
    changedSince: "It was changed again afterwards. Its history has the earlier values.",
    cannotReturn: (label: string): string =>
      `The earlier value of ${label} is erased, or you cannot read it.`,
    mayNotDelete: "Your roles do not allow you to delete it.",

    chart: {
      title: "Chart",
      bar: "Bars",
      line: "Line",
      measure: "What the chart shows",
      records: "Number of records",
      caption: (measure: string, group: string): string => `${measure} by ${group}`,
      erasedRecords: (group: string, count: string): string =>
        `Erased records, which count under “${group}”: ${count}.`,
      erasedValues: (count: string): string => `Erased values that are not counted: ${count}.`,
      incomplete: "incomplete",
      legend: "* This total is incomplete. Some values are missing, or you cannot read them.",
      tooMany: (max: number): string =>
        `A chart shows at most ${max} groups, months or years. Filter the table, or group it differently.`,
    },

    groupBy: "Group by",
    noGroups: "No groups",
    periods: {
      month: (label: string): string => `${label} (month)`,
      year: (label: string): string => `${label} (year)`,
    },
    without: (label: string): string => `Without ${label}`,
    total: "Total",
    noTotal: "No total",
    totalKinds: {sum: "Sum", mean: "Mean", min: "Least", max: "Greatest", count: "Count"},
    lostFilter: (label: string): string =>
      `The filter for ${label} no longer applies. The list is shown without it.`,
    missing: (count: string): string => `incomplete: ${count} missing`,
    whyMissing: "These values are erased, not recalculated, or not converted yet.",
    erased: (count: string): string => `without ${count} erased`,
    allLacking: "hidden from you",
    lacking: (count: string): string => `without ${count} that you cannot read`,

    views: {
      save: "Save as view",
      name: "Name",
      hint: "The menu gets a view with these columns, filters and groups, in this order.",
      forWhom: "Who sees the view?",
      forMe: "Only I, in this browser",
      forAll: "Everyone: propose it for the register",
      onlyHere: "This browser keeps the view for you.",
      leftOut: "The view leaves out the search.",
      forMeOnNode: "Only I, in any browser",
      onNode: "The server keeps your own view, because it filters a private column.",
      erasable: "When the value of a filter is erased, the view loses that value and its name.",
      needsPrivate: "This view selects its records by private values, so it cannot show you any.",
      remove: "Remove this view",
    },
  },
};
Object.assign(en, texts);

export type GridTexts = typeof texts;
