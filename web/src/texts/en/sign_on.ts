// SPDX-License-Identifier: Apache-2.0
// English texts of single sign-on.  Only a node that offers it loads them.
import en from "../en";

const NOT_READY = (): string =>
  "Single sign-on does not work on this node at the moment. Tell your manager.";

const texts = {
  signOn: {
    provider: "Your provider",
    with: (provider: string): string => `Sign in with ${provider}`,
    waiting: {
      block: "Your wallet is being prepared.",
      manager:
        "A manager of your organisation must confirm this. Tell them this code, in person " +
        "or on the phone.",
    },
    continues: "This page continues automatically.",
    stopWaiting: "Cancel the sign-in",
    providerSays: (provider: string, text: string): string =>
      `${provider} has refused the sign-in. It says: “${text}”`,
    refused: {
      state: (): string => "This sign-in has expired, or was not begun in this tab. Try again.",
      origin: (): string =>
        "Single sign-on does not work at this address. Open the usual address of your node.",
      provider: (provider: string): string =>
        `The node has not accepted the answer of ${provider}. ` +
        "If it happens again, tell the person who runs the node. Its log says why.",
      no_record: (provider: string): string =>
        `${provider} does not say which record is yours. Ask its admins to add your number.`,
      no_role: (provider: string): string =>
        `Your account is in no group that has access here. Ask the admins of ${provider}.`,
      revoked: (): string => "Your wallet was revoked. Ask a manager of your organisation.",
      own_key: (): string => "You hold the key of your wallet yourself. Sign in with its file.",
      privileged: (): string =>
        "Your wallet is a manager, an admin, a miner or a witness, which " +
        "needs an own key. Ask a manager of your organisation to take that right back.",
      other_account: (): string => "That was the account of somebody else. Use your own.",
      not_fresh: (provider: string): string =>
        `${provider} has not confirmed a new login. ` +
        "If it happens again, tell the person who runs the node.",
      has_wallet: (): string => "This account already has a wallet.",
    },
    ended: {
      unknown: (): string => "Your sign-in has ended.",
      expired: (): string => "Your sign-in has expired.",
      provider: (provider: string): string =>
        `${provider} has ended your sign-in. If you cannot ` +
        "sign in again, your account may be disabled.",
    },
    unavailable: {
      provider: (provider: string): string =>
        `${provider} cannot be reached at the moment. Wallet files still work.`,
      ledger: (): string => "The node cannot add or change wallets at the moment.",
      full: (): string => "Too many people are signing in. Try again later.",
      needs_manager: (): string => "A manager must first finish setting up single sign-on.",
      no_backup: (): string =>
        "This node needs a backup before it lets new people in. Tell the " + "person who runs it.",
      second_node: (): string =>
        "Another node of your organisation has single sign-on. Use that one.",
      suspended: (): string => "Your organisation is suspended.",
      no_organisation: NOT_READY,
      old_protocol: NOT_READY,
      no_wallet: NOT_READY,
      files: NOT_READY,
    },

    interrupted: "Your work is paused",
    keptUntilSignIn: "This tab keeps what you have entered. Sign in again to continue.",
    keptMeanwhile: "This tab keeps what you have entered, and continues automatically.",
    willAsk: (provider: string): string =>
      `${provider} will ask you to sign in again, in a new window.`,
    inWindow: (provider: string): string => `Continue in the window of ${provider}.`,
    blocked: "Your browser has blocked the window.",
    openWindow: "Open the window",
    closeWindow: "You can close this window, and continue in the other one.",
    copyAddress: "Copy the address of this page into the terminal.",

    yourKey: "Your key",
    isOwn: "You hold your key yourself. Nobody else can sign in your name.",
    isHeld: (organisation: string, provider: string): string =>
      `The node of ${organisation} holds your key, and signs for you. Its operator and the ` +
      `admins of ${provider} could sign in your name too. ` +
      "To manage people or registers, you need an own key.",
    takeOver: {
      title: "Take over your wallet",
      effects: (provider: string): string[] => [
        "You get a wallet file, and only you can then sign in your name.",
        "You keep your name, your roles and your history.",
        `You then sign in with the file, and no longer with ${provider}. Your groups no longer ` +
          "change your roles.",
        "Nobody can undo this, or replace a lost file.",
      ],
      tellCode: "Tell this code to a manager of your organisation, in person or on the phone:",
      next: (file: string): string =>
        `When the manager has confirmed it, you are signed out. Then sign in with ${file}.`,
    },
    link: {
      title: "Link your account",
      about: (provider: string): string =>
        `Link your account at ${provider} to this wallet, so ` +
        "that it cannot get a second one. You still sign in with your wallet file.",
      action: "Link",
      done: "Your account is linked to this wallet.",
    },

    manage: {
      about: "Staff sign in with the account that they have. This node holds their keys.",
      onlyManagers: "This page is for the managers of the node’s organisation",
      states: {
        ready: "Staff can sign in.",
        needs_manager: "Nobody new can sign in until you let this node manage the staff.",
        no_backup:
          "Nobody new can sign in until a backup of this node is kept outside its machine.",
        second_node: "Another node of your organisation already has single sign-on.",
        suspended: "Your organisation is suspended.",
        no_organisation: "This node belongs to no organisation, which single sign-on needs.",
        old_protocol: "Single sign-on needs version 3 of the protocol.",
        no_wallet: "This node runs without its wallet, which single sign-on needs.",
        files: "This node cannot read its files for single sign-on.",
      },
      ungranted: (roles: string): string =>
        `Groups lead to roles that your organisation may not give: ${roles}.`,
      askAdmins: (admins: string): string =>
        `Nobody gets them until the admins grant them: ${admins}.`,
      titles: {
        node: (_name: string): string => "Let this node manage the staff",
        add: (name: string): string => `Let ${name} in`,
        roles: (name: string): string => `Change the roles of ${name}`,
        restore: (name: string): string => `Reinstate ${name}`,
        revoke: (name: string): string => `Revoke the unused wallet of ${name}`,
        take_over: (name: string): string => `Give ${name} an own key`,
        record: (name: string): string => `Give ${name} their record`,
      },
      effects: {
        record:
          "The provider says that this record belongs to this person. The node does not enter " +
          "the wallet itself, for example because the record has another one.",
        node:
          "A separate wallet of this node becomes a manager. It lets people in, and gives " +
          "them the roles of their groups. Anyone who controls the node can then act as a " +
          "manager. To end this, revoke that wallet.",
        add: "This person gets a wallet, whose key the node holds.",
        roles: "The groups of this person have changed, or the roles that they give.",
        restore: "The wallet was long unused, and this person has signed in again.",
        revoke: "This person has not signed in for a long time, and can ask to return.",
        take_over:
          "The provider can then no longer end this person’s access or change the " +
          "roles. You must revoke the wallet yourself when the person leaves. This is permanent.",
      },
      compare: "Confirm only if the person has told you this code.",
      sameName: "If it is the same person, decline. They can link their account under Settings.",
      mayAskAgain: "The person can ask again.",
      provider: "Provider",
      mode: "New people and roles",
      modes: {automatic: "The node applies them", confirm: "A manager confirms each one"},
      people: "People",
      sessions: "Sessions",
      links: "Linked accounts",
      forOperator: "For the person who runs the node",
    },
  },
};
Object.assign(en, texts);

export type SignOnTexts = typeof texts;
