// SPDX-License-Identifier: Apache-2.0
// Signs in on a person's own computer, and lets the page lock.
import {expect} from "@playwright/test";
import {signIn} from "./fixtures.js";

export const readStorage = (page) => page.evaluate(() => ({...localStorage}));
const readSession = async (page) =>
  JSON.parse(Object.entries(await readStorage(page)).find(([key]) => /^own \S+$/.test(key))[1]);
export const findLock = (page) => page.getByRole("dialog", {name: "The page is locked"});
export const expectSignedIn = (page) => expect(page.locator(".me .face")).toBeVisible();
export const expectSignedOut = (page) =>
  expect(page.locator("input[name=passphrase]")).toBeVisible();

export async function resumes(node, ticket) {
  const response = await fetch(`${node.url}/v1/login/resume`, {
    method: "POST",
    headers: {"Content-Type": "application/json"},
    body: JSON.stringify({ticket}),
  });
  return response.ok;
}

export async function waitForDeposit(page, node) {
  await expect.poll(async () => resumes(node, (await readSession(page)).ticket)).toBe(true);
  return readSession(page);
}

/** The node must accept the next login, so the page's clock stays and its last use moves. */
export const idle = (page) =>
  page.evaluate(() => {
    const key = Object.keys(localStorage).find((one) => one.endsWith(" used"));
    localStorage.setItem(key, String(Date.now() - 16 * 60_000));
    dispatchEvent(new KeyboardEvent("keydown", {key: "a"}));
  });

export async function typePassphrase(within, passphrase) {
  await within.locator("input[name=passphrase]").fill(passphrase);
  await within.locator("input[name=passphrase]").press("Enter");
}

export async function signInOnOwnComputer(page, node) {
  await page.goto(`${node.url}/#sign-in`);
  await expect(page.getByLabel("This is my own computer")).not.toBeChecked();
  await page.getByLabel("This is my own computer").check();
  await signIn(page, node);
  return waitForDeposit(page, node);
}
