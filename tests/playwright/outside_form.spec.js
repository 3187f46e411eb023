// SPDX-License-Identifier: Apache-2.0
// A faculty offers a form without a line of source, and a stranger sends it from a phone.
import {mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {takePicture} from "./grid.js";
import {
  declareForm,
  findField,
  openAsStranger,
  readEntryNumber,
  sendForm,
  switchFormOn,
} from "./outside_forms.js";

const NAME = '<b>Zoë</b> "ليلى"';

test.use({nodeScript: "faculty_office.py"});

test("a stranger applies to the faculty", async ({office, browser, usualRegister: node}) => {
  await declareForm(office, "Students", {
    title: "Apply for 2027/28",
    introduction: "We answer within <i>two</i> weeks.\nApplying is free.",
    columns: ["Name (private)", "Date of birth (private)", "E-mail (private)", "Department"],
  });
  const url = await switchFormOn(office);
  const stranger = await openAsStranger(browser, url);
  await expect(stranger.locator("main")).toContainText("<i>two</i>");

  await test.step("a mistake keeps the other answers, and a reload keeps the number", async () => {
    await sendForm(stranger, {Name: NAME, "Date of birth": "2004-02-29", "E-mail": "z"});
    await expect(findField(stranger, "E-mail")).toHaveAccessibleDescription(/at least 3/);
    await expect(findField(stranger, "Name")).toHaveValue(NAME);
    await takePicture(stranger, "form_mistakes");
    await sendForm(stranger, {"E-mail": "zoe@example.org", Department: "Physics"});
    const number = await readEntryNumber(stranger);
    await takePicture(stranger, "form_receipt");
    await stranger.reload();
    expect(await readEntryNumber(stranger)).toBe(number);
    expect((await node.get("/v1/records/students")).total).toBe(0);
  });

  await test.step("in a frame, the refusal and the receipt are on the screen", async () => {
    mkdirSync(`${node.folder}/site`);
    const site = readFileSync(`${node.folder}/site_url`, "utf8");
    await stranger.setViewportSize({width: 360, height: 500});
    // The first frame scrolls by itself, and the second is higher than the form.
    for (const height of [450, 1500]) {
      const html = `<iframe src="${url}" width="340" height="${height}"></iframe>`;
      writeFileSync(`${node.folder}/site/${height}.html`, html);
      await stranger.goto(`${site}/${height}.html`);
      const frame = stranger.frameLocator("iframe");
      await sendForm(frame, {Name: NAME, "E-mail": "z", Department: "Physics"});
      await expect(frame.getByRole("alert").getByRole("heading")).toBeInViewport({ratio: 1});
      await takePicture(stranger, `frame_${height}_refusal`);
      await sendForm(frame, {"E-mail": "zoe@example.org"});
      await expect(frame.locator("#number")).toBeInViewport({ratio: 1});
      await takePicture(stranger, `frame_${height}_receipt`);
    }
  });

  await test.step("an address over its limit keeps its answers", async () => {
    await stranger.goto(url);
    const body = new URLSearchParams({name: "Tom", department: "Physics"});
    for (let sent = 0; sent < 55; sent++) await (await fetch(url, {method: "POST", body})).text();
    await sendForm(stranger, {Name: NAME, Department: "Physics"});
    await expect(stranger.getByRole("alert")).toContainText("from your network");
    await expect(findField(stranger, "Name")).toHaveValue(NAME);
  });

  await test.step("the admin changes the form, and removes it", async () => {
    const choose = async (name) => {
      await office.locator("main").getByRole("button", {name: "More"}).click();
      await office.getByRole("button", {name}).click();
    };
    const apply = () => office.getByRole("button", {name: "Apply the change"}).click();
    await choose("Change the form");
    await office.getByLabel("Introduction").fill("Apply by May.");
    await apply();
    await expect(office.locator(".questions")).toContainText("Apply by May.");
    await choose("Remove the form");
    await expect(office.getByRole("dialog")).toContainText("Waiting entries stay");
    await apply();
    await expect(office.locator("main")).not.toContainText("Apply for 2027/28");
    await expect(office.locator("main")).toContainText("Gallery");
    expect((await stranger.goto(url)).status()).toBe(404);
  });
});
