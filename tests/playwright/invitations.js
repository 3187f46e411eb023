// SPDX-License-Identifier: Apache-2.0
// The invitation of the person to whom a record belongs.
import {expect} from "@playwright/test";
import {takePicture} from "./grid.js";

/** `visitor` has opened the link, and `office` a page with the requests. */
export async function applyAndAdmit(office, visitor, key) {
  await expect(visitor.getByText(`Your wallet gets the name “${key}”.`)).toBeVisible();
  for (const field of ["passphrase", "again"])
    await visitor.locator(`input[name=${field}]`).fill("a passphrase of my own");
  await visitor.getByRole("button", {name: "Make it and save the file"}).click();
  await expect(office.locator(".join-code")).toHaveText(
    await visitor.locator(".big code").textContent(),
  );
  await office.getByRole("button", {name: "It is the same"}).click();
  const dialog = office.getByRole("dialog");
  await expect(dialog.getByRole("group", {name: "Own record"}).getByRole("checkbox")).toBeChecked();
  await takePicture(office, "invitation");
  await dialog.getByRole("button", {name: "Let in"}).click();
  await expect(visitor.locator(".me .face")).toBeVisible();
}

/** `office` is the page of an admin or a manager.  The person ends signed in on the page `visitor`. */
export async function invite(office, visitor, url, table, key) {
  await office.goto(`${url}/#records/${table}/${key}`);
  await office.getByRole("link", {name: "Invite", exact: true}).click();
  await visitor.goto(await office.locator(".shared-link code").textContent());
  await applyAndAdmit(office, visitor, key);
  await expect(office.getByText("The wallet of this person is in the record.")).toBeVisible();
}
