// SPDX-License-Identifier: Apache-2.0
// English texts of the page Rights.
import en from "../en";

const texts = {
  rights: {
    introduction: "Who may see and change what. The rights of a person’s roles add up.",
    noTables: "There is no register yet whose rights can be set here.",
    noSecret: "Rights hide only private columns.",
    noSecretAdvice:
      "That includes keys, references, the records that a list leaves out, and these rules.",
    shownFor: "Show the rights of",
    allRoles: "All roles",
    matrix: "Roles and tables",
    role: "Role",
    everyone: "Everyone",
    nobody: "Nobody yet",
    fullReaders: "Who sees everything",
    change: "Change",
    newRole: "New role",
    roleName: "Name of the role",
    roleExample: "For example: cashier",
    takenRole: "The names admin, miner, witness and reads … are taken.",
    firstTable: "Table for its first rights",
    chooseRights: "Choose its rights",
    ofRole: (role: string, table: string): string => `Rights of ${role} in ${table}`,
    sees: "Sees",
    seesAlso: "Also sees",
    everyoneSees: (columns: string): string =>
      `These columns are not private, so no right can hide them: ${columns}.`,
    allPrivate: "All private columns",
    allColumns: "All columns",
    alsoLater: "including future ones",
    inAllRecords: "Without a condition, this holds for all records.",
    conditionIsPublic:
      "Only in records that meet all conditions. What you enter in a condition is permanent and not private, so name no person.",
    addReading: "Add a rule for other records",
    changes: "Changes",
    onlyBySteps: (columns: string): string => `Only steps change ${columns}.`,
    setsAll: (columns: string): string =>
      `In a new record, this role can set all columns, also ${columns}.`,
    changesUnseen: (columns: string): string =>
      `This role changes ${columns} without seeing what is there.`,
    changesUnseenAdvice:
      "Unless another role shows them these values, people will overwrite them unread.",
    limit: {
      heading: "In which records",
      tick: "Changes and takes steps only in records that meet the conditions above",
      without:
        "Without this tick, the role can change all records, even those that it does not see.",
      inSource: "The source of the register sets these conditions, and they stay.",
      makePublic: (column: string): string => `Make ${column} not private`,
      publicMeans:
        "Its present and all later values are then not private. The other columns stay as they are.",
      staysPrivate: (column: string): string =>
        `This needs a condition on columns that are not private, and ${column} must stay private. Choose another column.`,
      oneRule: "This works with only one rule that has conditions. Make a role for each rule.",
      notWholeRecords: "The conditions above do not limit these rights.",
    },
    wholeRecords: "Whole records",
    roleSelfGrant: (columns: string): string =>
      `By changing ${columns}, this role could open any record to itself. Take that right away, or choose another condition.`,
    readsInSource: "Only a developer can change these reading rights, in the source.",
    selfGrant: (name: string, table: string): string =>
      `${name} can open further records of ${table} to themselves.`,
    selfGrantAdvice: (columns: string): string =>
      `One role sees records depending on ${columns}, and another may change that. Take one of these roles away.`,
    nodeLacks: (tables: string): string => `The server may not read ${tables}.`,
    nodeLacksAdvice:
      "So these rights show no private values here. An admin or a manager can let the server read them.",
    holders: (role: string, names: string): string =>
      `The role ${role} is already held by ${names}.`,
    receivers: (role: string, names: string): string =>
      `This change gives the role ${role} to ${names}.`,
    noHolders: (role: string): string => `Nobody has the role ${role} yet.`,
    lines: {
      sees: (columns: string): string => `Sees ${columns}`,
      seesAll: "Sees all columns",
      changes: (columns: string): string => `Changes ${columns}`,
      changesAll: "Changes all columns",
      changesAllBut: (columns: string): string => `Changes all but ${columns}`,
      create: "Adds records",
      createsAny: (column: string): string => `Imports and restores with any ${column}`,
      delete: "Deletes records",
      erase: "Erases private values",
      signs: (meaning: string): string => `Signs as “${meaning}”`,
      action: (name: string): string => `Runs “${name}”`,
      withoutHistory: (right: string): string => `${right} (no earlier values)`,
      searchOpens: (table: string): string =>
        `Anyone who can add or change records in ${table} can open records to this role`,
      inAllRecords: "in all records",
      where: (right: string, condition: string): string => `${right} if ${condition}`,
    },
    step: {
      heading: "Steps of a status",
      inTable: (table: string): string => `Steps in ${table}`,
      of: (column: string): string => `Steps of ${column}`,
      column: "Column with the status",
      next: "Continue",
      mustBePublic: (column: string): string => `${column} must first stop being private.`,
      publicMeans:
        "Its present and all later values are then not private. The other columns stay as they are.",
      needsChoices:
        "The column is a text. It first gets a list of choices, made of its present values.",
      meaning: (column: string): string =>
        `Each step is a button on the records that it fits. Nobody can then type or import another value into ${column}.`,
      first: "New records begin as",
      newRole: "New role, if you need one",
      number: (number: number): string => `Step ${number}`,
      remove: (number: number): string => `Remove step ${number}`,
      add: "Add a step",
      from: "From",
      to: "To",
      label: "Text of the button",
      roles: "Who may take it:",
      reason: "Needs a reason",
      incomplete: "Each step needs both states and a role.",
      repeated: "Two steps have the same states. Remove one.",
    },
    people: {
      title: (role: string): string => `People with the role ${role}`,
      heading: "People",
      organisations: "Organisations that may give it to their staff",
      byAdmin: "An admin decides this.",
      byManager: "A manager of the organisation decides this.",
      notGranted: "The organisation must get the role first.",
      isFull: (count: number) => `Has ${count} roles, which is the limit. Take one away first.`,
      approval: "If an admin gives a role that opens private values, other admins must approve.",
    },
    acceptance: {
      waits: (register: string, version: number): string =>
        `The reading rights of ${register} (version ${version}) wait for a manager.`,
      isAccepted: (register: string, version: number): string =>
        `The reading rights of ${register} (version ${version}) are accepted.`,
      meaning:
        "Once accepted, they open the organisation’s private values to its staff on this node, as shown below. Each new version needs this again.",
      by: (name: string): string => `${name} has accepted them for this node.`,
      accept: "Accept",
      withdraw: "Withdraw",
    },
    person: {
      access: {
        all: "Sees everything",
        part: "Sees what is not private",
        none: "Sees only what is not private",
      },
      obstacles: {
        node_lacks_role: "The server may not read the private values of this table.",
        not_accepted:
          "The organisation’s values stay closed until a manager accepts the reading rights.",
        other_organisation: "This node opens the values of its organisation only to its own staff.",
        unconfirmed: "These rights rest on an appointment that the organisation has not confirmed.",
      },
      show: "Show what this person sees",
      hidden: "Only someone who sees everything in this table can look at it as this person.",
      noRecords: "This person’s list is empty.",
    },
  },
};
Object.assign(en, texts);

export type RightTexts = typeof texts;
