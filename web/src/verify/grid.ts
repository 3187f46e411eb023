// SPDX-License-Identifier: Apache-2.0
// Shows a table of any size page by page, prints it, and saves it as CSV.
import {downloadCsv} from "../ui/download";
import {button, element} from "../ui/elements";

const PAGE_ITEMS = 50;
const PRINTED_ITEMS_MAX = 5000;

/** A remark of this page, such as why a value is missing.  No text of a record looks like one. */
export type Remark = {remark: string};
export type Cell = (string | Remark | {text: string; save(): void})[];
export interface Grid {
  /** The name of its CSV file, without the extension. */
  name: string;
  title: string;
  head: string[];
  count: number;
  /** An item has one or more lines.  The cells in `shared` stand before each of them. */
  describe(index: number): {shared: Cell[]; lines: Cell[][]};
  foot?: Cell[];
}

export const formatCount = (count: number): string => count.toLocaleString("en");

const isRemark = (piece: Cell[number]): piece is Remark =>
  typeof piece !== "string" && "remark" in piece;

const showPiece = (piece: Cell[number]): HTMLElement[] =>
  typeof piece === "string"
    ? [element("bdi", {}, piece)]
    : isRemark(piece)
      ? [element("em", {}, piece.remark)]
      : [
          element("bdi", {}, `${piece.text} `),
          button("Save", piece.save, {"aria-label": `Save ${piece.text}`}),
        ];

const showCell = (cell: Cell, rowspan = 1): HTMLElement =>
  element("td", {rowspan: `${rowspan}`}, element("div", {}, ...cell.flatMap(showPiece)));

function showItem({shared, lines}: ReturnType<Grid["describe"]>): HTMLElement[] {
  return lines.map((line, index) =>
    element(
      "tr",
      {},
      ...(index === 0 ? shared.map((cell) => showCell(cell, lines.length)) : []),
      ...line.map((cell) => showCell(cell)),
    ),
  );
}

/** A text can imitate a remark in a file, so the last column counts the true ones. */
function writeLine(cells: Cell[]): string[] {
  const write = (piece: Cell[number]): string =>
    typeof piece === "string" ? piece : isRemark(piece) ? `[${piece.remark}]` : piece.text;
  return [
    ...cells.map((cell) => cell.map(write).join("")),
    String(cells.flat().filter(isRemark).length),
  ];
}

function exportGrid({name, head, count, describe}: Grid): void {
  const rows = [[...head, "Remarks in brackets"]];
  for (let index = 0; index < count; index++) {
    const {shared, lines} = describe(index);
    for (const line of lines) rows.push(writeLine([...shared, ...line]));
  }
  downloadCsv(`${name}.csv`, rows);
}

export function showGrid(grid: Grid): HTMLElement {
  const {title, head, count, foot} = grid;
  const pages = Math.ceil(count / PAGE_ITEMS);
  const [body, range] = [element("tbody", {}), element("span", {})];
  const page = element("input", {type: "number", min: "1", max: `${pages}`, "aria-label": "Page"});
  const previous = button("Previous", () => turnTo(Number(page.value) - 1));
  const next = button("Next", () => turnTo(Number(page.value) + 1));

  function showRange(first: number, length: number): void {
    const end = Math.min(count, first + length);
    body.replaceChildren();
    for (let index = first; index < end; index++) body.append(...showItem(grid.describe(index)));
    range.textContent =
      end - first === count
        ? `${formatCount(count)} in all`
        : `${formatCount(first + 1)} to ${formatCount(end)} of ${formatCount(count)}`;
  }
  function turnTo(wanted: number): void {
    const number = Math.max(1, Math.min(pages, Math.floor(wanted) || 1));
    page.value = `${number}`;
    [previous.disabled, next.disabled] = [number === 1, number >= pages];
    showRange((number - 1) * PAGE_ITEMS, PAGE_ITEMS);
  }

  page.onchange = () => turnTo(Number(page.value));
  turnTo(1);
  const shown = element(
    "section",
    {class: "grid", id: grid.name},
    element("h3", {}, title),
    element(
      "div",
      {class: "tools"},
      range,
      ...(pages > 1 ? [previous, page, next] : []),
      count > 0 && button("Export CSV", () => exportGrid(grid)),
    ),
    count > 0 &&
      element(
        "div",
        {class: "scroll", tabindex: "0"},
        element(
          "table",
          {},
          element("thead", {}, element("tr", {}, ...head.map((text) => element("th", {}, text)))),
          body,
          foot && element("tfoot", {}, element("tr", {}, ...foot.map((cell) => showCell(cell)))),
        ),
      ),
  );
  // Listeners of the window would keep each statement in memory, so `startPage` passes these on.
  shown.addEventListener("beforeprint", () =>
    showRange(
      count > PRINTED_ITEMS_MAX ? (Number(page.value) - 1) * PAGE_ITEMS : 0,
      PRINTED_ITEMS_MAX,
    ),
  );
  shown.addEventListener("afterprint", () => turnTo(Number(page.value)));
  return shown;
}
