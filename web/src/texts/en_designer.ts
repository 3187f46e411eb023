// SPDX-License-Identifier: Apache-2.0
// English texts of the pages that make and change a register.  This module adds them to those of
// en.ts.
import en from "./en";

const texts = {
  designer: {
    title: "New register",
    purpose: "Make a register of a spreadsheet, and import its rows.",
    steps: ["File", "Design", "Approval", "Import"],
    onlyAdmins: "Only an admin can make or change a register",
    needsVersion2:
      "Registers need protocol version 2. The admins must switch the network to it first.",
    drop: "Drop a workbook here, or a CSV file",
    dropAdvice: "Each sheet becomes a list. One row should name its columns.",
    registerName: "Name of the register",
    listName: "Name of the list",
    privateByDefault: "A column is private unless you make it public.",
    privateAdvice: "Only those whom you choose below can read private values, and they can be " +
      "erased. Keep personal data private. Only a public column can offer choices.",
    leaveSheetOut: "Leave this sheet out",
    name: "Name",
    examples: "Examples",
    type: "Type",
    key: "Key",
    required: "Required",
    types: {string: "Text", text: "Long text", int: "Whole number", decimal: "Decimal number",
      date: "Date", bool: "Yes or no", choice: "Choice", file: "File"},
    refersTo: (list: string): string => `One of ${list}`,
    misfits: (count: string, row: number): string => count === "1"
      ? `The cell in row ${row} does not fit.`
      : `${count} cells do not fit. The first is in row ${row}.`,
    missedType: (type: string, count: string, row: number): string => count === "1"
      ? `“${type}” fits all cells but the one in row ${row}.`
      : `“${type}” fits all cells but ${count}. The first is in row ${row}.`,
    columnTaken: (name: string): string => `Another column is called ${name}. Choose another name.`,
    countDecimals: (count: number): string => count === 1 ? "1 decimal" : `${count} decimals`,
    decimalsStay: "The number of decimals cannot be changed later.",
    noKey: "No column tells the rows apart.",
    noKeyAdvice: "Tick the columns that do so together. Or add a column to your file that gives " +
      "each row its own number, and choose the file again.",
    keyFaults: (count: string): string =>
      count === "1" ? "1 row has no key of its own." : `${count} rows have no key of their own.`,
    correctLater: "You can correct this during the import.",
    doubt: (row: number, remark: string): string => `Row ${row}: ${remark}`,
    staysText: "So the column stays text.",
    missedKey: (column: string): string => `“${column}” is not the key.`,
    missedKeyAdvice: "Correct your file and choose it again. Or make that column the key, and " +
      "correct its rows during the import.",
    repeats: (row: number, other: number): string => `Row ${row} repeats row ${other}.`,
    lacks: (row: number): string => `Row ${row} has no valid value.`,
    incomplete: "Answer the questions above, and give each sheet a key.",
    trail: {
      title: "Audit trail",
      introduction:
        "Each change stays in the history with its author, its time and its public values.",
      history: "Also keep earlier private values",
      howLong: "For how long",
      untilErased: "Until they are erased",
      years: (count: number): string => count === 1 ? "1 year" : `${count} years`,
      eraseRole: "Role of those who erase",
      periodAdvice: "The time counts from the correction or the deletion. Only an erasure ends " +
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
    everyoneReads: "Everyone with access to the ledger can read the public columns.",
    role: "Role of those who write",
    who: "Who",
    rights: {write: "Writes", sign: "Signs", erase: "Erases", read: "Reads private columns"},
    you: "you",
    thisNode: "this node",
    organisation: "organisation",
    tooManyRoles: (names: string, max: number): string =>
      `A member can have ${max} roles, and ${names} would get more. Each list with private ` +
      "columns needs one for reading. Leave out lists, or first take roles away under " +
      "“Network members”.",
    managersGive:
      "In an organisation, a manager passes these roles on to its staff and its node, " +
      "under Organisations. If you manage yours, you and this node can write and read at once.",
    whatIsPublic: "What becomes public",
    keysArePublic: "Keys and references must be public, and so are the names of lists and columns.",
    confirmPublic: "These columns may be public permanently",
    create: "Create and import",
    propose: "Propose the register",
    download: "Download the source",
    signing: "The register is being signed and saved. Keep this page open.",
    nameTaken: "A register with this name exists. Choose another name.",
    cannotCreate: "This register cannot be made. Rename its lists, leave some columns out, or " +
      "make some public.",
    tooLarge: "The register is too large for a transaction. Leave some columns out.",
    error: (line: number, message: string, text: string): string =>
      `Line ${line} of the source, “${text}”: ${message}`,
    leave: "Your design is not saved. Leave this page?",
    comeBack:
      "The import begins afterwards. You can close this page, and come back in this browser.",
    showChange: "Show the change",
    giveUp: "Do not import",
    takeRoles: "Take the roles of the register",
    needsRole: (role: string): string => `To import the rows, you need the role ${role}.`,
    fileAgain: "Choose the file again",
    fileAgainAdvice: "The register exists now. This page has not kept your rows.",
    otherColumns: "This file has other columns than the one from which the register was made.",
    goOn: "Go on without these rows",
    ready: "The register is ready.",
    another: "Make another register",
    change: "Change the register",
    version: (version: number): string => `Version ${version}`,
    notDeclared:
      "Only a developer can change this contract, because it does not declare its columns.",
    remove: "Remove",
    addColumn: "Add a column",
    newColumn: "New column",
    newName: "Name of the column",
    decimals: "Decimals",
    choices: "Choices, with ; between them",
    oldRecordsGet: "Value in old records",
    noValue: "none",
    differences: "What changes",
    programs: "Programs that change with it",
    isOld: "An earlier version of jotchain has made this register.",
    correctOld: "Its next version also corrects known faults in its rights. You can make that " +
      "version without changing a column.",
    recordsStay: "The records stay. Their history keeps what was stored, also of a removed column.",
    cannotChange: "This change is not possible here. A developer can make it in the source.",
    apply: "Apply the change",
    proposeChange: "Propose the change",
    changed: "The register is changed.",
  },
};
Object.assign(en, texts);

export type DesignerTexts = typeof texts;
