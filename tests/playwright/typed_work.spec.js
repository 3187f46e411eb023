// SPDX-License-Identifier: Apache-2.0
// What a person has typed outlasts a new version of the register.
import {expect} from "@playwright/test";
import {click, defineButton, saveButton, setUpButtons} from "./button_steps.js";
import {applyChange, chooseInHeading} from "./columns.js";
import {changeSource, goTo, setUpDocuments, writePart} from "./document_steps.js";
import {test} from "./fixtures.js";
import {expectCell, findCell, openTable, takePicture} from "./grid.js";

test.use({nodeScript: "licence_register.py"});

const TEXT = "?: private string(1..100)";
const rename = (node, old, next) => changeSource(node, old + TEXT, `${next}${TEXT} was ${old}`);
const remove = (node, column) => changeSource(node, column + TEXT, `removed ${column}`);
const readHolder = async (node, key) =>
  (await node.get(`/v1/private/holders?key=${key}`)).records[0]?.value;

test("a form moves to the next version", async ({office, usualRegister: node}) => {
  const dialog = office.getByRole("dialog");
  const field = (label) => dialog.getByLabel(new RegExp(`^${label}`));
  await openTable(office, "Holders");

  await test.step("renamed columns ask nothing, even if the page has not heard of them", async () => {
    await click(office.locator("main"), "Add holder");
    await field("Holder ID").fill("H502");
    await field("Name").fill("Ada Quill");
    await field("Phone").fill("555 01");
    await rename(node, "street", "road");
    await office.route("**/v1/registers?*", (route) => setTimeout(() => route.continue(), 2000));
    await rename(node, "phone", "mobile");
    await click(dialog, "Save");
    await expect(dialog).toBeHidden();
    await expect.poll(() => readHolder(node, "H502")).toHaveProperty("mobile");
    await office.unrouteAll({behavior: "wait"});
  });

  await test.step("a correction asks about a filled column that has gone", async () => {
    await goTo(office, "records/holders/H002");
    await click(office.locator(".head"), "Correct");
    await field("Postcode").fill("4711");
    await field("Road").fill("Quay 1");
    await remove(node, "postcode");
    await rename(node, "email", "mail");
    await click(dialog, "Save");
    await expect(dialog).toContainText("Postcode no longer takes your entry “4711”");
    await expect(field("Road")).toHaveValue("Quay 1");
    await takePicture(office, "carried_form");
    await click(dialog, "Save");
    await expect(dialog).toBeHidden();
    await expect(office.locator(".members")).toContainText("Quay 1");
    await expect(office.locator(".members")).toContainText("@");
    expect(await readHolder(node, "H002")).not.toHaveProperty("postcode");
  });

  await test.step("a column that is renamed during the saving is no conflict", async () => {
    await goTo(office, "records/holders/H003");
    await click(office.locator(".head"), "Correct");
    await field("Road").fill("Quay 2");
    const held = new Promise((resolve) => office.route("**/H003/history*", resolve, {times: 1}));
    await click(dialog, "Save");
    const request = await held;
    await rename(node, "mail", "contact");
    await expect(office.locator(".members")).toContainText("Contact");
    await request.continue();
    await expect(dialog).toBeHidden();
    await expect(office.locator(".members")).toContainText("Quay 2");
  });
});

test("the Back button asks before it discards a filled form", async ({office}) => {
  const dialog = office.getByRole("dialog");
  const answers = ["dismiss", "accept"];
  office.on("dialog", (question) => question[answers.shift()]());
  await openTable(office, "Holders");
  await click(office.locator("main"), "Add holder");
  await dialog.getByLabel(/^Name/).fill("Ada Quill");
  await office.evaluate(() => history.back());
  await expect.poll(() => answers).toEqual(["accept"]);
  await expect(office).toHaveURL(/#records\/holders/);
  await expect(dialog.getByLabel(/^Name/)).toHaveValue("Ada Quill");
  await office.evaluate(() => history.back());
  await expect(dialog).toBeHidden();
  expect(answers).toEqual([]);
});

test("a value that has become public needs her consent", async ({office, usualRegister: node}) => {
  const action = (privacy) =>
    `action note(text: ${privacy}string(1..50)) by clerk { require(true, "always"); }\n`;
  await changeSource(node, "collection fees", `${action("private ")}collection fees`);
  await goTo(office, "functions/note");
  await office.getByLabel(/^Text/).fill("Secret");
  await changeSource(node, action("private "), action(""));
  await click(office.locator("main form"), "Sign and send");
  await expect(office.locator("main")).toContainText("Text is no longer private.");
  expect(JSON.stringify(await node.get("/v1/transactions"))).not.toContain('"action":"note"');
});

test("a row of the grid moves to the next version", async ({office, usualRegister: node}) => {
  const type = async (key, heading, text) => {
    await (await findCell(office, key, heading)).click();
    await office.keyboard.type(text);
  };
  await openTable(office, "Holders");
  await type("H001", "Phone", "555 ");
  // The version comes after the page has read the register, and before it reads the functions.
  const held = [];
  await office.route(/v1\/functions/, (request) => held.push(request), {times: 1});
  await changeSource(node, "", "");
  await expect.poll(() => held).toHaveLength(1);
  await rename(node, "phone", "mobile");
  await held[0].continue();
  await expect(office.locator("thead")).toContainText("Mobile");
  await office.keyboard.type("02");
  await office.keyboard.press("Control+Enter");
  await expectCell(office, "H001", "Mobile", "555 02");

  await type("H003", "Street", "Quay 3");
  await type("H003", "City", "Oulu");
  await remove(node, "street");
  await expect(office.locator("thead")).not.toContainText("Street");
  await office.keyboard.type(" Bay");
  await office.keyboard.press("Control+Enter");
  await expect(office.getByRole("dialog")).toContainText("no longer takes your entry “Quay 3”");
  await click(office.getByRole("dialog"), "Save");
  await expectCell(office, "H003", "City", "Oulu Bay");
});

test("an entry with a fault is not dropped without a word", async ({
  office,
  usualRegister: node,
}) => {
  const dialog = office.getByRole("dialog");
  await changeSource(node, `phone${TEXT};`, `phone${TEXT}; floor?: int; room?: int;`);
  await goTo(office, "records/holders/H002");
  await click(office.locator(".head"), "Correct");
  await dialog.getByLabel(/^Floor/).fill("second");
  await changeSource(node, "floor?: int;", "removed floor;");
  await expect(async () => {
    await click(dialog, "Save");
    await expect(dialog).toContainText("no longer takes your entry “second”", {timeout: 1000});
  }).toPass();
  await click(dialog, "Save");

  await openTable(office, "Holders");
  await (await findCell(office, "H003", "Room")).click();
  await office.keyboard.type("12b");
  await changeSource(node, "room?: int;", "removed room;");
  await expect(office.locator(".pages")).toContainText("no longer takes your entry “12b”");
});

test("a column's dialog applies its edit to the next version", async ({
  office,
  usualRegister: node,
}) => {
  await openTable(office, "Holders");
  await chooseInHeading(office, "Phone", "Rename");
  await office.getByLabel("Name of the column").fill("Mobile");
  await expect(office.locator("dialog .sentences[aria-live]")).toContainText("renamed");
  await changeSource(node, "receipt?: private file;", "receipt?: private file; remark?: date;");
  await expect(office.getByRole("dialog")).toContainText("Somebody has changed the register");
  await takePicture(office, "carried_column");
  await applyChange(office, "Phone in Holders is renamed to Mobile.");
  expect((await node.get("/v1/contracts/licensing")).source).toMatch(/was phone[^]*remark\?/);
});

test("the editors follow renamed columns", async ({office, usualRegister: node}) => {
  await setUpButtons(office, "holders");
  await defineButton(office, "holders", {name: "Copy", set: {Street: "Postcode"}});
  await Promise.all([
    office.waitForResponse("**/v1/design/values"),
    office.getByLabel("Name of the button").focus(),
  ]);
  await rename(node, "street", "road");
  await rename(node, "postcode", "zip");
  await expect(office.getByRole("textbox", {name: "Road", exact: true})).toHaveValue(/Zip/);
  await saveButton(office);

  await setUpDocuments(office, "holders");
  await office.getByRole("link", {name: "New wording"}).click();
  await office.getByLabel("Name of the wording").fill("Letter");
  await writePart(office, "Text", ["Call ", {field: "Phone"}]);
  await rename(node, "phone", "mobile");
  await expect(office.locator(".wording-box img")).toHaveAttribute("alt", "Mobile");
  await click(office, "Save");
  await expect(office.locator(".wordings")).toContainText("Letter");
});
