// SPDX-License-Identifier: Apache-2.0
// An office without an organisation gets one for its first service account, and loses nothing.
import {readFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {expectCell, openTable, saveWithReason, takePicture, typeInto} from "./grid.js";
import {giveRole, setRights} from "./rights.js";

test.use({nodeScript: "lone_office.py"});

test("one click prepares service accounts", async ({office, usualRegister: node}) => {
  const [dialog, main] = [office.getByRole("dialog"), office.locator("main")];
  const click = (name) => office.getByRole("button", {name, exact: true}).click();
  const follow = (name) => office.locator("nav.side").getByRole("link", {name}).click();
  const {tokens, beforeCorrection} = JSON.parse(await readFile(`${node.folder}/office.json`));
  async function readAs(person, path = "/v1/tables/members?format=csv") {
    const headers = {Authorization: `Bearer ${tokens[person]}`};
    return (await fetch(node.url + path, {headers})).text();
  }
  async function describeOffice() {
    const wallets = Object.values(await node.get("/v1/state/wallets"));
    const seen = {roles: wallets.map(({name, roles}) => [name, roles])};
    for (const person of Object.keys(tokens)) seen[person] = await readAs(person);
    return seen;
  }

  await test.step("everybody keeps their roles, and reads the same values", async () => {
    const before = await describeOffice();
    expect(before.ivo).toContain("Århus");
    expect(before.ines).toContain("O'Neill");
    expect(before.ines).not.toContain("Århus");
    await office.goto(`${node.url}/#service-accounts`);
    await expect(main).toContainText("“Harbour Club”");
    await takePicture(office, "organisation_offer");
    await click("Prepare service accounts");
    await expect(main.getByRole("button", {name: "New service account"})).toBeVisible();
    expect(await describeOffice()).toEqual(before);
  });

  await test.step("a program reads and changes an older record", async () => {
    await click("New service account");
    await dialog.getByLabel("Name of the program").fill("Shop");
    for (const role of await dialog.getByRole("checkbox").all())
      if (await role.isVisible()) await role.check();
    await click("Create and show the key");
    const shown = dialog.getByRole("group", {name: "API key", exact: true}).locator("code");
    const headers = {
      Authorization: `Bearer ${await shown.textContent()}`,
      "Content-Type": "application/json",
    };
    await dialog.locator("footer").getByRole("button", {name: "Close"}).click();
    const ask = async (options) =>
      (await fetch(`${node.url}/v1/tables/members/M010`, {headers, ...options})).json();
    await expect.poll(ask).toMatchObject({city: "Århus"});
    const body = JSON.stringify({street: "1 Quay", _reason: "Has moved"});
    expect(await ask({method: "PATCH", body})).toMatchObject({street: "1 Quay"});
  });

  await test.step("colleagues read the history, and what the admin writes now", async () => {
    await openTable(office, "Members");
    await typeInto(office, "M010", "Name", "Tom Newname");
    await saveWithReason(office, "Has married");
    await expectCell(office, "M010", "Name", "Tom Newname");
    await expect.poll(() => readAs("ines")).toContain("Tom Newname");
    expect(await readAs("ivo")).toContain("Tom Newname,1 Quay");
    const earlier = await readAs("ivo", `/v1/private/members/M010?at=${beforeCorrection}`);
    expect(earlier).toContain("Porto");
  });

  await test.step("the invitation, the log of reads and backups are as before", async () => {
    await follow("People and roles");
    await click("Invite a colleague");
    await expect(dialog.locator("code")).toHaveText(`${node.url}/#welcome/join`);
    await office.keyboard.press("Escape");
    await office.goto(`${node.url}/#reads`);
    await expect(main.getByRole("table")).toContainText("Ines Duarte");
    await office.goto(`${node.url}/#network`);
    const download = office.waitForEvent("download");
    await main.getByRole("button", {name: "Download a backup"}).first().click();
    expect(await (await download).failure()).toBeNull();
  });

  await test.step("a new role and a new table work", async () => {
    await setRights(office, "inspector", "Members", {sees: ["City"]});
    await giveRole(office, "inspector", "Ines Duarte", "Anna Lindqvist");
    await expect.poll(() => readAs("ines")).toContain("Århus");
    await follow("New register");
    const buffer = Buffer.from("ID,Keeper\nB1,Ana Berg\nB2,Omar Berg\n");
    await main
      .locator("input[type=file]")
      .setInputFiles({name: "boats.csv", mimeType: "text/csv", buffer});
    await office.getByLabel("will never be private").check();
    await click("Create and import");
    await expect(main).toContainText("The register is ready.");
    await openTable(office, "Boats");
    await expectCell(office, "B1", "Keeper", "Ana Berg");
  });
});
