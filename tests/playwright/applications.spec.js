// SPDX-License-Identifier: Apache-2.0
// An application comes in, and a document goes out.  Nobody writes a line of source.
import {expect} from "@playwright/test";
import {NO_END, addCertificate, issueTicked, setCertificateSite} from "./certificates.js";
import {chooseInHeading} from "./columns.js";
import {
  goTo,
  openDocument,
  printToPdf,
  saveWording,
  setUpDocuments,
  writeWording,
} from "./document_steps.js";
import {test} from "./fixtures.js";
import {addLinked, expectCell, openTable, takePicture, typeInto} from "./grid.js";
import {acceptEntry, fillFields} from "./inbox_steps.js";
import {
  declareForm,
  openAsStranger,
  readEntryNumber,
  sendForm,
  switchFormOn,
} from "./outside_forms.js";

const NAME = "Leyla Quist";
const QR_CODE = {field: "QR code of the certificate"};

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

/** Publishes the records that have this value in this column.  Returns the address of the list. */
async function publish(admin, table, {column, value, columns}) {
  const dialog = admin.getByRole("dialog");
  await openTable(admin, table);
  await click(admin.locator("main"), "More");
  await click(admin.locator(":popover-open"), "Publish");
  await click(dialog, "Add a condition");
  await fillFields(dialog, {Column: column, Value: value});
  for (const name of columns) await dialog.getByLabel(name, {exact: true}).check();
  await expect(dialog).toContainText("This publishes the private columns");
  await expect(dialog.getByText("can be published").filter({visible: true})).toHaveCount(1);
  await takePicture(admin, `publish_${table}`);
  await click(dialog, "Apply the change");
  await click(admin, "Switch on");
  return admin.getByRole("link", {name: "Open the page"}).getAttribute("href");
}

async function showOnly(clerk, table, key) {
  await openTable(clerk, table);
  await clerk.locator("main").getByRole("searchbox").fill(key);
  await expect(clerk.locator("tr.record")).toHaveText([new RegExp(key)]);
}

async function issueAndPrint(clerk, table, key, Text) {
  const collection = table.toLowerCase();
  await setCertificateSite(clerk, collection);
  await setUpDocuments(clerk, collection);
  await writeWording(clerk, collection, {name: "Decision", Text: [...Text, "\n", QR_CODE]});
  await saveWording(clerk);
  await openDocument(clerk, collection, key, "Decision");
  await expect(clerk.locator(".incomplete")).toContainText("It has no certificate.");

  await showOnly(clerk, table, key);
  await clerk.getByRole("checkbox", {name: "Select all that match"}).click();
  await issueTicked(clerk, 1);
  const paper = await openDocument(clerk, collection, key, "Decision");
  await expect(paper).toContainText(NAME);
  await expect(paper.locator("svg.qr")).toBeVisible();
  expect(await printToPdf(clerk, `decision_${collection}`)).toBe(1);
}

async function expectWarningsOfChanges(admin) {
  const dialog = admin.getByRole("dialog");
  await openTable(admin, "Holders");
  await click(admin.locator("main"), "More");
  await click(admin.locator(":popover-open"), "Publish");
  await click(dialog, "Add a condition");
  await fillFields(dialog, {Column: "Email"});
  await expect(dialog).toContainText(/Email is a private text.*“Change the type”/);
  await takePicture(admin, "private_condition");
  await click(dialog, "Cancel");

  await chooseInHeading(admin, "District", "Change the type");
  await dialog.getByLabel("New type").selectOption("Whole number");
  await expect(dialog).toContainText('switches the form "Apply" off');
  for (const district of ["North", "Harbour", "Centre"])
    await dialog.getByLabel(`New value: ${district}`).fill("01067");
  await expect(dialog).toContainText("101 records have a warning.");
  await dialog.getByLabel("I have read this").check();
  await takePicture(admin, "conversion_warnings");
  await click(dialog, "Change the type");
  await admin.keyboard.press("Escape");
  await expect(dialog).toContainText("The type is changed.");
  await expect(dialog).not.toContainText("not saved");
  await admin.keyboard.press("Escape");
  await expect(dialog).toBeHidden();
}

async function expectWarningsOfEndedOffers(admin) {
  const dialog = admin.getByRole("dialog");
  await openTable(admin, "Licences");
  await chooseInHeading(admin, "Status", "Change the type");
  await admin.getByLabel("New type").selectOption("Choice, but not private");
  await expect(dialog).toContainText("switches the published view");
  await click(admin.locator("dialog footer"), "Close");

  await click(admin.locator("main"), "More");
  await admin.locator(":popover-open").getByRole("link", {name: "Change the register"}).click();
  await click(admin, "Retire the register");
  await expect(dialog).toContainText(/These published views and forms end: .*Apply/);
  await click(dialog, "Cancel");
}

test.describe(() => {
  test.use({nodeScript: "licensing_office.py"});

  test("a trader gets a licence", async ({office, browser, usualRegister: node}) => {
    test.slow();
    await office.locator("nav.side").getByRole("link", {name: "New register"}).click();
    await office.locator("input[type=file]").setInputFiles(`${node.folder}/Licensing.xlsx`);
    await office.getByLabel("will never be private").check();
    await click(office, "Create and import");
    await expect(office.getByText("The register is ready.")).toBeVisible();

    // Each of these is a new version, which leaves the earlier ones switched on.
    const holder = ["Holder → Name (private)"];
    const list = await publish(office, "Licences", {
      column: "Status",
      value: "Granted",
      columns: holder,
    });
    await declareForm(office, "Holders", {
      title: "Apply",
      columns: ["Name (private)", "District (private)"],
    });
    const form = await switchFormOn(office);
    await expectWarningsOfEndedOffers(office);
    await addCertificate(
      office,
      "Licences",
      "Trade licence",
      [...holder, "Status (private)"],
      NO_END,
    );

    const stranger = await openAsStranger(browser, form);
    await sendForm(stranger, {Name: NAME, District: "Harbour"});
    await acceptEntry(office, await readEntryNumber(stranger));
    await goTo(office, "records/holders/H101");
    await addLinked(office, "Add licence");
    const dialog = office.getByRole("dialog");
    await fillFields(dialog, {Trade: "Taxi", Status: "Applied"});
    await dialog.locator("footer .main").click();
    await showOnly(office, "Licences", "L201");
    await stranger.goto(`${list}?q=quist`);
    await expect(stranger.locator("main")).toContainText("No entries were found.");
    await typeInto(office, "L201", "Status", "Granted");
    await expectCell(office, "L201", "Status", "Granted");

    // prettier-ignore
    await issueAndPrint(office, "Licences", "L201", [
      {press: "Heading"}, "Licence ", {field: "Licence no."}, "\n", {field: "Holder → Name"},
      " may carry on this trade: ", {field: "Trade"},
    ]);
    await stranger.reload();
    await expect(stranger.locator("tbody td")).toHaveText(["L201", "H101", NAME]);
    await takePicture(stranger, "public_licences");
    await expectWarningsOfChanges(office);
  });
});

test.describe(() => {
  test.use({nodeScript: "faculty_office.py"});

  test("a student is admitted", async ({office, browser}) => {
    const columns = ["Name (private)"];
    await declareForm(office, "Students", {title: "Apply", columns: [...columns, "Department"]});
    const form = await switchFormOn(office);
    const list = await publish(office, "Students", {
      column: "Department",
      value: "Physics",
      columns,
    });

    const stranger = await openAsStranger(browser, form);
    await sendForm(stranger, {Name: NAME, Department: "physic"});
    await acceptEntry(office, await readEntryNumber(stranger), {ID: "S9", Department: "Physics"});
    await issueAndPrint(office, "Students", "S9", [{field: "Name"}, " is admitted."]);
    await stranger.goto(list);
    await expect(stranger.locator("tbody")).toContainText(NAME);
  });
});
