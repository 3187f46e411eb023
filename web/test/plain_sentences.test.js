// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {PlainSentences, listGainingRoles} from "../src/members/plain_sentences";
import {ContractWords} from "../src/registers/contract_words";

/** Returns as much of the node's `Register` as these rules use. */
function makeContract(changed = {}) {
  const labels = {"licences.status_2": "Status", "payments.fee": "Paid", ...changed};
  const makeTable = (table, types) => ({
    name: table,
    label: "",
    columns: Object.entries(types).map(([name, type]) => ({
      name,
      path: name,
      type,
      label: labels[`${table}.${name}`] ?? "",
      choices: (type.choices ?? []).map((value) => ({
        value,
        label: labels[`${table}.${name}=${value}`] ?? "",
      })),
    })),
  });
  return {
    tables: [
      makeTable("licences", {status_2: {choices: ["ok"]}, fee: {}}),
      makeTable("payments", {licence: {target: "licences"}, fee: {}}),
    ],
    actions: [
      {name: "create_licence", label: "", verb: "create", table: "licences"},
      {name: "revoke", label: "", verb: "written", table: ""},
    ],
  };
}
const say = (code, wording, ...values) => ({code, wording, values, text: "With names."});
const STATUS = say("subject.member", "The column {} of {}", "status_2", "licences");
const summarise = (labels, ...sentences) =>
  new PlainSentences(makeContract(), makeContract(labels))
    .summarise(sentences)
    .map(({text}) => text);

test("a sentence has labels, and the text of a user stays as it is", () => {
  for (const choice of ["Revoked", '$1 $& {} "fee"'])
    assert.deepEqual(
      summarise({}, say("choice.added", "{} gets the choice {}.", STATUS, JSON.stringify(choice))),
      [`Status in Licences gets the choice ${choice}.`],
    );
});

test("a form's column behind a reference has the labels of both tables", () => {
  const sentence = say("form.changed", "{}: {} of {}", "Pay", "licence.status_2, fee", "payments");
  assert.deepEqual(summarise({}, sentence), ["Pay: Licence → Status and Paid of Payments"]);
});

test("a new label does not disguise a column", () => {
  assert.deepEqual(
    summarise(
      {"licences.status_2": "Notes", "licences.status_2=ok": "Fine"},
      say("member.optional", "{} becomes optional.", STATUS),
      say("contract.labels", "The labels change."),
    ),
    [
      "Status in Licences becomes optional.",
      "Status in Licences is renamed to Notes.",
      "The choice ok of Status in Licences is renamed to Fine.",
    ],
  );
});

test("a right has the labels of its table, and names its roles", () => {
  const step = say("ability.step", "move {} from {} to {}", "status_2", '"a, b", "c"', '"ok"');
  const added = say(
    "rights.added",
    "In {}, {} may {}.",
    "licences",
    say("callers.roles", "{}", "officer"),
    step,
  );
  const sentence = say("sequence", "", added, say("rights.condition", "{}", 'status_2 != "ok"'));
  assert.deepEqual(summarise({}, sentence), [
    "In Licences, those with the role officer may move Status from a, b or c to ok. " +
      'This is for records with Status ≠ "ok".',
  ]);
  assert.deepEqual(listGainingRoles(sentence), ["officer"]);
});

test("only the programs that a developer has written are named", () => {
  const changes = ["create_licence", "revoke"].map((name) => say("program.changed", "{}", name));
  assert.deepEqual(summarise({}, ...changes), ["The action “Revoke” gets a new program."]);
});

test("the introduction of a form has no escapes", () => {
  const sentence = say("form.introduction", "{}: {}", "Apply", JSON.stringify('A "b".\n\nC.'));
  assert.deepEqual(summarise({}, sentence), ['Apply: “A "b". C.”']);
});

test("each name in a formula gets the label of its own table", () => {
  const words = new ContractWords([makeContract()]);
  assert.equal(
    words.expression("licences", "sum(payments.fee by licence where fee != 0) - fee"),
    "SUM(Payments.Paid by Licence where Paid ≠ 0) - Fee",
  );
  assert.equal(
    words.expression("payments", '!exists(fee) || licence.status_2 == "fee"'),
    'Paid is empty or Licence.Status = "fee"',
  );
});

test("a formula shows the label of a choice, and leaves other texts alone", () => {
  const words = new ContractWords([makeContract({"licences.status_2=ok": "Granted"})]);
  assert.equal(
    words.expression("payments", 'if(licence.status_2 == "ok", "ok", "no")'),
    'if(Licence.Status = "Granted", "ok", "no")',
  );
  assert.equal(words.expression("licences", '"ok" != status_2'), '"Granted" ≠ Status');
});

test("the column of a stated last day has its label", () => {
  const wording = "A certificate of {} ends on the day in {}.";
  assert.deepEqual(summarise({}, say("certificate.stated", wording, "licences", "status_2")), [
    "A certificate of Licences ends on the day in Status, which is not private once it is issued. " +
      "One that was issued without a last day is out of date after that day.",
  ]);
});
