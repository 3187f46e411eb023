// SPDX-License-Identifier: Apache-2.0
// An office defines the button Renew, and renews licences with it.
import {writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {
  click,
  confirmButton,
  defineButton,
  findChanges,
  includeRecent,
  openButtons,
  saveButton,
  setUpButtons,
} from "./button_steps.js";
import {setCertificateSite} from "./certificates.js";
import {chooseInHeading} from "./columns.js";
import {
  changeSource,
  findDocuments,
  goTo,
  openDocument,
  saveWording,
  setUpDocuments,
  writeWording,
} from "./document_steps.js";
import {signIn, test} from "./fixtures.js";
import {takePicture} from "./grid.js";

test.use({nodeScript: "licence_register.py", viewport: {width: 1400, height: 1000}});

const NAME = "Renew <img src=x>";
const ADDED = `collection applications { key no: number; create by clerk; }
certificate "Licence" for licences { show id, holder.name, valid_until; issue by clerk; }
`;

const findTick = (page, key) => page.locator("tr.record", {hasText: key}).getByRole("checkbox");
const listFees = async (node, licence) =>
  (await node.get(`/v1/keys/fees?where.licence=${licence}`)).keys;

const STEPS = {
  async "licences get an end and a certificate, and holders a photo"({office, node}) {
    await changeSource(
      node,
      /(notes\?: [^;]*;)(.*issued\?: private date;)(.*)/s,
      `$1 photo?: private file;$2 valid_until?: date; check trade != "Alcohol" || !exists(valid_until), "ask the council";$3${ADDED}`,
    );
    await office.screenshot({
      path: `${node.folder}/photo.png`,
      clip: {x: 0, y: 0, width: 210, height: 270},
    });
    writeFileSync(`${node.folder}/other.png`, '<svg xmlns="http://www.w3.org/2000/svg"/>');
    await node.cli("submit", "update_holder", "id=H003", "photo=@photo.png");
    await node.cli("submit", "update_holder", "id=H006", "photo=@other.png");
    await node.cli("roles", "Anna Lindqvist", "--give", "reads_licences_certificates");
    await setCertificateSite(office, "licences");
  },

  async "a letter shows the photo, but no file that only has the name of one"({office}) {
    await setUpDocuments(office, "licences");
    await writeWording(office, "licences", {name: "A reminder", Text: ["Please pay."]});
    await saveWording(office);
    const Text = [
      {optional: "Holder → Photo"},
      "\nValid until ",
      {field: "Valid until"},
      "\n",
      {field: "QR code of the certificate"},
      "\n",
      {table: "Fees (Licence)", columns: ["Fee no."]},
    ];
    await writeWording(office, "licences", {name: "Renewal", Text});
    await saveWording(office);
    await openDocument(office, "licences", "L006", "Renewal");
    await expect(office.locator(".incomplete")).toContainText(
      "Holder → Photo (not a PNG, JPEG or WebP picture)",
    );
    await office.getByLabel("Wording", {exact: true}).selectOption({label: "A reminder"});
  },

  async "the editor refuses a private input for a public column"({office}) {
    await setUpButtons(office, "licences");
    await defineButton(office, "licences", {
      name: NAME,
      set: {"Valid until": "EDATE(Issued, 12)", Issued: "EDATE(Issued, 12)"},
      add: {"Fees (Licence)": {Amount: "Holder.Deposit * 2"}},
      certificate: true,
      letter: "Renewal",
    });
    await expect(office.locator("main")).toContainText("any text or number in its formulas");
    await click(office, "Save");
    const field = office.getByRole("textbox", {name: "Valid until"});
    await expect(field).toHaveAccessibleDescription(/cannot use a private column/);
    await checkAccessibility(office, "button_editor");
    await field.fill("EDATE(IF(ISBLANK([Valid until]), TODAY(), [Valid until]), 12)");
    await saveButton(office);
    await checkAccessibility(office, "button_list");
  },

  async "wordings and buttons appear only in their editors"({office}) {
    await goTo(office, "home");
    const starts = ["Add application", "Add fee", "Add holder", "Add licence"];
    await expect(office.locator(".starts button")).toHaveText(starts);
    await expect(office.locator(".feed li").first()).toBeVisible();
    await expect(office.locator("body")).not.toContainText(/wording|button/i);
    await goTo(office, "functions");
    await expect(office.locator("main")).toContainText("Add licence");
    await expect(office.locator("main")).not.toContainText(/wording|button/i);
  },

  async "one record is renewed, with its fee, its certificate and its letter"({office, node}) {
    await goTo(office, "records/licences/L003");
    await click(office.locator(".head"), NAME);
    await includeRecent(office); // Her list of fees has no dates, and was imported this year.
    await expect(findChanges(office)).toHaveText([/L003.*1 Apr 2012 → 1 Apr 2013.*F062.*7\.00/]);
    await confirmButton(office, NAME);
    const paper = findDocuments(office);
    await expect(paper.locator("svg.qr")).toBeVisible();
    await expect(paper.locator("img.picture")).toHaveJSProperty("naturalWidth", 210);
    await expect(paper.locator("tbody tr")).toHaveText(["F062"]);
    await takePicture(office, "button_letter");
    expect(await listFees(node, "L003")).toEqual(["F003", "F062"]);
  },

  async "the button follows renamed columns"({office, node}) {
    await changeSource(node, "issued?: private date", "granted?: private date was issued");
    await changeSource(
      node,
      "deposit?: private decimal(2)",
      "bond?: private decimal(2) was deposit",
    );
    await goTo(office, "buttons/licences");
    await office.getByRole("link", {name: "Edit"}).click();
    await expect(office.getByRole("textbox", {name: "Granted"})).toHaveValue(/Granted/i);
    await expect(office.getByRole("textbox", {name: "Amount"})).toHaveValue(/Bond/i);
  },

  async "ticked rows get what she has seen, and a changed one is left out"({office, node}) {
    const dialog = office.getByRole("dialog");
    await goTo(office, "records/licences");
    for (const key of ["L001", "L002", "L003", "L004"]) await findTick(office, key).check();
    await click(office.locator(".bulk"), NAME);
    await expect(dialog.getByLabel(/L003.*has a row of this button/)).toBeVisible();
    await checkAccessibility(office, "button_recent");
    await includeRecent(office);
    await expect(findChanges(office)).toHaveText([/L001.*F063/, /L003.*2014.*F064/, /L004.*F065/]);
    await expect(dialog.locator(".reasons")).toHaveText(/L002.*ask the council/i);
    await checkAccessibility(office, "button_preview");
    await node.cli("submit", "update_licence", "id=L004", "granted=2020-04-01");
    await confirmButton(office, NAME);
    await expect(dialog).toContainText("has already changed 2 records");
    await expect(dialog.locator(".reasons")).toContainText(/L004.*changed in another way/);
    await takePicture(office, "button_again");
    await click(dialog, "Cancel");
    await click(office.locator("main .note"), "Continue");
    await expect(dialog).toContainText("has already changed 2 records");
    await click(dialog, "Continue");
    await expect(dialog).toContainText("Changed: 2 records. Certificates issued: 2");
    await expect(office.locator(".bulk")).toContainText("1 selected");
    await checkAccessibility(office, "button_result");
    await click(dialog, "Open the letters");
    await expect(findDocuments(office)).toHaveCount(2);
    expect(await listFees(node, "L003")).toEqual(["F003", "F062", "F064"]);
    expect(await listFees(node, "L004")).toEqual(["F004"]);
  },

  async "a condition has no private text, and leaves out what it cannot decide"({office, node}) {
    const dialog = office.getByRole("dialog");
    async function addFilter(column, fill) {
      await click(office, "Add a filter");
      await dialog.getByLabel("Column").selectOption({label: column});
      await fill();
      await click(dialog, "Apply");
    }
    await goTo(office, "records/holders");
    await openButtons(office);
    await defineButton(office, "holders", {name: "Note", set: {Notes: '"Seen"'}});
    await addFilter("Bond", () => dialog.getByLabel("To", {exact: true}).fill("1000.50"));
    await addFilter("Born", () => dialog.getByLabel("To today").check());
    await addFilter("District", () => dialog.getByLabel("North").check());
    await click(office, "Add a filter");
    await dialog.getByLabel("Column").selectOption({label: "Notes"});
    await expect(dialog.getByLabel("Condition").locator("option")).toHaveText([/empty/, /empty/]);
    await click(dialog, "Cancel");
    await saveButton(office);
    await node.cli("submit", '{"action":"erase_holder","id":"H006","erased":["district"]}');
    await goTo(office, "records/holders");
    for (const key of ["H003", "H004", "H006"]) await findTick(office, key).check();
    await click(office.locator(".bulk"), "Note");
    await expect(findChanges(office)).toHaveText([/H003/]);
    await expect(dialog.locator(".reasons")).toHaveText(/H004.*not meet.*H006.*not known whether/);
    await changeSource(node, "ended?: private date;", "ended?: private date; room?: int;");
    await expect(office.locator("thead", {hasText: "Room"})).toBeAttached();
    await confirmButton(office, "Note");
    await expect(dialog).toContainText("Nothing was saved, because the register has changed.");
    await click(dialog, "Cancel");
  },

  async "retiring a choice names the button that uses it"({office}) {
    await chooseInHeading(office, "District", "Edit the choices");
    await office
      .getByLabel(/: North$/)
      .and(office.getByRole("checkbox"))
      .uncheck();
    await expect(office.getByRole("dialog")).toContainText(
      /no longer offers North, which these buttons use: .Note./,
    );
    await click(office.getByRole("dialog"), "Cancel");
  },

  async "a trainee does not get the button"({browser, node}) {
    const page = await browser.newPage();
    const answer = page.waitForResponse(/record_buttons/);
    await signIn(
      page,
      {...node, walletFile: `${node.folder}/Ines Duarte.jwe`},
      "records/licences/L003",
    );
    await (await answer).finished();
    await expect(page.locator(".record-page")).toContainText("Anna");
    await expect(page.getByRole("button", {name: NAME})).toHaveCount(0);
    await page.close();
  },
};

test("an office renews its licences", async ({office, browser, usualRegister: node}) => {
  test.slow();
  for (const [title, step] of Object.entries(STEPS))
    await test.step(title, () => step({office, node, browser}));
});
