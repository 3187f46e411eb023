// SPDX-License-Identifier: Apache-2.0
// A scanner, Home, charts and a phone, on the usual register.
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {findCell, saveWithReason, takePicture} from "./grid.js";

test("a clerk scans, and reads Home, a chart and a phone", async ({
  office,
  usualRegister: node,
}) => {
  const {keyboard} = office;
  const violations = [];
  office.on(
    "console",
    (one) => one.text().includes("Content Security") && violations.push(one.text()),
  );
  const chart = office.getByRole("figure");

  await test.step("scanned rows wait for one reason", async () => {
    const held = office.locator(".held-rows");
    await office.goto(`${node.url}/#records/members`);
    await (await findCell(office, "M001", "Locker")).click();
    await keyboard.type("31\n32\n33\n34\n");
    await expect(held).toContainText("4 rows are not saved.");
    await takePicture(office, "scanned_rows");
    await keyboard.press("Control+z");
    await held.getByRole("button").click();
    await office.getByRole("dialog", {name: "Save 3 rows"}).getByText("Cancel").click();
    await keyboard.press("Control+Enter");
    await saveWithReason(office, "Stocktaking");
    const read = async (no) => (await node.get(`/v1/state/members/M00${no}`)).locker ?? 0;
    await expect.poll(() => Promise.all([1, 2, 3, 4].map(read))).toEqual([31, 32, 33, 0]);
    await expect(office.locator("[data-entry]")).toHaveCount(0);
  });

  await test.step("Home has the tables and the changes, and prints no warning", async () => {
    await node.cli(
      "submit",
      "--final",
      "update_member",
      "id=M005",
      "section=Judo",
      "city=Turku",
      "reason=Moved",
    );
    await office.goto(`${node.url}/#home`);
    await expect(office.locator(".tables")).toContainText("Members 199");
    await expect(office.locator(".feed .details").first()).toHaveText(
      /^M005 .+: changed section from \w+ to Judo, changed city$/,
    );
    const warnings = office.locator("main .note:visible");
    await expect(warnings).toContainText(["no second copy"]);
    await takePicture(office, "home");
    await office.emulateMedia({media: "print"});
    await expect(warnings).toHaveCount(0);
    await office.emulateMedia({media: "screen"});
  });

  await test.step("a chart shows negative, empty and partly erased months", async () => {
    const record = {member: "M001", paid: "2024-11-05T12:00:00Z", amount: "-40.00"};
    await node.cli("submit", JSON.stringify({action: "create_payment", record}));
    await node.cli(
      "submit",
      "--final",
      "erase_payment",
      "no=4",
      'erased=["amount"]',
      "reason=Request",
    );
    await office.goto(`${node.url}/#records/payments?group=month:paid`);
    await office.getByRole("button", {name: "Chart"}).click();
    await expect(chart.getByRole("cell")).toHaveText(["-40.00", "0", /^[\d.]+$/, /^[\d.]+$/]);
    await expect(chart.locator(".ct-bar.incomplete")).toHaveCount(0);
    await expect(chart).toContainText("Erased values that are not counted: 1.");
    const rises = (bars) => bars.map(({y1, y2}) => Math.sign(y1.baseVal.value - y2.baseVal.value));
    await expect.poll(() => chart.locator(".ct-bar").evaluateAll(rises)).toEqual([-1, 0, 1, 1]);
    await expect(office.getByText("disk fails")).toBeHidden();
    await takePicture(office, "chart_bars");
    await chart.getByRole("button", {name: "Line"}).click();
    await expect(chart.locator(".ct-point")).toHaveCount(4);
    await expect(office).toHaveURL(/chart=line:amount/);
    await takePicture(office, "chart_line");
  });

  await test.step("the chart is printed above its rows", async () => {
    await office.goto(`${node.url}/#records/members?group=section&chart=bar:fee`);
    await expect(chart.getByRole("rowheader")).toHaveText(["Chess", "Rowing", "Tennis", "Judo"]);
    await expect(chart.locator(".ct-bar")).toHaveCount(4);
    await takePicture(office, "chart_names");
    await office.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await office.emulateMedia({media: "print"});
    await expect(office.locator(".printout")).toBeVisible();
    await expect(office.getByText("Printed on 17 March 2025")).toBeVisible();
    await takePicture(office, "printed");
    await expect(chart.locator("svg")).toBeVisible();
    await office.emulateMedia({media: "screen"});
  });

  await test.step("a phone shows the status and the date", async () => {
    await office.setViewportSize({width: 360, height: 760});
    await takePicture(office, "chart_phone");
    await office.goto(`${node.url}/#records/members?columns=name,street,city,joined,section`);
    const summary = office.locator("tr.record", {hasText: "M005"}).locator(".row-summary");
    await expect(summary).toHaveText(/Judo\s+Joined \d+ \w+ \d{4}/);
    await office.locator(".cells").evaluate((cells) => cells.scrollTo(0, 0));
    await expect(summary).toBeInViewport({ratio: 1});
    await takePicture(office, "phone");
    await office.locator(".cells").evaluate((cells) => cells.scrollTo(400, 0));
    await expect(summary).toBeHidden();
    await expect(office.getByRole("link", {name: "M005"})).toBeInViewport({ratio: 1});
    await takePicture(office, "phone_scrolled");
  });
  expect(violations).toEqual([]);
});
