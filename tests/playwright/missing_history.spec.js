// SPDX-License-Identifier: Apache-2.0
// Home names the tables that forget their earlier values, until an admin has decided.
import {fileURLToPath} from "node:url";
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {follow, takePicture} from "./grid.js";

const SOURCE = fileURLToPath(new URL("../contracts/office_without_history.jot", import.meta.url));

test("an admin decides about each table without a history", async ({
  office,
  usualRegister: node,
}) => {
  const [main, tasks] = [office.locator("main"), office.locator(".todo")];
  async function decide(table, answer) {
    await tasks.getByRole("link", {name: "Decide"}).click();
    await main.getByLabel(`History of ${table}`).selectOption(answer);
    await takePicture(office, "missing_history");
    const apply = main.getByRole("button", {name: "Apply the change"});
    await expect(apply).toBeEnabled();
    await apply.click();
    await expect(main).toContainText("The register is changed.");
    await follow(office, "Home");
  }

  await node.cli("contract", "register", SOURCE);
  await follow(office, "Home");
  await expect(tasks).toContainText("No history is kept for Invoices and Guests");
  await decide("Guests", "It needs none");
  await expect(tasks).toContainText(/No history is kept for Invoices(?! and)/);
  await decide("Invoices", "Keep earlier values");
  await expect(main.getByRole("heading", {level: 1})).not.toContainText("Change the register");
  await expect(main).not.toContainText("No history is kept");
  const {tables} = await node.get("/v1/registers/office");
  const years = Object.fromEntries(tables.map((one) => [one.name, one.history_years]));
  expect([years.invoices, years.guests]).toEqual([0, undefined]);
});
