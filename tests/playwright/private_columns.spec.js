// SPDX-License-Identifier: Apache-2.0
// Choices, views and saved filters work on private columns, and leave no private value behind.
import {readFile, writeFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {signIn, test} from "./fixtures.js";
import {findCell, saveWithReason} from "./grid.js";

const NAME = "Quirin Xaver";
const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

async function takePicture(page, name) {
  const folder = process.env.PAGE_SCREENSHOTS;
  if (folder) await page.screenshot({path: `${folder}/${name}.png`, animations: "disabled"});
}

/** Adds a private choice, and makes the public column `locker` private in two versions. */
async function changeRegister(node) {
  const second = await readFile(`${node.folder}/club_2.jot`, "utf8");
  const status = `status?: private string("Applied", "Granted", "Lapsed") retired "Lapsed";`;
  const locker = "locker: int initial 0 replaced by locker_2;";
  const third = second
    .replace("version 2", "version 3")
    .replace("joined: date;", `${status} joined: date;`)
    .replace("locker: int default 0;", `locker_2?: private int; ${locker}`)
    .concat(`labels { members.status."Granted": "Approved"; }`);
  const fourth = third.replace("version 3", "version 4").replace(locker, "removed locker;");
  for (const source of [third, fourth]) {
    await writeFile(`${node.folder}/next.jot`, source);
    await node.cli("contract", "register", "next.jot", "--force=values_unconverted");
  }
  await writeFile(`${node.folder}/status.csv`, `id,status,name\nM001,Lapsed,${NAME}\n`);
  await node.cli("import", "status.csv", "--action", "update_member", "--reason", "New", "--yes");
}

async function saveView(page, name) {
  await click(page, "Save as view");
  await page.getByRole("dialog").getByLabel("Name").fill(name);
  await takePicture(page, "private_save_view");
  await click(page.getByRole("dialog"), "Save");
  await expect(page.locator("h1")).toHaveText(name);
}

test("a private column is a whole column", async ({office, usualRegister: node}) => {
  const dialog = office.getByRole("dialog");
  const rows = office.locator("tr.record th a");
  const link = (name) => office.locator("nav").getByRole("link", {name}).first();
  const readStorage = () => office.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  const urls = [];
  office.on("request", (request) => urls.push(request.url()));
  office.on("framenavigated", (frame) => urls.push(frame.url()));

  await test.step("a filter leaves the browser when its column becomes private", async () => {
    await office.goto(`${node.url}/#records/members?sort=key&from.locker=47114711`);
    await saveView(office, "Lockers");
    expect(await readStorage()).toContain("47114711");
    await changeRegister(node);
    await expect.poll(readStorage).not.toContain("47114711");
    await expect(office.locator(".chips")).toContainText(/47,?114,?711/);
    await click(office.locator(".head"), "More");
    await click(office, "Remove this view");
    await expect(link("Lockers")).toBeHidden();
  });

  await test.step("only the record that has a retired choice is offered it", async () => {
    await (await findCell(office, "M001", "Status")).dblclick();
    await expect(office.getByRole("option")).toHaveText(["Applied", "Approved", "Lapsed"]);
    await office.keyboard.press("Escape");
    await office.keyboard.press("Escape");
    await (await findCell(office, "M003", "Status")).dblclick();
    await expect(office.getByRole("option")).toHaveText(["Applied", "Approved"]);
    await takePicture(office, "private_choice");
    await office.keyboard.type("Grnated\n");
    await expect(office.getByText(/from the list/).first()).toBeVisible();
    await office.locator(".editor input").fill("Approved");
    await office.keyboard.press("Control+Enter");
    await saveWithReason(office, "Decided");
    await office.goto(`${node.url}/#records/members?sort=key&group=status`);
    await expect(office.locator("tr.group th")).toContainText(["Approved 1", "Lapsed 1"]);
  });

  await test.step("an admin adds a view that calls for attention", async () => {
    await office.goto(`${node.url}/#design/club`);
    await office.getByRole("button", {name: "Add a view"}).first().click();
    await office.getByLabel("Name of the view").fill("Paying");
    await office.getByLabel(/attention/).check();
    const condition = (number) => office.getByRole("group", {name: `Condition ${number}`});
    await condition(1).getByLabel("Column").selectOption("Status");
    await condition(1).getByLabel("Value", {exact: true}).selectOption("Approved");
    for (const [number, column] of [
      [2, "Fee"],
      [3, "Born"],
    ]) {
      await click(office, "Add a condition");
      await condition(number).getByLabel("Column").selectOption(column);
    }
    await takePicture(office, "private_conditions");
    await office.getByRole("button", {name: /^Apply/}).click();
    await expect(link("Paying")).toContainText("1");
  });

  await test.step("a saved filter outlasts the page and a restart of the node", async () => {
    await office.goto(`${node.url}/#records/members?sort=key`);
    await click(office, "Filter");
    await dialog.getByLabel("Column").selectOption("Name");
    await dialog.getByRole("searchbox").fill("Quirin");
    await dialog.getByLabel(NAME).check();
    await click(dialog, "Apply");
    await saveView(office, "About Quirin");
    const address = office.url();
    await office.goto("about:blank");
    await node.restart();
    await signIn(office, node);
    await office.goto(`${address}?sort=-key`);
    await expect(rows).toHaveText(["M001"]);
    expect(urls.join() + (await readStorage())).not.toMatch(/quirin/i);
  });

  await test.step("the erasure of the person reaches it", async () => {
    await node.cli(
      "submit",
      "erase_member",
      "id=M001",
      'erased=["name"]',
      "reason=Asked",
      "--force=erases_reasons",
    );
    await expect(office.locator("h1")).toHaveText("Unnamed view");
    await expect(office.getByText("The filter for Name no longer applies.")).toBeVisible();
    await expect(office.locator("body")).not.toContainText("Quirin");
    await takePicture(office, "private_erased_filter");
  });
});
