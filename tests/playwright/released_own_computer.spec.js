// SPDX-License-Identifier: Apache-2.0
// The page goes on with what the page of a release has kept: a sign-in on an own computer, and a
// button with a condition.
import {readFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {click, confirmButton} from "./button_steps.js";
import {goTo} from "./document_steps.js";
import {test} from "./fixtures.js";

test.use({nodeScript: "released_sites.py"});

test("she needs no file, and the button is only on the present term", async ({
  page,
  usualRegister: node,
}) => {
  const {storage} = JSON.parse(readFileSync(`${node.folder}/facts.json`, "utf8"));
  await page.goto(`${node.url}/healthz`);
  await page.evaluate((items) => Object.assign(localStorage, items), storage);
  await page.goto(node.url); // The node has restarted, so it has forgotten the secret of the session.
  await expect(page.getByLabel("This is my own computer")).toBeChecked();
  await page.locator("input[name=passphrase]").fill(node.passphrase);
  await page.keyboard.press("Enter");
  await expect(page.locator(".me .face")).toBeVisible();

  const readRuns = async () => JSON.parse(await node.cli("state", "course_runs", "--json"));
  const [past, present] = ["C4", "C5"].map((course) => `["${course}",`);
  const keys = Object.keys(await readRuns());
  const open = (start) =>
    goTo(
      page,
      `records/course_runs/${encodeURIComponent(keys.find((key) => key.startsWith(start)))}`,
    );
  const head = page.locator(".head");
  await open(present);
  await click(head, "More seats");
  await confirmButton(page, "More seats");
  await expect(page.getByRole("dialog")).toContainText("Changed: 1 record.");
  expect(Object.values(await readRuns()).find(({course}) => course === "C5").capacity).toBe(7);
  await click(page.locator("dialog footer"), "Close");
  await open(past);
  await expect(head).toContainText("Waves");
  await expect(head.getByRole("button", {name: "More seats"})).toHaveCount(0);
});
