// SPDX-License-Identifier: Apache-2.0
// #buttons/TABLE lists the buttons of a table.  Below it, `edit` and `edit/ID` define one.
import type {VNode} from "preact";
import {OfficePage} from "../documents/office_page";
import {loadDocumentTexts} from "../documents/texts";
import type {PageProps} from "../state/router";
import {Editor} from "./editor";
import {BUTTONS} from "./store";
import {loadButtonTexts} from "./texts";

const ButtonsPage = ({args: [table, task, id]}: PageProps): VNode => (
  <OfficePage template={BUTTONS} table={table}>
    {(all) => task === "edit" && <Editor {...{table, id, all}} />}
  </OfficePage>
);

export const loadButtonsPage = (): Promise<typeof ButtonsPage> =>
  Promise.all([loadButtonTexts(), loadDocumentTexts()]).then(() => ButtonsPage);
