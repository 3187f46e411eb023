// SPDX-License-Identifier: Apache-2.0
// New register shows the tables, asks only what is in doubt, and can add them to a register.
import {expect} from "@playwright/test";
import {applyChange, chooseInHeading} from "./columns.js";
import {signIn, test} from "./fixtures.js";
import {expectCell, follow, followUnderMore, openTable, showTable, takePicture} from "./grid.js";
import {chooseRow, findPicture, findState} from "./picture.js";
import {chooseWorkbook} from "./workbooks.js";

const DUES = [
  ["ID", "Name", "Paid"],
  ["Total", "", 150],
  ...["Ana Berg", "Tom Lind", "Mei Kaya", "Raj Novak", "Ida Rossi"].map((name, at) => [
    `D${at + 1}`,
    name,
    10 * (at + 1),
  ]),
];
const CASH = [
  ["2025-01-13", "Advance for Ms Quandt", -1850.4],
  ["2025-01-14", "Stamps", -12.5],
  ["2025-01-20", "Donation", 200.25],
  ["2025-01-27", "Paint", -48.9],
];

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();
const findSection = (page, name) =>
  page.locator(".proposed", {has: page.getByRole("heading", {name})});

test.describe(() => {
  test.use({nodeScript: "licensing_office.py"});

  test("a first workbook gives no false record", async ({office, usualRegister: node}) => {
    const main = office.locator("main");
    const [dues, cash, notes] = ["Dues", "Cash", "Notes"].map((name) => findSection(office, name));
    const file = `${node.folder}/Club.xlsx`;
    const picture = findPicture(office, "Dues");

    await test.step("a clean workbook gets no question", async () => {
      await follow(office, "New register");
      await main.locator("input[type=file]").setInputFiles(`${node.folder}/Licensing.xlsx`);
      const licences = findSection(office, "Licences");
      await expect(licences.locator("th")).toContainText([
        /Key Not private/,
        /One of Holders\s+Not private/,
        /Expires.*Computed/,
      ]);
      await expect(findPicture(office, "Licences")).toContainText("Market stall");
      await expect(main.locator(".question, .note")).toHaveCount(0);
      await expect(
        main.locator("input, select, button:not(.sheet-picture *), summary, a"),
      ).toHaveCount(9);
      await click(main, "Back");
    });

    await test.step("a cell that prevents a reference is named", async () => {
      await chooseWorkbook(office, file, {
        Dues: DUES,
        Reminders: ["Due;Way", "D1;Letter", "D1;Call", "D9;Letter", "D2;Letter", "D3;Call"],
      });
      await expect(findSection(office, "Reminders")).toContainText(
        /“One of Dues” fits all cells but the one in row 4. So the column stays text.*Adjust/,
      );
      await click(main, "Back");
    });

    await test.step("an odd row is left out unless it is kept", async () => {
      await chooseWorkbook(office, file, {
        Dues: DUES,
        Cash: CASH,
        Notes: ["Read me", "Ask the treasurer before a change.", "All dues are paid in March."],
      });
      await expect(findState(picture, 2)).toHaveText("2 left out");
      await chooseRow(picture, 2, "Record");
      await expect(dues.locator("h2")).toHaveText("Dues 6 rows");
      await chooseRow(picture, 2, "Leave out");
      await expect(dues.locator("h2")).toHaveText("Dues 5 rows");
    });

    await test.step("a further row can be left out", async () => {
      await click(dues, "Adjust: Dues");
      await dues.getByLabel("Type: ID").selectOption("string"); // so that any text can be an id
      await chooseRow(picture, 5, "Leave out");
      await expect(dues.locator("h2")).toHaveText("Dues 4 rows");
    });

    await test.step("a sheet that is left out can be taken", async () => {
      await click(notes, "Include: Notes");
      await expect(findPicture(office, "Notes")).toContainText("Ask the treasurer");
      await click(notes, "Adjust: Notes");
      await click(notes, "Leave this table out: Notes");
      await expect(notes.locator("h2")).toHaveText("Notes is left out");
    });

    await test.step("a doubtful header must be settled", async () => {
      await expect(main).toContainText("First settle what is marked above.");
      await cash.getByLabel("It is a record").check();
      await expect(main).not.toContainText("First settle");
      await expect(cash.locator("h2")).toHaveText("Cash 4 rows");
    });

    await test.step("an interrupted import takes the same rows", async () => {
      await office.route("**/v1/import/*", (route) => route.abort());
      await office.getByLabel("will never be private").check();
      await Promise.all([
        office.waitForRequest("**/v1/import/*"),
        click(main, "Create and import"),
      ]);
      await office.reload();
      await office.unrouteAll();
      await signIn(office, node);
      await follow(office, "New register");
      await main.locator("input[type=file]").setInputFiles(file);
      for (const name of ["Dues", "Cash"])
        await expect(main).toContainText(`${name}: 4 rows are saved.`);
      expect((await node.get("/v1/contracts/club")).source).not.toContain("Quandt");
      await openTable(office, "Dues");
      await expect(main.locator("tr.record th a")).toHaveText(["D1", "D2", "D4", "D5"]);
      await expect(main.locator(".note")).toHaveCount(0);
    });

    await test.step("the import leaves a new odd row out unless it is included", async () => {
      await office.goto(`${node.url}/#import/create_due`);
      await chooseWorkbook(office, file, {Dues: [DUES[0], ["Club", "", 150], ...DUES.slice(2)]});
      await click(main, "Check the rows");
      await expect(main).toContainText("1 is left out unless you include it.");
      await expect(main).toContainText("Save 1 row");
      await takePicture(office, "import_odd_row");
      await click(main, "Include");
      await expect(main.locator(".result")).toContainText(["Warning:"]);
      await expect(main).toContainText("Save 2 rows");
      await click(main, "Leave out");
      await click(main, "Save 1 row");
      await expect(main).toContainText("1 row is saved.");
    });

    const calls = ["Due;Topic;Answer", "D1;Noise;Sent", "D1;Hours;Open", "D2;Noise;Open"];

    await test.step("a stopped import goes on after the register has changed", async () => {
      await office.goto(`${node.url}/#design/club/add`);
      await chooseWorkbook(office, file, {
        Calls: [...calls, "D9;Waste;Sent"],
        Keys: ["Door;Place", "Front;Desk", "Back;Safe"],
      });
      await click(main, "Adjust: Calls");
      await main.getByLabel("Type: Due").selectOption("One of Dues");
      await expect(main.locator(".table-preview").first()).toContainText("One of Dues");
      await office.getByLabel("will never be private").check();
      await click(main, "Add and import");
      await expect(main.locator(".result")).toHaveText("Due: choose a record from the list.");
      await openTable(office, "Calls");
      await chooseInHeading(office, "Topic", "Rename");
      await office.getByLabel("Name of the column").fill("Subject");
      await applyChange(office, /renamed to Subject/);
      await office.goto(`${node.url}/#design/club`);
      await showTable(office, "Keys");
      await main.getByRole("button", {name: /^Retire.*Keys/}).click();
      await expect(office.getByLabel("cannot be undone")).toBeInViewport();
      await office.getByLabel("cannot be undone").check();
      await takePicture(office, "retire_confirmation");
      await office.locator("dialog .main.danger").click();
      await office.getByRole("dialog").getByRole("link", {name: "Home"}).click();
      await follow(office, "New register");
      await main.locator("input[type=file]").setInputFiles(file);
      await click(main, "Save 3 rows");
      await expect(main).toContainText("Keys has been retired");
      await click(main, "Go on without these rows");
      await expect(main).toContainText("The register is ready.");
    });

    await test.step("a list that has grown adds only its further rows", async () => {
      await office.goto(`${node.url}/#import/create_call`);
      await chooseWorkbook(office, `${node.folder}/Later.xlsx`, {
        Other: ["Due;Colour", "D1;Red"],
        Calls: [...calls, calls[1], "D2;Waste;Sent"],
      });
      await click(main, "Check the rows");
      await main.getByLabel("Add the rows without a running number").check();
      await click(main, "3 already stored");
      await expect(main.locator(".result").first()).toContainText("same values as record 1.");
      await click(main, "Include all");
      await expect(main).toContainText("Save 5 rows");
      await click(main, "Leave all out");
      await expect(main).toContainText("Save 2 rows");
      expect(await main.getByRole("button", {name: "Include", exact: true}).count()).toBe(3);
      await takePicture(office, "import_equal_rows");
      await click(main, "Save 2 rows");
      await expect(main).toContainText("2 rows are saved.");
    });
  });
});

test.describe(() => {
  test.use({nodeScript: "licence_register.py"});

  test("a second workbook joins the register", async ({office, usualRegister: node}) => {
    const main = office.locator("main");
    const file = `${node.folder}/Visits.xlsx`;
    const readVersion = async () => (await node.get("/v1/contracts/licensing")).version;
    const version = await readVersion();

    await test.step("its sheet refers to a table of the register", async () => {
      await office.goto(`${node.url}/#design/licensing`);
      await main.getByRole("link", {name: "Add tables from a workbook"}).click();
      await chooseWorkbook(office, file, {
        Visits: [
          "Visit no.;Licence;Finding;Hours",
          ["V1", "L007", "Blocked exit", 1.25],
          ["V2", "L008", "Broken lamp", 100 / 7],
          ["V3", "L007", "Wet floor", 2.5],
        ],
      });
      await expect(findSection(office, "Visits")).toContainText("One of Licences");
      await expect(main.locator(".note")).toContainText("Cells of Hours are rounded");
      await expect(findSection(office, "Rights")).toContainText("Earlier private values are kept.");
      await expect(main.getByText("Reads private columns")).not.toContainText("Ines Duarte");
      await takePicture(office, "second_workbook");
      await office.getByLabel("will never be private").check();
      await click(main, "Add and import");
      await expect(main).toContainText("Visits: 3 rows are saved.");
      expect(await readVersion()).toBe(version + 1);
      await openTable(office, "Visits");
      await expectCell(office, "V2", "Finding", "Broken lamp");
    });

    await test.step("All data finds the new rows", async () => {
      await office.goto(`${node.url}/#records/holders/H007`);
      await followUnderMore(office, "All data");
      await expect(main).toContainText(/Blocked exit.*Wet floor/);
      await expect(main).not.toContainText("Broken lamp");
    });
  });
});
