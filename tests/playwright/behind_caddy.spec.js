// SPDX-License-Identifier: Apache-2.0
// A day in an office whose node is behind the Caddy of the archive, with HTTP/2.
import {readFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {signIn, test} from "./fixtures.js";
import {expectCell, openTable, saveWithReason, typeInto, waitUntilSaved} from "./grid.js";

test.use({nodeScript: "behind_caddy.py", ignoreHTTPSErrors: true});

test("a clerk works, and a visitor sees a whole gallery", async ({
  page,
  browser,
  usualRegister,
}) => {
  const url = readFileSync(`${usualRegister.folder}/caddy_url`, "utf8");
  await signIn(page, {...usualRegister, url});

  await openTable(page, "Members");
  await typeInto(page, "M010", "City", "Turku");
  await saveWithReason(page, "Moved");
  await expectCell(page, "M010", "City", "Turku");
  await waitUntilSaved(page);
  await usualRegister.cli("submit", "update_member", "id=M010", "city=Oulu", "reason=Moved");
  await expectCell(page, "M010", "City", "Oulu");

  await page.goto(`${url}/#published/works/Gallery`);
  await page.getByRole("button", {name: "Switch on", exact: true}).click();
  const gallery = await page.getByRole("link", {name: "Open the page"}).getAttribute("href");
  const visitor = await browser.newPage({viewport: {width: 1600, height: 20000}});
  const refused = [];
  visitor.on("response", (one) => one.ok() || refused.push(`${one.status()} ${one.url()}`));
  await visitor.goto(gallery);
  expect(refused.filter((line) => line.includes(gallery))).toEqual([]);
  const protocol = () => performance.getEntriesByType("navigation")[0].nextHopProtocol;
  expect(await visitor.evaluate(protocol)).toBe("h2");
  const countShown = () => [...document.images].filter((image) => image.naturalWidth > 0).length;
  await expect.poll(() => visitor.evaluate(countShown)).toBe(await visitor.locator("img").count());
  expect(await visitor.evaluate(countShown)).toBeGreaterThanOrEqual(50);
});
