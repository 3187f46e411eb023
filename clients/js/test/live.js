// Usage: node live.js SETTINGS.  tests/functional/clients/client_js.py starts the node, in which the
// example of the README has registered S001.  The parts of this test build on each other.
import assert from "node:assert/strict";
import {execFileSync, spawn} from "node:child_process";
import {createPrivateKey} from "node:crypto";
import {readFileSync, writeFileSync} from "node:fs";
import {createInterface} from "node:readline";
import * as jot from "jotchain";

const {url, network, fingerprint, program, home, key} = JSON.parse(process.argv[2]);
const passphrase = process.env.JOTCHAIN_PASSPHRASE;
const alice = await jot.importWallet(createPrivateKey(readFileSync(key)).export({format: "jwk"}));
const register = (id, name = "Yan Li", action = "register_student") =>
  ({action, student: {id, name, department: "CS"}});
const fails = (promise, type, members = {}) =>
  Promise.all([assert.rejects(promise, type), assert.rejects(promise, {message: /./, ...members})]);

/** `intercept` can record, change or lose what the real node answers. */
async function connect(signer, intercept = (_, response) => response) {
  const connected = new jot.Client(url, {timeoutSeconds: 300, retrySeconds: 300,
    fetch: async (to, options) => intercept(new URL(to).pathname, await fetch(to, options))});
  if (signer) await connected.signIn(signer);
  return connected;
}

/** Returns a client whose token is due for renewal. */
async function connectEarlier(signer) {
  const {now} = Date;
  Date.now = () => now() - 301_000;
  return connect(signer).finally(() => Date.now = now);
}

const client = await connect(alice);
const inBlock = async (accepted) => client.follow((await accepted).id, {until: "block"});
const nextSeq = async () => (await client.member(alice.keyId)).next_seq;

{  // Mistakes are found before anything is signed.
  const mistyped = {action: "register_student", student: {...register("S2").student, bron: "2001"}};
  await fails(client.submit([register("S2"), mistyped]), jot.ArgumentError,
    {action: 1, message: "student.bron is not an argument."});
  await fails(client.submit(register("S2", 7)), jot.ArgumentError, {path: ["student", "name"]});
  await fails(client.submit(register("S2", "Yan", "register")), jot.ApiError, {status: 404});
  await fails(client.submit(jot.proposeChange([register("S2")])), jot.InputError);
  await fails(client.submit(Array(65).fill(register("S2"))), jot.InputError);
  await fails(client.request("@example.org/"), jot.InputError);
  await fails(client.record("students", ".."), jot.InputError);
  await fails((await connect()).submit(register("S2")), jot.SignedOutError);
  assert.equal(await nextSeq(), 1);
}

{  // Submissions keep their order, also around a refusal.  Events continue after each interruption.
  const {results} = await client.dryRun([register("S001"), register("S2")], {each: true});
  assert.deepEqual(results.map(({status}) => status), ["refused", "applied"]);
  const endAfterOneEvent = {transform(bytes, stream) {
    const [first] = /^[^]*?\ndata:[^]*?\n\n/.exec(Buffer.from(bytes).toString()) ?? [];
    stream.enqueue(first ? Buffer.from(first) : bytes);
    if (first) stream.terminate();
  }};
  const listener = await connect(null, (_, {body}) =>
    new Response(body.pipeThrough(new TransformStream(endAfterOneEvent), {preventCancel: true})));
  const actions = [register("S2"), register("S2"), register("S/3 +é"),
    register("S2", "Yan Lee", "update_student")];
  const [states, keys] = [[], []];
  let submitted;
  const onState = (state) => {
    states.push(state);
    if (state === "open")
      submitted ??= Promise.allSettled(actions.map((one) => client.submit(one)));
  };
  for await (const event of jot.watchEvents(listener, {collection: "students", onState}))
    if (keys.push(event.key) === 3) break;
  assert.deepEqual(keys, ["S2", "S/3 +é", "S2"]);
  assert.match(states.join(), /^connecting,open(,reconnecting,open)+,closed$/);
  const [, refused, , last] = await submitted;
  await fails(Promise.reject(refused.reason), jot.RefusedError, {message: /exists already/});
  const {token} = await inBlock(last.value);
  assert(jot.isSealed(jot.readToken(token, "transaction+jwt").payload.actions[0].student.name));

  const stop = new AbortController();
  const options = {signal: stop.signal, record: "students/none",
    onState: (state) => state === "open" && setTimeout(() => stop.abort())};
  assert((await jot.watchEvents(client, options).next()).done);
}

{  // Lists and histories reveal private values on request.
  const names = [];
  const options = {private: true, limit: 1, sort: "-name", where: {department: "CS"}};
  for await (const {value} of client.records("students", options)) names.push(value.name);
  assert.deepEqual(names, ["Yan Li", "Yan Lee"]);
  assert(jot.isSealed((await client.list("students", {key: ["S/3 +é"]})).records[0].value.name));
  assert.deepEqual((await client.list("students", {key: []})).records, []);
  assert.equal((await client.record("students", "S/3 +é", {private: true})).name, "Yan Li");
  assert.equal(await client.record("students", "none"), undefined);
  const {versions} = await client.history("students", "S2", {private: true});
  assert.deepEqual([versions.length, versions[0].value.name], [2, "Yan Lee"]);
  const {changes} = await client.changeLog({collection: ["students"], private: true});
  assert.deepEqual(changes.filter(({key}) => key === "S2").map(({after}) => after), versions.map(({value}) => value));
  assert.equal((await client.transactions({wallet: alice.keyId})).transactions.length, 3);
  assert.equal((await client.collections()).find(({name}) => name === "students").count, 3);
  assert((await client.functions()).some(({name}) => name === "issue_grade"));
}

{  // A private search stays out of the URL, even if a proxy refuses its POST.
  const addresses = [];
  const refused = new jot.Client(url, {fetch: async (to, options) => {
    addresses.push(String(to));
    return String(to).includes("/v1/private/") ? new Response("", {status: 405}) : fetch(to, options);
  }});
  await refused.signIn(alice);
  await fails(refused.list("students", {private: true, q: "Yan"}), jot.ApiError, {status: 405});
  assert.deepEqual(addresses.filter((to) => to.includes("Yan")), []);
}

{  // Neither a node nor the holder of a proof can replace a private value.
  const disclosure = Buffer.from(JSON.stringify(["s".repeat(22), "Eve"])).toString("base64url");
  const readForged = async (forged) => (await connect(alice, async (_, response) => {
    const answer = await response.json();
    for (const item of Object.values(answer.private ?? {})) Object.assign(item, forged);
    return new Response(JSON.stringify(answer), response);
  })).record("students", "S2", {private: true});
  assert.equal((await readForged({value: "Eve"})).name, "Yan Lee");
  await fails(readForged({disclosure}), jot.VerificationError);

  const proof = await jot.createProof(client, alice, {records: ["students/S001"]});
  assert(jot.isSealed((await jot.verifyProof(proof, {network})).records[0].value.name));
  await fails(jot.verifyProof(`${proof}~${disclosure}~`, {network}), jot.VerificationError);
  writeFileSync(`${home}/js.proof`, proof);
  execFileSync(program, ["verify", `${home}/js.proof`, "--network", network]);
}

{  // A lost answer or a false refusal does not lead to a second signature.
  const before = await nextSeq();
  const submitWith = async (id, paths, answer) => (await connect(alice, (path, response) =>
    paths.test(path) && response.ok ? answer() : response)).submit(register(id));
  const lose = () => Promise.reject(new TypeError("The connection was reset."));
  await submitWith("S4", /tokens/, lose);
  await submitWith("S5", /tokens/, () => new Response('{"name":"seq_used"}', {status: 409}));
  const unconfirmed = submitWith("S6", /tokens|transactions/, lose);
  await fails(unconfirmed, jot.UnconfirmedError);
  await inBlock(unconfirmed.catch((error) => error));
  assert.equal(await nextSeq(), before + 3);
}

{  // A new wallet asks to join, and two admins give it a powerful role.
  const {wallet, file} = await jot.createWallet(passphrase);
  assert.equal(Buffer.from(wallet.jwk.n, "base64url").length, 2048 / 8);
  await fails(jot.createWallet("short"), jot.InputError);
  await fails(jot.createWallet(passphrase, {bits: 1024}), jot.InputError);
  await fails(jot.openWallet(file, "wrong"), jot.WrongPassphraseError);
  const [header, ...rest] = file.split(".");
  const slow = {...JSON.parse(Buffer.from(header, "base64url")), p2c: 2e9, chk: undefined};
  const slowFile = [Buffer.from(JSON.stringify(slow)).toString("base64url"), ...rest].join(".");
  for (const damaged of ["", file.slice(0, -9), slowFile])
    await fails(jot.openWallet(damaged, passphrase), jot.VerificationError);

  const {code} = await jot.requestToJoin(await connect(), wallet, "Zoë");
  assert.equal((await client.attention()).join_requests[0].code, code);
  const [{token}] = await jot.listJoinRequests(client);
  const admit = jot.registerWallet(token, ["teacher", "reads_grades"]);
  await fails(client.submit(admit), jot.ApiError, {code: "needs_approval"});
  const {id} = await inBlock(client.submit(admit, {orPropose: true}));
  const founder = await jot.openWallet(readFileSync(`${home}/wallet.jwe`, "utf8"), passphrase);
  await inBlock((await connect(founder)).submit(jot.approveChange(id)));
  assert.equal((await connect(wallet)).login.name, "Zoë");

  const {keyId} = wallet;
  const newKey = await (await jot.createWallet(passphrase)).wallet
    .registrationRequest({name: "Zoë", network, replaces: keyId});
  const proposal = await client.submit(jot.proposeChange([jot.setRoles(keyId, {take: ["teacher"]}),
    jot.revokeWallet(keyId), jot.restoreWallet(keyId), jot.setKey(keyId, newKey),
    jot.retireFunction("generate_nft"), jot.setParams({gap_max: 10})]));
  await client.submit(jot.withdrawChange(proposal.id));
}

{  // Requests share one renewal.  A revoked token ends the session, and so does a sign-out.
  const renewing = await connectEarlier(alice);
  const old = renewing.login;
  const [first, second] = await Promise.all([1, 2].map(() => renewing.request("/v1/sessions")));
  assert.notEqual(first.sessions[0].jti, old.jti);
  assert.equal(first.sessions[0].jti, second.sessions[0].jti);
  await renewing.request("/v1/logout", {body: {}});
  await fails(renewing.request("/v1/status"), jot.SignedOutError);
  assert.equal(renewing.signer, null);

  const leaving = await connect(alice, async (path, response) => {
    if (path.includes("private")) await leaving.signOut();
    return response;
  });
  const token = leaving.login.access_token;
  await fails(leaving.record("students", "S2", {private: true}), jot.SignedOutError);
  await fails(client.transport.request("/v1/status", {token}), jot.ApiError, {status: 401});
}

{  // The command signs for a client without a key, even after a renewal and after a reload.
  const command = spawn(program, ["login", "--browser", "--home", home],
    {env: {...process.env, BROWSER: "true"}});
  const answers = ["no\n", "yes\n"];
  const code = await new Promise((resolve) => createInterface(command.stdout).on("line", (line) => {
    if (line.includes("#login/")) resolve(line.match(/#login\/(\w+)/)[1]);
    if (line.includes("Type yes or no")) command.stdin.write(answers.shift());
  }));
  const page = await connectEarlier(new jot.TerminalSigner({code}));
  await fails(page.submit(register("S7")), jot.RefusedError, {message: /declined/});
  const reloaded = await connect(new jot.TerminalSigner({token: page.login.access_token}));
  await inBlock(reloaded.submit(register("S7")));
  assert.equal((await reloaded.record("students", "S7", {private: true})).name, "Yan Li");
  await reloaded.signOut();
}

{  // Only the pinned certificate is accepted.
  const secure = (fetch) =>
    new jot.Client(url.replace("http", "https"), {fetch, timeoutSeconds: 300});
  const pinned = secure(jot.pinnedFetch(fingerprint));
  assert.equal((await pinned.signIn(alice)).name, "alice");
  assert.equal(await pinned.record("students", "none"), undefined);
  const onState = (state) => state === "open" && pinned.submit(register("S8"));
  for await (const _ of jot.watchEvents(pinned, {record: "students/S8", onState})) break;
  await fails(secure(jot.pinnedFetch("00".repeat(32))).networkId(), jot.CertificateError);
  await fails(secure().networkId(), jot.NetworkError);
  for (const host of ["192.0.2.7", "127.0.0.1.example.org"])
    assert.throws(() => new jot.Client(`http://${host}`), jot.InputError);
}

{  // One call returns the final receipt.  Calls beyond those that may wait at the node get it too.
  const reported = [];
  const onChange = ({final}) => reported.push(final);
  const results = await Promise.all([{onChange}, {}, {}, {}].map((options, number) =>
    client.submitAndFollow(register(`F${number}`), options)));
  assert.ok(results.every(({final, receipt}) => final && receipt.status === 0));
  assert.equal(reported.at(-1), true);
}

{  // A request is repeated after 503, and after the node's limit for logins.
  const statuses = [];
  const patient = await connect(null, (_, response) =>
    statuses.push(response.status) === 1 ? new Response("<html>", {status: 503}) : response);
  while (!statuses.includes(429)) await patient.signIn(alice);
}

{  // A read is repeated after a proxy's 502.
  let failures = 0;
  const patient = await connect(null, (url, response) =>
    String(url).includes("/v1/status") && ++failures === 1 ? new Response("", {status: 502}) : response);
  await patient.request("/v1/status");
  assert.equal(failures, 2);
}

process.exit();  // The interrupted streams are still open.
