// SPDX-License-Identifier: Apache-2.0
const texts = {
  documents: {
    template: {
      purpose:
        "Letters, licences and invoices. To print them, open a record or tick rows, and choose Documents.",
      notSetUp: "Documents are not set up yet",
      setUpAdvice: "An admin does this once. It changes no register.",
      addContract: "Set up documents",
      needsApproval: "Documents are set up as soon as the other admins have approved.",
      needsRole: (role: string): string =>
        `To write wordings, you need the role ${role}. An admin or your manager gives it on this page.`,
      editors: "Who may write",
      one: "Wording",
      none: "This table has no wordings yet",
      add: "New wording",
      nameTaken: "A wording with this name exists. Enter another name.",
      leave: "This wording is not saved. Leave the page?",
      conflict: "A colleague has changed this wording meanwhile.",
    },
    wordings: "Wordings",
    edit: "Edit",
    adopt: "Copy for my organisation",
    history: "History",
    isPublic: "A wording is not private.",
    isPublicAdvice: "Type no personal data. Insert a field instead, whose value is not saved here.",
    name: "Name of the wording",
    locale: "Language of the document",
    parts: {letterhead: "Letterhead", addressee: "Address", wording: "Text"},
    field: "Field",
    optionalField: "Optional field",
    ifAny: (label: string): string => `${label} (if any)`,
    specials: {today: "Today’s date", logo: "Logo", qr: "QR code of the certificate"},
    bold: "Bold",
    heading: "Heading",
    table: "Table",
    linkedRows: "Linked rows",
    columns: (max: number): string => `Up to ${max} columns, in the order in which you tick them`,
    tableMayBeEmpty: "The table may have empty cells or no rows",
    insert: "Insert",
    sample: "Show another record",
    missingHere: "Missing for this record:",
    setLogo: "Change the logo",
    logo: "Logo",
    logoHint: "A picture of up to 5 MB, which is not private. The field Logo shows it.",
    badLogo: "Choose a PNG, JPEG or SVG file of at most 5 MB.",
    removeLogo: "Remove the logo",
    needsName: (max: number): string => `Enter a name of up to ${max} characters.`,
    needsText: "Enter a text.",
    saveCopy: "Save as a copy",
    conflictAdvice:
      "Save yours as a copy under another name, or replace theirs, which stays in the history.",
    replace: "Replace it with mine",
    faults: {
      unreadable: "This wording is not valid. Restore an earlier revision from its history.",
      tooLong:
        "This wording is too long. The text can have 300 lines and about 10,000 Latin letters, and the letterhead and the address 1,000 each.",
      tooManyFields: "A wording can have up to 100 fields and 4 tables. Remove some.",
      misplacedTable:
        "A table can only be in the text. Remove it from the letterhead or the address.",
    },
    incomplete: (count: number): string =>
      count === 1 ? "A value is missing in 1 record." : `Values are missing in ${count} records.`,
    printIncomplete: "Print these too, with a blank line for each missing value",
    print: (count: number): string =>
      count === 1 ? "Print 1 document" : `Print ${count} documents`,
    onlyAdded: "These letters list only the rows that the button has just added.",
    printAdvice:
      "For a file, choose “Save as PDF”. Keep A4, the scale and the margins. In Firefox, open “More settings” and switch off “Print headers and footers”.",
    changesWait: "Some of your changes are not saved yet, so the documents do not have them.",
    tooMany: (max: string): string =>
      `You can print up to ${max} documents at once. Tick fewer rows.`,
    tooManyRows: (max: string): string =>
      `These records have more than ${max} linked rows. Tick fewer of them.`,
    tooManyPictures: (max: string): string =>
      `The pictures of these records have more than ${max}. Tick fewer of them.`,
    causes: {
      empty: "empty",
      withheld: "hidden from you",
      erased: "erased",
      not_delivered: "has not reached this node yet",
      removed: "the column was removed",
      deleted: "the record was deleted",
      no_logo: "no picture is chosen yet",
      no_picture: "not a PNG, JPEG or WebP picture",
      large_picture: "larger than 10 MB",
      overflow: "too long for the window of an envelope",
    },
  },
};

export type DocumentTexts = typeof texts;
declare module "../texts" {
  interface TemplateTexts extends DocumentTexts {}
}
export default texts;
