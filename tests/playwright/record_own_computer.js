// SPDX-License-Identifier: Apache-2.0
// node record_own_computer.js LOGIN BUTTON: the part of record_sites.py that needs the page of the
// release.  It signs in on an own computer, defines a button with a condition, and prints the
// browser's storage.
import {chromium, expect} from "@playwright/test";
import {defineButton, saveButton, setUpButtons} from "./button_steps.js";
import {signIn} from "./fixtures.js";
import config from "./playwright.config.js";

const [login, name] = [JSON.parse(process.argv[2]), process.argv[3]];
const browser = await chromium.launch(config.use.launchOptions);
const page = await browser.newPage({locale: "en-GB"});
const readStorage = () => page.evaluate(() => JSON.stringify(localStorage));
await page.clock.setSystemTime(login.timeMs);
await page.goto(`${login.url}/#sign-in`);
await page.getByLabel("This is my own computer").check();
await signIn(page, login);
await setUpButtons(page, "course_runs");
await defineButton(page, "course_runs", {name, set: {Capacity: "Capacity + 5"}});
await page.getByLabel("View", {exact: true}).selectOption("Present term");
await saveButton(page);
await expect.poll(readStorage).toContain("ticket");
console.log(await readStorage());
await browser.close();
