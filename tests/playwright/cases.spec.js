// SPDX-License-Identifier: Apache-2.0
// One form fills a licence and its holder.  The clerk makes records or corrections of its entries.
import {readFileSync, writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {chooseInHeading} from "./columns.js";
import {test} from "./fixtures.js";
import {openTable, takePicture} from "./grid.js";
import {confirmEntry, fillEntry, openEntry, searchReceipt} from "./inbox_steps.js";
import {
  declareForm,
  openAsStranger,
  readEntryNumber,
  sendForm,
  switchFormOn,
} from "./outside_forms.js";

const TABLES = `
collection holders title "{name}", keep history {
    key no: number;
    name: private string(1..100);
    street?: private string(1..100);
    phone?: private string(1..100);
    photo?: private file;
    create, update by clerk;
    erase by officer;
}
collection licences keep history {
    key no: number "L-{000}";
    holder: ref holders;
    trade: string("Taxi", "Stall");
    papers?: private file;
    create, update by clerk with reason;
    erase by officer;
}
`;
const NAME = "Leyla <b>Quist</b>";
const DECLARATION = "My answers are <i>true</i>.";
const PAPERS = {name: "papers.pdf", mimeType: "application/pdf", buffer: Buffer.from("%PDF-1.4\n")};
const PIXEL =
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==";
const PHOTO = {name: "me.png", mimeType: "image/png", buffer: Buffer.from(PIXEL, "base64")};

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

async function addTables(node) {
  const file = `${node.folder}/club_2.jot`;
  writeFileSync(file, readFileSync(file, "utf8").replace("version 2", "version 3") + TABLES);
  await node.cli("contract", "register", file);
  const roles = {give: ["reads_holders", "reads_licences"], take: []};
  const {wallet} = await node.get("/v1/status");
  const grants = [
    {action: "organisation.grant", organisation: "club", ...roles},
    {action: "staff.set_roles", wallet, ...roles},
  ];
  await node.cli("submit", "--final", JSON.stringify(grants));
}

test("an application is a case", async ({office, browser, usualRegister: node}) => {
  const [main, dialog] = [office.locator("main"), office.getByRole("dialog")];
  const read = async (table) => (await node.get(`/v1/tables/${table}`)).records;
  await addTables(node);
  await declareForm(office, "Licences", {
    title: "Apply",
    fields: {
      "Office that receives it (optional)": "Harbour Office",
      "Also fill a linked record": "Holder",
      "Declaration that the sender must tick (optional)": DECLARATION,
    },
    columns: [
      ...["Name", "Street", "Phone", "Photo"].map((name) => `Holder → ${name} (private)`),
      "Trade",
      "Papers (private)",
    ],
  });
  await expect(office.locator(".questions")).toContainText(/Harbour Office.*Holder.*<i>true/);
  const url = await switchFormOn(office);
  const stranger = await openAsStranger(browser, url);
  async function apply(answers, files = {}) {
    await stranger.goto(url);
    for (const [label, file] of Object.entries(files))
      await stranger.getByLabel(`${label} (PDF`).setInputFiles(file);
    await stranger.getByLabel(DECLARATION).check();
    await sendForm(stranger, {Name: NAME, Trade: "Taxi", ...answers});
    return readEntryNumber(stranger);
  }
  const first = await apply({Street: "1 Quay Street"}, {Photo: PHOTO, Papers: PAPERS});

  await test.step("one acceptance adds the holder and the licence, with their files", async () => {
    await expect(await searchReceipt(office, first)).toHaveText([/Apply.*has waited since/]);
    await office.keyboard.press("Enter");
    await expect(main).toContainText(DECLARATION);
    await expect(main.getByRole("img", {name: "me.png"})).toHaveAttribute("src", /^data:image/);
    const download = office.waitForEvent("download");
    await click(main, "Download: papers.pdf");
    expect(readFileSync(await (await download).path())).toEqual(PAPERS.buffer);
    await expect(main.locator("iframe")).toHaveCount(0);
    await checkAccessibility(office, "case_entry");
    await fillEntry(office);
    await expect(dialog.getByRole("group", {name: "Licence (new)"})).toContainText("papers.pdf");
    await expect(dialog).not.toContainText("characters");
    await checkAccessibility(office, "case_new");
    await confirmEntry(office, first);
    expect(await read("holders")).toMatchObject([
      {_key: "1", name: NAME, photo: {secret: {name: "me.png", type: "image/png"}}},
    ]);
    expect(await read("licences")).toMatchObject([
      {_key: "L-001", holder: "1", papers: {size: PAPERS.buffer.length}},
    ]);
  });

  await test.step("an existing holder gets a second licence, and the ticked answers", async () => {
    const number = await apply({Street: "2 Mill Lane", Phone: "555 0100", Trade: "Stall"});
    await openEntry(office, number);
    await expect(main.locator(".similar li")).toHaveText([/Quist.*matches Name/]);
    await takePicture(office, "case_similar");
    await click(main, `Use: ${NAME}`);
    await expect(dialog.getByLabel("Street: 1 Quay Street → 2 Mill Lane")).not.toBeChecked();
    await dialog.getByLabel("555 0100").check();
    await checkAccessibility(office, "case_present");
    await confirmEntry(office, number);
    expect(await read("holders")).toMatchObject([
      {street: "1 Quay Street", phone: "555 0100", photo: {secret: {name: "me.png"}}},
    ]);
    expect((await read("licences"))[1]).toMatchObject({holder: "1", trade: "Stall"});
  });

  await test.step("an entry corrects a licence and its holder, and adds nothing", async () => {
    const number = await apply({Street: "3 New Road"}, {Papers: PAPERS});
    await openEntry(office, number);
    await fillEntry(office);
    await dialog.getByLabel("Only a correction of an existing licence").check();
    await dialog.getByRole("combobox").fill("L-002");
    await expect(dialog.getByLabel("Trade: Stall → Taxi")).toBeVisible();
    await click(dialog, "Accept");
    await expect(dialog).toContainText("Tick at least one answer.");
    await dialog.getByLabel("3 New Road").check();
    await dialog.getByLabel("papers.pdf").check();
    await dialog
      .getByRole("group", {name: "Licence: L-002"})
      .getByLabel("Reason")
      .fill("She has moved");
    await takePicture(office, "case_correction");
    await confirmEntry(office, number);
    expect(await read("holders")).toMatchObject([{street: "3 New Road"}]);
    expect(await read("licences")).toMatchObject([
      {_key: "L-001"},
      {_key: "L-002", trade: "Stall", papers: {secret: {name: "papers.pdf"}}},
    ]);
  });

  await test.step("no licence goes to a holder whom a colleague adds meanwhile", async () => {
    const number = await apply({Name: "Tom Berg"});
    await openEntry(office, number);
    await fillEntry(office);
    async function overtake(route) {
      const response = await route.fetch();
      await node.cli("submit", "--final", "create_holder", "name=Ida Fast");
      await route.fulfill({response});
    }
    await office.route("**/v1/dry-run", overtake, {times: 1});
    await click(dialog, "Accept");
    await expect(dialog).toContainText("Choose Accept again.");
    await takePicture(office, "case_race");
    await confirmEntry(office, number);
    expect((await read("holders"))[2]).toMatchObject({_key: "3", name: "Tom Berg"});
    expect((await read("licences")).map(({holder}) => holder)).toEqual(["1", "1", "3"]);
  });

  await test.step("the number of a receipt finds the records, or the day", async () => {
    const number = await apply({Name: "Tom Spam"});
    await openEntry(office, number);
    await click(main, "Reject…");
    await click(dialog, "Reject");
    await office.getByLabel("Search the inbox").fill(number);
    await expect(main).toContainText("rejected on 17 March 2025");
    await expect(main).not.toContainText("Spam");
    await office.getByLabel("Search the inbox").fill(first);
    await expect(main.locator(".facts a")).toHaveText(["L-001", NAME]);
    await checkAccessibility(office, "case_outcome");
    const found = await searchReceipt(office, first.replaceAll("-", "").toLowerCase());
    await expect(found).toHaveText([/L-001.*accepted on/, /Quist/]);
    await takePicture(office, "case_search");
    await office.keyboard.press("Enter");
    await expect(office).toHaveURL(/#records\/licences\/L-001$/);
  });

  await test.step("the dialog of a new choice keeps the form on", async () => {
    await openTable(office, "Licences");
    await chooseInHeading(office, "Trade", "Edit the choices");
    await dialog.getByLabel("New choices").fill("Ferry");
    await expect(dialog).toContainText("you can keep it on");
    await click(dialog, "Apply the change");
    await expect(dialog.locator(".questions")).toContainText("Ferry");
    expect((await fetch(url)).status).toBe(404);
    await checkAccessibility(office, "case_keep_on");
    await click(dialog, "Keep it on");
    await expect(dialog).toBeHidden();
    expect(await (await fetch(url)).text()).toContain("Ferry");
  });
});
