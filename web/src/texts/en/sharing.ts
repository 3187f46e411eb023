// SPDX-License-Identifier: Apache-2.0
// English texts of service accounts, the requests of a table, and published views.
import en from "../en";
import "./grid";

const texts = {
  accounts: {
    introduction:
      "A service account lets another program read and change records with an API key. The history shows its name.",
    none: "There is no service account yet.",
    noneAdvice: "Create one for each program, such as a web shop or a report in Excel.",
    unavailable: "This server cannot use service accounts at the moment.",
    add: "New service account",
    create: "Create and show the key",
    name: "Name of the program",
    nameHint: "It is not private, and cannot be changed.",
    noName: "Enter the name of the program.",
    longName: "This name is too long. Shorten it.",
    usedName: "Another service account has this name.",
    changeRoles: "Change what it may do",
    remove: "Remove",
    removeEffect:
      "Its keys stop working permanently. What it has saved stays, and the history keeps its name.",
    finish: "Admit it",
    states: {
      waiting: "This account is not admitted yet, so its keys do not work.",
      revoked: "This account is revoked, so its keys do not work.",
      privileged: "Its keys do not work while this account is a manager or has an important role.",
    },
    key: "API key",
    keyId: "ID of the key",
    listedAs: (id: string): string => `The list shows only its ID, ${id}.`,
    noKeys: "This account has no key, so no program can use it.",
    addKey: "Add a key",
    twoKeys:
      "An account can have two keys. Give the new one to the program, and then revoke the old one.",
    created: "Created",
    lastDay: "Valid until",
    lastDayHint: "Without a day, the key works until you revoke it.",
    badDay: "Enter a complete date that is not in the past, or leave it empty.",
    noEnd: "No end",
    lastUse: "Last used",
    noUse: "No use recorded",
    keyStates: {expired: "Expired", unconfirmed: "Not confirmed"},
    shownOnce: "Copy the key now. It is not shown again.",
    keepSecret: "Keep it like a password: anyone who has it can do what this account may do.",
    tryIt: "Try it in a terminal",
    moreRequests: "Each table shows further requests under More, “Use from a program”.",
    revoke: "Revoke",
    revokeEffect:
      "A program that uses this key can no longer read or save anything. You cannot undo this.",
    restored:
      "This server was restored from a backup, so API keys do not work until you confirm them.",
    restoredAdvice: "A key that was revoked after the backup can be listed again. Revoke it first.",
    confirm: "Confirm the keys",
  },
  programs: {
    introduction:
      "These commands work in a terminal with bash or zsh. They need an API key, which a manager creates here:",
    keyHint: "Paste it to put it into the commands in place of $KEY. This page does not keep it.",
    badKey: "An API key begins with jotkey_ and has no spaces.",
    read: "Read the records",
    csv: "Get the whole table as CSV",
    create: "Add a record",
    isReal: "This saves a real record with example values.",
    adapt: "Adapt the values first, because the register would refuse these.",
    change: "Change a record",
    record: "Key of the record",
    recordHint: "Each answer has it under _key. Only the columns that the command names change.",
    example: "Example",
    exampleReason: "Trying the API",
    spreadsheets:
      "If a program asks for a user name and a password, enter any name, and the API key as the password.",
  },
  outsideForms: {
    form: "Form",
    newForm: "A new form",
    name: "Title of the form",
    usualName: "Application",
    introduction: "Introduction",
    office: "Office that receives it (optional)",
    declaration: "Declaration that the sender must tick (optional)",
    reference: "Also fill a linked record",
    noReference: "No",
    file: "A file",
    columnsHint:
      "Tick at least one. A clerk adds what else a record needs. To make a field required, choose “Required” in the menu of its column.",
    isDeclared: "This form is set up like this already.",
    change: "Change the form",
    remove: "Remove the form",
    removeEffect: "The form can no longer be offered. Waiting entries stay in the inbox.",
    cannotShow: "This server cannot offer the form.",
    willSend: "Anybody will be able to send the form below.",
    waits: "Each entry waits on this server until a clerk accepts or rejects it.",
    optional: "optional",
    publicColumns: (columns: string): string =>
      `Once an entry is accepted, these columns are not private, and cannot be erased: ${columns}.`,
  },
  publishing: {
    introduction:
      "Anybody who can reach this server can read a view or send a form that is switched on, without signing in.",
    none: "Nothing is published.",
    noneAdvice: "An admin opens a table and chooses More, and “Publish” or “Form for outsiders”.",
    showAll: "All views and forms",
    mayKeepOn: "Next, this dialog shows what strangers will see, and you can keep it on.",
    hasEnded: (name: string): string =>
      `The change has switched “${name}” off. Look at it, and keep it on if it is right.`,
    keepOn: "Keep it on",
    notYet: "This step publishes nothing yet.",
    previewFirst:
      "Next comes a preview of what strangers will see, with the button that switches it on.",
    isDeclared: "This view is set up with these columns already.",
    asGallery: "Show as a gallery",
    onlyPictures: "Visitors get only files in the formats PNG, JPEG and WebP.",
    picture: "A picture",
    withoutSearch: "Your search does not limit what is published. Only conditions do.",
    view: "View",
    newView: "A new view",
    name: "Title of the list",
    usualName: (table: string): string => `List of ${table}`,
    table: "Table",
    records: "Records",
    all: "All",
    allRecords: "Without a condition, all records are published.",
    conditionsHint: "A record is published while all conditions hold.",
    columns: "Columns",
    columnsHint: "Tick at least one. A reference shows only its key.",
    privateColumn: (label: string): string => `${label} (private)`,
    changeColumns: "Change the columns",
    withdraw: "Withdraw",
    withdrawEffect: "The view can no longer be published. Your colleagues can still use it.",
    states: {
      on: "Switched on",
      off: "Switched off",
      unavailable: "Not available to visitors",
      outdated: "Off since the register was changed or restored",
    },
    by: "Switched on by",
    whoSwitches:
      "A manager of this server’s organisation can switch it on, or an admin if it has none.",
    cannotShow: "This server cannot publish the view.",
    look: "Look and switch on",
    preview: "What strangers see",
    willSee: (count: number, written: string): string =>
      `Anybody will be able to read and copy the list below, which has ${written} ${count === 1 ? "record" : "records"}.`,
    staysCurrent: "New and corrected records will appear without a further question.",
    switchOn: "Switch on",
    switchOff: "Switch off",
    leaveOff: "Leave it off",
    isOutdated: (view: string): string =>
      `“${view}” is no longer published, because the register was changed or restored.`,
    isUnavailable: (view: string): string =>
      `“${view}” is switched on, but visitors cannot see it.`,
    openPage: "Open the page",
    links: {page: "Web page", csv: "CSV for spreadsheets", json: "JSON for programs"},
  },
};
Object.assign(en, texts);

export type SharingTexts = typeof texts;
