// SPDX-License-Identifier: Apache-2.0
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {findCell, saveWithReason} from "./grid.js";

test("a clerk edits a private cell, pastes over it, and undoes both", async ({
  office,
  usualRegister,
}) => {
  await office.goto(`${usualRegister.url}/#records/members`);
  const first = await findCell(office, "M001", "Street");
  const second = await findCell(office, "M002", "Street");
  const readRevision = async (key) =>
    (await usualRegister.get(`/v1/state/members/${key}`)).revision;
  async function expectSaved(streets, revisions) {
    await expect.poll(() => Promise.all(["M001", "M002"].map(readRevision))).toEqual(revisions);
    await expect(office.locator("[data-entry]")).toHaveCount(0);
    await expect(first.or(second)).toHaveText(streets);
  }
  await expectSaved(["1 Harbour Road", "2 Harbour Road"], [1, 1]);

  await test.step("edit", async () => {
    await first.dblclick();
    await first.getByRole("textbox").fill("5 Mill Lane");
    await office.keyboard.press("Control+Enter");
    await saveWithReason(office, "Has moved");
    await expectSaved(["5 Mill Lane", "2 Harbour Road"], [2, 1]);
  });

  await test.step("paste one value into two selected cells", async () => {
    await office.evaluate(() => navigator.clipboard.writeText("7 Quay Side\r\n"));
    await first.click();
    await office.keyboard.press("Shift+ArrowDown");
    await expect(second).toHaveAttribute("aria-selected", "true");
    await office.keyboard.press("Control+v");
    await saveWithReason(office, "They share a flat");
    await expectSaved(["7 Quay Side", "7 Quay Side"], [3, 2]);
  });

  await test.step("undo the paste", async () => {
    await office.keyboard.press("Control+z");
    await saveWithReason(office, "Wrong rows");
    await expectSaved(["5 Mill Lane", "2 Harbour Road"], [4, 3]);
  });

  await test.step("undo the edit", async () => {
    await office.keyboard.press("Control+z");
    await saveWithReason(office, "Has not moved");
    await expectSaved(["1 Harbour Road", "2 Harbour Road"], [5, 3]);
  });
});
