// SPDX-License-Identifier: Apache-2.0
// The office tells a member of the usual register who has read their record.
import {readFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {signIn, test} from "./fixtures.js";
import {follow, takePicture} from "./grid.js";

test("the answer names each reader, and no other record", async ({office, usualRegister: node}) => {
  const rows = office.locator("table.log tbody tr");
  const ofOperator = rows.filter({hasText: "Someone who runs the server"});
  await node.get("/v1/private/members?limit=50");
  await node.get("/v1/private/members/M020");

  await test.step("from the record to the paper", async () => {
    await office.goto(`${node.url}/#records/members/M010`);
    await expect(office.locator(".history")).toContainText("Århus");
    await takePicture(office, "reads_link");
    await office.getByRole("link", {name: "Who has read this?"}).click();
    await expect(office.locator("h1")).toHaveText("Who has read Members M010");
    await expect(ofOperator).toHaveText([/Members: M010.*City.*List$/]);
    await expect(rows.filter({hasText: "History"})).not.toHaveCount(0);
    await takePicture(office, "reads_of_record");
    await office.evaluate(() => {
      window.print = () => {};
    });
    await office.getByRole("button", {name: "Print"}).click();
    await office.emulateMedia({media: "print"});
    const paper = office.locator(".printout");
    await expect(paper).toBeVisible();
    await expect(paper).toContainText(
      /no proof.*other servers, copies in PostgreSQL and columns that are not private.*M010/,
    );
    await expect(paper).not.toContainText(/M0(?!10)|Århus/);
    await takePicture(office, "reads_on_paper");
    await office.emulateMedia({media: "screen"});
  });

  await test.step("by person", async () => {
    await follow(office, "Log of reads");
    await expect(ofOperator).toHaveCount(2);
    await takePicture(office, "reads");
    const {wallet} = await node.get("/v1/status");
    await office.getByLabel("Person").selectOption(wallet);
    await expect(ofOperator).toHaveCount(0);
    await expect(rows).not.toHaveCount(0);
  });

  await test.step("all data and its export", async () => {
    await office.goto(`${node.url}/#data/members/M010`);
    await expect(ofOperator).toHaveCount(1);
    await rows.last().scrollIntoViewIfNeeded();
    await takePicture(office, "reads_in_all_data");
    const download = office.waitForEvent("download");
    await office.getByRole("button", {name: "Export"}).click();
    const stored = await readFile(await (await download).path(), "utf8");
    expect(stored).toMatch(
      /Who has read this data.*Someone who runs the server.*"wallet": "operator"/s,
    );
    expect(stored).not.toContain("M020");
  });

  await test.step("after a restore, the answer names its gap", async () => {
    await office.goto("about:blank");
    await node.cli("backup", "before_the_read");
    await node.get("/v1/private/members/M010");
    await node.restore("before_the_read");
    await signIn(office, node, "reads/members/M010");
    const gap = /Reads from .*2025.* to .*2025.* may be missing, because the server was restored/;
    await expect(office.locator(".register .note")).toContainText(gap);
    await expect(office.getByText("It joins repeats")).toContainText(gap);
    await takePicture(office, "reads_with_gap");
    await office.goto(`${node.url}/#data/members/M010`);
    await expect(office.locator(".reads .note")).toContainText(gap);
  });
});
