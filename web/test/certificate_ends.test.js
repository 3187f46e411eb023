// SPDX-License-Identifier: Apache-2.0
// The last day of a certificate in the library, and the labels on its paper.
import assert from "node:assert/strict";
import {test} from "node:test";
import {readCertificateKind} from "../../clients/js/src/certificate_kinds.js";
import {ApiError} from "../../clients/js/src/errors.js";
import {
  certifyContent,
  draftCertified,
  isOutOfDate,
} from "../../clients/js/src/record_certificates.js";
import {CertificateWording} from "../src/certificates/rows";

const [PAST, FUTURE] = ["2001-04-18", "2999-04-18"];
const SEALED = [{"...": "A".repeat(43)}];
const TEXT = {type: "string"};
const HOLDER = {type: "string", format: "ref:holders"};

function makeKind(certificate) {
  const properties = {
    name: TEXT,
    holder_no: HOLDER,
    deputy: HOLDER,
    ends: {...TEXT, format: "date"},
  };
  const licences = {
    singular: "licence",
    private: true,
    schema: {properties},
    certificate: {title: "Licence", show: ["name"], until: "ends", ...certificate},
  };
  const holders = {singular: "holder", schema: {properties: {name: TEXT, town: TEXT}}};
  return readCertificateKind({collections: {licences, holders}}, "licences");
}
const STATED = makeKind({stated: true});

function draft(kind, {value, derived, missing, refusal}) {
  const row = {key: "L1", value: {name: "Taxi", ...value}, derived, missing};
  const client = {
    request: async () => ({records: [row]}),
    async *records(_, options) {
      if (refusal && options.private) throw refusal;
      yield row;
    },
  };
  return draftCertified(client, kind, "L1");
}

test("the issuer states a private or a derived day, and the contract reads a public one", async () => {
  for (const row of [{value: {ends: FUTURE}}, {derived: {ends: FUTURE}}])
    assert.equal(certifyContent(STATED, await draft(STATED, row)).expires, FUTURE);
  const content = await draft(makeKind(), {value: {ends: FUTURE}});
  assert.equal(content.expires, FUTURE);
  assert.ok(!("expires" in certifyContent(makeKind(), content)));
  assert.ok(!("expires" in certifyContent(STATED, await draft(STATED, {derived: {ends: null}}))));
});

test("a day that has passed, or that the user cannot read, is an obstacle", async () => {
  for (const [obstacle, row] of [
    ["expired", {derived: {ends: PAST}}],
    ["lostEnd", {derived: {ends: {missing: "erased"}}}],
    ["lostEnd", {value: {ends: []}, missing: {ends: "erased"}}],
    ["hidden", {value: {ends: SEALED}}],
    ["hidden", {derived: {ends: {missing: "withheld"}}}],
    ["hidden", {refusal: new ApiError({status: 403}, 0)}],
  ])
    assert.equal((await draft(STATED, row)).obstacle, obstacle);
});

test("a certificate is out of date if its column has another day", async () => {
  for (const [expires, ends, expected] of [
    [FUTURE, FUTURE, false],
    [PAST, PAST, false],
    [PAST, FUTURE, true],
    [FUTURE, null, true],
    [FUTURE, {missing: "erased"}, true],
    [FUTURE, {missing: "withheld"}, false],
    [undefined, FUTURE, false],
    [undefined, null, false],
    [undefined, PAST, true],
    [undefined, {missing: "erased"}, true],
  ]) {
    const content = await draft(STATED, {derived: {ends}});
    assert.equal(
      isOutOfDate({expires, shows: content.shows}, content),
      expected,
      `${expires} ${ends}`,
    );
  }
  const content = await draft(makeKind(), {value: {ends: FUTURE}});
  assert.ok(!isOutOfDate({expires: PAST, shows: content.shows}, content));
});

function listRows(members, expires) {
  const values = Object.fromEntries(members.map((path) => [path, path === "ends" ? PAST : "x"]));
  return new CertificateWording(STATED, {code: "en", locale: "en-GB", validUntil: "Valid until"})
    .listRows({members, values, expires})
    .map(({label, text}) => `${label}=${text}`);
}

test("the paper shows the last day once, as a local date", () => {
  assert.deepEqual(listRows(["name"], PAST), ["Name=x", "Valid until=18 Apr 2001"]);
  assert.deepEqual(listRows(["ends"], PAST), ["Ends=18 Apr 2001"]);
});

test("a column behind a reference names its table only if its label is ambiguous", () => {
  assert.deepEqual(listRows(["holder_no.name", "holder_no.town"]), ["Name=x", "Town=x"]);
  assert.deepEqual(listRows(["name", "holder_no.name"]), ["Name=x", "Holder: Name=x"]);
  assert.deepEqual(listRows(["holder_no.name", "deputy.name"]), [
    "Holder no: Name=x",
    "Deputy: Name=x",
  ]);
});
