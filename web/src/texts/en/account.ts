// SPDX-License-Identifier: Apache-2.0
// English texts of wallets and settings, which the first page does not load.
import en from "../en";

const texts = {
  account: {
    openWallet: "Open your wallet",
    file: "Wallet file",
    passphrase: "Passphrase",
    ownComputer: "This is my own computer: keep me signed in",
    locked: "The page is locked",
    workIsKept: "What you have typed is still there.",
    signsOutAllTabs: "Signing out ends all tabs, with what you have not saved there.",
    otherWallet: "Open another wallet in this tab",
    idleSoon:
      "You will be signed out in a minute, and lose what is not saved. Press a key to stay.",
    remembered: "Remembered on this computer",
    otherFile: "Another file",
    staysHere: "Your wallet is opened on this computer and never leaves it.",
    haveNone: "I have no wallet",
    lost: "I lost my wallet",
    signedInAs: (name: string) => `Signed in as ${name}`,
    toOffice: "Go to your office",
    signOut: "Sign out",
    chooseFile: "Choose your wallet file.",
    wrongPassphrase:
      "This passphrase does not open the wallet. If you have forgotten it, choose " +
      "“I lost my wallet” on the sign-in page.",
    noWallet: "This file is not a wallet.",
    tooLarge: "This file is not a wallet. A wallet has at most 64 KiB.",
    inHsm: "This file contains no key. For a wallet in an HSM, run “jotchain login --browser”.",
    replaced: "This key was replaced. Open your newer wallet file.",
    revoked: (day: string, admins: string) =>
      `Your wallet was revoked on ${day}. Ask an admin: ${admins}.`,
    wrongClock: (minutes: number, isFast: boolean) =>
      `This computer’s clock is ${minutes} minutes ${isFast ? "ahead of" : "behind"} that of the ` +
      "server. If yours is right, tell the person who runs the server.",
    usePasskey: "Use a passkey next time, without file and passphrase",
    safariForgets: "Safari forgets it after a week without a visit, so keep the file.",
    continueAs: (name: string) => `Continue as ${name}`,
    orFile: "Or open a wallet file:",
    passkeyFails:
      "The passkey has not unlocked the wallet. Try again, or open your wallet " +
      "file. You can then make a new passkey.",
    yourPasskey: "Your passkey",
    makingPasskey: "Confirm the request of your browser, and keep this page open.",
    passkeyReady: "Your passkey is ready.",
    noPasskey: "No passkey was made",
    obstacles: {
      address: "A passkey cannot work here, because this page has an IP address and no name.",
      certificate:
        "A passkey cannot work here, because the browser does not trust this page’s " +
        "certificate.",
      browser: "This browser cannot keep a wallet with a passkey.",
      device: "The passkeys of this device cannot lock a wallet. They lack the extension “prf”.",
      cancelled: "The request was cancelled, took too long, or is not allowed on this computer.",
      tooMany: "This browser cannot keep more wallets. Remove one under Settings.",
    },
    tryAgain: "Try again",
    onlyPassphrase:
      "You are signed in. This computer can remember your locked file instead, " +
      "and then asks only for your passphrase.",
    rememberInstead: "Remember the locked file",
    passkeys: "Wallets with a passkey",
    keepFile: "Keep the wallet file too. Only this browser has this copy.",
    forgetWallet: "Remove from this browser",
    onlyAdmin: {
      title: "You are the only admin",
      advice:
        "Nobody could replace your wallet file or its passphrase. Make a colleague an admin too, " +
        "or keep a copy of both in a safe place.",
      addAdmin: "Choose a second admin",
      hasCopy: "I have such a copy",
      lost:
        "If you are the only admin, nobody can replace your key. Look for the file among your " +
        "downloads, or on a computer that remembers it. Without it, your colleagues can go on " +
        "working, and the person who runs the server can export the records for a new network.",
    },
    notices: {
      idle: "You were signed out, because the application was not used for a while.",
      ended: "Your session has ended. Sign in again.",
      linkUsed: "This link has expired or was already used. Run the command again.",
      signOutFirst: "To use this link, sign out and open it again.",
    },

    welcome: "Welcome",
    about: "Several offices keep this register together, and none can change it alone.",
    join: "Join",
    joinHint: "A colleague has invited you.",
    create: "Create a network",
    usedLink: "This link was used, and the network exists",
    createHint: "You are the first and invite the others.",
    createIntro: "A new network needs its own server. Run this command there:",
    createNext: "It opens a page on which you name the network and make your wallet.",
    make: "Make your wallet",
    makeIntro: "It signs what you do. It is a file, locked with a passphrase.",
    lostIntro: "Ask the admins to accept a new wallet file. You keep your name and your roles.",
    notAdmitted: "No admin has let this wallet in yet.",
    replacesLost: "This file replaces a lost one",
    name: "Your name",
    nameHint: "It is not private, and cannot be changed later.",
    wrongName: "Your name needs 1 to 64 characters.",
    chooseName: "Choose your name.",
    passphraseHint: "Use four words or more that you can remember.",
    again: "Repeat the passphrase",
    shortPassphrase: (min: number) => `Passphrase needs at least ${min} characters.`,
    otherPassphrase: "The two passphrases differ.",
    noRestore: "Nobody can restore it.",
    keepCopy: "Keep a copy of the file, and the passphrase somewhere else.",
    makeAndSave: "Make it and save the file",
    askAdmins: "Ask the admins",
    almost: "Almost there",
    tellCode: (admins: string) => `Tell this code to ${admins}, in person or on the phone:`,
    maySendLink: "Admins find your request under “People and roles”, or with this link.",
    mustSendLink: "Also send this link. It contains your request, and no secret.",
    continues: "This page continues automatically. You can also sign in later with your new file.",
    saveAgain: "Save the file again",
    admitted: "Your request was accepted",
    signInNow: "You can now sign in with your wallet file.",
    declined: "Your request was declined or has expired",
    ask: (admins: string) => `Talk to ${admins}. To ask again, sign in with your wallet file.`,

    furtherSites: "Further sites",
    furtherSitesAdvice: "Other offices can keep this register with you, each on its own server.",
    showSites: "Show how",
    yourWallet: "Your wallet",
    saveCopy: "Save a copy",
    forget: "Forget the file",
    appearance: "Appearance",
    themes: {system: "Match the system", light: "Light", dark: "Dark"},
    language: "Language",
    idle: "Lock or sign out when not used for",
    idleTimes: {15: "15 minutes", 60: "1 hour", 240: "4 hours"},
  },
};
Object.assign(en, texts);

export type AccountTexts = typeof texts;
