// SPDX-License-Identifier: Apache-2.0
// #documents/TABLE lists the wordings of a table.  Below it, `edit` and `edit/ID` write one,
// `print/KEY` prints one record, and `print` the ticked ones.
import type {VNode} from "preact";
import {tickedForDocuments} from "../state/documents";
import type {PageProps} from "../state/router";
import {Editor} from "./editor";
import {OfficePage} from "./office_page";
import {PrintPage} from "./print_page";
import {type SavedWording, WORDINGS} from "./store";
import {loadDocumentTexts} from "./texts";

function DocumentsPage({args: [table, task, id]}: PageProps): VNode {
  const ticked = tickedForDocuments.value;
  const chosen = id === undefined ? ticked?.table === table && ticked : {table, keys: [id]};
  function showTask(wordings: SavedWording[]): VNode | false {
    if (task === "edit") return <Editor {...{table, id, wordings}} />;
    return (
      task === "print" &&
      chosen &&
      wordings.length > 0 && <PrintPage {...chosen} wordings={wordings} />
    );
  }
  return (
    <OfficePage template={WORDINGS} table={table}>
      {showTask}
    </OfficePage>
  );
}

export const loadDocumentsPage = (): Promise<typeof DocumentsPage> =>
  loadDocumentTexts().then(() => DocumentsPage);
