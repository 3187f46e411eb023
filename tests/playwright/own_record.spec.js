// SPDX-License-Identifier: Apache-2.0
// A record belongs to a person, who gets in by an invitation or by single sign-on.
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {applyAndAdmit, invite} from "./invitations.js";

test.use({nodeScript: "readers_club.py"});

test("people get their records", async ({office, context, usualRegister: node}) => {
  const open = (page, address) => page.goto(`${node.url}/#${address}`);
  const readAccount = async (key) =>
    (await node.get(`/v1/records/readers?key=${key}`)).records[0].value.account;
  const readWallet = async (key) => node.get(`/v1/wallets/${await readAccount(key)}`);
  const [zoe, ben] = [await context.newPage(), await context.newPage()];

  await test.step("comparing the code gives the role and fills the column", async () => {
    await invite(office, zoe, node.url, "readers", "R1");
    expect(await readWallet("R1")).toMatchObject({
      name: "R1",
      roles: ["reader"],
      organisation: "alpha",
    });
    await open(zoe, "records/readers/R1");
    await expect(zoe.locator("h1")).toHaveText("Zoë Adler");
    await expect(zoe.locator("main")).toContainText("Ulm");
  });

  await test.step("histories show the title to those who may read it", async () => {
    await zoe.getByRole("button", {name: "Correct"}).click();
    await zoe.getByRole("dialog").getByLabel("Motto").fill("Read on");
    await zoe.getByRole("dialog").locator("footer .main").click();
    await open(office, "records/readers/R1");
    await expect(office.locator(".history bdi").first()).toHaveText("Zoë Adler (R1)");
    await expect(office.getByRole("link", {name: "Invite", exact: true})).toBeHidden();
    await open(office, "change-log/readers");
    await expect(office.locator("bdi[title]", {hasText: "Zoë Adler (R1)"})).toBeVisible();
    await zoe.close();

    await invite(office, ben, node.url, "readers", "R2");
    await open(ben, "records/readers/R1");
    await expect(ben.locator(".history bdi").first()).toHaveText("R1");
    await expect(ben.locator("main")).not.toContainText("Zoë");
    await ben.close();
  });

  await test.step("a manager decides between two accounts", async () => {
    const [{wallet}] = (await node.get("/v1/sign-on")).waiting;
    await open(office, "sign-on");
    await office.getByRole("button", {name: "Confirm…"}).click();
    const box = office.getByRole("checkbox", {name: /Dora Lind.*would lose it/});
    await expect(box).not.toBeChecked();
    await box.check();
    await office.getByRole("dialog").getByRole("button", {name: "Confirm"}).click();
    await expect.poll(() => readAccount("R4")).toBe(wallet);
  });

  await test.step("outside an organisation, the role waits for the second admin", async () => {
    await node.cli("roles", await readAccount("R2"), "--give", "admin");
    const cem = await context.newPage();
    await open(cem, "welcome/record/R3");
    // The way over the sign-in must not lead to the form that asks for a name.
    await cem.getByRole("link", {name: "Sign in"}).click();
    await cem.getByRole("link", {name: "Ask to join"}).click();
    await open(office, "members");
    await applyAndAdmit(office, cem, "R3");
    expect(await readWallet("R3")).toMatchObject({name: "R3", roles: []});
    await expect.poll(() => node.cli("proposals")).toContain("reader");
  });
});
