// SPDX-License-Identifier: Apache-2.0
// The usual register gets rights for columns and steps.  Only some of its rights need a reason.
import {readFile, writeFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {expectCell, findCell, openTable, paste, saveWithReason, typeInto} from "./grid.js";

const button = (within, name) => within.getByRole("button", {name, exact: true});

async function addRights(node) {
  const source = (await readFile(`${node.folder}/club_2.jot`, "utf8"))
    .replace("version 2", "version 3")
    .replace("removed fax;", "removed fax; update city by secretary;").concat(`collection requests {
      key no: number; subject: string(1..40); state: string("Open", "Done");
      create, update, delete by clerk;
      step state from "Open" to "Done" by secretary if subject != "Keys", "Keys stay open";
    }
    view "Families" = members where children > 0;`);
  await writeFile(`${node.folder}/next.jot`, source);
  await node.cli("contract", "register", "next.jot");
}

test("the page follows the rights of the user", async ({office, usualRegister: node}) => {
  const dialog = office.getByRole("dialog");
  const {wallet} = await node.get("/v1/status");
  const submit = (action) => node.cli("submit", "--final", JSON.stringify(action));
  await addRights(node);
  await submit({action: "organisation.grant", organisation: "club", give: ["secretary"], take: []});
  const view = office.locator("nav.side").getByRole("link", {name: "Families"});
  await expect(view).toBeVisible();

  await test.step("typed and pasted rows have the first state", async () => {
    const newSubject = office.locator('tr.new [data-column="1"]').last();
    await openTable(office, "Requests");
    await newSubject.click();
    await office.keyboard.type("Keys");
    await office.keyboard.press("Control+Enter");
    await expectCell(office, "Keys", "State", "Open");
    await newSubject.click();
    await paste(office, "Oars\tDone");
    await expect(dialog).toContainText("A new record begins with State “Open”.");
    await button(dialog, "Save 1 row").click();
    await expectCell(office, "Oars", "State", "Open");
  });

  await test.step("a clerk is asked for a reason", async () => {
    await openTable(office, "Members");
    await typeInto(office, "M001", "Locker", "5");
    await saveWithReason(office, "Asked for one");
    await expectCell(office, "M001", "Locker", "5");
    await (await findCell(office, "M001", "Locker")).click();
    await paste(office, "8");
    await saveWithReason(office, "Swapped");
    await expectCell(office, "M001", "Locker", "8");
  });

  await test.step("an open form names the role that the user has lost", async () => {
    await office.goto(`${node.url}/#records/members/M001`);
    await button(office, "Correct").click();
    await dialog.getByLabel("Locker").fill("6");
    await dialog.getByLabel("Reason").fill("Moved");
    await submit({action: "staff.set_roles", wallet, give: ["secretary"], take: ["clerk"]});
    await button(dialog, "Save").click();
    await expect(dialog).toContainText("Changing Locker needs the role clerk. A manager of your");
    await button(dialog, "Cancel").click();
  });

  await test.step("a secretary changes a renamed column of an old record, and no other", async () => {
    const {town, fax: _removed, ...kept} = await node.get("/v1/state/members/M003");
    await openTable(office, "Members");
    await expect(office.locator("tr.record").first().locator("[aria-readonly=false]")).toHaveCount(
      1,
    );
    await typeInto(office, "M003", "City", "Bergen");
    await expectCell(office, "M003", "City", "Bergen");
    const after = await node.get("/v1/state/members/M003");
    expect(after).toMatchObject({...kept, revision: kept.revision + 1});
    expect(after.city).not.toEqual(town);
    await button(office.locator(".head"), "More").click();
    await expect(office.locator(":popover-open")).toContainText("Import");
    await expect(office.locator(":popover-open")).not.toContainText("Attach");
  });

  await test.step("a step needs no right to correct, and obeys its condition", async () => {
    const step = button(office.locator("main"), "Set to “Done”");
    await office.goto(`${node.url}/#records/requests/1`);
    await expect(office.locator(".reasons")).toContainText("Keys stay open.");
    await expect(step).toBeHidden();
    await office.goto(`${node.url}/#records/requests/2`);
    await step.click();
    await button(dialog, "Set to “Done”").click();
    await expect(office.locator(".members .choice")).toHaveText("Done");
    await expect(button(office, "Correct")).toBeHidden();
  });

  await test.step("a view goes with the right to read its column", async () => {
    const below = office.locator("nav.side").getByRole("link", {name: "Requests"});
    await expect(view).toBeVisible();
    await below.focus();
    await submit({action: "staff.set_roles", wallet, give: [], take: ["reads_members"]});
    await expect(view).toBeHidden();
    await expect(below).toBeFocused();
  });
});
