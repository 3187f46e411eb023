// SPDX-License-Identifier: Apache-2.0
// Behind the Caddy of the archive, an office makes its licences checkable without any command.
import {readFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {click} from "./button_steps.js";
import {copyCertificateLink} from "./certificates.js";
import {signIn, test} from "./fixtures.js";
import {openTable, takePicture, typeInto} from "./grid.js";

test.use({
  nodeScript: "permit_office.py",
  ignoreHTTPSErrors: true,
  permissions: ["clipboard-read", "clipboard-write"],
});

test("a suspended licence is no longer genuine", async ({page, context, usualRegister}) => {
  const url = readFileSync(`${usualRegister.folder}/caddy_url`, "utf8");
  await signIn(page, {...usualRegister, url}, "certified/licences/new/L1");
  await click(page, "Use this server");
  await expect(page.getByRole("dialog")).toContainText(`${url}/check`);
  await checkAccessibility(page);
  await takePicture(page, "check_switch");
  await click(page, "Switch on");
  await expect(page.getByRole("dialog")).toBeHidden();
  await click(page, "Issue");
  await expect(page.locator("main")).toContainText("Can be checked");
  const link = await copyCertificateLink(page, "licences", "L1");

  const phone = await context.newPage();
  const expectVerdict = (verdict) =>
    expect(async () => {
      await phone.goto("about:blank");
      await phone.goto(link);
      await expect(phone.locator(".verdict h1")).toHaveText(verdict, {timeout: 2000});
    }).toPass();
  await expectVerdict("Genuine");
  await expect(phone.locator("main")).toContainText("Holder of L1");

  await page.bringToFront();
  await openTable(page, "Licences");
  await typeInto(page, "L1", "State", "suspended");
  await expectVerdict("Out of date");

  await page.goto(`${url}/#home`);
  await expect(page.locator("main")).toContainText("Certificates that are out of date: 1");
  await expect(page.locator("main")).not.toContainText("jotchain site");
  await takePicture(page, "check_home");
  await page.goto(`${url}/#certified/licences`);
  await expect(page.locator("main")).toContainText("This server keeps the website current.");
  await takePicture(page, "check_on");

  await test.step("the node follows a new address", async () => {
    await click(page, "Change the address, name or logo");
    await page.locator("dialog [name=url]").fill("https://check.example");
    await click(page.getByRole("dialog"), "Save");
    await expect(page.getByRole("link", {name: "Test the address"})).toHaveAttribute(
      "href",
      /^https:\/\/check\.example\//,
    );
  });
});
