// SPDX-License-Identifier: Apache-2.0
// English texts of the daily mail.  The first page does not load them.
import en from "../en";

const texts = {
  mail: {
    title: "Daily mail",
    about:
      "If records wait for you, this server can tell you by mail once a day. The mail has " +
      "only counts and links.",
    noViews: "No view of this register calls for attention yet, so no mail will come for now.",
    address: "Mail address",
    addressHint: "It stays on this server, and is not written into the ledger.",
    sendCode: "Send a code",
    wrongAddress: "Enter one address such as anna@example.org, without accents.",
    limit: "The server has sent too many codes today, or its list is full. Try again tomorrow.",
    almostDone: "Confirm that the address is yours.",
    code: "Code from the mail",
    codeHint: (address: string): string =>
      `It is on its way to ${address}, and is valid for one hour.`,
    confirm: "Confirm",
    wrongCode: "This code is wrong. Compare it with the newest mail.",
    oldCode: "This code is no longer valid. Start again to get a new one.",
    startAgain: "Start again",
    subscribed: (address: string): string =>
      `On each day on which records wait for you, a mail goes to ${address}.`,
    useLanguage: "Send it in English",
    end: "End the daily mail",
    failing: "This server cannot send mail at the moment.",
    tellOperator: "It keeps trying. If this lasts, tell the person who runs it.",
    refused: "The mail server has not accepted the last mail for you.",
    checkAddress: "Check the address. If it is right, tell the person who runs this server.",
    otherOrganisation:
      "This server sends mail only to its own organisation. Ask at a server of yours.",
    off: "This server sends no mail.",
    howToSetUp: "How to set that up",
    summary: (subscribers: number, sent: number): string =>
      `${subscribers} subscribed, ${sent} sent since the start`,
    fails: "Fails",
    guide: [
      "See what waits for you",
      "Home lists it under Needs attention.",
      "The menu and the title of the tab show the number.",
    ],
    guideStep: "Under Settings, you can ask for a daily mail.",
  },
};
Object.assign(en, texts);

export type MailTexts = typeof texts;
