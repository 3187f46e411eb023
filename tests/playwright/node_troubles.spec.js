// SPDX-License-Identifier: Apache-2.0
// The page names the true cause when the node cannot publish a view or save a change.
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {follow, openTable, takePicture, typeInto} from "./grid.js";

test.describe("a view beyond its limit", () => {
  test.use({nodeScript: "outgrown_view.py"});

  test("is not shown as working", async ({office}) => {
    await follow(office, "Home");
    const prompts = office.locator(".prompts");
    await expect(prompts).toContainText("“Board” is switched on, but visitors cannot see it.");
    await prompts.getByRole("link", {name: "Published views"}).click();
    const card = office.getByRole("region", {name: "Board"});
    await expect(card.locator(".pill")).toHaveText("Not available to visitors");
    await expect(card).toContainText("more than 16 MiB");
    await takePicture(office, "sharing_outgrown");
    await card.getByRole("button", {name: "Switch off"}).click();
    await expect(card.locator(".pill")).toHaveText("Switched off");
  });
});

test.describe("a block from the future", () => {
  test.use({nodeScript: "future_register.py"});

  test("is named in the refusal of a change", async ({office}) => {
    await openTable(office, "Members");
    await typeInto(office, "M010", "City", "Later");
    const dialog = office.getByRole("dialog");
    await dialog.getByLabel("Reason").fill("Has moved");
    await dialog.getByRole("button", {name: /^Save/}).click();
    await expect(office.locator("body")).toContainText("last block of this node is in the future");
  });
});
