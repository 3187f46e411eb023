// Issues and forges certificates with the library for JavaScript, for tests/browser/site_checks.py.
const assert = require("node:assert/strict");
const {createPrivateKey} = require("node:crypto");
const {readFileSync} = require("node:fs");

const {step, url, ...input} = JSON.parse(readFileSync(0));
const source = (name) => import(`../../../clients/js/src/${name}.js`);
const claimsOf = (token) => JSON.parse(Buffer.from(token.split(".")[1], "base64url"));
const newId = () => `urn:uuid:${crypto.randomUUID()}`;
let jot, client, alice;

const openKey = (name) => jot.importWallet(
  createPrivateKey(readFileSync(`${__dirname}/../../keys/${name}.pem`)).export({format: "jwk"}));

/** Returns the certificates by name.  Those whose name is `unsent` stay outside the ledger. */
async function issue({requests}) {
  const made = {};
  for (const [name, request] of Object.entries(requests)) {
    made[name] = await jot.createCertificate(client, alice, request);
    for (const actions of name === "unsent" ? [] : made[name].transactions)
      made[name].transaction = (await client.submit(actions)).id;
  }
  return made;
}

/** Returns certificates without sending them.  Each states the given number of grades. */
async function draft({requests}) {
  const {writeCredential} = await source("credential");
  return Promise.all(requests.map(async ({gradesRecorded, ...request}) => {
    const {facts, input} = await jot.draftCertificate(client, alice, request);
    facts.gradesRecorded = gradesRecorded ?? facts.gradesRecorded;
    const text = await writeCredential(facts, claimsOf(input).ledgerProof);
    return jot.completeCertificate({facts, input: text}, await alice.signText(text));
  }));
}

async function findOutdated() {
  const {records} = await client.list("certificates");
  return Object.fromEntries(await jot.findOutdated(client, records.map(({value}) => value)));
}

async function open({id, png}) {
  const record = await client.record("certificates", id, {private: true});
  const {link, credential} = await jot.openCertificate(client, record);
  return {link, png: [...jot.addCredentialToPng(Uint8Array.from(png), credential)]};
}

/** Each forgery is consistent except for one point, and must be refused for this reason. */
async function forge({certificate: {facts, credential}}) {
  const {writeCredential} = await source("credential");
  const [teacher, stranger, revoked] = await Promise.all(["bob", "dave", "carol"].map(openKey));
  const sign = async (wallet, changes, proof = claimsOf(credential).ledgerProof) => {
    const time = Math.floor(Date.now() / 1000) + 600;
    const text = await writeCredential({...facts, time, signer: wallet, ...changes}, proof);
    return `${text}.${await wallet.signText(text)}`;
  };
  const prove = (wallet, records, disclose = ["name", "grade"]) => jot.createProof(client, wallet, {
    records: [`wallets/${wallet.keyId}`, "certificate_site/site", "courses/C001", ...records],
    disclose,
  });
  const own = ["students/S1", "grades/C001/S1"];
  const better = {grades: [{...facts.grades[0], grade: "A+"}]};
  const altered = (await sign(alice, better)).replace(/[^.]*$/, credential.split(".")[2]);
  const cases = [
    [altered, /signature/],
    [await sign(alice, better), /differs from the ledger/],
    [await sign(alice, {time: 1}), /differs from the ledger/],
    [await sign(stranger, {id: newId()}), /signature/],
    [await sign(teacher, {}, await prove(teacher, own)), /may not issue/],
    [await sign(revoked, {}, await prove(revoked, own)), /may not issue/],
    [await sign(stranger, {}, await prove(stranger, own)), /lacks a record of wallets/],
    [await sign(alice, {}, await prove(alice, [own[0], "grades/C001/S2"])), /another student/],
    [await sign(alice, {}, await prove(alice, [...own, "students/S2"])), /more than one/],
    [await sign(alice, {}, await prove(alice, own, ["name"])), /does not show a grade/],
  ];
  const trust = {network: await client.networkId(), pins: []};
  for (const [text, reason] of cases)
    await assert.rejects(jot.verifyCredential(text, trust), reason);
  await assert.rejects(jot.verifyCredential(credential, {...trust, network: "0".repeat(64)}));
  return {
    forged: cases.map(([text]) => text),
    signed_again: [await sign(alice, {id: newId()}), await sign(alice, {id: input.listed})],
    foreign: await sign(stranger, {site: {url: "https://west.example", name: "Westmark"}}, ""),
  };
}

async function main() {
  jot = await source("node");
  alice = await openKey("alice");
  client = new jot.Client(url, {timeoutSeconds: 300, retrySeconds: 300});
  await client.signIn(alice);
  const result = await {issue, draft, findOutdated, open, forge}[step](input);
  await client.signOut();
  console.log(JSON.stringify(result));
}
main();
