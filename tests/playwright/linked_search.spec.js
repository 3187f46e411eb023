// SPDX-License-Identifier: Apache-2.0
// Fees refer to licences, and licences to holders.  The title of a licence has only its number.
import {readFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {openTable, takePicture} from "./grid.js";

test.use({nodeScript: "licence_register.py"});

test("a holder's name finds her fees and her licence", async ({office, usualRegister}) => {
  const click = (name, place = office) => place.getByRole("button", {name, exact: true}).click();
  const keys = office.locator("tr.record th a");
  const options = office.getByRole("dialog").getByRole("option");

  await test.step("Home has the holder first", async () => {
    await office.keyboard.press("Control+k");
    await office.getByRole("combobox", {name: "Search everything"}).fill("zabriskie");
    await expect(options).toHaveText([/^H007 Quentin/, /^[FL]007.*Quentin/, /^[FL]007.*Quentin/]);
    await takePicture(office, "linked_search_home");
    await office.keyboard.press("Escape");
  });

  await test.step("the form of a fee says whose licence it is", async () => {
    await openTable(office, "Fees");
    await click("Add fee");
    const dialog = office.getByRole("dialog");
    await dialog.getByLabel("Fee no.").fill("F900");
    await dialog.getByRole("combobox", {name: "Licence"}).fill("zabris");
    await expect(options).toHaveText(["L007 H007 Quentin Zabriskie"]);
    await takePicture(office, "linked_search_picker");
    await options.click();
    await expect(dialog.locator(".picker .hint")).toHaveText("H007 Quentin Zabriskie");
    await dialog.getByLabel("Amount").fill("12.50");
    await click("Save", dialog);
    await expect(dialog).toBeHidden();
  });

  await test.step("the table and its export have both fees", async () => {
    await office.getByRole("searchbox").fill("quentin zabriskie");
    await expect(keys).toHaveText(["F007", "F900"]);
    await click("More", office.locator(".head"));
    const [file] = await Promise.all([office.waitForEvent("download"), click("Export")]);
    expect((await readFile(await file.path(), "utf8")).match(/^F\d+/gm)).toEqual(["F007", "F900"]);
  });

  await test.step("an erased name finds nothing", async () => {
    await usualRegister.cli("submit", "erase_holder", "id=H007", 'erased=["name"]', "reason=Asked");
    await office.getByRole("searchbox").fill("zabriskie");
    await expect(office.getByText("Nothing found")).toBeVisible();
  });
});
