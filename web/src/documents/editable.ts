// SPDX-License-Identifier: Apache-2.0
// Converts between the lines of a wording and an element that the browser lets the user edit.
//
// A field is a picture of its label, because browsers select, delete and restore a picture as one
// character.  Changes go through `execCommand`, which alone keeps the browser's undo working.  No
// HTML enters the element, and only text, bold, headings and fields are read from it.
import {t} from "../texts";
import {labelField} from "./fields";
import {type Field, type Line, type Piece, parseField, writeField} from "./wording";

const CHIP = {scale: 2, height: 20, padding: 5, baseline: 15, fill: "#dcefec", ink: "#084f4c"};
const BOLD = "b, strong";

function drawLabel(label: string, isBold: boolean): HTMLCanvasElement {
  const {scale, height, padding, baseline, fill, ink} = CHIP;
  const canvas = document.createElement("canvas");
  const font = `${isBold ? "bold " : ""}14px ${getComputedStyle(document.body).fontFamily}`;
  const context = Object.assign(canvas.getContext("2d")!, {font});
  const width = Math.ceil(context.measureText(label).width) + 2 * padding;
  Object.assign(canvas, {width: scale * width, height: scale * height});
  context.scale(scale, scale);
  Object.assign(context, {fillStyle: fill}).fillRect(0, 0, width, height);
  Object.assign(context, {fillStyle: ink, font}).fillText(label, padding, baseline);
  return canvas;
}

/** Draws the fields that are new, or whose weight has changed. */
export function drawFields(root: HTMLElement, table: string): void {
  for (const image of root.querySelectorAll<HTMLImageElement>("img[data-field]")) {
    const isBold = !!image.closest(`${BOLD}, h2`);
    const field = parseField(image.dataset.field!);
    const label = labelField(table, field);
    const alt = "isOptional" in field && field.isOptional ? t.documents.ifAny(label) : label;
    if (image.dataset.bold === String(isBold) && image.alt === alt) continue;
    const canvas = drawLabel(alt, isBold);
    Object.assign(image, {alt, src: canvas.toDataURL(), width: canvas.width / CHIP.scale});
    image.dataset.bold = String(isBold);
  }
}

function wrap(tag: string, ...children: (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

function makeNode({content, isBold}: Piece): Node | string {
  if (isBold) return wrap("b", makeNode({content, isBold: false}));
  if (typeof content === "string") return content;
  const image = new Image();
  image.dataset.field = writeField(content);
  return image;
}

export const makeElements = (lines: Line[]): HTMLElement[] =>
  lines.map(({isHeading, pieces}) =>
    wrap(isHeading ? "h2" : "div", ...(pieces.length > 0 ? pieces.map(makeNode) : [wrap("br")])),
  );

export function readLines(root: Node): Line[] {
  const lines: Line[] = [];
  let isOpen = false;
  function add(node: Node, content: string | Field): void {
    const isIn = (tags: string): boolean => !!node.parentElement?.closest(tags);
    if (!isOpen) lines.push({isHeading: !!content && isIn("h2"), pieces: []});
    isOpen = true;
    if (content) lines.at(-1)!.pieces.push({content, isBold: isIn(BOLD)});
  }
  function endLine(node: Node): void {
    add(node, "");
    isOpen = false;
  }
  function addText(node: Text): void {
    for (const [text] of node.data.matchAll(/\n|[^\n]+/g)) {
      if (text === "\n") endLine(node);
      else add(node, text.replace(/\p{Cc}/gu, " "));
    }
  }
  function visit(node: Node): void {
    if (node instanceof Text) return addText(node);
    if (node.nodeName === "BR") return endLine(node);
    if (node instanceof HTMLImageElement && node.dataset.field)
      return add(node, parseField(node.dataset.field));
    const isBlock = ["DIV", "H2", "P"].includes(node.nodeName);
    isOpen &&= !isBlock;
    node.childNodes.forEach(visit);
    isOpen &&= !isBlock;
  }
  visit(root);
  return lines;
}

// The following functions act on the selection, which must be in the editable element.

export const toggleBold = (): unknown => document.execCommand("bold");

const isInHeading = (): boolean => document.queryCommandValue("formatBlock") === "h2";

export const toggleHeading = (): unknown =>
  document.execCommand("formatBlock", false, isInHeading() ? "div" : "h2");

export const insertText = (text: string): unknown =>
  document.execCommand("insertText", false, text);

export function insertField(root: HTMLElement, field: Field): void {
  const isBold = document.queryCommandState("bold") && !isInHeading();
  document.execCommand("insertImage", false, drawLabel("", false).toDataURL());
  const image = root.querySelector<HTMLElement>("img:not([data-field])")!;
  image.dataset.field = writeField(field);
  if (isBold !== !!image.closest(BOLD)) {
    selectField(image);
    toggleBold();
    getSelection()!.collapseToEnd();
  }
  root.dispatchEvent(new Event("input"));
}

export function selectField(image: Element): void {
  const range = new Range();
  range.selectNode(image);
  selectRange(range);
}

export function selectRange(range: Range): void {
  const selection = getSelection()!;
  const isSame = (end: number): boolean =>
    selection.getRangeAt(0).compareBoundaryPoints(end, range) === 0;
  // Setting the same range again would undo a click on Bold.
  if (selection.rangeCount > 0 && [Range.START_TO_START, Range.END_TO_END].every(isSame)) return;
  selection.removeAllRanges();
  selection.addRange(range);
}

export function insertLines(root: HTMLElement, lines: Line[]): void {
  for (const [at, {isHeading, pieces}] of lines.entries()) {
    if (at > 0) document.execCommand("insertParagraph");
    if (isHeading && !isInHeading()) toggleHeading();
    for (const {content, isBold} of pieces) {
      if (!isInHeading() && isBold !== document.queryCommandState("bold")) toggleBold();
      if (typeof content === "string") insertText(content);
      else insertField(root, content);
    }
  }
}
