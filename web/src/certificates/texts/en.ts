// SPDX-License-Identifier: Apache-2.0

/** The pages of the university use these too. */
export const common = {
  certificate: "Certificate",
  states: {issued: "Valid", outdated: "Out of date", withdrawn: "Withdrawn",
    replaced: "Replaced", incomplete: "Incomplete", rejected: "Not valid", expired: "Expired"},
  rejected: "The website has not accepted this certificate. Withdraw it and issue a new one.",
  mayNotIssue: "You cannot issue certificates",
  empty: "No certificates yet",
  all: "All",
  number: "Number",
  issued: "Issued",
  issuedBy: "Issued by",
  state: "State",
  about: "About",
  site: "Website",
  noSite: "The address of the website is not set yet.",
  siteNeeded: "Each certificate needs it.",
  askForSite: (admins: string) => `Ask ${admins} to set it.`,
  setSite: "Set the address",
  address: "Address",
  badAddress: "Write it like https://example.edu/certificates.",
  issuer: "Name of the issuer",
  noIssuer: "The name is missing.",
  keepAddress: "Issued certificates keep the old address, so it must redirect to the new one.",
  howToPublish: "This command writes the website. Run it beside the node after each change.",
  publishedAt: (time: string) => `Last update of the website: ${time}.`,
  unpublished: "Not published yet",
  unmarked: "Withdrawal not published yet",
  published: "Can be checked",
  marked: "Marked as withdrawn",
  new: "New certificate",
  issue: "Issue",
  issuing: "The certificate is being issued.",
  ready: "Issued.",
  readyInstead: "Issued. The old one is withdrawn.",
  unavailable: "This certificate cannot be shown",
  missing: "A part of it has not arrived. If this persists, withdraw it and issue a new one.",
  deleted: "Its content was cleared when it was withdrawn.",
  withdraw: "Withdraw",
  withdrawTitle: "Withdraw this certificate?",
  withdrawEffect: "After its next update, the website tells everyone not to accept it.",
  irreversible: "This cannot be undone. You can issue a new one at any time.",
  endedBy: (state: string, name: string, day: string) => `${state} by ${name} on ${day}.`,
  stillGenuine: "The website still shows it as genuine, until its next update.",
  notAccepted: "Anyone who checks it is told not to accept it.",
  outdated: "This certificate is out of date.",
  siteSaysSo: "The website says so after its next update at the latest.",
  replace: "Replace it",
  anyoneChecks: "Anyone can check this certificate.",
  scan: (address: string) => `Scan the code. It opens ${address}.`,
  codeLater: "The code appears here when you issue it.",
  addressHint: "Anyone can check certificates there. Use your own website.",
  distrust: "Trust the result only if the issuer’s own website names the address that opens.",
  changeSite: "Change the address, name or logo",
  signature: "Date and signature",
  logo: "Logo",
  logoHint: "A picture of up to 5 MB. It is made smaller, and anyone can see it.",
  badLogo: "This file is larger than 5 MB, or is no picture. Choose a PNG, JPEG or SVG file.",
  removeLogo: "Remove the logo",
};

const texts = {
  certified: {
    ...common,
    locked: "These certificates have private values",
    onlyStaff: "Each organisation has its own certificates",
    signInAsStaff: "Sign in as a member of its staff.",
    askIssuer: "Someone who may issue certificates can set it.",
    howToIssue: (list: string) => `To issue one, open a record in ${list}.`,
    search: "Search by ID or number",
    reveals: "Its file also contains all members of these records that are not private.",
    existing: "This record has a valid certificate already.",
    show: "Show",
    handOver: "Print it, or send its link. It can be checked after the website’s next update.",
    link: "Link for the holder",
    linkHint: "Anyone who has it sees the certificate, and can save it as a file.",
    changed: "A member that it shows has changed.",
    obstacles: {
      missing: "Its record does not exist.",
      condition: "Its record is not in a state that can be certified.",
      hidden: "It shows a private value that is not for you, or has not arrived.",
      fileKey: "It would reveal the key of a file that is not private. An admin must change the " +
        "register.",
      expired: "Its last day has passed.",
      foreign: "Its record belongs to another organisation.",
    },
    cannotIssue: "This certificate cannot be issued.",
  },
};
export default texts;

export type CommonTexts = typeof common;
export type CertifiedTexts = typeof texts;

declare module "../../texts" {
  interface TemplateTexts extends CertifiedTexts {}
}
