// SPDX-License-Identifier: Apache-2.0
// The page names the true cause when the node cannot publish a view or save a change, and it
// says when a witness is missing.
import {writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {click} from "./button_steps.js";
import {signIn, skipTime, test} from "./fixtures.js";
import {follow, openTable, takePicture, typeInto} from "./grid.js";

test.describe("a view beyond its limit", () => {
  test.use({nodeScript: "outgrown_view.py"});

  test("is not shown as working", async ({office}) => {
    await follow(office, "Home");
    const prompts = office.locator(".prompts");
    await expect(prompts).toContainText("“Board” is switched on, but visitors cannot see it.");
    await prompts.getByRole("link", {name: "Published views"}).click();
    const card = office.getByRole("region", {name: "Board"});
    await expect(card.locator(".pill")).toHaveText("Not available to visitors");
    await expect(card).toContainText("more than 16 MiB");
    await takePicture(office, "sharing_outgrown");
    await card.getByRole("button", {name: "Switch off"}).click();
    await expect(card.locator(".pill")).toHaveText("Switched off");
  });
});

test.describe("a witness that is off", () => {
  test.use({nodeScript: "absent_witness.py"});

  test("needs attention, and is in the table of sites", async ({office}) => {
    await follow(office, "Home");
    const task = office.locator(".todo li", {hasText: "No contact with Hill"});
    await expect(task).toContainText("The next failure can stop the network.");
    await takePicture(office, "sites_home");
    await task.getByRole("link").click();
    const rows = office.getByRole("table", {name: "Sites"}).getByRole("row");
    await expect(rows.filter({hasText: "Valley"})).toContainText(/Present since.*\d\.\d\.\dYes/);
    await expect(rows.filter({hasText: "Hill"})).toContainText(/Absent since.*Not at present/);
    await checkAccessibility(office, "sites_network");
    const blocks = office.getByRole("table", {name: "Blocks"});
    await expect(blocks).toBeHidden();
    await office.getByText("Connections, blocks and torrents").click();
    await expect(blocks).toBeVisible();
  });
});

test.describe("a block from the future", () => {
  test.use({nodeScript: "future_register.py"});

  test("is named in the refusal of a change", async ({office}) => {
    await openTable(office, "Members");
    await typeInto(office, "M010", "City", "Later");
    const dialog = office.getByRole("dialog");
    await dialog.getByLabel("Reason").fill("Has moved");
    await dialog.getByRole("button", {name: /^Save/}).click();
    await expect(office.locator("body")).toContainText("last block of this node is in the future");
  });
});

test.describe("a server that was off for a year", () => {
  test.use({nodeScript: "office_of_years.py"});

  test("names that cause, and saves once it is resumed", async ({page, usualRegister: node}) => {
    const main = page.locator("main");
    writeFileSync(
      `${node.folder}/permits.jot`,
      `contract permits version 1;
      collection licences { key id: string(1..9); note?: private string(1..9); create by admin; }`,
    );
    await node.cli("contract", "register", "permits.jot");
    await node.cli("roles", "Anna Lindqvist", "--give", "reads_licences");
    await skipTime(page, node, 366 * 24 * 3600);
    await node.restart();
    await signIn(page, node);

    const task = page.locator(".todo li", {hasText: "Nothing can be saved"});
    await expect(task).toContainText("The server was off for a long time, or its clock is wrong.");
    await task.getByRole("link").click();
    await expect(main.locator(".survival, .note code").first()).toHaveText("jotchain resume");

    await follow(page, "Home");
    await click(main, "Add licence");
    await page.getByRole("dialog").getByLabel("ID").fill("L1");
    await click(page.getByRole("dialog"), "Save");
    await page.waitForResponse((one) => one.status() === 503);
    // The note lasts only until the next attempt.
    await page.evaluate(() =>
      new MutationObserver(() => {
        const text = document.body.innerText;
        if (text.includes("Kept in this tab")) window.whileKept = text;
      }).observe(document.body, {subtree: true, childList: true, characterData: true}),
    );
    await skipTime(page, node, 120); // The library repeats a request for a minute.
    await expect.poll(() => page.evaluate(() => window.whileKept)).toContain("Nothing can be");
    expect(await page.evaluate(() => window.whileKept)).not.toContain("No answer from the server");
    await node.cli("resume");
    await expect(main.locator(".tables")).toContainText("Licences 1");
  });
});
