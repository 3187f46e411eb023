// SPDX-License-Identifier: Apache-2.0
// How much a screen may say, and how it must fit (docs/DEVELOPING.md, "Budgets of the page").
import {appendFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {goTo} from "./document_steps.js";
import {takePicture} from "./grid.js";

const WORDS_MAX = {dialog: 120, page: 200};
const WORD_FACTORS = {en: 1, de: 1.1};
const HEIGHT_MAX = 1536;
const [PHONE, DESKTOP] = [
  {width: 390, height: 844},
  {width: 1366, height: 768},
];
const NETWORK_WORDS = {
  en: /\b(nodes?|networks?|participants?|blocks?|final|miners?|witness(es)?|organisations?|contracts?|functions?|operators?|HSM)\b/gi,
  de: /\b(Knoten|Netz(werk)?(e?s)?\b|Teilnehm|Bl[oö]ck|endgültig|Miner|Zeuge|Organisation|Vertr[aä]g|Funktion(en)?\b|Betreiber|HSM)\p{L}*/giu,
};
const PUBLIC = /(?<!\p{L})(public\b|öffentlich)/giu;

/** Runs in the browser.  `warning` is the source of a pattern for the texts that no budget counts. */
function measure(warning) {
  const dialog = document.querySelector("dialog[open]");
  const root = dialog ?? document.querySelector("main");
  const isInGrid = (element) => element.closest("[role=grid], pre, code, textarea, svg");
  const listTexts = (within) => {
    const [walker, texts] = [document.createTreeWalker(within, NodeFilter.SHOW_TEXT), []];
    while (walker.nextNode()) texts.push(walker.currentNode);
    return texts.filter(({data, parentElement: parent}) => {
      const isShown = parent.checkVisibility({visibilityProperty: true});
      const isForEyes = parent.getBoundingClientRect().width > 1;
      return data.trim() && isShown && isForEyes && !parent.closest("select, .face, .skip");
    });
  };
  const findClip = (element) => {
    const {left, right} = element.getBoundingClientRect();
    if (!element.parentElement) return {left: 0, right: innerWidth};
    const outer = element.matches("dialog")
      ? {left: 0, right: innerWidth}
      : findClip(element.parentElement);
    return getComputedStyle(element).overflowX === "visible"
      ? outer
      : {left: Math.max(left, outer.left), right: Math.min(right, outer.right)};
  };
  const warnings = !warning
    ? []
    : [...root.querySelectorAll(".note, p, li")].filter((one) =>
        RegExp(warning).test(one.textContent),
      );
  const texts = listTexts(root);
  const counted = texts.filter(
    ({parentElement: parent}) =>
      !parent.closest("tbody") && !warnings.some((one) => one.contains(parent)),
  );
  const all = dialog ? texts : listTexts(document.body);
  const misfits = [];
  for (const text of all.filter(({parentElement}) => !isInGrid(parentElement))) {
    const clip = findClip(text.parentElement);
    const row = text.parentElement.closest("tr:not(.fitted.cards tr)");
    const buttons = row?.querySelector(".row-actions");
    if (buttons && !buttons.contains(text))
      clip.right = Math.min(clip.right, buttons.getBoundingClientRect().left);
    for (const {0: word, index} of text.data.matchAll(/[\p{L}\d]+/gu)) {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      const boxes = [...range.getClientRects()];
      const isCut = boxes.some(({left, right}) => left < clip.left - 1 || right > clip.right + 1);
      if (isCut || boxes.at(-1)?.top > boxes[0]?.top) misfits.push(`cut or broken: ${word}`);
    }
  }
  for (const list of root.querySelectorAll(".facts.members")) {
    const values = [...list.querySelectorAll(":scope > div > dd")];
    const [first, ...others] = values.map((one) => one.getBoundingClientRect().left);
    if (others.some((left) => left !== first)) misfits.push(`not aligned: ${list.innerText}`);
  }
  const button = [...root.querySelectorAll("button.main")].at(-1);
  const menu = document.querySelector("nav.side");
  return {
    kind: dialog ? "dialog" : "page",
    words: counted.flatMap(({data}) => data.split(/\s/).filter((one) => /\p{L}/u.test(one))).length,
    text: [
      ...all.filter(({parentElement}) => !isInGrid(parentElement)).map(({data}) => data),
      ...[...root.querySelectorAll("option")].map(({text}) => text),
    ].join(" "),
    height: dialog ? 0 : Math.max(root.scrollHeight, menu.scrollHeight),
    misfits,
    folded: [...root.querySelectorAll("details .note[data-kind=warn]")].map((one) => one.innerText),
    isWarned: warnings.some(
      (one) =>
        one.checkVisibility() &&
        one.compareDocumentPosition(button) & Node.DOCUMENT_POSITION_FOLLOWING,
    ),
  };
}

/** Runs in the browser.  A table takes some frames to adapt to a new width. */
async function waitForLayout() {
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
}

/** Checks a screen that only a longer story reaches, and takes its picture. */
export async function expectToFit(page, name) {
  await page.evaluate(waitForLayout);
  await takePicture(page, name);
  expect.soft((await page.evaluate(measure)).misfits.join(", "), name).toBe("");
}

/** Visits screens, and keeps their pictures for one sheet. */
export class Tour {
  #requests = new Set();

  constructor(page, name) {
    Object.assign(this, {page, name});
    page.on("request", (one) => one.url().includes("/v1/events") || this.#requests.add(one));
    for (const end of ["requestfinished", "requestfailed"])
      page.on(end, (one) => this.#requests.delete(one));
  }

  /**
   * A screen has a `name`, an `address`, the names of the buttons that `open` its dialog, and the
   * pattern of its `warning` of a loss or a disclosure.  A function in `open` gets the page.
   */
  async visit(screens) {
    for (const [language, name] of Object.entries({en: "English", de: "Deutsch"})) {
      await goTo(this.page, "settings");
      await this.page.getByRole("button", {name}).click();
      await expect(this.page.locator("html")).toHaveAttribute("lang", language);
      for (const screen of screens) await this.#check(screen, language);
    }
  }

  /** A part of the page asks the node once the part around it is there. */
  async #settle() {
    let last;
    const isSettled = async () => {
      const [before, isQuiet] = [last, this.#requests.size === 0];
      last = await this.page.evaluate(
        () =>
          !document.querySelector("div.loading, [aria-busy=true], .state[data-state=saved]") &&
          document.body.innerText,
      );
      return isQuiet && last && last === before;
    };
    await expect.poll(isSettled, {intervals: [100]}).toBe(true);
  }

  async #check({name, address, open = [], warning, mayBeLong}, language) {
    const {page} = this;
    await page.setViewportSize(DESKTOP);
    await goTo(page, "settings");
    await expect(page.locator(".settings")).toBeVisible();
    await goTo(page, address);
    for (const step of open)
      await (typeof step === "function"
        ? step(page)
        : page.getByRole("button", {name: step}).and(page.locator(":not(nav *)")).last().click());
    await this.#settle();
    for (const size of [DESKTOP, PHONE]) {
      await page.setViewportSize(size);
      await page.evaluate(waitForLayout);
      const found = await page.evaluate(measure, warning?.source);
      const title = `${this.name}_${name}_${language}_${size.width}`;
      const faults = [
        found.words > WORDS_MAX[found.kind] * WORD_FACTORS[language] && `${found.words} words`,
        size === DESKTOP && !mayBeLong && found.height > HEIGHT_MAX && `${found.height} px`,
        ...found.misfits,
        ...(found.text.match(/\p{L}+_\p{L}+/gu) ?? []).map((raw) => `raw name: ${raw}`),
        ...(found.text.match(NETWORK_WORDS[language]) ?? []).map((word) => `network: ${word}`),
        ...(found.text.match(PUBLIC) ?? []),
        ...found.folded.map((text) => `folded: ${text}`),
        warning && !found.isWarned && `not before the button: ${warning}`,
      ];
      expect.soft([...new Set(faults.filter(Boolean))].join(", "), title).toBe("");
      await this.#keepPicture(title, `${found.words} words, ${found.height} px`);
    }
  }

  async #keepPicture(title, figures) {
    const folder = process.env.PAGE_SCREENSHOTS;
    if (!folder) return;
    await this.page.screenshot({path: `${folder}/${title}.png`});
    appendFileSync(
      `${folder}/budgets.html`,
      `<figure style="display: inline-block; margin: 8px">
      <figcaption>${title}: ${figures}</figcaption><img src="${title}.png" height="384"></figure>`,
    );
  }
}
