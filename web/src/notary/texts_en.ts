// SPDX-License-Identifier: Apache-2.0
const texts = {
  notary: {
    purpose: "Record that files exist today, and prove it later. The files are not uploaded.",
    record: "Notarise files",
    drop: "Drop files here",
    dropAdvice: "Up to 10,000 files of up to 1 GiB each. They stay on this computer.",
    chooseFiles: "Choose files",
    chooseFolder: "Choose a folder",
    needsRole: "To notarise files, sign in as an admin or with the role notary.",
    tooMany:
      "These are more than 10,000 files. Choose fewer, or use the command jotchain notarise.",
    tooLarge: (name: string): string =>
      `${name} is larger than 1 GiB. Use the command jotchain for it.`,
    unreadable: (name: string): string =>
      `${name} cannot be read. It is a folder, or it has changed since you chose it.`,
    reading: (done: string, all: string): string => `Reading file ${done} of ${all}…`,
    waiting: "Waiting until the record is final…",
    change: "Files notarised",
    recorded: "The files are recorded.",
    keep:
      "Save the proof, and keep it with an unchanged copy of each file. " +
      "Nothing can replace them.",
    save: "Save the proof",
    unfinished: "You have not saved the proof of your last files yet.",
    unfinishedAdvice: "This browser has kept what is needed for it.",
    finish: "Get the proof",
    discard: "Discard",
    networkId: "A verifier needs the file, its proof, and this id of the network:",

    check: "Check a file",
    dropFile: "Drop the file here",
    chooseFile: "Choose the file",
    dropProof: "Drop its proof here",
    chooseProof: "Choose the proof",
    verified: (file: string, time: string, who: string): string =>
      `${file} was recorded on ${time} by ${who}.`,
    staff: (name: string, organisation: string): string => `${name} of ${organisation}`,
    asOf: (time: string): string => `The ledger said so on ${time}.`,
    notIncluded: (file: string): string => `${file} is not in this proof.`,
    notIncludedAdvice: "It has changed, or it has another proof.",
    invalid: "This proof is not valid for this network.",
    listsOthers: "This proof also lists the hashes of other files.",
    extract: "Save a proof of only this file",
  },
};

export type NotaryTexts = typeof texts;
declare module "../texts" {
  interface TemplateTexts extends NotaryTexts {}
}
export default texts;
