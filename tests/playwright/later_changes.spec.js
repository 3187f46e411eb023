// SPDX-License-Identifier: Apache-2.0
// An office changes what it has decided on its first day, and finishes an erasure.
import {execFileSync} from "node:child_process";
import {writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {
  addCertificate,
  copyCertificateLink,
  issueTicked,
  openCertificateDialog,
  serveFolder,
  setCertificateSite,
} from "./certificates.js";
import {applyChange, chooseType, finishConversion} from "./columns.js";
import {test} from "./fixtures.js";
import {expectCell, follow, openTable, showTable} from "./grid.js";

test.use({nodeScript: "licensing_office.py"});

const RIGHTS = "create, update, delete, erase by admin;";
const SOURCE = `contract licensing version 1;
collection holders title "{id} {name}", keep history {
    key id: string(1..9);
    name: private string(1..100);
    born?: private date;
    photo?: private file;
    ${RIGHTS}
}
collection licences keep history {
    key id: string(1..9);
    holder: ref holders label "Holder no";
    trade: string("Taxi", "Stall");
    issued?: private date;
    derived ends = issued + 365 days;
    ${RIGHTS}
}
collection invoices keep history {
    key no: number;
    licence: ref licences;
    invoice_no?: private string(1..20);
    paid_on?: private date;
    ${RIGHTS}
}
collection complaints keep history {
    key id: string(1..9);
    licence: ref licences;
    complainant: private string(1..100);
    matter: private string(1..100);
    ${RIGHTS}
}
view "Ended" attention = licences where ends < today;
`;
const ROWS = {
  holders: "id,name,born\nH1,Ada Quill,1980-04-18\nH2,Tom Berg,\nH3,Mei Lind,",
  licences: `id,holder,trade,issued
L1,H1,Taxi,2090-04-18\nL2,H1,Taxi,2001-01-05\nL3,H2,Stall,2002-01-05\nL4,H3,Stall,2003-01-05`,
  invoices: "licence,invoice_no\nL1,INV-1158\nL2,INV-1159\nL3,INV-1159\nL4,Cash 7",
  complaints: "id,licence,complainant,matter\nC1,L1,Quentin,Late\nC2,L1,Zora,Anonymous tip",
};
const BANK_FILE = `Payer,Invoice no,Paid on
Ada,INV-1160,2025-03-17
Eve,INV-9999,2025-03-18
Ada,INV-1160,2025-03-19
`;

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

async function createRegister(page, node) {
  writeFileSync(`${node.folder}/licensing.jot`, SOURCE);
  await node.cli("contract", "register", "licensing.jot");
  const {wallet} = await node.get("/v1/status");
  const give = Object.keys(ROWS).map((table) => `reads_${table}`);
  await node.cli(
    "submit",
    JSON.stringify({action: "set_roles", wallet, give: give.toSorted(), take: []}),
  );
  for (const [table, rows] of Object.entries(ROWS)) {
    writeFileSync(`${node.folder}/rows.csv`, rows);
    await node.cli("import", "rows.csv", "--action", table, "--yes");
  }
  await openTable(page, "Holders");
}

const READ_ZIP =
  "import json, sys, zipfile; z = zipfile.ZipFile(sys.argv[1]); " +
  "print(json.dumps([z.read(name).decode() for name in z.namelist()]))";
const readZip = (path) => JSON.parse(execFileSync("/usr/bin/python3", ["-c", READ_ZIP, path]));

const tick = (page, key) => page.locator("tr.record", {hasText: key}).getByRole("checkbox").check();

test("columns change, a certificate ends with its licence, and an erasure is finished", async ({
  office,
  browser,
  usualRegister: node,
}) => {
  const [main, dialog] = [office.locator("main"), office.getByRole("dialog")];
  await createRegister(office, node);

  await test.step("a private date and a private file become public after a warning", async () => {
    await chooseType(office, "Born", "Date, but not private");
    await expect(dialog).toContainText(/never be private again.*nobody can erase.*18 Apr 1980/);
    await checkAccessibility(office, "becomes_public");
    await finishConversion(office);
    writeFileSync(`${node.folder}/mei.txt`, "A likeness");
    await node.cli("submit", "--final", "update_holder", "id=H3", "photo=@mei.txt");
    await chooseType(office, "Photo", "File, but not private");
    await expect(dialog).toContainText("For example: mei.txt");
    await finishConversion(office);
    expect(await node.get("/v1/state/holders/H1")).toMatchObject({born_2: "1980-04-18"});
    const holder = await node.get("/v1/state/holders/H3");
    expect(holder).toMatchObject({photo_2: {name: "mei.txt", size: 10}});
    expect(JSON.stringify(holder.photo ?? {})).not.toContain("...");
  });

  await test.step("a column becomes a number once its duplicate is corrected", async () => {
    await openTable(office, "Invoices");
    await chooseType(office, "Invoice no", "Number of the office");
    await expect(dialog.getByLabel("Pattern")).toHaveValue("INV-{0}");
    await expect(dialog.getByText("Another record has the same value.")).toHaveCount(2);
    await checkAccessibility(office, "number_duplicates");
    await dialog.getByLabel("New value: INV-1159 (3)").fill("INV-1160");
    await expect(dialog).toContainText(/The next number is INV-1161.*stay as they are: 1/);
    await finishConversion(office);
    await click(main, "Add invoice");
    await expect(dialog.getByRole("textbox", {name: "Paid on"})).toBeVisible();
    await expect(dialog.getByLabel("Invoice no")).toHaveCount(0);
    await dialog.getByRole("combobox", {name: "Licence"}).fill("L1");
    await click(dialog, "Save");
    await expect
      .poll(async () => (await node.get("/v1/state/invoices/5")).invoice_no_2)
      .toBe("INV-1161");
  });

  await test.step("a bank file marks the fees as paid", async () => {
    writeFileSync(`${node.folder}/bank.csv`, BANK_FILE);
    await openTable(office, "Invoices");
    await follow(office, "Import");
    await office.locator("input[type=file]").setInputFiles(`${node.folder}/bank.csv`);
    const changes = office.getByLabel("Changes of the records that have the same Invoice no");
    await expect(changes).toBeChecked();
    await checkAccessibility(office, "import_purpose");
    await office.getByLabel("New records").check();
    await expect(office.getByText("No column is assigned to Licence yet.")).toBeVisible();
    await changes.check();
    await click(office, "Check the rows");
    await click(office, "2 to look at");
    await expect(office.getByText("No record has this Invoice no.")).toBeVisible();
    await expect(main.locator("tbody tr")).toContainText([
      "No record has this Invoice no.",
      "The record 3 is also in row 2.",
    ]);
    await click(office, "Save 1 row and overwrite 1 record");
    await expect(office.getByText("1 row is saved.")).toBeVisible();
    await openTable(office, "Invoices");
    await expectCell(office, "INV-1160", "Paid on", "17 Mar 2025");
  });

  await test.step("a table gets another label", async () => {
    await office.goto(`${node.url}/#design/licensing`);
    await showTable(office, "Invoices");
    await click(office, "Rename the table: Invoices");
    await dialog.getByLabel("Name of the table").fill("Fees");
    await dialog.getByLabel("Name of one record").fill("Fee");
    await expect(dialog).toContainText("is called “Fee”");
    await checkAccessibility(office, "rename_table");
    await applyChange(office, "Invoices is renamed to Fees.", /is called “Fee”/);
    await openTable(office, "Fees");
    await expect(main.getByRole("button", {name: "Add fee"})).toBeVisible();
  });

  await test.step("the dialog asks for the end, and the issuer states it", async () => {
    await openCertificateDialog(office, "Licences");
    await dialog.getByRole("checkbox", {name: "Trade", exact: true}).check();
    await expect(dialog.getByRole("button", {name: "Apply the change"})).toBeDisabled();
    await dialog.getByLabel("Last day").selectOption("Ends (private)");
    await expect(dialog).toContainText("ends on the day in Ends");
    await expect(dialog).toContainText("The last day of each certificate is not private.");
    await checkAccessibility(office, "certificate_end");
    await click(dialog, "Cancel");
    await addCertificate(
      office,
      "Licences",
      "Licence",
      ["Holder no → Name (private)"],
      "Ends (private)",
    );
    await setCertificateSite(office, "licences", await serveFolder(`${node.folder}/site`));
    await openTable(office, "Licences");
    for (const key of ["L1", "L2"]) await tick(office, key);
    await issueTicked(
      office,
      1,
      "The last day, 18 Apr 2091, will not be private.",
      "L2: Its last day has passed.",
    );
  });

  await test.step("the paper and the check page show that day, until it changes", async () => {
    const lines = ["Name", "Ada Quill", "Valid until", "18 Apr 2091"];
    await node.cli("site", "site");
    const link = await copyCertificateLink(office, "licences", "L1");
    await expect(office.locator(".paper :is(dt, dd)")).toHaveText(lines);
    const outsider = await browser.newPage();
    await outsider.goto(link);
    await expect(outsider.locator(".verdict h1")).toHaveText("Genuine");
    await expect(outsider.locator(".holder :is(dt, dd)")).toHaveText(lines);
    await outsider.close();
    await node.cli("submit", "update_licence", "id=L1", "issued=2091-04-18");
    await expect(main).toContainText("This certificate is out of date.");
    await expect(main).toContainText("The last day, 17 Apr 2092, will not be private.");
    await checkAccessibility(office, "certificate_outdated");
  });

  await test.step("the export leaves out a record and a column, and says so", async () => {
    await node.cli(
      "submit",
      "update_complaint",
      "id=C1",
      "complainant=Quirin",
      "reason=Not Quentin",
    );
    await office.goto(`${node.url}/#data/holders/H1`);
    await expect(main).toContainText("Quirin");
    await click(main, "Leave out…");
    await dialog.getByLabel("Complainant").check();
    await dialog.getByRole("checkbox", {name: "C2", exact: true}).check();
    await checkAccessibility(office, "withholding");
    await click(dialog, "Leave out the ticked");
    await expect(main).toContainText("Some data is withheld.");
    await expect(main).not.toContainText(/Quirin|Anonymous/);
    await checkAccessibility(office, "withheld");
    const [file] = await Promise.all([office.waitForEvent("download"), click(main, "Export")]);
    const texts = readZip(await file.path());
    expect(texts).toHaveLength(2);
    for (const text of texts) {
      expect(text).toMatch(
        /Complaints that are withheld: 1[^]*Withheld in Complaints: Complainant/,
      );
      expect(text).toContain("Late");
      expect(text).not.toMatch(/Quentin|Quirin|Zora|Anonymous/);
    }
  });

  await test.step("an erasure offers the holders to which only erased licences refer", async () => {
    const offered = dialog.getByRole("group", {name: "Only erased records will refer to these"});
    await office.goto(`${node.url}/#views/licences/Ended`);
    for (const key of ["L2", "L3"]) await tick(office, key);
    await click(office, "More actions");
    await click(office, "Erase with all linked records");
    await expect(offered.locator("label")).toHaveText([/Tom Berg/]); // Ada has another licence.
    await dialog.getByLabel(/^Erase.*licence.*L3/).uncheck();
    await expect(offered).toBeHidden();
    await dialog.getByLabel(/^Erase.*licence.*L3/).check();
    await offered.getByLabel("Tom Berg").check();
    await checkAccessibility(office, "orphans");
    await click(dialog, "Erase the data");
    await expect(main).toContainText("Erased records that are not counted here: 2.");
    await expect(office.locator("nav.side .count").first()).toHaveText("1");
    await checkAccessibility(office, "erased_apart");
    const {records} = await node.get("/v1/unerased/holders");
    expect(records.map(({key}) => key)).toEqual(["H1", "H3"]);
  });

  await test.step("so does that of one record, also if another was erased earlier", async () => {
    const record = {id: "L5", holder: "H3", trade: "Taxi", issued: "2004-01-05"};
    await node.cli(
      "submit",
      "create_licence",
      ...Object.entries(record).map((one) => one.join("=")),
    );
    await node.cli("submit", "--final", "erase_licence", "id=L5", 'erased=["issued"]');
    await office.goto(`${node.url}/#records/licences/L4`);
    await click(office.locator(".head"), "More");
    await office.getByRole("button", {name: /^Erase private values/}).click();
    await expect(dialog).toContainText("Holders H3. Their private values stay.");
    await checkAccessibility(office, "orphan_note");
    await click(dialog, "Erase with all linked records");
    await expect(dialog.getByLabel("Mei Lind")).not.toBeChecked();
    await click(dialog, "Cancel");
  });

  await test.step("a chart by the erased day has no stripes", async () => {
    await office.goto(`${node.url}/#records/licences?group=year:ends&chart=bar:`);
    await expect(main.locator(".chart")).toContainText("which count under “Without Ends”: 3.");
    await expect(main.locator(".ct-bar").first()).toBeAttached();
    await expect(main.locator(".ct-bar.incomplete")).toHaveCount(0);
  });

  await test.step("only the second admin brings a warning", async () => {
    const warning = dialog.getByText("Neither admin can then change the register alone.");
    const admin = dialog.locator("[name=role][value=admin]");
    const open = (name) => main.getByRole("button", {name}).click();
    await office.goto(`${node.url}/#members`);
    await open("Ivo");
    await expect(admin).not.toBeChecked();
    await expect(warning).toBeHidden();
    await admin.check();
    await warning.scrollIntoViewIfNeeded();
    await checkAccessibility(office, "second_admin");
    await click(dialog, "Save");
    await open("Ines");
    await admin.check();
    await expect(dialog).toContainText("1 other admin must approve.");
    await expect(warning).toBeHidden();
  });
});
