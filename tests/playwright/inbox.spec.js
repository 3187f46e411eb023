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
form "Apply" = holders ask name, email, born, notes;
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

test("two clerks work through the inbox", async ({office, browser, usualRegister: node}) => {
  await switchFormOn(node);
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
  await expect(late).toContainText("Becomes public: Holder ID.");
  await expect(late).toContainText("Can be published: Holder ID and Name.");
  await takePicture(ivo, "inbox_accept");

  await acceptEntry(office, number, {"Holder ID": "H600", Name: "Quentin Zabriskie Jr."});
  await late.getByRole("button", {name: "Accept"}).click();
  await expect(late).toContainText("This entry is not in your inbox.");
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
});
