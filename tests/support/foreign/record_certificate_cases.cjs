// Issues, opens and forges declared certificates with the library for JavaScript, for the tests in tests/browser.
const assert = require("node:assert/strict");
const {createPrivateKey} = require("node:crypto");
const {readFileSync} = require("node:fs");

const {step, url, ...input} = JSON.parse(readFileSync(0));
const decode = (part) => JSON.parse(Buffer.from(part, "base64url"));
const source = (name) => import(`../../../clients/js/src/${name}.js`);
let jot;

const openKey = (name) => jot.importWallet(
  createPrivateKey(readFileSync(`${__dirname}/../../keys/${name}.pem`)).export({format: "jwk"}));

async function signIn() {
  const client = new jot.Client(url);
  await client.signIn(await openKey("founder"));
  return client;
}

async function readSite(address) {
  const read = async (path) => fetch(`${address}/${path}`).then((answer) => answer.ok ? answer.text() : undefined);
  return {...JSON.parse(await read("site.json")), read};
}

async function issue({collection, keys}) {
  const client = await signIn();
  const made = await Promise.all(keys.map((key) => jot.createRecordCertificate(client, collection, key)));
  await client.submitAndFollow(made.map(({action}) => action));
  return made;
}

async function refuse({collection, key}) {
  return jot.createRecordCertificate(await signIn(), collection, key).catch(({message}) => message);
}

async function open({address, links}) {
  const site = await readSite(address);
  return Promise.all(links.map(async (link) => (await jot.checkCertificateLink(link, site)).credential));
}

/** Each forgery is consistent except for one point, and must be refused for this reason. */
async function forge({address, credential, strangers}) {
  const [client, site, clerk] = await Promise.all([signIn(), readSite(address), openKey("founder")]);
  const claims = decode(credential.split(".")[1]);
  const sign = async (wallet, changes) => `${await wallet.signToken("dc+sd-jwt", {...claims, ...changes})}~`;
  const {records} = decode(claims.ledger_proof.split(".")[1]);
  const names = records.map(({collection, key}) => `${collection}/${key}`);
  const prove = async (wallet, proven) => sign(wallet,
    {ledger_proof: await jot.createProof(client, wallet, {records: proven, disclose: ["customer", "shows"]})});
  const signAs = async (name) => {
    const wallet = await openKey(name);
    return prove(wallet, [...names, `wallets/${wallet.keyId}`, "roles/organisation.beta"]);
  };
  assert.equal((await jot.checkCertificate(await prove(clerk, names), site)).verdict, "genuine");
  assert.equal((await jot.checkCertificate(credential, {...site, organisation: "beta", name: "", url: ""})).verdict,
    "foreign");
  const report = {name: "other.pdf", sha256: "0".repeat(64)};
  const cases = [
    [await sign(clerk, {values: {...claims.values, unit: "kg"}}), /differs from the ledger/],
    [await sign(clerk, {values: {...claims.values, report}}), /not those that were certified/],
    [await sign(clerk, {exp: claims.exp + 1}), /differs from the ledger/],
    [await sign(clerk, {title: "Diploma"}), /differs from the ledger/],
    [await sign(clerk, {status: {status_list: {...claims.status.status_list, idx: 1}}}), /differs from the ledger/],
    [await sign(clerk, {jti: `urn:uuid:${crypto.randomUUID()}`}), /lacks a record/],
    [await prove(clerk, names.filter((name) => !name.startsWith("epochs/contract."))), /lacks a record of epochs/],
    [credential.replace(/[^.]*$/, (await sign(clerk, {title: ""})).split(".")[2]), /signature/],
    ...await Promise.all(strangers.map(async (name) => [await signAs(name), /may not sign/])),
  ];
  await Promise.all(cases.map(([forged, reason]) => assert.rejects(jot.verifyRecordCredential(forged, site), reason)));
  return cases.map(([forged]) => forged);
}

/** Returns the verdict and the results of the formulas. */
async function check({address, links}) {
  const [site, {checkCertificateLink}] = [await readSite(address), jot];
  const checks = await Promise.all(links.map((link) => checkCertificateLink(link, site)));
  return checks.map(({verdict, record}) => [verdict, record?.derived]);
}

/** Records certificates with rows of the issuer's own choice, each with the right hash of its values. */
async function choose({collection, record, choices}) {
  const [client, {readCertificateKind}, {certifyContent, readCertified}] =
    await Promise.all([signIn(), source("certificate_kinds"), source("record_certificates")]);
  const kind = (await client.contracts()).map((one) => readCertificateKind(one, collection)).find(Boolean);
  const contents = await readCertified(client, kind,
    choices.map((keys) => ({record, members: kind.members, rows: {...kind.rows, keys}})));
  const actions = contents.map((content) => certifyContent(kind, {...content, obstacle: undefined}));
  await client.submitAndFollow(actions);
  return actions.map(({id}, at) => ({jti: id, values: contents[at].values}));
}

/** Signs a credential again with other claims, and with a proof of more records.  Returns each with its refusal. */
async function resign({address, credential, cases, disclose}) {
  const [client, site, clerk] = await Promise.all([signIn(), readSite(address), openKey("founder")]);
  const claims = decode(credential.split(".")[1]);
  const names = decode(claims.ledger_proof.split(".")[1]).records.map(({collection, key}) => `${collection}/${key}`);
  return Promise.all(cases.map(async ({records, ...changes}) => {
    if (records) changes.ledger_proof = await jot.createProof(client, clerk, {records: [...names, ...records], disclose});
    const forged = `${await clerk.signToken("dc+sd-jwt", {...claims, ...changes})}~`;
    return [forged, await jot.verifyRecordCredential(forged, site).then(() => "", ({message}) => message)];
  }));
}

source("node").then(async (library) => {
  jot = library;
  process.stdout.write(JSON.stringify(await {issue, refuse, open, forge, check, choose, resign}[step](input)), () => process.exit());
});
