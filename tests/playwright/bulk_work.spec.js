// SPDX-License-Identifier: Apache-2.0
// Bulk work on the usual register.  JOT_BULK_ROWS gives it more than 200 rows.
import {readFile, writeFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {chooseInHeading} from "./columns.js";
import {test} from "./fixtures.js";
import {findCell, saveWithReason, takePicture} from "./grid.js";

const ROWS = Number(process.env.JOT_BULK_ROWS ?? 200);
const RECORDED_ROWS = 199;
/** The harness limits the time of a command. */
const ROWS_PER_IMPORT = 2000;

const writeLines = (count, write) =>
  Array.from({length: count}, (_, n) => `${write(n)}\n`).join("");
const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

async function addRows(node, first, count) {
  const header =
    "id,section,joined,name,street,postcode,city,email,phone,born,iban,fee,children,newsletter";
  const rows = writeLines(
    count,
    (n) =>
      `N${first + n},Chess,2020-01-31,Person ${n},${n} Mill Lane,P${n},Porto,n${n}@example.org,T${n},` +
      `1980-05-17,XX${n},12.50,${n % 4},yes,Note ${n}`,
  );
  await writeFile(`${node.folder}/added.csv`, `${header},notes\n${rows}`);
  await node.cli("import", "added.csv", "--action", "members", "--yes");
}

async function changeContract(node, edit) {
  const source = await readFile(`${node.folder}/club_2.jot`, "utf8");
  await writeFile(`${node.folder}/club_3.jot`, edit(source.replace("version 2", "version 3")));
  await node.cli("contract", "register", "club_3.jot");
}

async function expectCount(node, filter, count) {
  const read = async () => (await node.get(`/v1/private/members?limit=0&${filter}`)).total;
  await expect.poll(read, {message: filter}).toBe(count);
}

async function selectAll(page) {
  await (await findCell(page, "M001", "Section")).click();
  await page.keyboard.press("Shift+Space");
  await page.getByRole("button", {name: /^Select all \d/}).click();
  await expect(page.getByRole("button", {name: /^Select all \d/})).toBeHidden();
}

async function startCorrection(page, column, value) {
  await selectAll(page);
  await click(page.locator(".bulk"), "Correct");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Column").selectOption(column);
  await dialog.getByRole("textbox", {name: column}).fill(value);
}

/** Only two transactions of the next batch arrive before the wallet is used elsewhere. */
const interruptBatch = (page, node) =>
  page.route(
    "**/v1/batches",
    async (route) => {
      const transactions = route.request().postDataJSON().transactions.slice(0, 2);
      const response = await route.fetch({postData: {transactions}});
      await node.cli("submit", "update_payment", "no=1", "amount=99.00", "reason=Elsewhere");
      await route.fulfill({response});
    },
    {times: 1},
  );

test("paste, undo, Correct, recompute and a change of type reach all rows", async ({
  office,
  usualRegister: node,
}) => {
  const {revision} = await node.get("/v1/state/members/M013");
  await node.cli(
    "submit",
    "unsign_member_checked",
    "id=M013",
    `revision=${revision}`,
    "reason=Reopened",
  );
  for (let first = RECORDED_ROWS; first < ROWS; first += ROWS_PER_IMPORT)
    await addRows(node, first, Math.min(ROWS_PER_IMPORT, ROWS - first));
  await office.goto(`${node.url}/#records/members`);
  const dialog = office.getByRole("dialog");
  const readStored = (key) => node.get(`/v1/state/members/${key}`);
  const original = await readStored("M001");
  const histories = [];
  office.on("request", (request) => /history/.test(request.url()) && histories.push(request.url()));

  await test.step("paste", async () => {
    const text = writeLines(ROWS, (n) => `Z${n}\tBergen`);
    await office.evaluate((cells) => navigator.clipboard.writeText(cells), text);
    await (await findCell(office, "M001", "Postcode")).click();
    await office.keyboard.press("Control+v");
    await saveWithReason(office, "New addresses");
    await expectCount(node, "where.city=Bergen", ROWS);
  });

  await test.step("an undo fails partly", async () => {
    await interruptBatch(office, node);
    await office.keyboard.press("Control+z");
    await dialog.getByLabel("Reason").fill("Wrong file");
    await click(dialog, "Save");
    await expect(dialog).toContainText("Your wallet has just saved something elsewhere.");
    const [, shown] = (await dialog.innerText()).match(/(\d+) records were not changed/);
    expect(Number(shown)).toBeLessThan(ROWS);
    await expectCount(node, "where.city=Bergen", Number(shown));
    await takePicture(office, "failed_undo");
  });

  await test.step("the undo is repeated", async () => {
    await click(dialog, "Try again");
    await saveWithReason(office, "Wrong file");
    await expect(office.locator(".working")).toHaveCount(0);
    await expect(dialog).toBeHidden();
    await expectCount(node, "where.city=Bergen", 0);
    await expect(await findCell(office, "M001", "City")).toHaveText("Köln");
    expect(histories.length).toBeLessThan(ROWS / 10);
  });

  await test.step("Correct sends only the values that change", async () => {
    const inLeeds = await readStored("M003");
    await startCorrection(office, "City", "Leeds");
    await saveWithReason(office, "The club has moved");
    await expectCount(node, "where.city=Leeds", ROWS);
    expect(await readStored("M003")).toEqual(inLeeds);
    expect(await readStored("M001")).toMatchObject({name: original.name, revision: 4});
  });

  await test.step("recompute", async () => {
    await changeContract(node, (source) => source.replace("12 months", "24 months"));
    await click(office, "Recalculate");
    await expect(dialog).toContainText(
      `${ROWS.toLocaleString("en")} records of Members are recalc`,
    );
    await expectCount(node, "outdated=true", 0);
  });

  await test.step("change a type", async () => {
    await office.keyboard.press("Escape");
    await chooseInHeading(office, "Children", "Change the type");
    await office.getByLabel("New type").selectOption("Decimal number");
    await expect(office.locator(".sentences", {hasText: "children_2"})).toBeVisible();
    await expect(office.getByText(/values fit/)).toBeVisible();
    await office.getByLabel("I have read this").check();
    await click(office, "Change the type");
    await expect(office.getByText("The type is changed.")).toBeVisible();
    await expectCount(node, "empty.children_2=false", ROWS);
  });
});

test("bulk work explains its refusals, and waits for a full disk", async ({
  office,
  usualRegister: node,
}) => {
  const endless = "action ponder(member: ref members) by clerk { while (true) {} }";
  await changeContract(node, (source) => source + endless);
  await office.goto(`${node.url}/#records/members`);
  const dialog = office.getByRole("dialog");

  await test.step("cancelled work is no refusal", async () => {
    await startCorrection(office, "City", "Oslo");
    await dialog.getByLabel("Reason").fill("A mistake");
    // The grid makes dry runs too, so all of them wait.
    const held = [];
    let isHolding = true;
    await office.route("**/v1/dry-run", (one) => (isHolding ? held.push(one) : one.continue()));
    await dialog.getByRole("button", {name: /^Save/}).click();
    await expect.poll(() => held.length).toBeGreaterThan(0);
    await click(dialog, "Cancel");
    await expect(dialog.getByLabel("Reason")).toBeHidden();
    isHolding = false;
    await Promise.all(held.map((one) => one.continue()));
    await expect(dialog).toContainText("Done for 0 of 199 records. You have stopped the work");
    await office.keyboard.press("Escape");
  });

  await test.step("refused deletions leave the others done", async () => {
    await click(office, "More actions");
    await click(office, "Delete");
    await dialog.getByLabel("Reason").fill("Dissolved");
    await click(dialog, "Delete");
    await expect(dialog).toContainText("194 of 199 records were deleted.");
    await expect(dialog.locator("dd", {hasText: /Payments/})).toHaveCount(4);
    await office.keyboard.press("Escape");
  });

  await test.step("no refusal speaks of gas", async () => {
    await click(office, "Ponder");
    await click(dialog, "Ponder");
    await expect(dialog.locator("dd", {hasText: "too large for one step"})).toHaveCount(5);
    await office.keyboard.press("Escape");
  });

  await test.step("the undo waits for space, and brings back no erased value", async () => {
    await node.cli("submit", "erase_member", "id=M020", 'erased=["phone"]', "reason=Request 18");
    await office.keyboard.press("Control+z");
    await expect(dialog).toContainText("Phone was erased.");
    await node.restart("--disk-reserve", 2 ** 30);
    await click(dialog, "Save");
    await expect(office.locator(".working")).toContainText("0 of 194 records saved");
    await expect(office.locator(".working")).toContainText("The disk of the server is full.");
    await takePicture(office, "bulk_progress");
    await node.restart();
    await expectCount(node, "empty.phone=false", RECORDED_ROWS - 1);
    await expectCount(node, "empty.phone=true", 1);
  });
});
