// SPDX-License-Identifier: Apache-2.0
// English texts of backups.  The first page does not load them.
import en from "../en";
import {formatNumber} from "../format";

const ASK_OPERATOR = "Download one now, and tell the person who runs this server.";

const texts = {
  backups: {
    title: "Backups",
    last: (time: string): string => `The last backup that has left this server is from ${time}.`,
    none: "No backup has left this server yet.",
    about:
      "A downloaded backup has all data and keys of this server. Only its recovery sheet " +
      "opens the file.",
    alone: (count: number): string =>
      `${formatNumber(count)} private ${count === 1 ? "value has" : "values have"} no second copy.`,
    sinceBackup: (time: string): string => `The last backup (${time}) has only the earlier ones.`,
    aloneAdvice: "Private values are lost if this server’s disk fails. Make a backup.",
    problems: {
      missing: ["This server has no backup.", "If its disk fails, all that only it has is lost."],
      old: ["The last backup is old.", ASK_OPERATOR],
      new_sheet: [
        "The new recovery sheet does not open the last backup.",
        "Keep the old recovery sheet, and download a new backup.",
      ],
      no_key: [
        "This server cannot make backups.",
        "The person who runs it must enter the code of its recovery sheet once.",
      ],
      failed: ["The daily backup has failed.", ASK_OPERATOR],
      damaged: ["The last backup lacks damaged files.", "Tell the person who runs this server."],
      corrupt: ["The stored backups are damaged.", ASK_OPERATOR],
      behind: ["The latest changes have not reached the backups.", ASK_OPERATOR],
      not_sending: [
        "Nothing is being sent to the backups.",
        "Ask the person who runs this server to run “jotchain backups run”, which starts them again.",
      ],
      shared: [
        "A copy of this server writes to the same backups.",
        "Tell the person who runs this server.",
      ],
    },
    download: "Download a backup",
    downloading: "Downloading…",
    saved: "The backup is complete.",
    keep:
      "Keep the file apart from the recovery sheet. Delete older backups, because they keep " +
      "erased values.",
    lacksFiles: "It lacks files that are damaged on the server, so keep the older ones.",
    failed: "No backup was saved.",
    incomplete: "The download was interrupted. Try again.",
    forbidden:
      "Only an admin or a manager of this server's organisation can download one, after " +
      "signing in with their own wallet.",
    help: "How backups work",
  },
};
Object.assign(en, texts);

export type BackupTexts = typeof texts;
