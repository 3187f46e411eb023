// SPDX-License-Identifier: Apache-2.0
// The page Rights in the usual register, whose founder is an admin and manages an organisation.
import {writeFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {chooseInHeading} from "./columns.js";
import {test} from "./fixtures.js";
import {takePicture} from "./grid.js";
import {chooseRights, giveRole, openRights, setRights, setSteps} from "./rights.js";

const OWNED_SOURCE = `contract files version 1;
collection cases owned {
    key id: string(1..9);
    note: private(owner) text;
    area?: string("East", "West");
    create, update, delete by clerk;
    read by inspector;
}
collection visits {
    key id: string(1..9);
    case?: ref cases;
    district: private string("North", "South");
    remark?: private text;
    create, update, delete by clerk;
}`;

async function admit(node, name, roles) {
  const wallet = ["--wallet", name.toLowerCase()];
  await node.cli("wallet", "new", ...wallet, "--name", name, "--no-recovery-sheet");
  const {code} = JSON.parse(await node.cli("wallet", "token", ...wallet, "--send", "--json"));
  await node.cli("admit", code, "--role", roles.join(), "--new-role");
}

test("an admin makes a role, and sees what it means", async ({office, usualRegister: node}) => {
  const [dialog, main] = [office.getByRole("dialog"), office.locator("main")];
  const click = (name) => office.getByRole("button", {name, exact: true}).click();
  const limit = dialog.getByLabel("Changes and takes steps only in records");
  await admit(node, "Nora", ["clerk"]);

  await test.step("a new role is granted to the organisation", async () => {
    await setRights(office, "inspector", "Members", {sees: ["Name"], where: ["City", "Århus"]});
    await expect(main).toContainText("Sees Name if City is Århus");
    await expect(main).toContainText("Rights hide only private columns.");
    expect(await node.cli("organisation", "show", "club")).toContain("inspector");
  });

  await test.step("one role cannot give itself a row, and one person is warned of", async () => {
    await chooseRights(office, "inspector", "Members", {changes: ["City"]});
    await expect(dialog).toContainText("By changing City, this role could open any record");
    await expect(dialog).toContainText("This role changes City without seeing what is there.");
    await click("Cancel");
    await giveRole(office, "inspector", "Nora", "Ines Duarte");
    await expect(main).toContainText("Nora can open further records of Members to themselves.");
  });

  await test.step("the records look as they do for a chosen person", async () => {
    await main.getByLabel("Show the rights of").selectOption({label: "Nora"});
    const members = main.getByRole("region", {name: "Members"});
    await members.getByRole("button", {name: "Show what this person sees"}).click();
    await expect(members.locator("tbody th")).toHaveText(["M010"]);
    await expect(members.locator("tbody")).not.toContainText(/Århus|@/);
    await expect(members).toContainText("Deletes records (in all records)");
    await takePicture(office, "rights_person");
  });

  await test.step("a step is added and changed", async () => {
    const step = {from: "Chess", to: "Judo", role: "coach", label: "Move"};
    await setSteps(office, "Members", "Section", [step]);
    await click("Change: Steps in Members");
    await click("Continue");
    await dialog.getByLabel("To", {exact: true}).selectOption("Tennis");
    await dialog.getByLabel("New records begin as").selectOption("Rowing");
    await expect(dialog).toContainText("Section changes only by steps, and begins as Rowing.");
    await click("Apply the change");
    await expect(main.getByText("Move:")).toHaveText(["Move: Chess → Tennis"]);
  });

  await test.step("a new choice needs a step", async () => {
    await office.locator("nav.side").getByRole("link", {name: "Members", exact: true}).click();
    await chooseInHeading(office, "Section", "Edit the choices");
    await dialog.getByLabel("New choices").fill("Golf");
    await expect(dialog).toContainText("No step leads to a new choice yet");
    await click("Cancel");
  });

  await test.step("changes and steps are kept to the records that a role sees", async () => {
    await setRights(office, "coach", "Members", {
      sees: "all",
      where: ["ID", "M004"],
      changes: ["Joined"],
    });
    await expect(main).toContainText("Changes Joined (in all records)");
    await chooseRights(office, "coach", "Members", {});
    await limit.check();
    await click("Apply the change");
    await expect(main).toContainText(/Changes Joined if ID.*Move: Chess → Tennis if ID/);
    await admit(node, "Olga", ["coach"]);
    const change = ["update_member", "id=M004", "joined=2020-01-01", "reason=Error"];
    await node.cli("submit", "--wallet", "olga", ...change);
  });

  await test.step("the manager decides about the values of the organisation", async () => {
    await writeFile(`${node.folder}/files.jot`, OWNED_SOURCE);
    await node.cli("contract", "register", "files.jot");
    await openRights(office);
    await click("Withdraw");
    await expect(main).toContainText("The reading rights of Files (version 1) wait for a manager.");
    await takePicture(office, "rights_page");
    await click("Accept");
    await expect(main).toContainText("has accepted them for this node.");
  });

  await test.step("the column of a limit becomes public first", async () => {
    await chooseRights(office, "north", "Visits", {sees: "all", changes: "all"});
    await click("Add a condition");
    await expect(dialog.getByLabel("Column", {exact: true})).toHaveValue("district");
    await expect(dialog).not.toContainText("could open any record");
    await dialog.getByLabel("Value", {exact: true}).selectOption("North");
    await limit.check();
    await expect(dialog).toContainText("District must first stop being private.");
    await takePicture(office, "rights_limit");
    await click("Make District not private");
    await expect(dialog).toContainText("Programs and SQL queries must use the name");
    await dialog.getByLabel("I have read this").check();
    await click("Change the type");
    await dialog.getByLabel("Gets the new role: Olga").check();
    await expect(dialog).toContainText("This change gives the role north to Olga");
    await click("Apply the change");
    await expect(main).toContainText("Changes all columns if District is North");
  });

  await test.step("a condition follows a reference, and adding sets all columns", async () => {
    const choices = {sees: "all", where: ["Case → Area", "East"], changes: ["Case"]};
    await chooseRights(office, "east", "Visits", choices);
    await expect(dialog).toContainText("By changing Case, this role could open any record");
    await limit.check();
    await dialog.getByLabel("Adds records").check();
    await expect(dialog).toContainText("this role can set all columns, also District and Remark.");
    await expect(dialog).toContainText("with the role east can set all columns of a new record");
    await dialog.getByLabel("Gets the new role: Nora").check();
    await takePicture(office, "rights_path");
    await click("Apply the change");
    await expect(main).toContainText("Changes Case if Case → Area is East");
    await expect(main).toContainText("Nora can open further records of Visits to themselves.");
  });

  await test.step("a wallet with 320 roles gets no further one", async () => {
    await admit(node, "Max", ["admin", ...Array.from({length: 319}, (_, at) => `role_${at}`)]);
    await expect(main.getByRole("link", {name: "Max"}).first()).toBeVisible();
    await click("People with the role inspector");
    await expect(dialog.getByRole("checkbox", {name: "Max Has 320 roles"})).toBeDisabled();
    await click("Cancel");
  });

  await test.step("an approver reads labels, and who has the role", async () => {
    await chooseRights(office, "inspector", "Members", {sees: ["IBAN"]});
    await click("Propose the change");
    await dialog.locator("a[href^='#approvals']").click();
    await expect(main).toContainText(/those with the role inspector may [^.]*IBAN/);
    await expect(main).toContainText('This is for records with City = "Århus".');
    await expect(main).toContainText("The role inspector is already held by Ines Duarte and Nora.");
    await takePicture(office, "rights_approval");
  });

  await test.step("the page fits a phone", async () => {
    await openRights(office);
    await office.setViewportSize({width: 390, height: 1500});
    const matrix = main.getByRole("table", {name: "Roles and tables"});
    await expect.poll(() => matrix.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
    await takePicture(office, "rights_phone");
  });
});
