// SPDX-License-Identifier: Apache-2.0
// A page that is locked or signed out shows nothing, and signs nothing.
import {expect} from "@playwright/test";
import {click} from "./button_steps.js";
import {signIn, test} from "./fixtures.js";
import {openTable} from "./grid.js";
import {expectSignedIn, expectSignedOut, findLock, idle, signInOnOwnComputer} from "./sessions.js";

// Threat: unattended-page
test("on a shared computer, signing out ends all tabs of the wallet", async ({
  office,
  context,
  usualRegister: node,
}) => {
  const second = await context.newPage();
  await signIn(second, node);
  await office.evaluate(() => (location.hash = "settings"));
  await click(office, "Sign out");
  await expectSignedOut(second);
});

// Threat: unattended-page
test("a locked page shows and prints no value", async ({page, usualRegister: node}) => {
  await signInOnOwnComputer(page, node);
  await page.emulateMedia({forcedColors: "active"});
  const {name} = await node.get("/v1/tables/members/M010");
  await page.goto(`${node.url}/#records/members/M010`);
  await expect(page.getByRole("heading", {name})).toBeVisible();
  await click(page, "Correct");
  await expect(page.getByRole("dialog")).toBeVisible();

  await idle(page);
  await expect(findLock(page)).toBeVisible();
  await expect(page.locator("#app :visible")).toHaveCount(0);
  await page.emulateMedia({media: "print"});
  await expect(page.locator("#app :visible")).toHaveCount(0);
  await page.emulateMedia({media: "screen"});
  await findLock(page).getByLabel("Passphrase").fill("not her passphrase");
  await page.keyboard.press("Enter");
  await expect(findLock(page)).toContainText("I lost my wallet");
});

// Threat: unattended-page
test("a tab ends if its site data is cleared without an event", async ({
  page,
  usualRegister: node,
}) => {
  await signInOnOwnComputer(page, node);
  await openTable(page, "Members");
  // As in Firefox, this tab gets no event.
  await page.evaluate(() => localStorage.clear());
  await page.keyboard.press("Shift");
  await expectSignedOut(page);
});

test("a browser that blocks its storage is told so", async ({page, usualRegister: node}) => {
  await page.addInitScript(() => {
    for (const name of ["localStorage", "sessionStorage"])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException("Access is denied for this document.", "SecurityError");
        },
      });
  });
  await page.goto(node.url);
  await expect(page.getByRole("alert")).toContainText("Allow cookies and site data");
});

test("an invited colleague stays signed in on her own computer", async ({
  browser,
  usualRegister: node,
}) => {
  const visitor = await browser.newPage();
  await visitor.clock.setSystemTime(node.timeMs);
  await visitor.goto(`${node.url}/#welcome/join`);
  await visitor.getByLabel("Your name").fill("Nora Berg");
  for (const field of ["passphrase", "again"])
    await visitor.locator(`input[name=${field}]`).fill("a passphrase of my own");
  await visitor.getByLabel("This is my own computer").check();
  await click(visitor, "Make it and save the file");
  await node.cli("admit", await visitor.locator(".big code").textContent());
  await expectSignedIn(visitor);
  await expect.poll(() => visitor.evaluate(() => JSON.stringify(localStorage))).toContain("ticket");
  await visitor.reload();
  await expectSignedIn(visitor);
});

test.describe(() => {
  test.use({nodeScript: "lone_office.py"});

  test("the only admin is asked for a way back, and is not sent to an admin", async ({office}) => {
    const prompt = office.getByText("You are the only admin");
    await expect(prompt).toBeVisible();
    await click(office, "I have such a copy");
    await expect(prompt).toBeHidden();
    await office.evaluate(() => (location.hash = "settings"));
    await click(office, "Sign out");
    await office.getByRole("link", {name: "I lost my wallet"}).click();
    await expect(office.getByText("If you are the only admin, nobody can replace")).toBeVisible();
  });
});
