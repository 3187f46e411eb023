// SPDX-License-Identifier: Apache-2.0
// English texts of the first setup.
import en from "../en";
import "./account";

const texts = {
  setup: {
    title: "Set up jotchain",
    oldLink: "This link has ended. For a new one, run the command again.",
    needsLink:
      "To begin, open the link that “jotchain setup” has printed. Each run has a new link.",
    name: "Name of the network",
    wrongName: "The name needs 1 to 64 characters.",
    template: "What does it begin with?",
    organisation: "Your organisation",
    organisationHint: "You become its manager, and this server belongs to it.",
    next: "Continue",
    findFile: "Do you have the file?",
    onlyAdmin: "You will be the only admin.",
    checkDownloads: "Look for the file in your downloads. Without it, nobody can let others in.",
    create: "Create the network",
    ended: "This link no longer works. Read the messages of “jotchain setup”.",
    created: "Your network is ready",
    signIn:
      "Sign in to your office with your file. The terminal shows its address, too. " +
      "Closing that terminal stops the server, unless you gave --detach.",
    certificate:
      "If the server has made its own certificate, browsers warn about it at the first " +
      "visit. The document “HTTPS” says how to check or replace it.",
    isLocal: "Colleagues on other computers cannot reach this server.",
    isLocalAdvice:
      "Stop it, and start it with the command that the terminal shows and these " +
      "options: --api 0.0.0.0 --listen 0.0.0.0",
  },
};
Object.assign(en, texts);

export type SetupTexts = typeof texts;
