// SPDX-License-Identifier: Apache-2.0
// An office writes its own documents, and prints them.
import {writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {
  allowWriting,
  changeSource,
  chooseLogo,
  findDocuments,
  goTo,
  openAllDocuments,
  openDocument,
  printToPdf,
  saveWording,
  setUpDocuments,
  writePart,
  writeWording,
} from "./document_steps.js";
import {chooseInHeading} from "./columns.js";
import {STEPS as TERM} from "./faculty_steps.js";
import {signIn, test} from "./fixtures.js";
import {openTable, paste, takePicture} from "./grid.js";

test.use({nodeScript: "licence_register.py", viewport: {width: 1500, height: 1100}});

const MARKUP = "<img src=x onerror=alert(1)> *{id}*";
const LONG_NAME =
  "Maria de los Remedios Cipriana Featherstonehaugh-Cholmondeley von Hohenzollern-Sigmaringen";
const ARABIC_NAME = "عبد الرحمن بن خلدون (الابن)";
const FEES = {table: "Fees (Licence)", columns: ["Fee no.", "Amount"]};
const holder = (column) => ({field: `Holder → ${column}`});
const bold = (item) => [{press: "Bold"}, item, {press: "Bold"}];
// prettier-ignore
const INVOICE = {
  name: "Invoice",
  Letterhead: [{field: "Logo"}, "\nLicensing Office\n", {field: "Today’s date"}],
  Address: [holder("Name"), "\n", holder("Street"), "\n", holder("Postcode"), " ", holder("City")],
  Text: [
    {press: "Heading"}, "Licence ", {field: "Licence no."}, "\nDear ", ...bold(holder("Name")),
    ",\n\nIssued on ", {field: "Issued"}, ". We write to ", holder("Email"), ".\n",
    {optional: "Holder → Notes"}, "\n", FEES, "\n", ...bold("Total: "), {field: "Total"},
  ],
};

const findGaps = (page) => page.locator(".incomplete li");
const findText = (page) => page.getByRole("textbox", {name: "Text"});

async function editWording(page, name) {
  await goTo(page, "documents/licences");
  await page.locator(".wordings li", {hasText: name}).getByRole("link", {name: "Edit"}).click();
}

async function changeColumn(page, table, column, name) {
  await openTable(page, table);
  await chooseInHeading(page, column, name ? "Rename" : "Remove");
  const dialog = page.getByRole("dialog");
  if (name) await dialog.getByLabel("Name of the column").fill(name);
  await expect(dialog.locator(".sentences[aria-live]")).toContainText(name ?? column);
  const warning = dialog.locator(".note", {hasText: "is used in these wordings"});
  await expect(warning).toHaveText(name ? [] : [/Email of Holders.*"Invoice", "Rechnung"/]);
  await takePicture(page, "column_of_wording");
  for (const box of await dialog.getByRole("checkbox").all()) await box.check();
  await dialog.locator("footer .main").click();
  await expect(dialog).toBeHidden();
}

const STEPS = {
  async "the register gets a total, 40 fees of one licence, and unusual names"({node}) {
    await changeSource(
      node,
      /(issued\?: private date;)(.*private file;)/s,
      '$1 derived total = sum(fees.amount by licence);$2 read amount by trainee if id == "F002";',
    );
    const fees = Array.from({length: 39}, (_, at) => `G${at + 1},L002,1000.50\n`);
    writeFileSync(`${node.folder}/more.csv`, `id,licence,amount\n${fees.join("")}`);
    await node.cli("import", "more.csv", "--action", "fees", "--yes");
    const update = (id, ...values) => node.cli("submit", "update_holder", `id=${id}`, ...values);
    await update("H002", `name=${LONG_NAME}`);
    await update("H003", `name=${ARABIC_NAME}`, "street=12 شارع النيل", `notes=${MARKUP}`);
    await update("H005", ...["name", "street", "city"].map((one) => `${one}=${"W".repeat(100)}`));
    await node.cli("submit", "erase_holder", "id=H008", 'erased=["notes"]');
  },

  async "the admin writes an invoice beside a real record"({office}) {
    await setUpDocuments(office, "licences");
    await writeWording(office, "licences", INVOICE);
    await expect(office.locator("main")).toContainText(
      "A wording is not private. All colleagues can read",
    );
    await expect(office.locator("aside")).toContainText("Logo (no picture is chosen yet)");
    await chooseLogo(office, "Harbour");
    const paper = findDocuments(office);
    await expect(paper.locator("img")).toBeVisible();
    await expect(paper.locator("h2")).toHaveText("Licence L001");
    await office.getByLabel("Show another record").fill("L007");
    await expect(paper.locator("b")).toHaveText(["Quentin Zabriskie", "Total: "]);
    await takePicture(office, "editor");
    await saveWording(office);
    await expect(office.locator("nav.side")).not.toContainText(/Wordings|logos/);
  },

  async "one document has all its rows, and markup stays text"({office}) {
    const paper = await openDocument(office, "licences", "L002", "Invoice");
    await expect(paper.locator("tbody tr")).toHaveCount(40);
    await expect(paper).toContainText(/Issued on 1 Apr 2012.*Total: 39,121\.75/);
    expect(await printToPdf(office, "long_name_40_rows")).toBe(2);
    await openDocument(office, "licences", "L003", "Invoice");
    await expect(paper).toContainText(MARKUP);
    expect(await printToPdf(office, "arabic_name")).toBe(1);
  },

  async "records with a gap are listed first, and are printed only on demand"({office}) {
    await openTable(office, "Licences");
    await openAllDocuments(office);
    await expect(findGaps(office)).toHaveText([
      "L005 Address (too long for the window of an envelope)",
      "L008 Holder → Notes (erased)",
      "L025 Holder → Email (empty)",
      "L050 Holder → Email (empty)",
    ]);
    await takePicture(office, "ticked");
    expect(await printToPdf(office, "ticked")).toBe(57);
    await office.getByLabel("Print these too").check();
    await expect(findDocuments(office)).toHaveCount(60);
    await expect(office.locator(".blank")).toHaveCount(3);
  },

  async "a ticked row that a search hides is named first, and the order is the table's"({office}) {
    const dialog = office.getByRole("dialog");
    const press = (within, name) => within.getByRole("button", {name, exact: true}).click();
    async function tick(query, keys) {
      await goTo(office, `records/licences?${query}`);
      for (const key of keys)
        await office.locator("tr.record", {hasText: key}).getByRole("checkbox").check();
    }
    await tick("sort=-id&group=trade", ["L058", "L057"]);
    await press(office.locator(".bulk"), "Documents");
    await expect(findDocuments(office).locator("h2")).toHaveText(["Licence L057", "Licence L058"]);

    await tick("sort=-id&group=trade", ["L058", "L057", "L060"]);
    await office.getByRole("searchbox").fill("L058");
    await expect(office.locator("tr.record")).toHaveCount(1);
    await press(office.locator(".bulk"), "Documents");
    await dialog.getByLabel("Include these rows").check();
    await press(dialog, "Continue with 3 rows");
    await expect(findDocuments(office).locator("h2")).toHaveText([/L060/, /L057/, /L058/]);

    await tick("sort=-id", ["L057", "L058", "L060"]);
    await office.getByRole("searchbox").fill("Taxi");
    await expect(office.locator("tr.record", {hasText: "L058"})).toHaveCount(0);
    for (const action of ["Export", "Print", "Delete", "Erase with all linked records"]) {
      await press(office.locator(".bulk"), "More actions");
      await press(office.locator(":popover-open"), action);
      await expect(dialog.getByRole("listitem")).toHaveText(["L058"]);
      await press(dialog, "Cancel");
    }
    await press(office.locator(".bulk"), "Correct");
    await dialog.getByLabel("Include this row").check();
    await press(dialog, "Continue with 3 rows");
    await expect(dialog).toContainText(/L060.*L058.*L057/);
    await press(dialog, "Cancel");
    await press(office.locator(".bulk"), "Documents");
    await expect(dialog).toContainText("The table does not show 1 ticked row");
    await takePicture(office, "hidden_row");
    await press(dialog, "Continue with 2 rows");
    await expect(findDocuments(office).locator("h2")).toHaveText(["Licence L060", "Licence L057"]);
  },

  async "a table breaks long words, but no date"({office, node}) {
    const wording = "wording={licences.holder:issued,trade,holder.name,holder.street,holder.city}";
    const list = ["id=list", "subject=holders", "name=Liste", "locale=de", wording];
    await node.cli("submit", "create_document_wording", ...list);
    const paper = await openDocument(office, "holders", "H005", "Liste");
    const date = paper.getByText("01.04.2012");
    await expect(date).toBeVisible();
    await takePicture(office, "table_with_date");
    expect(await date.evaluate((text) => text.getClientRects().length)).toBe(1);
    const [page, table] = [await paper.boundingBox(), await paper.locator("table").boundingBox()];
    expect(table.width / page.width).toBeLessThan(166 / 210);
  },

  async "a trainee gets only what she may read, and that is logged"({node, openAs}) {
    // She does not pass Home, which reads the names in the latest changes.
    const page = await openAs("Ines Duarte", "documents/licences/print/L002");
    for (const column of ["Holder → Street", "Issued", "Fees: Amount", "Total"])
      await expect(findGaps(page)).toContainText(`${column} (hidden from you)`);
    await expect(findDocuments(page)).toHaveCount(0);
    await page.getByLabel("Print these too").check();
    await expect(page.locator("address")).toHaveText(LONG_NAME);
    await expect(page.locator("td .blank")).toHaveCount(39);
    const reads = await node.cli("reads", "--person", "Ines Duarte", "--json");
    expect(new Set(reads.match(/"[FGHL]\d+"/g))).toEqual(new Set(['"H002"', '"F002"']));
    await page.getByRole("link", {name: "Wordings"}).click();
    await expect(page.locator("main")).toContainText("you need the role Document editor");
    await page.close();
  },

  async "two colleagues edit at once, and lose nothing"({office, openAs}) {
    await allowWriting(office, "licences", "Ivo Petrov");
    const page = await openAs("Ivo Petrov");
    for (const one of [office, page]) await editWording(one, "Invoice");
    await writePart(page, "Text", ["\nDanke"]);
    await writePart(office, "Text", ["\n"]);
    await paste(office, MARKUP, "<h2>Markup</h2>");
    await saveWording(office);
    await expect(page.locator("main")).toContainText("A colleague has changed this wording");
    await page.getByLabel("Name of the wording").fill("Rechnung");
    await page.getByLabel("Language of the document").selectOption("de");
    await page.setViewportSize({width: 390, height: 1900});
    await takePicture(page, "editor_phone");
    await saveWording(page, "Save as a copy");
    await page.close();
    const paper = await openDocument(office, "licences", "L002", "Rechnung");
    await expect(paper).toContainText(/01\.04\.2012.*39\.121,75Danke/);
    await office.getByLabel("Wording", {exact: true}).selectOption({label: "Invoice"});
    await expect(paper).toContainText(MARKUP);
  },

  async "an Arabic wording keeps its fields when it is cut, pasted and undone"({office}) {
    await writeWording(office, "licences", {
      name: "رخصة",
      locale: "ar",
      Address: [holder("Name"), "\n", holder("Street")],
      Text: [
        "السيد ",
        ...bold(holder("Name")),
        "\nصدرت الرخصة في ",
        {field: "Issued"},
        ".\n",
        FEES,
      ],
    });
    for (const [key, fields] of [
      ["a", 3],
      ["x", 0],
      ["z", 3],
      ["x", 0],
      ["v", 3],
    ]) {
      await findText(office).press(`Control+${key}`);
      await expect(findText(office).getByRole("img")).toHaveCount(fields);
    }
    await saveWording(office);
    const paper = await openDocument(office, "licences", "L003", "رخصة");
    await expect(paper.locator("[dir=rtl] b")).toHaveText(ARABIC_NAME);
    expect(await printToPdf(office, "arabic")).toBe(1);
  },

  async "a wording follows renamed columns, and names a removed one"({office}) {
    await changeColumn(office, "Holders", "Street", "Road");
    await changeColumn(office, "Fees", "Licence", "Permit");
    await changeColumn(office, "Licences", "Total", "Balance");
    const paper = await openDocument(office, "licences", "L007", "Invoice");
    await expect(paper).toContainText(/7 Quay Street.*F007.*Total: 107\.25/);
    await changeColumn(office, "Holders", "Email");
    await openDocument(office, "licences", "L007", "Invoice");
    await expect(findGaps(office)).toHaveText("L007 Holder → Email (the column was removed)");
  },

  async "the longest text is saved, and an invalid one is refused"({office}) {
    await writeWording(office, "holders", {name: "Terms", Text: []});
    await paste(office, "word ".repeat(2001));
    await expect(office.locator("aside")).toContainText("This wording is too long");
    await findText(office).fill("word ".repeat(1999));
    await saveWording(office);
    await office.locator(".wordings li", {hasText: "Terms"}).getByText("History").click();
    await office.getByRole("button", {name: /^Correct/}).click();
    await office.getByRole("dialog").getByLabel("Text").fill("{<script>}");
    await office.getByRole("dialog").locator("footer .main").click();
    await expect(office.getByRole("button", {name: /Restore revision 1/})).toBeVisible();
    await openDocument(office, "holders", "H001", "Terms");
    await expect(office.getByRole("alert")).toContainText("This wording is not valid");
  },
};

test("an office prints its invoices", async ({office, browser, usualRegister: node}) => {
  test.slow();
  async function openAs(name, address) {
    const page = await browser.newPage();
    await signIn(page, {...node, walletFile: `${node.folder}/${name}.jwe`}, address);
    return page;
  }
  for (const [title, step] of Object.entries(STEPS))
    await test.step(title, () => step({office, node, openAs}));
});

const SHOP = `contract shop version 1;
collection orders { key no: number; net: decimal(2); gross = net * 2; create by admin; }
collection lines { key no: number; order: ref orders; sent: bool; create by admin; }
`;

async function becomeOrganisation(page) {
  await goTo(page, "service-accounts");
  await page.getByRole("button", {name: "Prepare service accounts"}).click();
  await expect(page.getByRole("button", {name: "New service account"})).toBeVisible();
}

test.describe(() => {
  test.use({nodeScript: "faculty_office.py"});

  test("a faculty prints a QR code, also as an organisation", async ({
    office,
    usualRegister: node,
  }) => {
    const click = (name) => office.getByRole("button", {name, exact: true}).click();
    await TERM["the registrar imports students and courses"]({registrar: office});
    await TERM["the admin names the website of transcripts"]({admin: office, node});
    await node.cli("submit", "enrol_student", "course=C1", "student=S1");
    const result = ["update_result", "course=C1", "student=S1", "attempt=1", "reason=Exam"];
    for (const value of ["grade=1.7", "state=final"]) await node.cli("submit", ...result, value);
    await setUpDocuments(office, "students");
    const grades = {table: "Results (Student)", columns: ["Course → Name", "Grade", "State"]};
    const Text = [{field: "Name"}, "\n", grades, "\n", {field: "QR code of the certificate"}];
    await writeWording(office, "students", {name: "Noten", locale: "de", Text});
    await saveWording(office);
    const paper = await openDocument(office, "students", "S1", "Noten");
    await expect(findGaps(office)).toContainText("S1 QR code of the certificate");
    await goTo(office, "certified/students/new/S1");
    await click("Issue");
    await click("Copy");
    await openDocument(office, "students", "S1", "Noten");
    await expect(paper).toContainText(/Zoë Ünal.*Note.*Algebra1,7/);
    const indent = await paper
      .locator("td.number + td")
      .evaluate((cell) => parseFloat(getComputedStyle(cell).paddingLeft));
    expect(indent).toBeGreaterThan(20);
    await expect(paper.locator("svg.qr")).toBeVisible();
    expect(await printToPdf(office, "faculty")).toBe(1);

    await becomeOrganisation(office);
    await goTo(office, "documents/students");
    await office.getByRole("link", {name: "Copy for my organisation"}).click();
    await saveWording(office);
    await expect(office.locator(".wordings").getByRole("link")).toHaveText(["Edit", "History"]);
  });

  test("an organisation prints numbered records, but no outdated formula", async ({
    office,
    usualRegister: node,
  }) => {
    async function register(source) {
      writeFileSync(`${node.folder}/shop.jot`, source);
      await node.cli("contract", "register", `${node.folder}/shop.jot`);
    }
    await register(SHOP);
    await node.cli("submit", "create_order", "net=1.25");
    await node.cli("submit", "create_line", "order=1", "sent=true");
    await becomeOrganisation(office);
    await setUpDocuments(office, "orders");
    await allowWriting(office, "orders", "Anna Lindqvist");
    const Text = [{field: "Gross"}, "\n", {table: "Lines (Order)", columns: ["Sent"]}];
    await writeWording(office, "orders", {name: "Facture", locale: "fr", Text});
    await saveWording(office);
    await expect(await openDocument(office, "orders", "1", "Facture")).toHaveText("2,50SentOui");
    await register(SHOP.replace("version 1", "version 2").replace("* 2", "* 3"));
    await expect(findGaps(office)).toHaveText("1 Gross (waits for a recalculation)");
  });
});
