// SPDX-License-Identifier: Apache-2.0
// English texts about closed networks, organisations and contracts.  This module adds them to those
// of en.ts.
import en from "../en";

const texts = {
  offer: {
    title: "Service accounts need one step of preparation.",
    about: (name: string): string =>
      `It enters “${name}” as the organisation to which they belong, with you as its manager. ` +
      "You, your colleagues and this server keep all roles.",
    permanent:
      "You cannot undo this. Afterwards, other admins can neither revoke your wallet nor " +
      "replace its key.",
    withOthers:
      "You can then give your own roles to service accounts yourself. Giving them to a colleague " +
      "needs the approval of the admins.",
    accept: "Prepare service accounts",
    obstacles: {
      old_protocol: "Service accounts need protocol version 3. An admin switches to it with:",
      no_node_wallet: "This node has no registered wallet. Use another node.",
      node_is_staff: "The managers of this node's organisation create its service accounts.",
      not_admin: "Ask an admin for a service account.",
      is_staff: "Ask a manager of your organisation for a service account.",
      shares_wallet:
        "Let another admin prepare service accounts here. This node runs with your wallet, so " +
        "the others would lose its backups and its log of reads if you did.",
      restricted_values:
        "This register keeps private values within each organisation. First create yours under " +
        "Organisations, and add this node to it.",
    },
  },
  closed: {
    onlyMembers: "Only participants can read this network. Sign in, or ask to join.",
    askToJoin: "Ask to join",
    notAdmitted:
      "This wallet is not admitted, or was locked out. If it is new, ask to join. " +
      "If it has worked before, talk to the person who let you in.",
    hasAsked: "If you have made a wallet already, sign in with it instead.",
    anAdmin: "an admin",
    askForLink:
      "Ask an admin for the link with which you replace your key. If a manager has let you in, " +
      "ask that manager for a new wallet instead.",
    noNews: "This page cannot tell whether a request was declined. If it takes long, ask.",
    forgotten: "The application has locked your wallet. To see whether you were let in, sign in.",
    wrongClock:
      "This computer’s clock differs from that of the server. If yours is right, tell the person who runs the server.",
    question: "Who may read the records?",
    closed: "Only participants (recommended)",
    closedHint: "A closed network. Others get only encrypted files.",
    open: "Anyone with the link",
    openHint: "An open network. Only private values are hidden.",
    permanent: "You cannot change this later.",
  },

  organisations: {
    one: "Organisation",
    needsNode: "Private values need a node of your organisation, and this is not one.",
    needsNodeAdvice: "Sign in on the server of your organisation, or add one.",
    about: "Each organisation manages its own staff, with the roles that the admins grant it.",
    none: "There are no organisations yet",
    needsVersion: "Organisations need version 2 of the protocol.",
    managers: "Managers",
    manager: "Manager",
    staff: "Staff",
    grants: "Granted roles",
    suspended: "Suspended",
    isSuspended: "This organisation is suspended, or has left.",

    invite: "Invite an organisation",
    id: "Short ID",
    idHint: "Small letters, digits and _, such as north_lab. All participants see it permanently.",
    wrongId: "Begin with a small letter, and use at most 64 small letters, digits and _.",
    takenId: "An organisation has this ID already.",
    invitation: "Send this link to its first manager. You then let the organisation in.",
    staffInvitation: "Send this link, or let them scan the code. A manager then lets them in.",
    invited: {
      staff: (name: string) => `You are invited to the staff of the organisation “${name}”.`,
      first_manager: (id: string) =>
        `You are invited as the first manager of the new organisation “${id}”.`,
      manager: (name: string) => `The admins want to appoint you as a manager of “${name}”.`,
    },
    damagedLink: "This invitation is damaged. Ask for a new one.",
    adopt: (name: string) => `Join ${name}`,
    adoptAdvice:
      "Your wallet then belongs to this organisation permanently. Its managers decide " +
      "about your roles, and can revoke the wallet.",
    isStaff: (name: string) => `Your wallet belongs to ${name}`,
    inviter: "the person who invited you",
    maySendLink: "That person finds your request under “People and roles”, or with this link.",
    revoked: (day: string) =>
      `Since ${day}, your wallet is revoked or your organisation is ` +
      "suspended. Ask a manager of your organisation.",
    lostKey:
      "A lost key of staff cannot be replaced. A manager revokes the wallet, and " +
      "lets a new one in. The records stay with the organisation.",

    asks: {
      staff: (name: string, organisation: string) => `“${name}” asks to join ${organisation}.`,
      first_manager: (name: string, id: string) =>
        `“${name}” asks to join as the first manager of the new organisation “${id}”.`,
      manager: (name: string, organisation: string) =>
        `“${name}” asks to be appointed as a manager of ${organisation}.`,
    },
    forOthers: "Managers answer the requests to join their staff, and admins all others.",
    isRegistered:
      "This wallet is registered already. It joins the organisation permanently, and " +
      "keeps its roles as admin, miner or witness.",
    name: "Name of the organisation",
    wrongName: "The name of the organisation needs 1 to 64 characters.",
    grantsHint: "Its managers can give these roles to their staff.",
    commonValues: "May read the private values that all organisations share",
    commonHint: "An organisation needs no grant to read its own values.",
    changeGrants: "Change granted roles",
    suspend: "Suspend",
    resume: "Resume",
    leave: "Leave the network",
    appoint: "Appoint a manager",
    appointAdvice: "Send this link to the new manager. The request then appears on this page.",
    managerHint: "Lets staff in, gives roles and revokes wallets",
    ownRoles: (name: string) => `The managers of ${name} give all other roles, and revoke wallets.`,
    holdsNetworkRoles: (names: string) => `These are admins, miners or witnesses: ${names}.`,
    losesNetworkRoles: "They lose these roles with the same proposal.",
    adminsFirst: "The admins must take these roles first.",
    needsFile: "For the work of a manager, sign in with a wallet file, or use the command line.",

    copies: "Copies of the organisation’s own values",
    copyStates: {
      second_node: "Another node that may read them has them too.",
      backup: "They have an encrypted copy. To get them back, you need a backup of this node.",
      once: "Some exist only on this node.",
    },

    appointed: (name: string) => `The admins have appointed ${name} as a manager.`,
    unconfirmed:
      "This is not confirmed. Until it is, the organisation’s nodes give its private " +
      "values neither to this manager nor to anyone whom this manager lets in.",
    hasUnconfirmed: "Unconfirmed manager",
    confirmedBy: (names: string) => `It is confirmed only for these nodes: ${names}.`,
    byOperator: "If no other manager has a key, the operator of a node runs this command:",
    confirm: "Confirm",
    confirmAdvice:
      "This manager can then read all private values of the organisation. Confirm " +
      "only a person whom you know. Otherwise reject the appointment, or revoke the wallet.",
    waiting: (time: string) =>
      `From ${time} on, this person can take office and remove the ` +
      "other managers. Until then, a manager can reject the appointment, or confirm it.",
    mayTakeOffice: "This person can take office now. Until then, a manager can reject that.",
    reject: "Reject",
    takeOffice: "Take office",
    leaveNetworkRoles: "They lose these roles. Other participants must have each of them.",
    hasLeft:
      "This organisation has left, so one of its managers must agree. Ask for the output " +
      "of this command.",
    managerToken: "Token of the manager",

    titles: {
      create: (name: string) => `Let the organisation “${name}” in`,
      guard: (roles: string) => `Demand approval for giving ${roles}`,
      grant: (name: string) => `Change the roles that ${name} may give`,
      suspend: (name: string) => `Suspend ${name}`,
      resume: (name: string) => `Resume ${name}`,
      appoint: (person: string, name: string) => `Appoint “${person}” as a manager of ${name}`,
      confirm: (person: string) => `Confirm ${person} as a manager`,
      reject: (person: string) => `Reject ${person} as a manager`,
      takeOffice: (name: string) => `Become a manager of ${name}`,
      leave: (name: string) => `Take ${name} out of the network`,
    },
    effects: {
      create: "The organisation lets its staff in and gives them its roles, without an admin.",
      getsEarlier:
        "The organisation gets all values that are not private, also earlier and deleted ones, and can keep them.",
      guard: (name: string) =>
        `One admin alone can then no longer give such a role, and ${name} cannot give it.`,
      grant: "A role that the organisation loses no longer counts for its staff.",
      suspend: "Its staff can no longer sign in or save anything. Its records stay.",
      resume: "Its staff can sign in and use their roles again.",
      appoint:
        "Do this only if all its managers have lost their keys. The new manager gets its " +
        "private values only after the organisation has confirmed the appointment.",
      wait: "The new manager can take office after 7 days, unless a manager rejects this.",
      reject: "This person does not become a manager. The admins can appoint someone again.",
      leave:
        "All your staff, and you, can no longer sign in or save anything. " +
        "Your records stay. To come back, you need the admins.",
    },
  },

  contracts: {
    register: (name: string, version: number) =>
      `Register the contract ${name}, version ${version}`,
    retire: (name: string) => `Retire the contract ${name}`,
    registerEffect:
      "All its functions change at once. They can change and delete every record " +
      "in its tables.",
    retireEffect: "Nobody can use its functions any more. Its records stay.",
    verified: "The source code matches.",
    changedCode: "Changed code",
    changedCodeAdvice:
      "Lines with + are new, and lines with - are removed. They can change who may do what. " +
      "If you do not understand them, ask a developer whom you trust before you approve.",
    moreCode: "Not all changes fit here.",
    moreCodeAdvice: "Compare the whole source code with the present one before you approve.",
    verifiedAdvice: "This node has compiled it, and got the proposed functions.",
    warnings: {
      contract_unverified: "This node has not confirmed that the source code matches.",
      contract_incomplete: "A part of the contract is missing.",
      contract_breaks_records: "Do not approve this: it could break existing records.",
      contract_takeover: "This affects functions outside the contract.",
      stops_network: "The network would stop.",
      contract_faults: "This contract has known faults.",
      contract_roles: "Check who has this role.",
      contract_readers: "What was private so far may get more readers.",
      appointment: "This appoints a manager from outside the organisation.",
    },
  },

  readers: {
    title: "Who can read the private values",
    only: (names: string) => `Only ${names} can read the private values that you enter here.`,
    namedIn: (label: string) => `the organisation in “${label}”`,
    earlierStay: "Anyone who could read an earlier value keeps it.",
    formerKeep: (names: string) =>
      `${names} can still read the private values as they were before this change.`,
    needsValue: (label: string) =>
      "The readers change, so the private values must be saved " +
      `again. You cannot read ${label}. Enter it again, or empty it.`,
    also: "Also let these organisations read them. You cannot take that back.",
    limit: (count: number) => `You can choose at most ${count}.`,
    common:
      "The private values are not limited to your organisation. Every participant with the " +
      "right to read this table can read them.",
    notStaff: "Only the staff of an organisation can use this.",
    otherNode: "This node would see private values that are not for its organisation.",
    otherNodeAdvice: (name: string) => `Sign in on a node of ${name}.`,
    changed: "The readers have changed.",
    noLongerOwn: (version: number, fields: string) =>
      `In version ${version} of this function, these fields were only for your organisation: ` +
      `${fields}.`,
    accept: "Others may read what I enter here.",
    notAccepted: "Nothing was sent. First accept that the readers have changed.",
    nowPublic: (version: number, fields: string) =>
      `These fields were private in version ${version} of this function, and are no longer private: ` +
      `${fields}.`,
    stored: (names: string) => `The private values of this record are only for ${names}.`,
    belongsTo: (name: string) => `This record belongs to ${name}.`,
  },
};
Object.assign(en, texts);

export type OrganisationTexts = typeof texts;
