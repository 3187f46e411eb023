// SPDX-License-Identifier: Apache-2.0
// tests/functional/clients/clients_organisations.py runs this with a closed network.  Its node
// belongs to beta, and `manager` is the wallet file of a manager of alpha.
import assert from "node:assert/strict";
import {readFile} from "node:fs/promises";
import * as jot from "../src/node.js";

const {url, network, passphrase, ...files} = JSON.parse(process.argv[2]);
const open = async (file) => jot.openWallet(await readFile(file, "utf8"), passphrase);
const [managerWallet, wallet] = await Promise.all([open(files.manager), open(files.newcomer)]);

let bodies = [];
const client = new jot.Client(url, {
  timeoutSeconds: 300,
  fetch: (address, options) => {
    if (options.body) bodies.push(options.body);
    return fetch(address, options);
  },
});
const manager = new jot.Client(url, {timeoutSeconds: 300});
await manager.signIn(managerWallet);

// An outsider can ask to join.  The code covers the organisation and the post.
const sign = (post) =>
  wallet.registrationRequest({name: "Ines", network, organisation: "alpha", post});
assert.equal(await client.networkId(), network);
await assert.rejects(client.collections(), {status: 401});
await assert.rejects(jot.watchEvents(client, {blocks: true}).next(), jot.SignedOutError);
await assert.rejects(client.signIn(wallet), {code: "unknown_wallet"});
await assert.rejects(sign("owner"), jot.InputError);
const request = await jot.requestToJoin(client, wallet, "Ines", {organisation: "alpha"});
assert.deepEqual([request.organisation, request.post], ["alpha", "staff"]);
assert.deepEqual(
  (await manager.attention()).join_requests.map(({code}) => code),
  [request.code],
);
const asManager = await jot.readJoinRequest(await sign("manager"));
assert.notEqual(asManager.code, request.code);
await manager.submitAndFollow({action: "staff.add", token: request.token, roles: ["clerk"]});

await client.signIn(wallet);
assert.deepEqual(
  (await client.organisations()).map(({id}) => id),
  ["beta", "alpha"],
);
assert.equal((await client.organisation("alpha")).staff.length, 2);
const contract = (await client.contracts()).find(({name}) => name === "lab");
assert.ok(contract.collections.instruments.owned);

// The node gets a value of alpha only if beta is among its readers.
const add = {action: "add_instrument", id: "A2", serial: "2", customer: "Lenz"};
const {params} = (await client.functions()).find(({name}) => name === add.action);
const sealed = await new jot.Sealer().seal(params, {...add, action: undefined});
assert.deepEqual(sealed["@readers"], []);
bodies = [];
await assert.rejects(client.submit(add), jot.WrongOrganisationError);
await assert.rejects(client.dryRun(add), jot.WrongOrganisationError);
await assert.rejects(client.submit({...add, action: "lab.add_instrument"}), jot.ApiError);
assert.deepEqual(bodies, []);
const shared = {...add, "@readers": ["beta"]};
assert.equal((await client.dryRun(shared)).status, "applied");

// Events arrive until the wallet is revoked.
let events, first;
await new Promise((resolve) => {
  events = jot.watchEvents(client, {
    collection: "instruments",
    onState: (state) => state === "open" && resolve(),
  });
  first = events.next();
});
const {id} = await client.submitAndFollow(shared);
assert.equal((await first).value.key, "A2");
const hasEnded = assert.rejects(events.next(), jot.SignedOutError);
await manager.submitAndFollow({action: "staff.revoke", wallet: wallet.keyId});
await hasEnded;
assert.equal(client.login, null);
await assert.rejects(client.follow(id), jot.UnconfirmedError);
