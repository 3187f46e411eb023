// SPDX-License-Identifier: Apache-2.0
// She sees what becomes of each row of her sheet, and changes it with one click or key.
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {click} from "./button_steps.js";
import {test} from "./fixtures.js";
import {expectCell, follow, openTable, takePicture} from "./grid.js";
import {chooseRow, findPicture, findState} from "./picture.js";
import {chooseWorkbook} from "./workbooks.js";

const NAMES = ["Ansa Rell", "Bero Tamm", "Cila Voss", "Dano Wirt"];
const listMarks = (marks) => NAMES.map((name, at) => [name, ...marks(at)]);
const SHEETS = {
  Essays: [
    ["Essays of the autumn"],
    ["Student", "Essay A", "Essay B"],
    ...listMarks((at) => [60 + 3 * at, 55 + 7 * at]),
    ["Hand in by", {day: "2026-10-05"}, {day: "2026-10-12"}],
  ],
  Choir: [
    ["Singer", "May", "June"],
    ...listMarks((at) => ["y", at % 2 ? "y" : "n"]),
    [],
    ["Fees paid"],
    ...listMarks((at) => [at % 2 ? "y" : "n", "n"]),
  ],
  Tools: [
    ["Item", "Count"],
    ["HALL"],
    ["Lamp", 2],
    ["Chair", 40],
    [],
    ["SHED"],
    ["Saw", 1],
    ["Axe", 3],
  ],
};

test("a picture shows the sheet, and takes her choices", async ({office, usualRegister: node}) => {
  const main = office.locator("main");
  const findTable = (name) => main.locator(".proposed", {hasText: new RegExp(`^${name}`)});
  const file = `${node.folder}/School.xlsx`;
  await follow(office, "New register");

  await test.step("a long sheet is folded, except at its ends and its doubts", async () => {
    const rows = Array.from({length: 99_999}, (_, at) => `K-${at},${at % 97},${at % 13}`);
    rows[50_000] = "Ask Ute,,";
    const answer = office.waitForResponse("**/v1/design/proposal");
    const buffer = Buffer.from(["Card,Fee,Gift", ...rows].join("\n"));
    await main.locator("input[type=file]").setInputFiles({name: "Cards.csv", mimeType: "", buffer});
    const cards = findPicture(office, "Cards");
    await expect(cards.locator("[data-row]")).toHaveCount(13);
    await expect(findState(cards, 50_002)).toHaveText("50002 left out");
    expect((await (await answer).request().sizes()).responseBodySize).toBeLessThan(20_000);
    await click(cards, "49,995 more rows");
    await expect(cards.locator("[data-row]")).toHaveCount(213);
    await click(main, "Back");
  });

  await test.step("a choice that gives no table is refused, and can be taken back", async () => {
    const buffer = Buffer.from("Card,Fee\nK-1,20\nK-2,35\n");
    await main.locator("input[type=file]").setInputFiles({name: "Fees.csv", mimeType: "", buffer});
    for (const row of [3, 2, 1]) await chooseRow(findPicture(office, "Fees"), row, "Leave out");
    const refusal = main.getByText("That choice gives no table.");
    await expect(refusal).toBeVisible();
    await main.locator(".last-choice").getByRole("button").click();
    await expect(refusal).toBeHidden();
    await click(main, "Back");
  });

  await chooseWorkbook(office, file, SHEETS);
  const [essays, choir, tools] = Object.keys(SHEETS).map((name) => findPicture(office, name));

  await test.step("a doubtful row is kept and marked, and one key leaves it out", async () => {
    await expect(essays.locator(".row-state")).toHaveText([
      "1 left out",
      "2 header",
      "3",
      "4",
      "5",
      "6",
      "7 a record?",
    ]);
    await expect(findTable("Essays").locator("th").last()).toContainText("Text");
    await findState(essays, 1).focus();
    await office.keyboard.press("End");
    await checkAccessibility(office, "sheet_picture");
    await takePicture(office, "sheet_picture");
    for (const key of ["2", "1", "2"]) await office.keyboard.press(key);
    await expect(findTable("Essays").locator("h2")).toHaveText("Essays 4 rows");
    await expect(findTable("Essays").locator("th").last()).toContainText("Whole number");
    await expect(findState(essays, 7)).toBeFocused();
  });

  await test.step("a header can be a record, and a header again", async () => {
    await chooseRow(essays, 2, "Record");
    await expect(findTable("Essays").locator("h2")).toHaveText("Essays 5 rows");
    await chooseRow(essays, 2, "Header");
    await expect(findTable("Essays").locator("h2")).toHaveText("Essays 4 rows");
  });

  await test.step("without its header, a table takes no record in its place", async () => {
    await chooseRow(essays, 2, "Leave out");
    await expect(findTable("Essays")).toContainText("Column 1");
    await click(main, "Take back the last choice");
    await expect(findState(essays, 2)).toHaveText("2 header");
  });

  await test.step("a letter splits a table, and joins it again", async () => {
    await findState(essays, 3).focus();
    for (const key of ["ArrowRight", "ArrowRight", "Enter"]) await office.keyboard.press(key);
    await expect(findTable("Essay B")).toBeVisible();
    await click(essays, "C Join the two tables");
    await expect(findTable("Essay B")).toBeHidden();
  });

  await test.step("one click makes two tables, or a column of all headings", async () => {
    await chooseRow(choir, 7, "New table from here");
    await expect(findTable("Fees paid").locator("h2")).toHaveText("Fees paid 4 rows");
    await expect(findTable("Choir").locator("h2")).toHaveText("Choir 4 rows");
    await chooseRow(tools, 6, "Keep as a column");
    await expect(findState(tools, 2)).toHaveText("2 column");
    await expect(findState(tools, 7)).toHaveText("7");
    await office.setViewportSize({width: 390, height: 800});
    await findState(tools, 3).click();
    await takePicture(office, "sheet_picture_phone");
    await office.setViewportSize({width: 1366, height: 1500});
    await takePicture(office, "sheet_picture_chosen");
  });

  await test.step("the import takes the rows that the picture shows", async () => {
    await click(main, "Create and import");
    for (const name of ["Essays", "Choir", "Fees paid", "Tools"])
      await expect(main).toContainText(`${name}: 4 rows are saved.`);
    await openTable(office, "Tools");
    await expectCell(office, "Saw", "Heading", "SHED");
  });

  await test.step("Import shows the picture if it leaves something out", async () => {
    await office.goto(`${node.url}/#import/create_tool`);
    const rows = [["More tools"], ["Item", "Count"], ["LOFT"], ["Rake", 2], ["Hoe", 5]];
    await chooseWorkbook(office, file, {Tools: [...rows, ["Total", 7]]});
    await expect(findState(tools, 6)).toHaveText("6 left out");
    await chooseRow(tools, 6, "Record");
    await expect(main).toContainText("4 rows");
    await chooseRow(tools, 4, "Leave out");
    await expect(findState(tools, 4)).toHaveText("4 left out");
    await chooseRow(tools, 3, "Keep as a column");
    await expect(main.getByRole("row", {name: /^Heading LOFT/}).locator("select")).toHaveValue(
      "record.heading",
    );
    await checkAccessibility(office, "import_picture");
    await takePicture(office, "import_picture");
    await click(main, "Check the rows");
    await expect(main.locator(".segments")).toContainText("2 ");
  });
});
