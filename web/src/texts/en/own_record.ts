// SPDX-License-Identifier: Apache-2.0
// English texts about records that belong to people.
import en from "../en";

const texts = {
  ownRecord: {
    yours: "Your record",
    certificates: "Certificates",
    isNew: "New",
    markSeen: "Mark as seen",
    moreInRecord: (count: number): string => `Your record has ${count} more.`,
    invite: "Invite",
    invitation: "Invitation",
    send: "Send this link to the person. It gives no right. They make a wallet, and get a code.",
    youCompare: "Their request then appears here, and you compare the code.",
    othersCompare: "They tell it to an admin or a manager, who lets them in.",
    hasWallet: "The wallet of this person is in the record.",
    longKey: "The key of this record cannot name a wallet, because it has more than 64 characters.",
    named: (key: string): string => `Your wallet gets the name “${key}”.`,
    whyNamed: "The name of a wallet is not private, so it is the key of your record.",
    legend: "Own record",
    opens: "The wallet is entered in this record. Make sure that it belongs to this person.",
    replaces: (name: string): string =>
      `This record has the wallet ${name}, which would lose it. If its person has only lost the key, use “Replace a lost key” for that wallet.`,
    entering: "Entering the wallet",
    changed: "The record has changed meanwhile. Close this dialog, and open it again.",
    reason: "The person’s wallet was confirmed.",
  },
};
Object.assign(en, texts);

export type OwnRecordTexts = typeof texts;
