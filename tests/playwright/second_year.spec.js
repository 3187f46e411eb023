// SPDX-License-Identifier: Apache-2.0
// One licence from its application to its erasure, with the defaults and without a line of source.
import {expect} from "@playwright/test";
import {
  click,
  confirmButton,
  defineButton,
  findChanges,
  openButtons,
  saveButton,
  setUpButtons,
} from "./button_steps.js";
import {
  addCertificate,
  copyCertificateLink,
  issueTicked,
  serveFolder,
  setCertificateSite,
} from "./certificates.js";
import {applyChange, chooseType, finishConversion} from "./columns.js";
import {goTo} from "./document_steps.js";
import {addRetentionView, startErasure} from "./erasure_steps.js";
import {signIn, skipTime, test} from "./fixtures.js";
import {expectCell, follow, openTable, showTable, takePicture, waitUntilSaved} from "./grid.js";
import {confirmEntry, fillEntry, openEntry, searchReceipt} from "./inbox_steps.js";
import {
  declareForm,
  openAsStranger,
  readEntryNumber,
  sendForm,
  switchFormOn,
} from "./outside_forms.js";
import {chooseWorkbook} from "./workbooks.js";

test.use({nodeScript: "office_of_years.py", viewport: {width: 1400, height: 1000}});

const NAME = "Leyla Quist";
const DECLARATION = "My answers are true.";
const PAPERS = {name: "papers.pdf", mimeType: "application/pdf", buffer: Buffer.from("%PDF-1.4\n")};
const HOLDERS = ["Ada Quill", "Tom Berg", "Mei Lind", "Omar Okafor", "Ida Rossi", "Raj Novak"];
const FURTHER_SHEETS =
  "Appeals Areas Audits Budgets Contacts Courses Devices Events Markets Meetings Rooms Streets";

/** The last licence has not started. */
function makeLicence(at) {
  const result = {day: `2026-0${at + 1}-05`};
  const dates = [{day: `2025-0${at + 1}-05`}, {formula: `EDATE(D${at + 2},12)`, result}];
  return [
    `L00${at + 1}`,
    `H00${(at % 6) + 1}`,
    at % 2 ? "Taxi" : "Market stall",
    ...(at < 7 ? dates : []),
  ];
}

/** The last invoice repeats the number INV-1007. */
function makeInvoice(at) {
  const paid = at < 6 ? {day: `2025-02-1${at}`} : "";
  return [`INV-100${Math.min(at + 1, 7)}`, `L00${(at % 7) + 1}`, 120.5 + at, paid];
}

const makeRows = (length, makeRow) => Array.from({length}, (_, at) => makeRow(at));

const WORKBOOK = {
  Holders: [
    "Holder ID;Name;Street",
    ...HOLDERS.map((name, at) => [`H00${at + 1}`, name, `${at + 1} Mill Lane`]),
  ],
  Licences: ["Licence no;Holder;Trade;Start;End", ...makeRows(8, makeLicence)],
  Invoices: ["Invoice no;Licence;Amount;Paid on", ...makeRows(8, makeInvoice)],
  ...Object.fromEntries(
    FURTHER_SHEETS.split(" ").map((name, at) => [
      name,
      ["ID;Note", `K${at}-1;First`, `K${at}-2;Second`],
    ]),
  ),
};

/** The node and the browser get to noon of this day, and the clerk signs in again. */
async function advanceTo(day, {office, node}) {
  await waitUntilSaved(office);
  await office.goto("about:blank");
  const now = await office.evaluate(() => Date.now());
  await skipTime(office, node, Math.round((Date.parse(`${day}T12:00Z`) - now) / 1000));
  await node.restart();
  await node.cli("resume"); // The node does not believe a jump of its clock.
  await signIn(office, node);
}

/** The office writes its site, and an outsider opens the link of a certificate. */
async function expectVerdict({office, node}, link, verdict, ...texts) {
  await waitUntilSaved(office);
  await node.cli("site", "site");
  const page = await office.context().newPage(); // It has the clock of the story.
  await page.goto(link);
  await expect(page.locator(".verdict h1")).toHaveText(verdict);
  for (const text of texts) await expect(page.locator("body")).toContainText(text);
  await takePicture(page, `verdict_${verdict}`);
  await page.close();
}

const STEPS = {
  async "a workbook of 15 sheets becomes a register"({office, node, main}) {
    await follow(office, "New register");
    await chooseWorkbook(office, `${node.folder}/Licensing.xlsx`, WORKBOOK);
    await office.getByLabel("will never be private").check();
    await click(main, "Create and import");
    await expect(main.getByText("The register is ready.")).toBeVisible();
    await expect(main.getByText("rows are saved.")).toHaveCount(15);
  },

  async "the invoice column becomes a number of the office"({office, dialog}) {
    await openTable(office, "Invoices");
    await chooseType(office, "Invoice no", "Number of the office");
    await dialog.getByLabel("New value: INV-1007 (8)").fill("INV-1008");
    await expect(dialog).toContainText("The next number is INV-1009");
    await finishConversion(office);
  },

  async "licences get a file, and a certificate that ends with them"({office, node, dialog}) {
    await openTable(office, "Licences");
    await click(office, "Add a column");
    await dialog.getByLabel("Name of the column").fill("Papers");
    await dialog.getByLabel("Type").selectOption("File");
    await applyChange(office, /Papers/);
    const shown = ["Holder → Name (private)", "Trade (private)"];
    await addCertificate(office, "Licences", "Trade licence", shown, "End (private)");
    await setCertificateSite(office, "licences", await serveFolder(`${node.folder}/site`));
  },

  async "an outsider applies with a file"(story) {
    const {office, browser} = story;
    await declareForm(office, "Licences", {
      title: "Apply for a licence",
      fields: {
        "Office that receives it (optional)": "Harbour Office",
        "Also fill a linked record": "Holder",
        "Declaration that the sender must tick (optional)": DECLARATION,
      },
      columns: ["Holder → Name", "Holder → Street", "Trade", "Start", "Papers"].map(
        (name) => `${name} (private)`,
      ),
    });
    const stranger = await openAsStranger(browser, await switchFormOn(office));
    const papers = stranger.getByLabel("Papers (");
    await takePicture(stranger, "form");
    await papers.setInputFiles({...PAPERS, buffer: Buffer.from("Only a text")});
    await stranger.getByLabel(DECLARATION).check();
    await sendForm(stranger, {
      Name: NAME,
      Street: "1 Quay Street",
      Trade: "Taxi",
      Start: "2025-04-01",
    });
    await expect(papers).toHaveAttribute("aria-invalid", "true");
    await takePicture(stranger, "form_refused");
    await papers.setInputFiles(PAPERS);
    await sendForm(stranger, {});
    story.receipt = await readEntryNumber(stranger);
    await takePicture(stranger, "receipt");
    await stranger.close();
  },

  async "the entry becomes a licence, which its receipt finds"({office, receipt}) {
    await openEntry(office, receipt);
    await fillEntry(office);
    await takePicture(office, "accept");
    await confirmEntry(office, receipt);
    await expect(await searchReceipt(office, receipt)).toHaveText([
      /L009.*accepted on/,
      /Leyla Quist/,
    ]);
    await office.keyboard.press("Enter");
    await expect(office).toHaveURL(/#records\/licences\/L009$/);
    await expect(office.locator(".record-page")).toContainText("papers.pdf");
  },

  async "its certificate is genuine"(story) {
    await openTable(story.office, "Licences");
    await story.main.locator("tr.record", {hasText: "L009"}).getByRole("checkbox").check();
    await issueTicked(story.office, 1, "The last day, 1 Apr 2026, will not be private.");
    story.firstLink = await copyCertificateLink(story.office, "licences", "L009");
    await expectVerdict(story, story.firstLink, "Genuine", "1 Apr 2026");
  },

  async "the clerk defines the button Renew"({office}) {
    const steps = {set: {Start: "End"}, certificate: true};
    await setUpButtons(office, "licences");
    await defineButton(office, "licences", {name: "Extend", ...steps});
    await saveButton(office);
    await goTo(office, "design/licensing");
    await showTable(office, "Licences");
    await click(office, "Add a view: Licences");
    await office.getByLabel("Name of the view").fill("Renewals due");
    await office.getByLabel("Column", {exact: true}).selectOption("End");
    await office.getByLabel("Plus days").fill("30");
    await expect(office.locator(".sentences").first()).toContainText("Renewals due");
    await click(office, "Apply the change");
    await expect(office.getByText("The register is changed.")).toBeVisible();
    await follow(office, "Renewals due");
    await expect(office.getByRole("grid", {name: "Renewals due"})).toBeVisible();
    await openButtons(office);
    const add = {"Invoices (Licence)": {Amount: "150"}};
    await defineButton(office, "licences", {name: "Renew", ...steps, add});
    await expect(office.getByLabel("View", {exact: true})).toHaveValue("Renewals due");
    await takePicture(office, "button_condition");
    await saveButton(office);
    await goTo(office, "home");
    await expect(office.locator(".starts button")).toContainText(["Add licence"]);
  },

  async "a year later, it renews the licence"(story) {
    const {office, dialog} = story;
    await advanceTo("2026-03-20", story);
    await goTo(office, "records/licences/L009");
    await click(office.locator(".head"), "Renew");
    await expect(findChanges(office)).toHaveText([
      /L009.*Leyla Quist.*1 Apr 2025 → 1 Apr 2026.*1 Apr 2026 → 1 Apr 2027.*150\.00/,
    ]);
    await expect(dialog).toContainText("The last day of each certificate is not private.");
    await takePicture(office, "button_preview");
    await confirmButton(office, "Renew");
    await expect(dialog).toContainText("Changed: 1 record. Certificates issued: 1");
    await click(dialog.locator("footer"), "Close");
    await expect(office.locator(".head").getByRole("button", {name: "Renew"})).toHaveCount(0);
    story.link = await copyCertificateLink(office, "licences", "L009");
    await expectVerdict(story, story.link, "Genuine", NAME, "1 Apr 2027");
    await expectVerdict(story, story.firstLink, "Withdrawn");
    await openTable(office, "Invoices");
    await expectCell(office, "L009", "Invoice no", "INV-1009");
  },

  async "a second press leaves it out, and shows the last invoice of another"({office, dialog}) {
    await openTable(office, "Licences");
    for (const hasText of ["L002", "L009"])
      await office.locator("tr.record", {hasText}).getByRole("checkbox").check();
    await click(office.locator(".bulk"), "Renew");
    await expect(dialog.locator(".reasons")).toHaveText(/L009.*does not meet the condition/);
    await expect(findChanges(office)).toHaveText([/L002.*Newest so far: .*Paid on 11 Feb 2025/]);
    await takePicture(office, "button_left_out");
    await click(dialog, "Cancel");
  },

  async "a button gives no endless certificate to a licence without a start"({office, dialog}) {
    await goTo(office, "records/licences/L008");
    await click(office.locator(".head"), "Extend");
    await confirmButton(office, "Extend");
    await expect(dialog).toContainText(/Certificates issued: 0.*L008.*It has no last day./);
    await click(dialog.locator("footer"), "Close");
  },

  async "three weeks after its end, the certificate has expired"(story) {
    await advanceTo("2027-04-22", story);
    await expectVerdict(story, story.link, "Expired", "1 Apr 2027");
  },

  async "six years after its end, the licence and its holder are erased"(story) {
    const {office, dialog, main} = story;
    await advanceTo("2033-04-04", story);
    await addRetentionView(office, "Licences", "End");
    await startErasure(office, "L009");
    await expect(dialog.locator(".counts li")).toHaveCount(3); // with its invoice and its certificate
    await expect(dialog.locator(".body > :is(fieldset, p, ul)").first()).toContainText(NAME);
    await dialog.getByLabel(NAME).check();
    await takePicture(office, "erasure");
    await click(dialog, "Erase the data");
    await expect(main).toContainText("Erased records that are not counted here: 1.");
    await expectVerdict(story, story.link, "Withdrawn");
  },

  async "a week later, even the history lacks her name"(story) {
    const {office, main} = story;
    await advanceTo("2033-04-12", story);
    await goTo(office, "records/holders/H007");
    await expect(main.getByRole("definition")).toHaveText(["H007", "erased", "erased"]);
    await expect(main).toContainText("Erased since: Name and Street");
    await expect(main).not.toContainText(/Leyla|Quay/);
    await openTable(office, "Holders");
    await expectCell(office, "H006", "Name", "Raj Novak");
  },
};

test("an office lives through its second year", async ({office, browser, usualRegister: node}) => {
  test.slow();
  const story = {
    office,
    browser,
    node,
    main: office.locator("main"),
    dialog: office.getByRole("dialog"),
  };
  for (const [title, step] of Object.entries(STEPS)) await test.step(title, () => step(story));
});
