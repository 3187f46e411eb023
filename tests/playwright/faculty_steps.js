// SPDX-License-Identifier: Apache-2.0
// The steps of faculty_term.spec.js, in their order.  With TUTORIAL_PICTURES=docs, they also write
// the pictures of docs/FACULTY.md.
import {appendFile, readFile, writeFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {
  act,
  button,
  click,
  dialogOf,
  expectMenu,
  fact,
  go,
  linked,
  openTab,
  resultOf,
  see,
  submit,
} from "./faculty_pages.js";
import {
  expectCell,
  follow,
  openTable,
  showTable,
  takePicture,
  typeInto,
  waitUntilSaved,
} from "./grid.js";
import {invite} from "./invitations.js";

const [ANNA, WEN, IVO, INES] = ["Anna Lindqvist", "Wen Tanaka", "Ivo Petrov", "Ines Duarte"];
const [ZOE, TOM] = ["Zoë Ünal", "Tom Berg"];
const DAY_SECONDS = 86_400;
const SOON_SECONDS = 300;
const TUTORIAL = await readFile(new URL("../../docs/FACULTY.md", import.meta.url), "utf8");
const [STUDENTS, COURSES] = [...TUTORIAL.matchAll(/^```csv\n(.*?)^```/gms)].map(([, text]) => text);
const MANIFEST = new URL("../../contracts/faculty/template.json", import.meta.url);
const {faults: FAULTS} = JSON.parse(await readFile(MANIFEST, "utf8"));

async function illustrate(page, name, height) {
  expect(TUTORIAL).toContain(`](${name}.webp)`);
  const folder = process.env.TUTORIAL_PICTURES;
  if (!folder) return;
  const usual = page.viewportSize();
  await expect(page.locator(".toast p")).toHaveCount(0);
  await expect(page.locator("[aria-busy=true]")).toHaveCount(0);
  await page.setViewportSize({...usual, height});
  await page.evaluate(() => scrollTo(0, 0));
  await takePicture(page, name);
  const session = await page.context().newCDPSession(page);
  const {data} = await session.send("Page.captureScreenshot", {format: "webp", quality: 70});
  await writeFile(`${folder}/${name}.webp`, data, "base64");
  await page.setViewportSize(usual);
}

const chooseFile = (page, text) =>
  page
    .locator("input[type=file]")
    .setInputFiles({name: "rows.csv", mimeType: "text/csv", buffer: Buffer.from(text)});

async function importRows(page, table, text) {
  await openTable(page, table);
  await click(page.locator(".head"), "More");
  await page.locator(".head").getByRole("link", {name: "Import"}).click();
  await chooseFile(page, text);
  await click(page, "Check the rows");
  await click(page, "Save 3 rows");
  await see(page, "3 rows are saved");
}

async function addColumn(admin, table, name) {
  await openTable(admin, table);
  await click(admin, "Add a column");
  await dialogOf(admin).getByLabel("Name of the column").fill(name);
  await click(dialogOf(admin), "Apply the change");
  await expect(admin.getByRole("grid")).toContainText(name);
}

async function openVote({ivo, node}, subject, majority, candidates = []) {
  await openTable(ivo, "Votes");
  await click(ivo, "Open vote");
  const tomorrow = new Date(node.timeMs + 1000 * DAY_SECONDS).toISOString().slice(0, 16);
  const values = {Subject: subject, Deadline: tomorrow, Quorum: "2", Majority: majority};
  for (const [index, name] of candidates.entries()) {
    await click(dialogOf(ivo), "Add to Candidates");
    values[`Candidates ${index + 1}`] = name;
  }
  await submit(ivo, values);
}

const vote = (page, number, option) => act(page, `records/votes/${number}`, `Vote: ${option}`);

async function checkTranscript({openPage, node}, link, verdict, text = verdict) {
  await node.cli("site", `${node.folder}/site`);
  const outsider = await openPage();
  await outsider.goto(link);
  await expect(outsider.locator(".verdict h1")).toHaveText(verdict);
  await expect(outsider.locator("body")).toContainText(text, {useInnerText: true});
  await takePicture(outsider, `faculty_check_${verdict}`);
  await outsider.close();
}

export const STEPS = {
  async "the staff sign in"(term) {
    term.registrar = await openTab(term, WEN);
    term.ivo = await openTab(term, IVO);
    term.ines = await openTab(term, INES);
  },

  async "Home leads the admin to the correction of a known fault"({admin, registrar, node}) {
    const {source} = await node.get("/v1/contracts/faculty");
    const [[faulty, corrected]] = FAULTS[1].replacements;
    expect(source).toContain(corrected);
    const older = source
      .replace(corrected, () => faulty)
      .replace(/(?<=faculty version )\d+/, (version) => Number(version) + 1);
    await writeFile(`${node.folder}/faculty.jot`, older);
    await node.cli("contract", "register", `${node.folder}/faculty.jot`);
    await follow(admin, "Home");
    await expect(admin.locator(".todo")).toContainText("The register Faculty has known faults");
    await takePicture(admin, "faults_home");
    await see(registrar, "Nothing needs your attention");
    await admin.locator(".todo").getByRole("link", {name: "Change the register"}).click();
    const banner = admin.locator(".note", {hasText: FAULTS[1].notice});
    await expect(button(banner, "Apply the change")).toBeEnabled();
    await takePicture(admin, "faults_banner");
    await click(banner, "Apply the change");
    await expect(banner).toBeHidden();
    await follow(admin, "Home");
    await see(admin, "Nothing needs your attention");
  },

  async "Import in the menu makes no name public unseen"({registrar}) {
    const target = registrar.getByLabel("Where do the rows go?");
    await follow(registrar, "Import");
    await expect(target).toHaveValue("-");
    await chooseFile(registrar, STUDENTS);
    await see(registrar, "Students · rows.csv");

    await openTable(registrar, "Courses");
    await follow(registrar, "Import");
    await expect(target).toHaveValue("courses");
    await chooseFile(registrar, STUDENTS);
    await see(registrar, "Which table is rows.csv for?");
    await expect(button(registrar, "Continue")).toBeDisabled();
    await expect(target.locator("optgroup option").first()).toHaveText(
      "Students (headings: 5 of 5)",
    );
    await target.selectOption({label: "Courses (headings: 3 of 5)"});
    await click(registrar, "Continue");
    await click(registrar, "Check the rows");
    await expect(registrar.locator(".public-texts")).toContainText(`Name: ${ZOE} · ${TOM}`);
    await takePicture(registrar, "import_public");

    await openTable(registrar, "Courses");
    await follow(registrar, "Import");
    await chooseFile(registrar, "ID,Name,Department,Room\nC1,Optics,Physics,12");
    await see(registrar, "Courses · rows.csv");

    await follow(registrar, "Home");
    await follow(registrar, "Import");
    await chooseFile(registrar, `ID,Name,Department\nS1,${ZOE},Physics`);
    await see(registrar, "Which table is rows.csv for?");
    await expect(button(registrar, "Continue")).toBeDisabled();
    await takePicture(registrar, "import_asks");
    await target.selectOption({label: "Students (headings: 3 of 3)"});
    await click(registrar, "Continue");
    await click(registrar, "Check the rows");
    await expect(registrar.locator(".public-texts .line")).toHaveText([
      "ID: S1",
      "Department: Physics",
    ]);

    await follow(registrar, "Home");
    await follow(registrar, "Import");
    await expect(target.locator("option")).toContainText(["Students", "Courses", "Results"]);
    await expect(target).not.toContainText("Enrol");
    const action = registrar.getByLabel("What is done with each row?");
    await target.selectOption("Results");
    await expect(action).toHaveValue("enrol_student");
    for (const table of ["Students", "Courses"]) {
      await target.selectOption(table);
      await expect(action).toHaveValue(/^create_/);
      await expect(
        action.locator("[value=add_course], [value*=certificate], [value^=skip_]"),
      ).toHaveCount(0);
    }
  },

  async "the registrar imports students and courses"({registrar}) {
    await importRows(registrar, "Students", STUDENTS);
    await importRows(registrar, "Courses", COURSES);
  },

  async "the registrar names the teachers, and enrols"({registrar}) {
    await act(registrar, "records/courses/C1", "Correct", {Teacher: IVO});
    await act(registrar, "records/courses/C2", "Correct", {Teacher: INES});
    for (const course of ["C1", "C2"])
      await act(registrar, `records/courses/${course}`, "Enrol", {Student: "S2"});
  },

  async "an admin adds a column"({admin}) {
    await addColumn(admin, "Students", "Phone");
  },

  async "an admin sees the conditions under which a teacher grades"({admin}) {
    await go(admin, "rights");
    await showTable(admin, "Results");
    await click(admin, /teacher in Results/);
    const limit = dialogOf(admin).getByRole("group", {name: "In which records"});
    await expect(limit).toContainText(/Changes Grade.*Teacher.*open/s);
    await expect(limit.getByRole("checkbox")).toHaveCount(0);
    await expect(dialogOf(admin)).toContainText("Sees all columns (no earlier values) if");
    await takePicture(admin, "faculty_rights");
    await click(dialogOf(admin), "Cancel");
  },

  async "an admin names an artist"({admin}) {
    await follow(admin, "People and roles");
    await see(admin, "Results (in part)");
    await click(admin, `Change: ${INES}`);
    await expect(dialogOf(admin).getByLabel("Transcript")).toBeVisible();
    await takePicture(admin, "faculty_roles");
    await submit(admin, {"Another role": "Artist"});
  },

  async "a student is invited to her record"(term) {
    term.zoe = await term.openPage();
    await invite(term.admin, term.zoe, term.node.url, "students", "S1");
  },

  async "she enrols until the deadline and within the capacity"({zoe}) {
    await expectMenu(zoe, [
      "Home",
      "Students",
      "Transcript",
      "Courses",
      "Results",
      "Votes",
      "Informal polls",
      "Tokens",
      "My tokens",
      "Gallery",
    ]);
    await act(zoe, "records/courses/C2", "Enrol", {Student: "S1"}, "This course is full.");
    await act(
      zoe,
      "records/courses/C3",
      "Enrol",
      {Student: "S1"},
      "The deadline for enrolment has passed.",
    );
    await act(zoe, "records/courses/C1", "Enrol", {Student: "S1"});
  },

  async "she finds her enrolment, and can cancel it"({zoe}) {
    await act(zoe, "records/students/S1", `Cancel enrolment: Algebra, ${ZOE}`);
    await expect(linked(zoe, "Results")).toHaveCount(0);
    await go(zoe, "records/courses/C1");
    await click(zoe, "Enrol");
    await expect(dialogOf(zoe).getByRole("combobox")).toHaveValue(/S1|Zoë/);
    await submit(zoe);
    await openTable(zoe, "Results");
    await expect(zoe.locator("tr.record")).toHaveCount(1);
    await expect(zoe.locator("main .note")).toHaveCount(0);
  },

  async "a teacher sees the names of his students, and grades only his course"({ivo}) {
    await openTable(ivo, "Students");
    await expectCell(ivo, "S2", "Name", TOM);
    await expect(ivo.getByRole("grid")).not.toContainText("Mei Chen");
    await expect(ivo.getByRole("grid")).not.toContainText(/Date of birth|E-mail|2004|example/);
    await go(ivo, resultOf("C2", "S2", 1));
    await see(ivo, "Actions that are not possible now");
    await expect(button(ivo, /^(Correct|Release)$/)).toHaveCount(0);
    await act(
      ivo,
      resultOf("C1", "S1", 1),
      "Correct",
      {Grade: "7.0"},
      /Grade must be .*1\.0 to 5\.0/,
    );
    await follow(ivo, "To grade");
    await expect(ivo.locator("tr.record")).toHaveCount(2);
    for (const [name, grade] of [
      [ZOE, "5.0"],
      [TOM, "2.7"],
    ]) {
      await typeInto(ivo, name, "Grade", grade);
      await expectCell(ivo, name, "Grade", grade);
    }
  },

  async "the student sees her grade after its release"({ivo, zoe}) {
    await go(zoe, resultOf("C1", "S1", 1));
    await expect(fact(zoe, "Grade")).toContainText("hidden");
    await go(ivo, "records/courses/C1");
    await expect(button(ivo, /^Release: /)).toHaveCount(2);
    await illustrate(ivo, "faculty_course", 800);
    for (const name of [ZOE, TOM])
      await act(ivo, "records/courses/C1", `Release: Algebra, ${name}`);
    await expect(fact(zoe, "Grade")).toHaveText("5.0");
  },

  async "a replaced teacher cannot grade the resit, and the new one can"({registrar, ivo, ines}) {
    await act(registrar, "records/students/S1", `Allow resit: Algebra, ${ZOE}`);
    await go(ivo, resultOf("C1", "S1", 2));
    await click(ivo, "Correct");
    await act(registrar, "records/courses/C1", "Correct", {Teacher: INES});
    await submit(ivo, {Grade: "1.0"}, "Only the course's teacher grades");
    await expect(button(ivo, "Correct")).toBeHidden();
    await act(ines, resultOf("C1", "S1", 2), "Correct", {Grade: "2.0"});
    await act(ines, "records/courses/C1", `Release: Algebra, ${ZOE}`);
  },

  async "the registrar corrects a grade with a reason"({registrar}) {
    const resit = resultOf("C1", "S1", 2);
    await act(registrar, resit, "Correct", {Grade: "1.7"}, "Reason for the change is missing.");
    await act(registrar, resit, "Correct", {
      Grade: "1.7",
      "Reason for the change": "A page was overlooked",
    });
    await expect(registrar.locator(".history")).toContainText(
      /2\.0 to 1\.7.*A page was overlooked/,
    );
  },

  async "the student sees only her own values"({zoe}) {
    await go(zoe, "records/students/S2");
    await expect(fact(zoe, "Name")).toContainText("hidden");
    await expect(fact(zoe, "Credits")).toContainText("hidden");
    await expect(linked(zoe, "Results")).toHaveCount(0);
    await go(zoe, resultOf("C1", "S2", 1));
    await expect(fact(zoe, "Grade")).toContainText("hidden");
    await go(zoe, "records/students/S1");
    await expect(linked(zoe, "Results")).toHaveText([/5\.0/, /1\.7/]);
    await expect(fact(zoe, "Credits")).toHaveText("6");
    await expect(fact(zoe, "Average")).toHaveText("1.70");
    await illustrate(zoe, "faculty_student", 820);
    await click(zoe, "Show the formulas");
    await expect(fact(zoe, "Average")).toContainText(/= average/i);
  },

  async "her data calls only those values hidden that she cannot read"({zoe}) {
    await go(zoe, "data/students/S2");
    await see(zoe, "Students: private values are hidden from you.");
    await go(zoe, "data/students/S1");
    await see(zoe, `All data about ${ZOE}`);
    await expect(zoe.locator("main")).not.toContainText("private values are hidden from you");
  },

  async "a lost key does not make her publish her name"({admin, openPage}) {
    await follow(admin, "People and roles");
    await click(admin, "Change: S1");
    await click(admin, "Replace a lost key…");
    const visitor = await openPage();
    await visitor.goto(await admin.locator(".shared-link code").textContent());
    await admin.keyboard.press("Escape");
    for (const field of ["passphrase", "again"])
      await visitor.locator(`input[name=${field}]`).fill("another passphrase of mine");
    await click(visitor, "Make it and save the file");
    const link = await visitor.getByText(/#members\/key\//).textContent();
    expect(JSON.parse(Buffer.from(link.split(".").at(-2), "base64url"))).toMatchObject({
      name: "S1",
    });
    await visitor.close();
  },

  async "the admin names the website of transcripts"({admin, node}) {
    const Address = await readFile(`${node.folder}/site_url`, "utf8");
    await act(admin, "certified/students", "Set the address", {Address});
  },

  async "a private column that no transcript shows leaves them open"({admin, registrar}) {
    await addColumn(admin, "Courses", "Room");
    await expect(dialogOf(admin)).toContainText("The register is changed.");
    await admin.keyboard.press("Escape");
    await openTable(registrar, "Courses");
    await see(registrar, "Courses: private values are hidden from you.");
    await go(registrar, "certified/students");
    await expect(registrar.locator(".segments")).toBeVisible();
  },

  async "an outsider checks a transcript, and sees its withdrawal"(term) {
    const {registrar} = term;
    await go(registrar, "records/students/S1");
    await registrar.locator(".head").getByRole("link", {name: "Transcript"}).click();
    await click(registrar, "Issue");
    await registrar.bringToFront();
    await click(registrar, "Copy");
    await expect(button(registrar, "Copied")).toBeVisible();
    const link = await registrar.evaluate(() => navigator.clipboard.readText());
    await waitUntilSaved(registrar);
    await checkTranscript(
      term,
      link,
      "Genuine",
      /Zoë Ünal[^]*Algebra\s+6\s+2\s+1\.7\s+✓[^]*Average\s+1\.70/,
    );
    await click(registrar, "Withdraw");
    await submit(registrar);
    await checkTranscript(term, link, "Withdrawn");
  },

  async "an officer erases"({admin}) {
    await go(admin, "records/students/S3");
    await click(admin.locator(".head"), "More");
    await click(admin, "Erase private values");
    await submit(admin);
    await expect(fact(admin, "Name")).toHaveText("erased");
  },

  async "an artist mints one token for a file"({ines, node}) {
    const work = {
      Name: "Dawn",
      Artist: INES,
      "Creation date": "2026",
      Description: "A study in colour",
      File: `${node.folder}/dawn.png`,
    };
    await act(ines, "records/nfts", "Mint a token", {ID: "N1", ...work});
    await act(
      ines,
      "records/nfts",
      "Mint a token",
      {ID: "N2", ...work},
      "This file has a token already.",
    );
    await act(ines, "records/nfts/N1", "Transfer", {To: IVO});
  },

  async "its buyer sees the creator and the holders, and checks a file"({ivo, node}) {
    await go(ivo, "records/nfts/N1");
    await see(ivo, "not who made the work");
    await expect(fact(ivo, "Creator")).toHaveText(INES);
    await expect(linked(ivo, "Holders")).toContainText([INES, IVO]);
    await expect(ivo.getByRole("img", {name: "dawn.png"})).toBeVisible();
    await illustrate(ivo, "faculty_token", 1160);
    await click(ivo, "Compare with a file: dawn.png");
    const genuine = await readFile(`${node.folder}/dawn.png`);
    const changed = Buffer.from(genuine).fill(0, 50, 60);
    for (const [buffer, verdict] of [
      [changed, "is not"],
      [genuine, "is"],
    ]) {
      await ivo
        .getByLabel("Your file")
        .setInputFiles({name: "my.png", mimeType: "image/png", buffer});
      await expect(dialogOf(ivo)).toContainText(`my.png ${verdict} the file of this record.`);
    }
    await takePicture(ivo, "faculty_compare");
    await ivo.keyboard.press("Escape");
  },

  async "the registrar keeps the roll"({registrar}) {
    for (const Account of [ANNA, IVO, INES])
      await act(registrar, "records/voters", "Add voter", {Account});
  },

  async "a vote freezes the roll"(term) {
    await openVote(term, "Longer library hours", "simple");
    await openVote(term, "Dean", "two thirds", ["Okafor", "Lind"]);
    await openVote(term, "New statutes", "two thirds");
    await openVote(term, "Summer party", "simple");
    await act(term.registrar, "records/voters", "Add voter", {Account: WEN});
    await go(term.registrar, "records/votes/1");
    await see(term.registrar, "You were not on the roll when this vote opened.");
  },

  async "a vote needs attention until its voter has voted once"({ivo, zoe}) {
    const waiting = ivo.locator(".todo").getByText(/my vote/);
    await go(ivo, "home");
    await expect(waiting).toBeVisible();
    await see(ivo, "“Open vote” and made 3 more changes");
    await takePicture(ivo, "faculty_home");
    await expect(zoe.locator(".side .count")).toHaveCount(0);
    for (const [index, option] of ["for", "Okafor", "for", "for"].entries())
      await vote(ivo, index + 1, option);
    await see(ivo, "Everyone sees these ballots");
    await see(ivo, "You have voted: for.");
    await expect(ivo.getByRole("heading", {name: /Confidential ballots|Counts/})).toHaveCount(0);
    await expect(fact(ivo, "No")).toHaveCount(0);
    await see(ivo, "Vote: You have voted already.");
    await expect(ivo.getByText("Vote: You have voted already.")).toBeHidden();
    await expect(button(ivo, /^Vote: /)).toHaveCount(0);
    await go(ivo, "home");
    await expect(ivo.locator(".tables")).toBeVisible();
    await expect(waiting).toBeHidden();
  },

  async "the senate elects, and sees the result as bars"({admin, ines}) {
    await vote(ines, 1, "abstain");
    await vote(ines, 3, "against");
    await vote(admin, 2, "Lind");
    await go(ines, "records/votes/2");
    await expect(button(ines, /^Vote: /)).toHaveCount(3);
    await illustrate(ines, "faculty_vote", 1020);
    await vote(ines, 2, "Okafor");
    await expect(fact(admin, "Winner")).toHaveText("Okafor");
    await see(admin, "Okafor is elected.");
    const readBars = () =>
      admin.getByRole("meter").evaluateAll((all) => all.map(({value, max}) => `${value}/${max}`));
    await expect.poll(readBars).toEqual(["2/3", "1/3", "0/3"]);
  },

  async "two days pass"(term) {
    for (const name of ["admin", "registrar", "ivo", "ines", "zoe"]) await term[name].close();
    await writeFile(`${term.node.folder}/skipped`, Buffer.alloc(2 * DAY_SECONDS));
    term.admin = await openTab(term, ANNA, Date.now() + 2000 * DAY_SECONDS);
  },

  async "a late vote is refused, and the quorum and the majority decide"({admin}) {
    await go(admin, "records/votes/1");
    await see(admin, "Vote: The deadline of this vote has passed.");
    await follow(admin, /^To count/);
    await expect(admin.locator("tr.record")).toHaveCount(3);
    for (const [number, state] of [
      [1, "accepted"],
      [3, "rejected"],
      [4, "no quorum"],
    ]) {
      await act(admin, `records/votes/${number}`, "State the result");
      await expect(fact(admin, "State")).toHaveText(state);
    }
  },

  async "an outsider checks the results and all ballots offline"({admin, openPage, node}) {
    await openTable(admin, "Votes");
    await click(admin.locator(".head"), "More");
    await click(admin, "Audit statement");
    for (const name of ["Options", "Ballots", "Voters"])
      await dialogOf(admin).getByLabel(name, {exact: true}).check();
    const [file] = await Promise.all([
      admin.waitForEvent("download"),
      click(admin, "Make audit statement"),
    ]);
    await admin.keyboard.press("Escape");
    const outsider = await openPage({offline: true});
    await outsider.goto(new URL("../../web/verify.html", import.meta.url).href);
    await outsider.locator("#known").fill((await node.get("/v1/network")).id);
    await outsider.locator("#file").setInputFiles(await file.path());
    await expect(outsider.locator("#result")).toContainText(/^Verified/);
    await expect(outsider.locator("#result")).toContainText(/Rows8 in all.*Dean.{0,20}elected/s);
    await outsider.close();
  },

  async "an open page follows the deadline"({admin, node}) {
    const soon = await admin.evaluate(
      (ms) => new Date(Date.now() + ms).toISOString(),
      1000 * SOON_SECONDS,
    );
    const values = {Subject: "Lunch", Deadline: soon.slice(0, 16), Quorum: "1", Majority: "simple"};
    await act(admin, "records/votes", "Open vote", values);
    await go(admin, "records/votes/5");
    await expect(button(admin, /^Vote: /)).toHaveCount(3);
    await appendFile(`${node.folder}/skipped`, Buffer.alloc(SOON_SECONDS));
    await admin.clock.fastForward(1000 * SOON_SECONDS);
    await expect(button(admin, "State the result")).toBeVisible();
    await expect(button(admin, /^Vote: /)).toHaveCount(0);
  },

  async "a German page has the comments and the refusals"({admin}) {
    await go(admin, "settings");
    await admin.getByText("Deutsch").click();
    await go(admin, "records/votes/2");
    await expect(admin.locator("main > .comment")).toContainText("Alle sehen, wer abgestimmt hat");
    await see(admin, "Abstimmen: Sie haben schon abgestimmt.");
    await takePicture(admin, "faculty_german");
  },
};
