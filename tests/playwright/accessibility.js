// SPDX-License-Identifier: Apache-2.0
import {expect} from "@playwright/test";
import axe from "axe-core";
import {takePicture} from "./grid.js";

const WCAG_AA = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];

async function listViolations(runOnly) {
  const {violations} = await window.axe.run({runOnly, resultTypes: ["violations"], preload: false});
  return violations.flatMap(({id, nodes}) => nodes.map(({html}) => `${id}: ${html}`));
}

/** Checks the page or its dialog against WCAG 2.2 AA.  `name` is that of its picture. */
export async function checkAccessibility(page, name) {
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(`${axe.source};0`);
  // A page that changes during the check can cause a false report.
  await expect.poll(() => page.evaluate(listViolations, WCAG_AA)).toEqual([]);
  await takePicture(page, name);
}
