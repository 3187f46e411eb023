// SPDX-License-Identifier: Apache-2.0
// A faculty lives through two terms on two peers, and an earlier one gets the new template.
import {readFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {expectToFit} from "./budgets.js";
import {
  act,
  button,
  click,
  dialogOf,
  fact,
  go,
  linked,
  openTab,
  resultOf,
  see,
  submit,
} from "./faculty_pages.js";
import {test} from "./fixtures.js";
import {addLinked, expectCell, follow, openTable, showTable, takePicture} from "./grid.js";

const [IVO, INES, ZOE] = ["Ivo Petrov", "Ines Duarte", "Zoë Ünal"];
const PHONE = {width: 390, height: 740};
const A4 = {width: 680, height: 1010};
const VOTE = {action: "open_vote", closes: "2099-01-01T00:00:00Z", quorum: 2, majority: "simple"};
const MOTION = "The library stays open until midnight in the four weeks before the examinations.";

const send = (node, ...actions) => node.cli("submit", "--final", JSON.stringify(actions));
const create = (name, record) => ({
  action: `create_${name}`,
  record: {department: "Science", ...record},
});
const enrol = (course, student) => ({action: "enrol_student", course, student});
const grade = (node, teacher, key, changes) =>
  node.cli("grade", teacher, JSON.stringify(key), JSON.stringify(changes));
const offers = (page) => page.locator(".offers tbody tr");
const enrolSteps = (page) =>
  page.locator(".head").getByRole("button", {name: /^(Offer|Enrol|Join)/});
const ownRow = (page, text) => page.locator(".own-record li", {hasText: text});

async function readWallets(node) {
  const wallets = Object.entries(await node.get("/v1/state/wallets"));
  return Object.fromEntries(wallets.map(([id, wallet]) => [wallet.name, {...wallet, id}]));
}

/** The tabs of a phone cover the end of its screen. */
async function expectWithoutScrolling(page, locator) {
  await expect(locator).toBeInViewport({ratio: 1});
  const {y, height} = await locator.boundingBox();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  expect(y + height).toBeLessThanOrEqual((await page.locator(".tabs").boundingBox()).y);
}

/** The wallet of the node is the other admin. */
async function approve(node) {
  const listChanges = async () => (await node.get("/v1/attention")).changes;
  await expect.poll(listChanges).toHaveLength(1);
  await send(node, {action: "approve_change", change: (await listChanges())[0].id});
}

async function issue(page, table, key) {
  await go(page, `certified/${table}/new/${key}`);
  await click(page, "Issue");
  await expect(button(page, "Withdraw")).toBeVisible();
}

const STEPS = {
  async "the registrar begins a term, and offers a course"({office, node, wallets}) {
    const url = await readFile(`${node.folder}/site_url`, "utf8");
    await send(
      node,
      create("course", {id: "C1", name: "Algebra", credits: 6}),
      create("course", {
        id: "C2",
        name: "Optics",
        credits: 5,
        capacity: 1,
        teacher: wallets[INES].id,
      }),
      create("student", {id: "S1", name: "Zoë Former", account: wallets.S1.id}),
      create("student", {id: "S2", name: "Tom Berg"}),
      ...[IVO, INES].map((name) => ({action: "add_voter", account: wallets[name].id})),
      {action: "set_student_site", url, name: "Faculty of Science"},
    );
    await node.cli("submit", "--final", "update_student", "id=S1", `name=${ZOE}`, "reason=Married");
    await go(office, "records/students/S1");
    await expect(enrolSteps(office)).toHaveText(["Enrol"]);
    await openTable(office, "Courses");
    await expect(button(office, "Add course")).toHaveCount(1);
    await act(office, "records/study_terms", "Begin a term", {Name: "Winter"});
    await go(office, "records/courses/C1");
    await click(office, "Offer");
    await expect(dialogOf(office).getByLabel("Teacher").locator("option")).toHaveText([
      /Choose/,
      INES,
      IVO,
    ]);
    await submit(office, {Teacher: IVO, Capacity: "30", "Enrol until": "2099-01-01T12:00"});
    const steps = enrolSteps(office);
    await expect(steps).toHaveText(["Enrol"]);
    await go(office, "records/courses/C2");
    await expect(steps).toHaveCount(2);
    await send(node, enrol("C1", "S1"), enrol("C2", "S2"));
    await expect(steps).toHaveText(["Join the waiting list"]);
    await expect(fact(office, "Enrolled without a term")).toHaveCount(0);
  },

  async "a cancellation promotes the student who waits"({office, zoe, node}) {
    await go(zoe, "records/courses");
    await expect(offers(zoe)).toHaveText([
      /Algebra.*Ivo.*29.*Cancel enrolment/,
      /Optics.*Join the waiting/,
    ]);
    await expectToFit(zoe, "phone_offers");
    await act(zoe, "records/courses", "Join the waiting list: Optics");
    for (const step of ["Leave", "Join"])
      await act(zoe, "records/courses", `${step} the waiting list: Optics`);
    await node.cli(
      "submit",
      "--final",
      "update_student",
      "id=S2",
      "study_status=left",
      "reason=Moved",
    );
    await go(office, "home");
    await expect(office.locator(".todo")).toContainText("Cancel the seats of those who have left");
    await follow(office, "Cancel the seats of those who have left");
    await expect(office.locator("tr.record")).toHaveText([/Optics.*Tom Berg/]);
    await go(zoe, "home");
    await expect(ownRow(zoe, "Optics")).toContainText("Since");
    await office.locator("tr.record th a").first().click();
    await click(office.locator(".head"), "Cancel enrolment");
    await submit(office);
    await expect(ownRow(zoe, "Optics")).toHaveText([/State: open/]);
    await click(zoe, "Mark as seen");
    await expect(zoe.locator(".own-record .pill")).toHaveCount(0);
  },

  async "a teacher at the second peer sees and grades only his students"({ivo, node}) {
    await openTable(ivo, "Students");
    await expectCell(ivo, "S1", "Name", ZOE);
    await expect(ivo.getByRole("grid")).not.toContainText("Tom Berg");
    await grade(node, IVO, ["C1", "S1", 1], {grade: "3.7"});
    await go(ivo, resultOf("C1", "S1", 1));
    await expect(fact(ivo, "Grade")).toHaveText("3.7");
    await act(ivo, resultOf("C1", "S1", 1), "Correct", {Grade: "2.3"});
    await act(ivo, "records/courses/C1", `Release: Algebra, ${ZOE}`);
    await go(ivo, "records/students/S1");
    await expect(ivo.locator(".history")).toContainText(`from hidden to ${ZOE}`);
    await expect(ivo.locator("main")).not.toContainText("Former");
  },

  async "the student sees her new grade on her phone, and no earlier value"({zoe}) {
    const news = ownRow(zoe, "Grade: 2.3");
    await expect(news).toContainText(/Algebra\s*New/);
    await zoe.evaluate(() => scrollTo(0, 0));
    await expectWithoutScrolling(zoe, news);
    await expect(zoe.locator("main")).not.toContainText(/Nothing needs|Recent changes/);
    await expectToFit(zoe, "phone_home");
    expect(await zoe.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toMatch(
      /2\.3|Zoë/,
    );
    await go(zoe, "records/results");
    await expectWithoutScrolling(zoe, zoe.locator(".row-summary", {hasText: "2.3"}));
    await expect(zoe.locator("tfoot")).not.toContainText("Sum", {useInnerText: true});
    await expectToFit(zoe, "phone_results");
    await go(zoe, resultOf("C1", "S1", 1));
    await expect(zoe.locator(".history")).toContainText("from hidden to 2.3");
    await expect(zoe.locator("main")).not.toContainText("3.7");
  },

  async "the registrar takes an annulment back"({office}) {
    for (const [step, state] of [
      ["Annul", "annulled"],
      ["Take back the annulment", "Released"],
    ]) {
      await act(office, resultOf("C1", "S1", 1), step, {"Reason for the change": "A decision"});
      await expect(fact(office, "State")).toHaveText(state);
    }
  },

  async "in the second term, only the best attempt counts"({office, zoe, node, wallets}) {
    await grade(node, INES, ["C2", "S1", 1], {grade: "2.0", state: "final"});
    await act(office, "records/study_terms", "Begin a term", {Name: "Too early"});
    await act(office, "records/study_terms/2", "Take back");
    await openTable(office, "Terms");
    await expectCell(office, "Winter", "State", "present");
    await act(office, "records/study_terms", "Begin a term", {Name: "Summer"});
    await expectCell(office, "Winter", "State", "past");
    await send(
      node,
      {action: "offer_course", course: "C1", credits: 9, teacher: wallets[INES].id},
      create("course", {id: "C3", name: "Logic", enrol_until: "2020-01-01T00:00:00Z"}),
    );
    await go(zoe, "records/courses/C2");
    await see(zoe, "This course does not run in this term.");
    await go(zoe, "records/courses/C1");
    await expect(offers(zoe)).toHaveText([/Algebra.*Ines Duarte.*9.*Enrol/]);
    await expect(fact(zoe, "Credits")).toHaveCount(0);
    await expectToFit(zoe, "phone_course");
    for (const step of ["Enrol", "Cancel enrolment", "Enrol"])
      await act(zoe, "records/courses/C1", `${step}: Algebra`);
    await act(office, "records/courses/C3", "Offer", {}, "Enrol until is missing");
    await send(node, {action: "offer_course", course: "C3"});
    await go(office, "home");
    await expect(office.locator(".todo")).toContainText("Offered after the deadline");
    await grade(node, INES, ["C1", "S1", 2], {grade: "1.0", state: "final"});
    await go(office, "records/study_terms/1");
    await expect(linked(office, "Courses by term")).toContainText([IVO, INES]);
    await go(zoe, "records/students/S1");
    await expect(fact(zoe, "Credits")).toHaveText("14");
    await expect(fact(zoe, "Weighted average")).toHaveText("1.36");
    await expect(fact(zoe, "Average")).toHaveText("1.50");
    await expect(zoe.locator("main [aria-busy=true]")).toHaveCount(0);
    await expect(enrolSteps(zoe)).toHaveCount(0);
    await expectToFit(zoe, "phone_student");
  },

  async "a graduate fetches her certificates, and cannot enrol"({office, zoe, node}) {
    await go(office, "records/students/S1");
    await expect(enrolSteps(office)).toHaveCount(2);
    await expect(office.locator("main div.loading, main [aria-busy=true]")).toHaveCount(0);
    await expect(button(office, /^Allow resit: Optics/)).toBeVisible();
    await expect(office.getByText("Add degree")).toHaveCount(0);
    await act(office, "records/students/S1", "Has graduated");
    await expect(button(office, "Readmit")).toBeVisible();
    await expect(enrolSteps(office)).toHaveCount(0);
    await expect(button(office, /^Allow resit: Optics/)).toBeVisible();
    await expectToFit(office, "student_record");
    await go(zoe, "records/courses");
    await expect(offers(zoe).last()).toContainText("Not a student any more");
    await go(office, "records/students/S1");
    await addLinked(office, "Add degree");
    await submit(office, {Degree: "Bachelor of Science"});
    const Address = `${await readFile(`${node.folder}/site_url`, "utf8")}/degrees`;
    await act(office, "certified/degree_awards", "Set the address", {Address});
    await issue(office, "students", "S1");
    await issue(office, "degree_awards", (await node.get("/v1/keys/degree_awards")).keys[0]);
    for (const [title, heading, text] of [
      ["Transcript", ZOE, /IDCourseTerm.*Winter.*2\.3–.*Summer.*1\.0✓.*1\.36/],
      ["Degree certificate", `Bachelor of Science, ${ZOE}`, /Zoë Ünal.*Bachelor/],
    ]) {
      await go(zoe, "home");
      await ownRow(zoe, title).getByRole("link").click();
      await expect(zoe.locator("dl.shown")).toContainText(text);
      await expect(zoe.locator(".paper .big")).toHaveText(heading);
      await expect(button(zoe, "Print")).toBeVisible();
      await zoe.emulateMedia({media: "print"});
      await zoe.setViewportSize(A4);
      await takePicture(zoe, `printed_${title}`);
      await zoe.emulateMedia({media: null});
      await zoe.setViewportSize(PHONE);
    }
  },

  async "a senator changes his ballot on his phone, and the vote is cancelled"({
    office,
    ivo,
    node,
  }) {
    await send(
      node,
      {...VOTE, subject: "Longer library hours", motion: MOTION, ballot_kind: "changeable"},
      {...VOTE, subject: "Dean", candidates: ["Okafor", "Lind"], ballot_kind: "confidential"},
    );
    await ivo.setViewportSize(PHONE);
    await go(ivo, "records/votes/1");
    await expectWithoutScrolling(ivo, button(ivo, "Vote: abstain"));
    await expectWithoutScrolling(ivo, fact(ivo, "Motion"));
    await expect(ivo.locator(".facts.members").last()).not.toContainText(
      /Version of the roll|Winner/,
    );
    await expectToFit(ivo, "phone_vote");
    for (const option of ["for", "against"]) await act(ivo, "records/votes/1", `Vote: ${option}`);
    await expect(linked(ivo, "Ballots")).toHaveText([/against/]);
    await act(office, "records/votes/1", "Cancel vote", {Reason: "A wrong motion"});
    await expect(fact(ivo, "Cancelled because")).toHaveText("A wrong motion");
  },

  async "two tellers count a confidential vote"({office, ivo, node}) {
    await go(ivo, "records/votes/2");
    await expectWithoutScrolling(ivo, button(ivo, "Vote confidentially: Lind"));
    await expectToFit(ivo, "phone_confidential");
    await click(ivo, "Vote confidentially: Lind");
    await expect(dialogOf(ivo)).toContainText("can see who chose what");
    await expect(dialogOf(ivo).getByRole("textbox")).toHaveCount(0);
    await expect(ivo.locator("body")).not.toContainText(/secret/i);
    await submit(ivo);
    await node.cli(
      "as",
      INES,
      JSON.stringify([{action: "cast_confidential_vote", vote: "2", choice: "B"}]),
    );
    await follow(office, "Home");
    await expect(office.locator(".todo")).toContainText("Waits for the tellers");
    await node.cli("roles", "Anna Lindqvist", "--give", "teller");
    await node.cli(
      "as",
      INES,
      JSON.stringify([{action: "sign_count", vote: "2", counts: [1, 1, 0], spoiled: 0}]),
    );
    await go(office, "records/votes/2");
    await click(office, "Sign the count");
    await expect(dialogOf(office).locator(".facts")).toHaveText(/Okafor0Lind2abstain0Spoiled0/);
    await expect(dialogOf(office)).not.toContainText(/Ivo|Ines/);
    await expect(office.getByRole("heading", {name: /^Counts/})).toHaveCount(0);
    await expectToFit(office, "count");
    await node.cli("roles", IVO, "--give", "teller");
    await node.cli("roles", "Second peer", "--take", "reads_confidential_ballots");
    await click(ivo, "Sign the count");
    await expect(dialogOf(ivo)).toContainText("You cannot read the ballots here");
    await expect(button(dialogOf(ivo), "Sign the count")).toHaveCount(0);
    await takePicture(ivo, "count_refused");
    await submit(office);
    await see(office, "You have signed the count.");
    await node.cli(
      "as",
      INES,
      JSON.stringify([{action: "sign_count", vote: "2", counts: [0, 2, 0], spoiled: 0}]),
    );
    await see(office, "Lind is elected.");
    await expectToFit(office, "vote");
  },

  async "a revoked teacher and voter needs attention, and Rights words the search"({
    office,
    node,
    wallets,
  }) {
    await send(node, {action: "revoke_wallet", wallet: wallets[INES].id});
    await follow(office, "Home");
    await expect(office.locator(".todo")).toContainText(/Revoked teachers of this term/);
    await follow(office, "Revoked voters");
    await expect(office.locator(".chips")).toContainText("Account is revoked");
    await go(office, "rights");
    await showTable(office, "Students");
    await see(office, /Sees Name \(no earlier values\) if Results has a linked record in which/);
    await see(office, "Anyone who can add or change records in Results can open records");
  },

  async "a visitor sees the gallery"({office, node, openPage}) {
    await node.cli("roles", "Anna Lindqvist", "--give", "artist");
    const work = ["artist=Ines", "creation_date=2026", "description=A study"];
    await node.cli(
      "submit",
      "--final",
      "generate_nft",
      "nft.id=N1",
      "nft.name=Dawn",
      ...work.map((one) => `nft.metadata.${one}`),
      `file=@${node.folder}/dawn.png`,
    );
    await follow(office, "Gallery");
    await click(office.locator(".head"), "More");
    await click(office, "Publish");
    await expect(dialogOf(office).getByLabel("Show as a gallery")).toBeChecked();
    await click(dialogOf(office), "What strangers see");
    await see(office, "A picture");
    await click(office, "Switch on");
    await see(office, "Switched on by");
    const visitor = await openPage();
    await visitor.goto(await office.locator(".copy code").first().textContent());
    await expect(visitor.locator(".gallery img")).toHaveJSProperty("naturalWidth", 200);
    await takePicture(visitor, "gallery");
  },
};

test.describe(() => {
  test.use({nodeScript: "faculty_peers.py"});

  test("two terms on two peers", async ({office, browser, usualRegister: node}) => {
    test.setTimeout(5 * test.info().timeout);
    const errors = [];
    const openPage = async (options) =>
      (await browser.newPage(options)).on("pageerror", (error) => errors.push(error));
    const second = {...node, url: await readFile(`${node.folder}/second_url`, "utf8")};
    const ivo = await openTab({openPage, node: second}, IVO);
    const zoe = await openTab({openPage, node}, "S1");
    await zoe.setViewportSize(PHONE);
    const years = {office, ivo, zoe, node, openPage, wallets: await readWallets(node)};
    for (const [title, step] of Object.entries(STEPS)) await test.step(title, () => step(years));
    expect(errors).toEqual([]);
  });

  test("a teller signs an undelivered choice as spoiled", async ({office, usualRegister: node}) => {
    const wallets = await readWallets(node);
    await send(
      node,
      ...[IVO, INES].map((name) => ({action: "add_voter", account: wallets[name].id})),
      {...VOTE, subject: "Budget", ballot_kind: "confidential"},
    );
    const ballot = JSON.stringify([{action: "cast_confidential_vote", vote: "1", choice: "A"}]);
    await node.cli("withhold", INES, ballot);
    await node.cli("as", IVO, ballot);
    await node.cli("roles", "Anna Lindqvist", "--give", "teller");
    await go(office, "records/votes/1");
    await click(office, "Sign the count");
    await expect(dialogOf(office).locator(".facts")).toHaveText(/for1.*Spoiled0Never delivered1/);
    await expect(button(dialogOf(office), "Sign the count")).toBeDisabled();
    await dialogOf(office).getByLabel("never delivered as spoiled").check();
    await submit(office);
    const count = {action: "sign_count", vote: "1", counts: [1, 0, 0], spoiled: 1};
    await node.cli("as", INES, JSON.stringify([count]));
    await see(office, "The motion is accepted.");
  });
});

test.describe(() => {
  test.use({nodeScript: "faculty_protocol_3.py"});

  test("Home leads an admin through the upgrade", async ({office, usualRegister: node}) => {
    test.slow();
    await office.locator(".todo").getByRole("link", {name: "Upgrade"}).click();
    await click(office, "Prepare the switch");
    await dialogOf(office).locator("footer button:not([type=button])").click();
    await approve(node);
    await expect(dialogOf(office)).toContainText("is decided");
    await office.keyboard.press("Escape");

    const pass = (attempt) =>
      node.cli(
        "submit",
        "--final",
        "update_result",
        "course=C1",
        "student=S1",
        `attempt=${attempt}`,
        "grade=2.0",
        "state=final",
        "reason=Exam",
      );
    await send(
      node,
      create("course", {id: "C1", name: "Algebra", credits: 6}),
      create("student", {id: "S1", name: ZOE}),
      enrol("C1", "S1"),
      {action: "set_student_site", url: "https://certificates.example.edu", name: "Faculty"},
    );
    await pass(1);
    await send(node, {action: "allow_resit", result: '["C1","S1",1]'});
    await pass(2);
    await issue(office, "students", "S1");
    await expect(office.locator("dl.shown")).toContainText(/Credits\s*12/);

    await follow(office, "Home");
    await office.locator(".todo").getByRole("link", {name: "Upgrade"}).click();
    await expect(office.locator("main")).toContainText(
      "Only the server gets the role that reads all of Confidential ballots.",
      {timeout: test.info().timeout},
    );
    await takePicture(office, "upgrade");
    await click(office, "Propose the change");
    await approve(node);
    await see(office, "The register is changed.");
    const wallets = await readWallets(node);
    expect(wallets["Anna Lindqvist"].roles).toContain("reads_confidential_ballots");
    expect(wallets["Wen Tanaka"].roles).not.toContain("reads_confidential_ballots");
    expect(wallets["Wen Tanaka"].roles).toContain("reads_degree_awards_certificates");

    await go(office, "certified/students/outdated");
    await expect(office.locator("tbody tr")).toHaveText([/Valid To be replaced/]);
    await office.locator("tbody a").click();
    await click(office, "Replace it");
    await expect(office.locator("dl.shown")).toContainText(/Credits\s*6\s*Average/);
  });
});
