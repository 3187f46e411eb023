// SPDX-License-Identifier: Apache-2.0
// Each main screen says little, and fits a phone and a desktop, in English and in German.
import {writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {Tour} from "./budgets.js";
import {defineButton, saveButton, setUpButtons} from "./button_steps.js";
import {NO_END, addCertificate, setCertificateSite} from "./certificates.js";
import {goTo} from "./document_steps.js";
import {signIn, test} from "./fixtures.js";

const MORE = /^(More|Mehr)$/;
const CORRECT = /^(Correct|Korrigieren)$/;
const CHANGE_IVO = /: Ivo Petrov$/;
const NOT_ERASABLE = /nobody can erase|niemand kann es löschen/;

const tick = (key) => (page) =>
  page.locator("tr.record", {hasText: key}).getByRole("checkbox").check();

/** The screens that each register has. */
const listOfficeScreens = (register, table, key) => [
  {name: "home", address: "home"},
  {name: "table", address: `records/${table}`},
  {name: "record", address: `records/${table}/${key}`},
  {name: "people", address: "members"},
  {name: "person", address: "members", open: [CHANGE_IVO]},
  {name: "rights", address: "rights"},
  {name: "change", address: `design/${register}`},
  {name: "import", address: "import"},
];

test.describe(() => {
  test.use({nodeScript: "licence_register_in_slot.py"});

  test("the usual register, with a button and certificates", async ({
    office,
    usualRegister: node,
  }) => {
    await node.cli("roles", "Ines Duarte", "--give", "reads_fees");
    await addCertificate(office, "Licences", "Licence", ["Holder → Name (private)"], NO_END);
    await setCertificateSite(office, "licences");
    await setUpButtons(office, "licences");
    await defineButton(office, "licences", {name: "Renew", set: {Issued: "EDATE(Issued, 12)"}});
    await saveButton(office);
    await goTo(office, "change-log");
    const added = office.getByRole("row", {name: /Renew.*added this record/});
    await expect(added).toContainText("set name to Renew");
    await expect(added).not.toContainText("removed");
    await new Tour(office, "usual").visit([
      ...listOfficeScreens("licensing", "holders", "H010"),
      {
        name: "add",
        address: "records/holders",
        open: [/^(Add holder|Holder anlegen)$/],
        warning: NOT_ERASABLE,
      },
      {name: "correct", address: "records/holders/H010", open: [CORRECT]},
      {name: "licence", address: "records/licences/L010"},
      {
        name: "erase",
        address: "records/holders/H010",
        open: [MORE, /^(Erase private values|Private Werte löschen)$/],
        warning: /also erases|löscht auch|changes totals|ändert Summen/,
      },
      {
        name: "delete",
        address: "records/fees/F010",
        open: [MORE, /^(Delete|Löschen)$/],
        warning: /stay in the history|im Verlauf/,
      },
      {name: "button", address: "records/licences", open: [tick("L010"), "Renew"]},
      {name: "column", address: "records/holders", open: [/^(Add a column|Spalte hinzufügen)$/]},
      {
        name: "certificate",
        address: "design/licensing",
        open: [
          (page) => page.locator("main select").first().selectOption("licences"),
          /(certificate|Zertifikat).*: /,
        ],
        warning: /cannot be removed|nicht mehr von seiner|QR/,
      },
      {name: "certificates", address: "certified/licences"},
      {name: "role", address: "rights", open: [/: .*[Cc]lerk.* (in|bei) /]},
      {name: "invite", address: "members", open: [/^(Invite a colleague|.* einladen)$/]},
      {name: "revoke", address: "members", open: [CHANGE_IVO, /^(Revoke|Sperren)…$/]},
      {
        name: "publish",
        address: "records/licences",
        open: [MORE, /^(Publish|Veröffentlichen)$/],
        warning: /without signing in|ohne Anmeldung/,
      },
      {
        name: "form",
        address: "records/holders",
        open: [MORE, /^(Form for outsiders|Formular für .*)$/],
      },
      {name: "published", address: "published"},
      {name: "new", address: "design"},
      {name: "settings", address: "settings"},
      // These three list a whole page of rows, and are read from the top.
      {name: "changes", address: "changes", mayBeLong: true},
      {name: "log", address: "change-log", mayBeLong: true},
      {name: "earlier", address: "as-of/2099-01-01/holders", mayBeLong: true},
      {name: "reads", address: "reads"},
      {name: "approvals", address: "approvals"},
    ]);
  });
});

test.describe(() => {
  test.use({nodeScript: "licensing_office.py"});

  const PLACES = "harbour market school garden library museum bridge depot pool forest canal stage";
  const TABLES = PLACES.split(" ")
    .flatMap((place) =>
      ["permits", "leases", "repairs", "grants", "audits"].map((thing) => `${place}_${thing}`),
    )
    .slice(1);
  const writeTable = (name, link) => `collection ${name} title "{name}", keep history {
    key id: string(1..64) label "ID"; name: private string(1..100); ${link}
    create, update, delete by clerk; erase by officer;
  }`;

  test("a register with 60 tables", async ({page, usualRegister: node}) => {
    const linked = TABLES.map((name) => writeTable(name, "citizen?: ref citizens;"));
    const source = ["contract town version 1;", writeTable("citizens", ""), ...linked].join("\n");
    writeFileSync(`${node.folder}/town.jot`, source);
    await node.cli("contract", "register", "town.jot");
    const roles = ["clerk", ...["citizens", ...TABLES].map((name) => `reads_${name}`)].join();
    await node.cli("roles", "Ivo Petrov", "--give", roles);
    await node.cli("roles", "Anna Lindqvist", "--give", `${roles},officer`);
    await node.cli("submit", "create_citizen", "id=C1", "name=Marian Holt");
    await node.cli("submit", "create_pool_permit", "id=P1", "name=Diving", "citizen=C1");
    await signIn(page, node);
    await new Tour(page, "sixty").visit(listOfficeScreens("town", "citizens", "C1"));
  });
});

test.describe(() => {
  test.use({nodeScript: "faculty_office.py"});

  const PEOPLE = {student: "Ines Duarte", teacher: "Ivo Petrov", registrar: "Wen Tanaka"};

  /** Returns the wallets of the student and of the teacher. */
  async function giveRoles(node) {
    await node.cli("roles", PEOPLE.student, "--give", "student", "--take", "teacher,senate");
    await node.cli("roles", "Anna Lindqvist", "--give", "registrar,teacher,senate");
    const wallets = Object.entries(await node.get("/v1/state/wallets"));
    const findWallet = (name) => wallets.find(([, one]) => one.name === name)[0];
    return [PEOPLE.student, PEOPLE.teacher].map(findWallet);
  }

  async function visitAs(browser, node, tours, prefix = "") {
    for (const [role, screens] of Object.entries(tours)) {
      const page = await browser.newPage();
      await signIn(page, {...node, walletFile: `${node.folder}/${PEOPLE[role]}.jwe`});
      await new Tour(page, prefix + role).visit(screens);
    }
  }

  test("a student and a teacher", async ({browser, usualRegister: node}) => {
    const submit = (...words) => node.cli("submit", ...words);
    const [account, teacher] = await giveRoles(node);
    await submit(
      "create_student",
      "id=S1",
      "name=Ines Duarte",
      "department=Physics",
      `account=${account}`,
    );
    for (const [id, name] of Object.entries({C1: "Algebra", C2: "Thermodynamics"})) {
      await submit(
        "create_course",
        `id=${id}`,
        `name=${name}`,
        "department=Physics",
        `teacher=${teacher}`,
      );
    }
    await submit("enrol_student", "course=C1", "student=S1");
    const result = `records/results/${encodeURIComponent('["C1","S1",1]')}`;
    await visitAs(browser, node, {
      student: [
        {name: "home", address: "home"},
        {name: "own", address: "records/students/S1"},
        {name: "courses", address: "records/courses"},
        {name: "course", address: "records/courses/C2"},
        {
          name: "enrol",
          address: "records/courses/C2",
          open: [/^(Enrol|Belegen|Anmelden|Einschreiben)$/],
        },
        {name: "result", address: result},
      ],
      teacher: [
        {name: "home", address: "home"},
        {name: "course", address: "records/courses/C1"},
        {name: "results", address: "records/results"},
        {name: "grade", address: result, open: [CORRECT]},
      ],
    });
  });

  test("a term with long names", async ({browser, usualRegister: node}) => {
    const [account, teacher] = await giveRoles(node);
    const name = "Maximiliane Freifrau von Hohenberg-Schwarzenfeld";
    const department = "Physics";
    const deadline = "2099-01-01T00:00:00Z";
    const courses = {
      C1: "Einführung in die Wahrscheinlichkeitstheorie und Statistik für das Lehramt an Gymnasien",
      C2: "Optics",
    };
    const actions = [
      {action: "begin_term", name: "Wintersemester 2026/27"},
      {action: "create_student", record: {id: "S1", name, department, account}},
      ...Object.entries(courses).flatMap(([id, title]) => [
        {action: "create_course", record: {id, name: title, department, teacher, capacity: 30}},
        {action: "offer_course", course: id, enrol_until: deadline},
        {action: "enrol_student", course: id, student: "S1"},
      ]),
      {action: "add_voter", account: teacher},
      {
        action: "open_vote",
        subject: "Dean",
        closes: deadline,
        quorum: 1,
        majority: "simple",
        candidates: [`Prof. Dr. ${name}`, "Lind"],
      },
    ];
    await node.cli("submit", JSON.stringify(actions));
    const student = {name: "student", address: "records/students/S1"};
    const course = {name: "course", address: "records/courses/C1"};
    const tours = {
      student: [student, course, {name: "courses", address: "records/courses"}],
      teacher: [{name: "vote", address: "records/votes/1"}],
      registrar: [
        student,
        course,
        {
          name: "open",
          address: "records/votes",
          open: [/^(Open vote|Abstimmung eröffnen)$/],
          warning: NOT_ERASABLE,
        },
      ],
    };
    await visitAs(browser, node, tours, "long_");
  });
});
