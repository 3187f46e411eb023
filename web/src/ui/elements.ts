// SPDX-License-Identifier: Apache-2.0
const SVG = "http://www.w3.org/2000/svg";
const ICONS = {
  good: "M8 1.75 13 3.5v4.25c0 3.25-2.1 5.4-5 6.5-2.9-1.1-5-3.25-5-6.5V3.5zM5.75 8l1.6 1.6 3-3.25",
  warn: "m8 2.25 6.25 11.25H1.75zM8 6.5v3.25M8 11.5v.25",
  bad: "M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2zM6 6l4 4M10 6l-4 4",
};
export type Kind = keyof typeof ICONS;
export type Child = Node | string | false | undefined;

/** Strings become text nodes, never markup. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag, attributes: Record<string, string>, ...children: Child[]
) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  for (const child of children) if (child) made.append(child);
  return made;
}

export const button = (label: string, onclick: () => void, attributes = {}) =>
  Object.assign(element("button", attributes, label), {onclick});

export function icon(kind: Kind) {
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("class", "icon");
  svg.setAttribute("viewBox", "0 0 16 16");
  svg.setAttribute("aria-hidden", "true");
  svg.appendChild(document.createElementNS(SVG, "path")).setAttribute("d", ICONS[kind]);
  return svg;
}
