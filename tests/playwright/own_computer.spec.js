// SPDX-License-Identifier: Apache-2.0
// On her own computer, a clerk stays signed in and loses no typing.
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {click} from "./button_steps.js";
import {signIn, test} from "./fixtures.js";
import {expectCell, findCell, openTable, saveWithReason, typeInto} from "./grid.js";
import {
  expectSignedIn,
  expectSignedOut,
  findLock,
  idle,
  readStorage,
  resumes,
  signInOnOwnComputer,
  typePassphrase,
  waitForDeposit,
} from "./sessions.js";

// Threat: unattended-page
test("she stays signed in, and the lock keeps her form", async ({
  page,
  context,
  browser,
  usualRegister: node,
}) => {
  test.slow();
  const first = await signInOnOwnComputer(page, node);
  await page.reload();
  await expectSignedIn(page);
  const second = await context.newPage();
  await second.goto(node.url);
  await openTable(second, "Members");

  await node.restart();
  const kept = await waitForDeposit(page, node);
  expect(kept.ticket).not.toBe(first.ticket);
  await page.reload();
  await openTable(page, "Members");
  await typeInto(page, "M010", "City", "Turku");
  await page.getByLabel("Reason").fill("Half a rea");
  const profile = await readStorage(page);

  await idle(page);
  for (const tab of [page, second]) await expect(findLock(tab)).toBeVisible();
  await checkAccessibility(page, "locked");
  await expect.poll(() => resumes(node, kept.ticket)).toBe(false);
  const thief = await browser.newPage();
  await thief.clock.setSystemTime(node.timeMs);
  await thief.goto(`${node.url}/healthz`);
  await thief.evaluate((copy) => Object.assign(localStorage, copy), profile);
  await thief.goto(node.url);
  await expectSignedOut(thief);

  await page.keyboard.press("Escape");
  await typePassphrase(findLock(page), "not her passphrase");
  await expect(findLock(page)).toContainText("does not open the wallet");
  await typePassphrase(findLock(page), node.passphrase);
  for (const tab of [page, second]) await expect(findLock(tab)).toBeHidden();
  await expect(page.getByLabel("Reason")).toHaveValue("Half a rea");
  await saveWithReason(page, "Moved");
  await expectCell(second, "M010", "City", "Turku");

  await test.step("the lock does not save half an entry of the grid", async () => {
    await (await findCell(page, "M011", "City")).click();
    await page.keyboard.type("Half a ci");
    await idle(page);
    await findLock(page).getByLabel("Passphrase").fill(node.passphrase);
    await page.keyboard.press("Enter");
    await expect(findLock(page)).toBeHidden();
    await expect(page.locator(".editor input")).toHaveValue("Half a ci");
    await page.keyboard.press("Escape");
  });
  const last = await waitForDeposit(page, node);
  expect(last.copy).not.toBe(kept.copy);

  await test.step("a tab can open another wallet", async () => {
    const apart = await context.newPage();
    await apart.goto(`${node.url}/#settings`);
    await click(apart, "Open another wallet in this tab");
    await apart.reload();
    await expect(apart.locator("input[name=file]")).toBeVisible();
    await expect(apart.getByLabel("This is my own computer")).not.toBeChecked();
    expect(await resumes(node, last.ticket)).toBe(true);
    await apart.close();
  });

  await page.goto(`${node.url}/#settings`);
  await click(page, "Sign out");
  await expectSignedOut(second);
  await expect.poll(() => resumes(node, last.ticket)).toBe(false);

  await test.step("the next morning, she needs no file", async () => {
    await page.reload();
    await expect(page.getByLabel("This is my own computer")).toBeChecked();
    await checkAccessibility(page, "next_morning");
    await typePassphrase(page, node.passphrase);
    await expectSignedIn(page);
  });

  await test.step("a logout by the operator ends it", async () => {
    const {ticket} = await waitForDeposit(page, node);
    await node.cli("logout", "--all");
    await page.goto(`${node.url}/#data/members`);
    await expectSignedOut(page);
    expect(await resumes(node, ticket)).toBe(false);
  });
});

test("a shared computer deposits nothing, and warns before it signs out", async ({
  page,
  usualRegister: node,
}) => {
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await signIn(page, node);
  // The clock stands still, so that a slow computer cannot use up the minute of the warning.
  const skip = (minutes) =>
    page.evaluate((ms) => {
      const later = Math.ceil(performance.now()) + ms;
      performance.now = () => later;
    }, minutes * 60_000);
  const warning = page.getByText("You will be signed out in a minute");
  await skip(0);
  await openTable(page, "Members");
  await typeInto(page, "M010", "City", "Turku");
  await expect(page.getByLabel("Reason")).toBeVisible();

  await test.step("a key also ends a warning that is still loading", async () => {
    const loading = new Promise((resolve) => page.route("**/idle_warning-*", resolve));
    await skip(14);
    const route = await loading;
    await page.keyboard.press("Shift");
    await route.continue();
    await page.evaluate((url) => import(url).then(() => {}), route.request().url());
    await expect(warning).toBeHidden();
  });
  await skip(14);
  await expect(warning).toBeVisible();
  await checkAccessibility(page, "idle_soon");
  await page.keyboard.press("Shift");
  await expect(warning).toBeHidden();
  await skip(15);
  await expectSignedOut(page);
  expect(requests.filter((url) => url.includes("/login/keep"))).toEqual([]);
  expect(Object.keys(await readStorage(page))).toEqual([]);
});
