// SPDX-License-Identifier: Apache-2.0
// The clerks of a licensing office accept and reject applications.
import {readFileSync, writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {signIn, test} from "./fixtures.js";
import {takePicture} from "./grid.js";
import {acceptEntry, fillEntry, openEntry, openInbox, sendEntry} from "./inbox_steps.js";

test.use({nodeScript: "licence_register.py"});

const MARKUP = "<img src=x onerror=alert(1)>";
const ADDITIONS = `
form "Apply" = holders ask name, email, born, notes, postcode, district;
view "North" = holders where district == "North" publish id, name;
`;

async function switchFormOn(node) {
  const file = `${node.folder}/licensing.jot`;
  writeFileSync(file, readFileSync(file, "utf8").replace("version 2", "version 3") + ADDITIONS);
  await node.cli("contract", "register", file);
  const response = await fetch(`${node.url}/v1/published`, {
    method: "POST",
    headers: {Authorization: `Bearer ${node.apiKey}`, "Content-Type": "application/json"},
    body: JSON.stringify({collection: "holders", view: "Apply", version: 3, on: true}),
  });
  expect(response.status).toBe(200);
}

async function checkMisspeltEntry(page, node) {
  const answers = {
    name: "Quentin Sabrisky",
    born: "1957-03-17",
    postcode: "PX9",
    district: "Centre",
  };
  const number = await sendEntry(node, "/published/holders/Apply", answers);
  const file = `${node.folder}/licensing.jot`;
  const source = readFileSync(file, "utf8").replace("version 3", "version 4");
  writeFileSync(file, source.replace('"Centre")', '"Centre") retired "Centre"'));
  await node.cli("contract", "register", file);
  const addresses = [];
  page.on("request", (request) => addresses.push(request.url()));
  await openEntry(page, number);
  await expect(page.locator("main .names li")).toHaveText([/H007 .* matches Name and Born/]);
  expect(addresses.join()).not.toMatch(/Quentin|1957-03/);
  await expect(page.getByRole("button", {name: "Correct: H007"})).toBeVisible();
  await expect(page.locator("main .note")).toContainText(/no longer fit.*District: Centre/);
  await expect(page.locator(".facts")).not.toContainText("Centre");
  await takePicture(page, "inbox_similar");
  const dialog = await fillEntry(page, {"Holder ID": "h007"});
  await expect(dialog).toContainText(/no longer fit.*District: Centre/);
  await dialog.getByRole("button", {name: "Accept"}).click();
  await expect(dialog).toContainText("press the same button again");
  await dialog.getByRole("button", {name: "Accept"}).click();
  await expect(page.locator("h1")).toHaveText("Inbox");
}

async function checkErasure(page, node) {
  await page.goto(`${node.url}/#data/holders/H007`);
  await expect(page.locator(".reasons")).toContainText("still wait in the inbox");
  await page.getByRole("button", {name: "Erase…"}).click();
  await takePicture(page, "inbox_erase");
  await page.getByRole("dialog").getByRole("link", {name: "Search the inbox"}).click();
  await expect(page.getByLabel("Search the inbox")).toBeVisible();
}

/** The only node of a network is never behind, so the test changes its status on the way. */
async function checkCatchingUp(page, node) {
  let isCurrent = false;
  await page.route("**/v1/status", async (route) => {
    const json = await (await route.fetch()).json();
    json.private.is_current = isCurrent;
    await route.fulfill({json});
  });
  // The page reads the status again when the node reports a change, such as that of its rights.
  const {wallet} = await node.get("/v1/status");
  await node.cli("roles", wallet, "--give", "reads_others", "--new-role");
  await page.goto(`${node.url}/#home`);
  await expect(page.locator(".todo")).toContainText("has not caught up");
  await openInbox(page);
  await expect(page.locator("main .note")).toContainText("has not caught up");
  isCurrent = true;
  await node.cli("roles", wallet, "--take", "reads_others");
  await expect(page.locator("tbody")).toContainText("Lea Holm");
  await page.unrouteAll({behavior: "wait"});
}

async function checkZoneAndRetirement(page, node) {
  const dialog = page.getByRole("dialog");
  await page.goto(`${node.url}/#design/licensing`);
  await page.getByLabel("Time zone").selectOption("Asia/Tokyo");
  await expect(page.locator(".sentences").first()).toContainText("time zone Asia/Tokyo");
  await page.getByRole("button", {name: "Apply the change"}).click();
  await expect(page.locator("main")).toContainText("Version 5");
  await page.getByRole("button", {name: "Retire the register"}).click();
  await expect(dialog).toContainText("1 entry still waits in the inbox.");
  await dialog.getByRole("link", {name: "Inbox"}).click();
  await expect(page.locator("tbody tr")).toHaveText([/Lea Holm.*GMT\+9/]);

  await page.goto(`${node.url}/#design/licensing`);
  await page.getByRole("button", {name: "Retire the register"}).click();
  await page.getByLabel("I know that the erasure cannot be undone").check();
  await dialog.getByRole("button", {name: "Erase and retire"}).click();
  await expect(dialog).toContainText(/The retirement is complete.*1 entry still waits/);
  await dialog.getByRole("link", {name: "Inbox"}).click();
  await page.locator("tbody a").click();
  await expect(page.locator("main .note")).toHaveText([/table is retired, so you can only reject/]);
  await expect(page.locator("main").getByRole("button")).toHaveText(["Reject…"]);
  await takePicture(page, "inbox_retired");
}

test("two clerks work through the inbox", async ({office, browser, usualRegister: node}) => {
  await switchFormOn(node);
  await office.goto(`${node.url}/#published/holders/Apply`);
  await expect(office.locator(".questions select")).toHaveValue("–");
  await expect(office.locator(".questions .field").first()).toHaveCSS("display", "block");
  await takePicture(office, "inbox_preview");
  const apply = (answers) => sendEntry(node, "/published/holders/Apply", answers);
  const number = await apply({name: "quentin zabriskie", born: "1984-05-17", notes: MARKUP});
  for (const name of ["Spam one", `Spam ${MARKUP}`, "Lea Holm"]) await apply({name});

  const ivo = await browser.newPage();
  await signIn(ivo, {...node, walletFile: `${node.folder}/Ivo Petrov.jwe`});
  await expect(ivo.locator(".todo")).toContainText("4 in the inbox.");
  await openEntry(ivo, number);
  await expect(ivo.locator(".facts")).toContainText(MARKUP);
  await expect(ivo.getByRole("link", {name: "H007 Quentin Zabriskie"})).toBeVisible();
  await takePicture(ivo, "inbox_entry");
  const late = await fillEntry(ivo, {"Holder ID": "H601"});
  await expect(late).toContainText("Not private: Holder ID.");
  await expect(late).toContainText("Can be published: Holder ID and Name.");
  await takePicture(ivo, "inbox_accept");

  await acceptEntry(office, number, {"Holder ID": "H600", Name: "Quentin Zabriskie Jr."});
  await late.getByRole("button", {name: "Accept"}).click();
  await expect(late).toContainText("Your record was not saved. This entry is not in your inbox.");
  await late.getByRole("button", {name: "Cancel"}).click();
  const {records} = await node.get("/v1/private/holders?q=Zabriskie&where.born=1984-05-17");
  expect(records).toMatchObject([{key: "H600"}]);
  expect((await node.get("/v1/private/holders?q=Jr")).records).toMatchObject([{key: "H600"}]);

  await openInbox(office);
  const search = office.getByLabel("Search the inbox");
  await search.fill("spam");
  await expect(office.locator("tbody tr")).toContainText(["Spam one", MARKUP]);
  await expect(office.locator("tbody tr")).toHaveCount(2);
  await office.locator("tbody input").first().check();
  await takePicture(office, "inbox_list");
  await office.getByRole("button", {name: "Select all 2"}).click();
  await office.setViewportSize({width: 390, height: 720});
  await takePicture(office, "inbox_phone");
  await office.getByRole("button", {name: "Reject 2 entries"}).click();
  await office.getByRole("dialog").getByRole("button", {name: "Reject"}).click();
  await expect(office.locator("main")).toContainText("No entry matches");
  await search.fill("");
  await expect(office.locator("tbody tr")).toHaveText([/Lea Holm/]);

  await test.step("a misspelt name and a retired choice", () => checkMisspeltEntry(ivo, node));
  await test.step("an erasure points to the inbox", () => checkErasure(office, node));
  await test.step("a node that is behind says so", () => checkCatchingUp(ivo, node));
  await test.step("an entry outlasts its table", () => checkZoneAndRetirement(office, node));
});
