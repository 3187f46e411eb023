// SPDX-License-Identifier: Apache-2.0
// The office of a recorded network of the template `university` works with the ordinary pages.
import {readFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {click} from "./button_steps.js";
import {goTo} from "./document_steps.js";
import {test} from "./fixtures.js";
import {followUnderMore} from "./grid.js";

test.use({nodeScript: "released_university.py"});

const readRecords = async (node, table) => JSON.parse(await node.cli("state", table, "--json"));

/** Fills in the dialog of the button with this name, and submits it. */
async function submitAction(page, name, fields) {
  await click(page.locator(".head"), name);
  const dialog = page.getByRole("dialog");
  for (const [label, text] of Object.entries(fields))
    await dialog
      .getByLabel(new RegExp(`^${label}`))
      .first()
      .fill(text);
  await dialog.locator("footer .main").click();
  return dialog;
}

async function saveAction(page, address, name, fields) {
  await goTo(page, `records/${address}`);
  await expect(await submitAction(page, name, fields)).toBeHidden();
  await expect(page.locator(".me .state")).toHaveAttribute("data-state", "final");
}

test("records are listed, added, corrected and erased", async ({office, usualRegister: node}) => {
  const main = office.locator("main");
  for (const [table, text] of Object.entries({
    Students: "Zoë Ünal",
    Courses: "Optics",
    Enrolments: "C2/S3",
    Grades: "3.7",
    Proposals: "Raise the fees",
    Nfts: "Dawn",
  })) {
    await office.locator(".side").getByRole("link", {name: table, exact: true}).click();
    await expect(main.locator("tbody")).toContainText(text);
  }

  const student = {ID: "S7", Name: "Ida Holm", Born: "2005-06-07", Department: "Law"};
  await saveAction(office, "students", "Register student", student);
  await saveAction(office, "courses", "Add course", {ID: "C3", Name: "Tort", Department: "Law"});
  await saveAction(office, "students/S7", "Update student", {Name: "Ida Holm-Berg"});
  await saveAction(office, "courses/C3", "Update course", {Name: "Torts"});
  await saveAction(office, "students/S7", "Enrol student", {Course: "C1"});
  await saveAction(office, "enrolments", "Cancel enrolment", {Course: "C1", Student: "S7"});
  await saveAction(office, "students/S7", "Enrol student", {Course: "C3"});
  await saveAction(office, "grades", "Issue grade", {Course: "C3", Student: "S7", Grade: "3.0"});
  await saveAction(office, "grades", "Issue grade", {Course: "C3", Student: "S7", Grade: "2.3"});
  await goTo(office, "records/students/S7");
  await expect(office.locator("h1")).toHaveText("Ida Holm-Berg");
  await expect(main.locator("section", {hasText: "Grades 1"})).toContainText(/Torts.*2\.3/);
  await expect(main.locator("section", {hasText: "Enrolments 1"}).first()).toContainText("Torts");
  expect((await readRecords(node, "students")).S7.born).toBe("2005-06-07");
  await checkAccessibility(office);

  await test.step("a history has the recorded changes, and the new ones", async () => {
    await goTo(office, "records/students/S1");
    await expect(office.locator(".history")).toContainText("from Science to Physics");
    await goTo(office, "records/grades/C3%2FS7");
    await expect(office.locator(".history")).toContainText("from 3.0 to 2.3");
  });

  await test.step("an erasure takes the name, the grades and the transcript", async () => {
    await goTo(office, "records/students/S1");
    await expect(office.locator("h1")).toHaveText("Zoë Ünal");
    await followUnderMore(office, "All data");
    await click(main, "Erase…");
    const dialog = office.getByRole("dialog");
    await expect(dialog).toContainText("A withdrawn certificate is no longer valid.");
    await click(dialog, "Erase the data");
    await expect(main).toContainText(/Name\s*erased/);
    const readAll = async () =>
      JSON.stringify([
        await readRecords(node, "students"),
        await readRecords(node, "grades"),
        await readRecords(node, "certificates"),
      ]);
    await expect.poll(readAll).not.toMatch(/Zoë|"1\.3"|"2\.7"/);
    expect(await readAll()).toMatch(/Tom Berg.*"3\.7"/);
  });

  await test.step("an erasure does not cancel an enrolment, which would only move it", async () => {
    await saveAction(office, "students/S7", "Enrol student", {Course: "C2"});
    await goTo(office, "data/students/S7");
    await click(main, "Erase…");
    await expect(office.getByRole("dialog")).toContainText("Erase grade");
    await expect(office.getByRole("dialog")).not.toContainText("Cancel enrolment");
  });
});

test("Home names the faults, and an id is corrected", async ({office, usualRegister: node}) => {
  await goTo(office, "home");
  const tasks = office.locator(".todo");
  await expect(tasks).toContainText("inherits the enrolments and grades");
  await expect(tasks).toContainText("another motion");
  await node.cli("contract", "upgrade");
  await expect(office.locator("main")).not.toContainText("known fault");

  const owner = {ID: "S5", Name: "Eli Roth", Department: "Law"};
  await goTo(office, "records/students");
  const refused = await submitAction(office, "Register student", owner);
  await expect(refused).toContainText("still has enrolments of another student");
  await click(refused, "Cancel");
  const move = {Course: "C1", Student: "S5", "New id": "S6"};
  await saveAction(office, "enrolments", "Move enrolment", move);
  await saveAction(office, "students", "Register student", owner);

  await saveAction(office, "students/S2", "Change student id", {"New id": "S8"});
  await saveAction(office, "enrolments", "Move enrolment", {
    ...move,
    Student: "S2",
    "New id": "S8",
  });
  await goTo(office, "records/students/S8");
  await expect(office.locator("h1")).toHaveText("Tom Berg");
  await expect(office.locator("main section", {hasText: "Grades 1"})).toContainText("3.7");
  const grades = Object.keys(await readRecords(node, "grades"));
  expect(grades).toEqual(["C1/S1", "C1/S6", "C1/S8", "C2/S1", "C2/S3"]);
});

test("transcripts are checked, withdrawn and replaced", async ({
  office,
  context,
  usualRegister: node,
}) => {
  const {transcripts} = JSON.parse(readFileSync(`${node.folder}/facts.json`, "utf8"));
  // The browser gets the recorded address of the site from its folder, and not from the network.
  await context.route("https://certificates.example.edu/**", (route) => {
    const name = new URL(route.request().url()).pathname.slice(1) || "index.html";
    return route
      .fulfill({path: `${node.folder}/site/${name}`})
      .catch(() => route.fulfill({status: 404}));
  });
  const phone = await context.newPage();
  async function expectVerdicts(verdicts) {
    await expect(async () => {
      await node.cli("site", "site");
      for (const [student, verdict] of Object.entries(verdicts)) {
        await phone.goto("about:blank");
        await phone.goto(transcripts[student].link);
        await expect(phone.locator(".verdict h1")).toHaveText(verdict, {timeout: 3000});
      }
    }).toPass();
    await office.bringToFront();
  }
  await expectVerdicts({S2: "Withdrawn", S3: "Out of date", S1: "Genuine"});
  await expect(phone.locator("main")).toContainText(/Zoë Ünal.*Algebra\s*1\.3/s);

  const main = office.locator("main");
  await office.locator(".side").getByRole("link", {name: "Certificates"}).click();
  await main.getByRole("link", {name: "Zoë Ünal"}).click();
  await expect(main.locator(".paper")).toContainText(/Optics\s*2\.7/);
  await click(main, "Withdraw");
  await click(office.getByRole("dialog"), "Withdraw");
  await expect(main).toContainText("The website still shows it as genuine");

  await goTo(office, "certificates/outdated");
  await main.getByRole("link", {name: "Mei Chen"}).click();
  await expect(main).toContainText("Optics was corrected from 2.0 to 1.7.");
  await click(main, "Replace it");
  await expect(main).toContainText("Issued. The old one is withdrawn.");
  await expect(main.locator(".paper")).toContainText(/Optics\s*1\.7/);
  await expectVerdicts({S1: "Withdrawn", S3: "Withdrawn"});
  await expect(main).toContainText("Can be checked");
});
