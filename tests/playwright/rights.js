// SPDX-License-Identifier: Apache-2.0
// What an admin does on the page Rights.  Tables, columns and choices have their labels.
import {expect} from "@playwright/test";
import {applyChange, chooseInHeading} from "./columns.js";
import {follow, openTable, showTable, takePicture} from "./grid.js";

const click = (within, name) => within.getByRole("button", {name}).click();

export async function openRights(page, table) {
  await follow(page, "Rights", {exact: true});
  await expect(page.getByRole("table", {name: "Roles and tables"})).toBeVisible();
  if (table) await showTable(page, table);
}

async function apply(page, picture) {
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByRole("button", {name: "Apply the change"})).toBeEnabled();
  await takePicture(page, picture);
  await click(dialog, "Apply the change");
  await expect(dialog).toBeHidden();
}

async function tickColumns(group, columns = []) {
  for (const name of columns === "all" ? [/^All /] : columns)
    await group.getByRole("checkbox", {name, exact: true}).check();
}

/** Opens the dialog of a role, which may be new.  `sees` and `changes` are lists, or "all". */
export async function chooseRights(page, role, table, {sees, where, changes}) {
  await openRights(page, table);
  const dialog = page.getByRole("dialog");
  const cell = page.getByRole("button", {name: `Rights of ${role} in ${table}`});
  if (await cell.count()) {
    await cell.click();
  } else {
    await click(page, "New role");
    await dialog.getByLabel("Name of the role").fill(role);
    await dialog.getByLabel("Table for its first rights").selectOption({label: table});
    await click(dialog, "Choose its rights");
  }
  await tickColumns(dialog.getByRole("group", {name: "Sees", exact: true}), sees);
  if (where) {
    const [column, value] = where;
    await click(dialog, "Add a condition");
    await dialog.getByLabel("Column", {exact: true}).selectOption({label: column});
    const field = dialog.getByLabel("Value", {exact: true});
    if (await field.evaluate(({options}) => !!options)) await field.selectOption({label: value});
    else await field.fill(value);
  }
  await tickColumns(dialog.getByRole("group", {name: "Changes"}), changes);
}

export async function setRights(page, role, table, choices) {
  await chooseRights(page, role, table, choices);
  await apply(page, `rights_of_${role}`);
}

export async function giveRole(page, role, ...names) {
  await openRights(page);
  const button = page.getByRole("button", {name: `People with the role ${role}`, exact: true});
  await button.click();
  for (const name of names) await page.getByRole("dialog").getByRole("checkbox", {name}).check();
  await click(page.getByRole("dialog"), "Save");
  for (const name of names) await expect(page.locator("th", {has: button})).toContainText(name);
}

/** Gives a column its first steps, each with `from`, `to`, `role`, `label` and `reason`. */
export async function setSteps(page, table, column, steps) {
  await openRights(page, table);
  const dialog = page.getByRole("dialog");
  await click(page, `Steps in ${table}`);
  await dialog.getByLabel("Column with the status").selectOption({label: column});
  const isPrivate = await dialog.getByText(`${column} must first stop being private.`).isVisible();
  await click(dialog, "Continue");
  if (isPrivate) {
    await expect(dialog).toContainText("The values of this column will never be private again");
    await expect(dialog).toContainText("Programs and SQL queries must use the name");
    await dialog.getByLabel("I have read this").check();
    await takePicture(page, "rights_public_status");
    await click(dialog, "Change the type");
  }
  await dialog.getByLabel("New role").fill(steps[0].role);
  for (const [index, {from, to, role, label, reason = false}] of steps.entries()) {
    if (index > 0) await click(dialog, "Add a step");
    const step = dialog.getByRole("group", {name: `Step ${index + 1}`});
    await step.getByLabel("From").selectOption({label: from});
    await step.getByLabel("To", {exact: true}).selectOption({label: to});
    await step.getByLabel("Text of the button").fill(label);
    await step.getByRole("checkbox", {name: role, exact: true}).check();
    await step.getByLabel("Needs a reason").setChecked(reason);
  }
  await apply(page, "rights_steps");
}

// The rest is for the register of support/licensing_office.py.

export async function setUpCashier(page) {
  await setRights(page, "cashier", "Invoices", {sees: "all", changes: ["Paid", "Method"]});
  await setRights(page, "cashier", "Licences", {sees: ["Issued"], changes: ["Issued"]});
}

export const setUpTrainee = (page) => setRights(page, "trainee", "Holders", {sees: ["Name"]});

export const setUpInspector = (page) =>
  setRights(page, "inspector", "Holders", {sees: "all", where: ["District", "North"]});

export async function setUpSteps(page) {
  await openTable(page, "Licences");
  await chooseInHeading(page, "Status", "Edit the choices");
  await page.getByRole("dialog").getByLabel("New choices").fill("Suspended");
  await applyChange(page, "Status in Licences gets the choice Suspended.");
  await setSteps(page, "Licences", "Status", [
    {from: "Applied", to: "Granted", role: "officer", label: "Grant"},
    {from: "Granted", to: "Suspended", role: "officer", label: "Suspend", reason: true},
    {from: "Suspended", to: "Granted", role: "officer", label: "Lift the suspension"},
  ]);
}
