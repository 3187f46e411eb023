// SPDX-License-Identifier: Apache-2.0
// tests/functional/clients/client_js_sign_on.py runs this.  Its provider knows rita and tom.
import assert from "node:assert/strict";
import {test} from "node:test";
import * as jot from "../src/node.js";
import {sleep} from "../src/time.js";
import {isSignedBy} from "../src/tokens.js";

const [url] = process.argv.slice(2);
const stock = (id) => ({action: "add_stock", id, amount: 1, reason: "Delivery"});

/** Logs in as a new browser would. */
async function logIn(client, account, options) {
  const attempt = await jot.beginSignOn(client, options);
  const cookies = new Map();
  let [next, body] = [new URL(attempt.url), undefined];
  while (next.origin !== url) {
    const response = await fetch(next, {
      ...(body && {method: "POST", body}),
      redirect: "manual",
      headers: {cookie: [...cookies.values()].join("; ")},
    });
    for (const [cookie, name] of (response.headers.get("set-cookie") ?? "").matchAll(
      /(_[\w.]+)=[^;]*/g,
    ))
      cookies.set(name, cookie);
    assert.ok(response.status < 400, await response.text());
    body = response.ok ? new URLSearchParams({account}) : undefined;
    next = new URL(response.headers.get("location") ?? next, next);
  }
  return {attempt, query: next.search};
}

/** `intercept` gets the path, and a function that sends the request to the real node. */
async function connect(session, intercept = (_, send) => send()) {
  const client = new jot.Client(url, {
    timeoutSeconds: 300,
    fetch: (to, options) => intercept(new URL(to).pathname, () => fetch(to, options), options),
  });
  const isIn = () =>
    client
      .signIn(new jot.SignOnSigner(session))
      .catch((error) =>
        error instanceof jot.SignOnPendingError ? sleep(0.2) : Promise.reject(error),
      );
  while (!(await isIn()));
  return client;
}

const visitor = new jot.Client(url, {timeoutSeconds: 300});
const startSession = async (account) =>
  (await jot.finishSignOn(visitor, await logIn(visitor, account))).session;
const session = await startSession("rita");
const rita = await connect(session);

await test("a sign-in waits for a busy node", async () => {
  let requests = 0;
  const busy = () => new Response("{}", {status: 429, headers: {"Retry-After": "1"}});
  const client = new jot.Client(url, {
    fetch: async (to, options) => (++requests % 2 ? busy() : fetch(to, options)),
  });
  assert.ok((await jot.finishSignOn(client, await logIn(client, "rita"))).session);
  assert.equal(requests, 4);
});

await test("a foreign answer and an error never reach the node", async () => {
  const offline = new jot.Client(url, {fetch: () => assert.fail("It has sent a request.")});
  const finish = (query) => jot.finishSignOn(offline, {attempt: {state: "own", secret: ""}, query});
  await assert.rejects(finish("?state=other&code=1"), jot.InputError);
  await assert.rejects(finish("?error=denied&error_description=Call+us"), jot.InputError);
  await assert.rejects(finish("?state=own&code=1&error=denied"), {reason: "denied"});
  await assert.rejects(
    finish(`?state=own&error=denied&error_description=${"x".repeat(999)}`),
    (error) => error instanceof jot.ProviderError && error.reason.length === 300,
  );
});

await test("a lost answer leads to the same ticket, which applies once", async () => {
  const tickets = [];
  let isCut = false;
  const client = await connect(session, async (path, send, {body}) => {
    if (isCut) throw new TypeError("offline");
    const response = await send();
    isCut = path === "/v1/tokens" && tickets.push(body) === 1;
    if (isCut) throw new TypeError("offline");
    return response;
  });
  let signedId;
  const error = await client
    .submit(stock("lost"), {onSigned: (id) => (signedId = id)})
    .catch((thrown) => thrown);
  assert.ok(error instanceof jot.UnconfirmedError);
  isCut = false;
  assert.equal((await error.resend()).id, signedId);
  const {token} = await client.follow(signedId, {until: "block"});
  assert.deepEqual(tickets, [tickets[0], tickets[0]]);
  assert.ok(!tickets[0].includes(token.split(".")[2]));
  assert.equal(await client.record("stocks", "lost"), 1);
});

await test("another tab can take the number before or after the signature", async () => {
  const races = ["/v1/sign-on/sign", "/v1/tokens"];
  const client = await connect(session, async (path, send) => {
    if (path === races[0] && races.shift()) await rita.submit(stock(`race ${races.length}`));
    return send();
  });
  await client.submitAndFollow(stock("race"), {until: "block"});
  for (const key of ["race", "race 0", "race 1"]) assert.equal(await rita.record("stocks", key), 1);
});

await test("an idempotency key returns the first transaction", async () => {
  const files = new Map();
  const attemptStore = {
    read: async (name) => files.get(name),
    create: async (name, text) => !files.has(name) && !!files.set(name, text),
  };
  const submit = () => rita.submit(stock("key"), {idempotencyKey: "delivery 7", attemptStore});
  assert.equal((await submit()).id, (await submit()).id);
});

await test("many transactions are signed in several requests, in their order", async () => {
  const seq = (await rita.member(rita.signer.keyId)).next_seq;
  const signed = await rita.signer.signTransactions(
    rita,
    Array.from({length: 33}, (_, index) => ({actions: [stock("many")], seq: seq + index})),
  );
  assert.equal(new Set(signed.map(({id}) => id)).size, 33);
  assert.equal((await rita.request("/v1/tokens", {body: signed[0].token})).id, signed[0].id);
  await assert.rejects(rita.request("/v1/tokens", {body: signed[32].token}), {code: "seq_gap"});
});

await test("it signs proofs and journals, but no action of the protocol", async () => {
  const {signer} = rita;
  const proof = await jot.createProof(rita, signer, {records: ["samples/S1"]});
  const {input, signature} = jot.readToken(proof.split("~")[0], "proof+jwt");
  assert.ok(await isSignedBy(signer.jwk, input, signature));
  const claims = {aud: await rita.networkId(), action: "add_stock", file: "a.csv"};
  assert.equal(
    await signer.signToken("import-journal+jwt", claims),
    await signer.signToken("import-journal+jwt", claims),
  );
  await assert.rejects(rita.submit(jot.revokeWallet(signer.keyId)), {status: 403});
});

await test("a sign-off needs a fresh login of the same account", async () => {
  const sign = {action: "sign_sample_checked", id: "S1", revision: 1};
  await assert.rejects(rita.submit(sign), {code: "confirmation_needed"});
  await assert.rejects(rita.signer.confirm(await logIn(rita, "tom", {fresh: true})), {status: 403});
  await rita.signer.confirm(await logIn(rita, "rita", {fresh: true}));
  await rita.submitAndFollow(sign, {until: "block"});
});

await test("a refused token is renewed once, and only for the same wallet", async () => {
  let refusals = 1;
  const refuse = (path, send) =>
    path === "/v1/status" && refusals-- > 0 ? new Response("", {status: 401}) : send();
  const [first, second] = [await connect(session, refuse), await connect(session, refuse)];
  await first.request("/v1/status");
  refusals = 2;
  await assert.rejects(first.request("/v1/status"), jot.SignedOutError);
  second.signer.session = await startSession("tom");
  await connect(second.signer.session);
  refusals = 1;
  await assert.rejects(second.request("/v1/status"), jot.SignedOutError);
});

await test("a sign-out ends the session for all its users", async () => {
  await (await connect(session)).signOut();
  await assert.rejects(
    rita.request("/v1/status"),
    (error) => error instanceof jot.SignedOutError && error.cause.code === "session_ended",
  );
});
