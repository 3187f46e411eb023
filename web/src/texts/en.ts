// SPDX-License-Identifier: Apache-2.0
// All texts of the application, in English.

const texts = {
  locale: "en-GB",
  /** For names on the ledger.  Others are shown with spaces and a capital. */
  labels: {
    id: "ID", born: "Date of birth", proposals: "Votes", votes: "Votes cast", nfts: "Tokens",
    generate_nft: "Make a token", transfer_nft: "Hand on a token", vote_proposal: "Vote",
  } as Record<string, string>,

  common: {
    save: "Save",
    cancel: "Cancel",
    close: "Close",
    back: "Back",
    copy: "Copy",
    copied: "Copied",
    search: "Search",
    print: "Print",
    export: "Export",
    open: "Open",
    yes: "Yes",
    no: "No",
    loading: "Loading",
    retry: "Try again",
    signIn: "Sign in",
    qrCode: "QR code",
    nothingChanged: "Nothing was changed.",
    notFound: "This page does not exist",
    checkAddress: "The address may have been typed wrongly.",
  },

  navigation: {
    main: "Main",
    shortcuts: "Shortcuts",
    skip: "Skip to the content",
    more: "More",
    home: "Home",
    records: "Records",
    work: "Work",
    import: "Import",
    functions: "Functions",
    members: "Members",
    approvals: "Approvals",
    network: "Network",
    guide: "Guide",
    settings: "Settings",
  },

  errors: {
    noAnswer: "The node does not answer.",
    busy: "The node is busy. Try again in a moment.",
    signedOut: "You are not signed in.",
    token_expired: "This took too long on its way. Save it again.",
    token_not_yet_valid: "This computer’s clock is fast. Set it right, then try again.",
    unknown_action: "This can no longer be done on this network.",
    missing_role: "You do not have the role for this. An admin can give it to you.",
    seq_used: "Your wallet has just saved something elsewhere. Try again.",
  },

  states: {
    waiting: "Waiting",
    saved: "Saved",
    alone: "Saved, names only on this computer",
    final: "Final",
    refused: "Refused",
  },

  changes: {
    title: "Your changes",
    allFinal: "All changes are final",
    none: "You have not changed anything yet",
    kept: "Kept in this tab. It is sent as soon as the node answers.",
    again: "The network is taking this in again. You need not do anything.",
    slow: "This is not final yet. The page Network says why.",
    proposed: "It takes effect when enough admins have approved it.",
    inTerminal: "Confirm it in the terminal.",
    offline: (time: string) => `No answer from the node since ${time}.`,
    offlineAdvice: "What you save is kept in this tab and sent as soon as it answers.",
    unsent: "Some changes were not sent. Sign in again with the same wallet to send them.",
    alone: "Some names or grades are only on this computer.",
    aloneAdvice: "Leave it on. They are copied when another office that may read them answers.",
  },

  private: {
    hidden: "hidden",
    deleted: "deleted",
    notDelivered: (by: string) => `not delivered by ${by} yet`,
    hiddenTitle: (collection: string) => `${collection}: private values are hidden from you.`,
    askAdmin: (admins: string) => `To read them, ask an admin: ${admins}.`,
    nodeLacks: "This node may not read them, or has not caught up with another office yet.",
  },

  table: {
    previous: "Previous",
    next: "Next",
    page: "Page",
    range: (first: string, last: string, total: string) => `${first}–${last} of ${total}`,
    empty: "There are no records yet",
    nothingFound: "Nothing found",
    clear: "Clear the search",
    selectPage: "Select all on this page",
    select: (key: string) => `Select ${key}`,
    selectNone: "Select none",
    selected: (count: number) => `${count} selected`,
  },

  home: {
  },

  campus: {
  },

  forms: {
    value: "Value",
    optional: "optional",
    private: "private",
    publicAdvice: "What is not marked as private is public and can never be deleted.",
    keepHidden: "Leave it empty to keep it as it is.",
    choose: "Choose",
    otherId: "Another ID",
    search: "Type a name or an ID.",
    unknownKey: "No record has this ID.",
    add: (list: string) => `Add to ${list}`,
    remove: (item: string) => `Remove ${item}`,
    include: (group: string) => `Enter ${group}`,
    atMost: (max: string) => `at most ${max}`,
    atLeast: (min: string) => `at least ${min}`,
    exactly: (size: string) => `exactly ${size}`,
    between: (min: string, max: string) => `${min} to ${max}`,
    date: "a date as year-month-day, such as 2004-02-29",
    number: (range: string) => range ? `a whole number (${range})` : "a whole number",
    characters: (range: string) => `${range} characters`,
    entries: (range: string) => `${range} entries`,
    missing: (label: string) => `${label} is missing.`,
    mustBe: (label: string, limits: string) => `${label} must be ${limits}.`,
    mustHave: (label: string, limits: string, count: number) =>
      `${label} must have ${limits}, not ${count}.`,
    replaced: "This function has a new version. Open its form again.",
    correct: "Correct",
    correctTitle: (name: string) => `Correct ${name}`,
    corrected: (name: string) => `Corrected ${name}`,
    staysInHistory: "The history shows what it was before.",
    deletedMeanwhile: "Somebody has deleted this record meanwhile.",
    changedToo: (name: string) => `${name} changed this too`,
    savedMeanwhile: (name: string, time: string) =>
      `${name} saved it while you had it open (${time}). Your change is not saved yet.`,
    whichIsRight: (label: string) => `${label}: which is right?`,
    you: "you",
    before: "Before:",
    isKept: "This is kept.",
  },

  records: {
    history: "History",
    older: "Show older changes",
    theNetwork: "The network",
    inSentence: (label: string) => label.replace(/^.(?=[a-z])/, (first) => first.toLowerCase()),
    added: "added this record",
    deletedRecord: "deleted this record",
    savedAgain: "saved it without a change",
    changed: (label: string) => `changed ${label}`,
    from: "from",
    to: "to",
    set: (label: string) => `set ${label} to`,
    removed: (label: string) => `deleted ${label}`,
    empty: "empty",
    block: (height: string) => `block ${height}`,
    oldValueUntil: (day: string) => `The old private value will be deleted on ${day}.`,
    overwritten: (name: string, key: string) =>
      `${name} changed ${key} just before you, and you have replaced that change.`,
    yourSaving: "You",
  },

  import: {
  },

  account: {
    openWallet: "Open your wallet",
    file: "Wallet file",
    passphrase: "Passphrase",
    remember: "Remember the locked file on this computer",
    remembered: "Remembered on this computer",
    otherFile: "Another file",
    staysHere: "Your wallet is opened on this computer and never leaves it. If it is in an HSM, run",
    haveNone: "I have no wallet",
    lost: "I lost my wallet",
    signedInAs: (name: string) => `Signed in as ${name}`,
    toOffice: "Go to your office",
    signOut: "Sign out",
    chooseFile: "Choose your wallet file.",
    wrongPassphrase: "This passphrase does not open the wallet.",
    noWallet: "This file is not a wallet.",
    inHsm: "This file contains no key. For a wallet in an HSM, use the command below.",
    replaced: "This key was replaced. Open your newer wallet file.",
    revoked: (day: string, admins: string) =>
      `Your wallet was revoked on ${day}. Ask an admin: ${admins}.`,
    wrongClock: (minutes: number, isFast: boolean) => `This computer’s clock is ${minutes} ` +
      `minutes ${isFast ? "fast" : "slow"}. Set it right, then try again.`,
    insecure: "This browser can only sign over https. Ask the person who runs this node.",
    notices: {
      idle: "You were signed out, because the page was not used for a while.",
      ended: "Your session has ended. Sign in again.",
      linkUsed: "This link has expired or was already used. Run the command again.",
      signOutFirst: "To use this link, sign out and open it again.",
    },
  },

  members: {
  },

  certificates: {
  },

  network: {
  },

  guide: {
  },
};
export default texts;
