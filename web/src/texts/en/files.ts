// SPDX-License-Identifier: Apache-2.0
// English texts of attached files.  The first page does not load them.
import en from "../en";

const texts = {
  files: {
    choose: "Choose a file",
    orDrop: "or drop it here",
    replace: "Replace",
    remove: (label: string): string => `Remove the file of ${label}`,
    limit: (size: string, types: string): string => `${types || "any file"}, up to ${size}`,
    kinds: {image: "a picture", text: "a text", audio: "a sound recording", video: "a video"},
    tooLarge: (name: string, size: string, limit: string): string =>
      `${name} has ${size}, but the limit is ${limit}.`,
    wrongType: (name: string, types: string): string => `${name} does not fit. Choose ${types}.`,
    empty: (name: string): string => `${name} is empty.`,
    onlyOne: "Choose only one file.",
    unreadable: "The file has changed or cannot be read. Choose it again.",
    noRoom: "This server has no room for the file. Tell the person who runs it.",
    sending: (name: string): string => `Sending ${name}`,

    download: "Download",
    preview: "Preview",
    receiving: (name: string): string => `Loading ${name}`,
    noPreview: "There is no preview of this file. Download it to open it.",
    shortened: "This is only the beginning. Download the file to read the rest.",
    isChecked: "The content matches the record.",
    mismatch: "The content does not match the record, so it is not shown. Try another server.",
    compare: "Compare with a file",
    yourFile: "Your file",
    staysHere: "It stays on your computer. Only its content counts, and not its name.",
    isSame: (name: string): string => `${name} is the file of this record.`,
    differs: (name: string): string => `${name} is not the file of this record.`,
    notCompared: "The attached file cannot be compared with yours.",
    notHere: "This server does not have the file, and no other one has sent it yet.",
    erased: "This file was erased.",
  },
};
Object.assign(en, texts);

export type FileTexts = typeof texts;
