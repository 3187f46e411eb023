// SPDX-License-Identifier: Apache-2.0
// A whole organisation keeps one register, and an older network switches before it designs one.
import {readFileSync, writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {
  addCertificate,
  copyCertificateLink,
  issueTicked,
  serveFolder,
  setCertificateSite,
} from "./certificates.js";
import {applyChange} from "./columns.js";
import {signIn, test} from "./fixtures.js";
import {follow, openTable, showTable, takePicture} from "./grid.js";
import {chooseWorkbook} from "./workbooks.js";

const PLACES = ["Harbour", "Market", "School", "Garden", "Library", "Museum", "Bridge", "Depot"];
const THINGS = ["permits", "leases", "repairs", "grants", "audits"];
const NOTES = "Agent Street Town Phone Purpose Remark Origin Finding Measure Result Source Extent";
const TABLES = PLACES.flatMap((place) => THINGS.map((thing) => `${place} ${thing}`));

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();
const range = (count) => Array.from({length: count}, (_, at) => at);
const writeKey = (sheet, row) => `K${sheet + 10}-${row + 1}`;

/** Each sheet refers to the one before it.  Forty sheets have 500 private columns. */
function makeSheet(sheet) {
  const notes = [...NOTES.split(" "), ...(sheet % 2 === 0 ? ["Reply"] : [])];
  const link = (cell) => (sheet > 0 ? [cell] : []);
  return [
    ["ID", ...link("Follows"), ...notes],
    ...range(3).map((row) =>
      [writeKey(sheet, row)].concat(
        link(writeKey(sheet - 1, row % 2)),
        notes.map((note) => `${note} of ${["Ada", "Tom", "Mei"][row]}`),
      ),
    ),
  ];
}

const WORKBOOK = Object.fromEntries(TABLES.map((name, sheet) => [name, makeSheet(sheet)]));

async function addTable(page, name) {
  await click(page, "Add a table");
  await page.getByLabel("Name of the table").fill(name);
}

test.describe(() => {
  test.use({nodeScript: "licensing_office.py"});

  test("forty linked sheets become one register", async ({
    office,
    browser,
    usualRegister: node,
  }) => {
    const [main, dialog] = [office.locator("main"), office.getByRole("dialog")];
    test.slow();
    const outsider = await browser.newPage();

    await test.step("the workbook is registered and imported", async () => {
      await follow(office, "New register");
      await chooseWorkbook(office, `${node.folder}/Town.xlsx`, WORKBOOK);
      await office.getByLabel("will never be private").check();
      await click(main, "Create and import");
      await expect(main.getByText("3 rows are saved.").nth(19)).toBeVisible();
      await expect(main.getByText("The register is ready.")).toBeVisible();
      await expect(main.getByText("3 rows are saved.")).toHaveCount(40);
      const {source} = await node.get("/v1/contracts/town");
      expect(source.match(/: private /g)).toHaveLength(500);
      expect(source.match(/: ref /g)).toHaveLength(39);
    });

    await test.step("a new column takes only e-mail addresses", async () => {
      await openTable(office, "Depot audits");
      await click(office, "Add a column");
      await dialog.getByLabel("Name of the column").fill("Mail");
      await dialog.getByLabel("Type").selectOption("E-mail address");
      await applyChange(office, /Mail/, /E-mail address/);
      await click(main, "Add depot audit");
      await dialog.getByLabel("Mail").fill("ada");
      await click(dialog, "Save");
      await expect(dialog.getByLabel("Mail")).toHaveAttribute("aria-invalid", "true");
      await dialog.getByLabel("Mail").fill("ada@example.org");
      await click(dialog, "Save");
      await expect(office.getByRole("grid")).toContainText("K49-4");
    });

    await test.step("a table is added, and another one joins a group", async () => {
      await office.goto(`${node.url}/#design/town`);
      await showTable(office, "Depot audits");
      await main.getByLabel("Group in the menu").fill("Works");
      await addTable(office, "Keys");
      await expect(main.locator(".sentences").first()).toContainText(
        /(?=.*Keys)(?=.*Depot audits moves to the group “Works”)/,
      );
      await takePicture(office, "large_change");
      await click(main, "Apply the change");
      await expect(main).toContainText("The register is changed.");
      const group = office.locator("nav.side details", {hasText: "Works"});
      await expect(group.locator("a")).toHaveText(["Depot audits"]);
      await expect(group.locator("a")).toBeHidden();
      await openTable(office, "Depot audits");
      await takePicture(office, "large_menu");
      await follow(office, "Rights");
      await expect(main.locator("optgroup[label=Works] option")).toHaveText(["Depot audits"]);
      await showTable(office, "Depot audits");
      await expect(main.locator("thead th")).toHaveText(["Role", "Depot audits"]);
      await takePicture(office, "large_rights");
      await follow(office, "Import");
      await expect(main.locator("optgroup[label=Works] option")).toHaveText(["Depot audits"]);
    });

    await test.step("an outsider checks a certificate", async () => {
      await addCertificate(office, "Depot audits", "Audit pass", ["Agent (private)"]);
      await setCertificateSite(office, "depot_audits", await serveFolder(`${node.folder}/site`));
      await openTable(office, "Depot audits");
      await main.locator("tr.record", {hasText: "K49-1"}).getByRole("checkbox").check();
      await issueTicked(office, 1);
      await node.cli("site", "site");
      await outsider.goto(await copyCertificateLink(office, "depot_audits", "K49-1"));
      await expect(outsider.locator(".verdict h1")).toHaveText("Genuine");
      await expect(outsider.locator("body")).toContainText("Agent of Ada");
    });

    await test.step("an outsider checks a statement", async () => {
      await openTable(office, "Depot audits");
      await click(office.locator(".head"), "More");
      await click(office, "Audit statement");
      await dialog.getByLabel("Depot grants").check();
      const [file] = await Promise.all([
        office.waitForEvent("download"),
        click(office, "Make audit statement"),
      ]);
      await office.keyboard.press("Escape");
      await outsider.goto(new URL("../../web/verify.html", import.meta.url).href);
      await outsider.locator("#known").fill((await node.get("/v1/network")).id);
      await outsider.locator("#file").setInputFiles(await file.path());
      await expect(outsider.locator("#result")).toContainText(/^Verified/);
      await expect(outsider.locator("#result")).toContainText("K49-4");
    });

    await test.step("a review names only the table that changes", async () => {
      await node.cli("roles", "Ivo Petrov", "--give", "admin");
      await office.goto(`${node.url}/#design/town`);
      await showTable(office, "Depot grants");
      await main.getByLabel("Group in the menu").fill("Works");
      await expect(main).toContainText("Depot grants moves");
      await click(main, "Propose the change");
      await main.getByRole("link", {name: "Show the proposal"}).click();
      await expect(main.locator(".differences td")).toHaveText(["Depot grants"]);
      await takePicture(office, "large_review");
      await main.getByText("Source code, as the proposer states it").click();
      await expect(main.locator("details[open] pre")).toContainText("collection harbour_permits");
    });
  });
});

test.describe(() => {
  test.use({nodeScript: "older_network.py"});

  test("the designer leads to the switch", async ({office, browser, usualRegister: node}) => {
    const [main, dialog] = [office.locator("main"), office.getByRole("dialog")];

    const refusal = "This network must first switch to protocol version 4.";

    await test.step("it makes no new register", async () => {
      await follow(office, "New register");
      await expect(main).toContainText(refusal);
      await expect(main.getByRole("button", {name: "Prepare the switch"})).toBeVisible();
      await takePicture(office, "switch_workbook");
    });

    await test.step("it changes no register, but offers the source", async () => {
      const table = "collection doors { key id: string(1..9); create, update, delete by clerk; }";
      writeFileSync(`${node.folder}/town.jot`, `contract town version 1;\n${table}\n`);
      await node.cli("contract", "register", "town.jot");
      await office.goto(`${node.url}/#design/town/add`);
      await expect(main).toContainText(refusal);
      await office.goto(`${node.url}/#design/town`);
      const [file] = await Promise.all([
        office.waitForEvent("download"),
        click(main, "Download the source"),
      ]);
      expect(readFileSync(await file.path(), "utf8")).toContain(table);
      await expect(main).toContainText(refusal);
      await expect(main.getByRole("button", {name: "Apply the change"})).toHaveCount(0);
    });

    await test.step("two admins decide the switch", async () => {
      await node.cli("roles", "Ivo Petrov", "--give", "admin,miner");
      await click(main, "Prepare the switch");
      await expect(dialog).toContainText(
        /permanent.*Upgrade all nodes first.*these run: Ivo Petrov/,
      );
      await takePicture(office, "switch_dialog");
      await dialog.getByRole("button", {name: /^Propose/}).click();
      await expect(dialog).toContainText("The switch to protocol version 4 is proposed.");
      const {changes} = await node.get("/v1/attention");
      const ivo = await browser.newPage();
      const walletFile = `${node.folder}/Ivo Petrov.jwe`;
      await signIn(ivo, {...node, walletFile}, `approvals/${changes[0].id}`);
      await expect(ivo.locator("main")).toContainText("Upgrade all nodes first");
      await takePicture(ivo, "switch_review");
      await ivo.getByRole("button", {name: /^Approve/}).click();
      for (const shown of [ivo.locator("main"), dialog, main])
        await expect(shown).toContainText(/is decided. It applies from .*\d:\d\d on/);
      await takePicture(office, "switch_planned");
    });
  });
});
