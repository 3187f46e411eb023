// SPDX-License-Identifier: Apache-2.0
// An office gives a table from its workbook a certificate, and issues it, without a line of source.
import {expect} from "@playwright/test";
import {
  NO_END,
  addCertificate,
  issueTicked,
  openCertificateDialog,
  setCertificateSite,
} from "./certificates.js";
import {applyChange, chooseInHeading} from "./columns.js";
import {test} from "./fixtures.js";
import {expectCell, openTable, takePicture, typeInto} from "./grid.js";

test.use({nodeScript: "licensing_office.py"});

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

async function renameInHolders(page, from, to, ...further) {
  await openTable(page, "Holders");
  await chooseInHeading(page, from, "Rename");
  await page.getByLabel("Name of the column").fill(to);
  await applyChange(page, `${from} in Holders is renamed to ${to}.`, ...further);
}

async function tickAllLicences(page) {
  await openTable(page, "Licences");
  await page.getByRole("checkbox", {name: "Select all that match"}).click();
  await expect(page.locator(".bulk")).toContainText("200");
}

async function printRecord(page, address) {
  await page.goto(address);
  await click(page, "Show the formulas");
  await expect(page.locator(".formula")).toBeVisible();
  await expect(page.getByRole("button", {name: "Add invoice"})).toBeVisible();
  await page.emulateMedia({media: "print"});
  await expect(
    page.locator("button, .button, summary, .formula").filter({visible: true}),
  ).toHaveCount(0);
  await expect(page.locator(".members").getByText("Market stall")).toBeVisible();
  if (process.env.PAGE_SCREENSHOTS)
    await page.pdf({path: `${process.env.PAGE_SCREENSHOTS}/record.pdf`});
  await page.emulateMedia({media: null});
}

test("a table gets a certificate, which follows later changes", async ({
  office,
  usualRegister: node,
}) => {
  const dialog = office.getByRole("dialog");
  await office.locator("nav.side").getByRole("link", {name: "New register"}).click();
  await office.locator("input[type=file]").setInputFiles(`${node.folder}/Licensing.xlsx`);
  await office.getByLabel("will never be private").check();
  await click(office, "Create and import");
  await expect(office.getByText("The register is ready.")).toBeVisible();
  await renameInHolders(office, "Name", "Trader");

  await test.step("a printed record has no buttons and no formulas", () =>
    printRecord(office, `${node.url}/#records/licences/L001`));

  await test.step("the dialog says what a certificate needs", async () => {
    await openCertificateDialog(office, "Licences");
    await expect(dialog.getByLabel("Title", {exact: true})).toHaveValue("Licence certificate");
    await expect(dialog).toContainText("any record can get a valid certificate");
    await expect(dialog).toContainText("A condition cannot use a private column");
    await expect(dialog).toContainText("Its QR code opens a website.");
    await dialog
      .getByRole("group", {name: "Who issues"})
      .getByRole("checkbox", {checked: true})
      .click();
    await expect(dialog).toContainText("Nobody has a role that issues.");
    await click(dialog, "Cancel");
  });

  await test.step("all licences get a certificate at once", async () => {
    await addCertificate(
      office,
      "Licences",
      "Trade licence",
      ["Holder → Trader (private)", "Trade (private)", "Status (private)"],
      NO_END,
    );
    await setCertificateSite(office, "licences");
    await tickAllLicences(office);
    await issueTicked(office, 200, "Status: Granted 160, Refused 20, Applied 20");
  });

  await test.step("a new value outdates certificates, and a new name does not", async () => {
    await renameInHolders(office, "Trader", "Full name", /shows Holder → Full name,/, /Certify/);
    await typeInto(office, "H001", "Full name", "Ada Quill");
    await expectCell(office, "H001", "Full name", "Ada Quill");
    await chooseInHeading(office, "Full name", "Remove");
    await expect(dialog).toContainText("A certificate uses this column.");
    await click(dialog, "Cancel");
    await tickAllLicences(office);
    await issueTicked(office, 2);
    const withdrawn = await node.get("/v1/records/licences_certificates?where.state=withdrawn");
    expect(withdrawn.records.map(({value}) => value.record).toSorted()).toEqual(["L001", "L101"]);
    await office.goto(`${node.url}/#certified/licences/new/L001`);
    await office.getByRole("link", {name: "Show", exact: true}).click();
    await expect(office.getByRole("img", {name: "QR code"})).toBeVisible();
    await expect(office.locator(".paper")).toContainText("Ada Quill");
  });

  await test.step("Home asks for a run of the command, and the site accepts them", async () => {
    await office.goto(`${node.url}/#home`);
    await expect(office.locator(".todo").first()).toContainText("jotchain site");
    await node.cli("site", "certificates");
    await expect(office.getByText("The website for certificates lacks a change")).toBeHidden();
    const {value} = (await node.get("/v1/records/licences_sites")).records[0];
    expect(value.published.left_out).toEqual([]);
    await openCertificateDialog(office, "Licences", "Change the");
    await expect(dialog).toContainText("cannot be removed");
    await dialog.getByLabel("Title", {exact: true}).fill("Permit");
    await office.setViewportSize({width: 390, height: 1800});
    await takePicture(office, "certificate_phone");
    await applyChange(office, /is called .Permit/);
  });
});
