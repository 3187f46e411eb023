// SPDX-License-Identifier: Apache-2.0
// Takes the events of the clipboard while the grid has the focus and no open field.
import type {RefObject} from "preact";
import {useLayoutEffect} from "preact/hooks";
import {t} from "../../texts";
import {findSign} from "../../texts/locale_spelling";
import type {Editing} from "../editing";
import {copyRange} from "./copy";
import {pasteRange} from "./paste";
import {writeNumbers} from "./pasted_numbers";
import {readRange} from "./range_text";

export function useClipboard(editing: Editing, scroller: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const {sheet} = editing;
    function onEvent(event: ClipboardEvent): void {
      if (editing.editor.value || !scroller.current!.contains(document.activeElement)) return;
      const text = event.clipboardData!.getData("text/plain").replace(/\r?\n$/, "");
      const {column, line} = sheet;
      if (line.kind === "header" || line.kind === "totals") return;
      event.preventDefault();
      // One value cannot be a whole new record.
      const isEntry =
        event.type === "paste" &&
        line.kind === "new" &&
        !/[\t\n]/.test(text) &&
        !column?.choices &&
        column?.kind !== "bool";
      if (isEntry) {
        const cells = readRange(text, event.clipboardData!.getData("text/html"));
        const [[entry]] = writeNumbers(cells, [column], findSign(t.locale, "decimal"));
        return void editing.open({text: entry});
      }
      editing.leave();
      if (event.type === "copy") copyRange(sheet.range, event);
      else pasteRange(sheet.range, event.clipboardData!);
    }
    const controller = new AbortController();
    for (const type of ["copy", "paste"] as const) addEventListener(type, onEvent, controller);
    return () => controller.abort();
  }, []);
}
