// SPDX-License-Identifier: Apache-2.0
// New register asks before a doubtful header, key or reference becomes public, and can join sheets.
// Before that, the office downloads its first backup.
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {test} from "./fixtures.js";
import {expectCell, follow, openTable, takePicture} from "./grid.js";
import {findPicture, findState} from "./picture.js";
import {chooseWorkbook} from "./workbooks.js";

test.use({nodeScript: "lone_office.py"});

const SHEETS = {
  Altos: ["Nr;Singer;Dues", [1, "Uma Kest", 20], [2, "Vic Tarn", 20], [3, "Wen Oulu", 25]],
  Tenors: [
    "Nr;Singer;Dues",
    [1, "Ben Aro", 25],
    [2, "Cal Dune", 25],
    [2, "Dov Elm", 30],
    ["", "Total", 80],
  ],
  Demands: ["Krav;Fee", ["RB-2041", 5], ["RB-2042", 7]],
  Carers: ["CPR no;Name", "010100-0011;Eli Fay", "150300-0027;Fen Gore"],
  Halls: ["Door no;Town", [1, "Ulm"], [2, "Kiel"]],
  Trips: [
    "Driver;Xia Prem;North",
    "Day;Route;Door no",
    [{day: "2027-03-01"}, "Dock", 2],
    [{day: "2027-03-02"}, "Ring", 2],
    [{day: "2027-03-04"}, "Dock", 1],
  ],
};

test("a workbook becomes what its owner answers", async ({office, usualRegister: node}) => {
  const main = office.locator("main");
  const findQuestion = (name) => main.getByRole("group", {name});
  const findTable = (name) =>
    office.locator(".proposed", {has: office.getByRole("heading", {name})});
  const published = main.locator(".published-columns");

  await test.step("only Home warns of second copies, and its button ends that", async () => {
    const warning = main.locator(".note", {hasText: "no second copy"});
    await expect(warning).toBeVisible();
    await openTable(office, "Members");
    await expect(warning).toBeHidden();
    await follow(office, "Home");
    await expect(warning).toBeVisible();
    await takePicture(office, "home_second_copy");
    const button = office.getByRole("button", {name: "Download a backup", exact: true});
    await Promise.all([office.waitForEvent("download"), button.click()]);
    await expect(office.getByText("The backup is complete.")).toBeVisible();
    await expect(warning).toBeHidden();
  });

  await follow(office, "New register");
  await chooseWorkbook(office, `${node.folder}/Choir.xlsx`, SHEETS);

  await test.step("a line of a form is no header", async () => {
    await expect(main).toContainText("First settle what is marked above.");
    await findQuestion("Which row names the columns?").getByLabel("Row 2").check();
    await expect(findTable("Trips").locator("h2")).toHaveText("Trips 3 rows");
  });

  await test.step("a personal number and a doubtful reference stay private", async () => {
    const key = findQuestion("CPR no may identify people");
    await expect(key.getByLabel(/^No/)).toBeChecked();
    await key.getByLabel(/^Yes/).check();
    await expect(published).toContainText("Carers: CPR no");
    await key.getByLabel(/^No/).check();
    await expect(published).not.toContainText("CPR no");
    await expect(published).not.toContainText("Trips: No., Door no");
    await findQuestion("mean the records of Halls").getByLabel(/^Yes/).check();
    await expect(published).toContainText("Trips: No., Door no");
  });

  await test.step("sheets with the same columns become one table", async () => {
    await findQuestion("Altos, Tenors have the same columns").getByLabel(/^Yes/).check();
    await expect(findTable("Choir").locator("h2")).toHaveText("Choir 6 rows");
    await expect(findState(findPicture(office, "Tenors"), 5)).toHaveText("5 left out");
    await checkAccessibility(office, "proposal_questions");
    await takePicture(office, "proposal_questions");
    await office.getByLabel("will never be private").check();
    await main.getByRole("button", {name: "Create and import"}).click();
    await expect(main).toContainText("The register is ready.");
    expect((await node.get("/v1/contracts/choir")).source).not.toContain("Prem");
    await openTable(office, "Choir");
    await expectCell(office, "6", "Sheet", "Tenors");
  });

  await test.step("a new record continues the series", async () => {
    await openTable(office, "Demands");
    await office.getByRole("button", {name: /^Add demand/}).click();
    await office.getByRole("dialog").getByLabel("Fee").fill("9");
    await office.getByRole("dialog").getByRole("button", {name: "Save", exact: true}).click();
    await expect(main).toContainText("RB-2043");
  });
});
