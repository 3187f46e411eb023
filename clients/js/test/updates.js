// SPDX-License-Identifier: Apache-2.0
// tests/functional/clients/clients_updates_test.py runs this on the usual register.
import assert from "node:assert/strict";
import {readFile} from "node:fs/promises";
import {isDeepStrictEqual} from "node:util";
import * as jot from "../src/node.js";

const {url, passphrase, file, padded, refused, erased, withFile, timeMs} = JSON.parse(
  process.argv[2],
);
// The register has its own clock.
Date.now = () => timeMs + Math.round(performance.now());
const client = new jot.Client(url, {timeoutSeconds: 300});
await client.signIn(await jot.openWallet(await readFile(file, "utf8"), passphrase));

const reason = "A test";
const read = (key, options = {current: true}) => client.record("members", key, options);
const update = (key, changes) => jot.updateRecord(client, "members", key, changes, {reason});

/** Compares private values by their digests. */
async function listChanged(before) {
  const after = await read(before.id);
  const names = Object.keys({...before, ...after}).filter((name) => name !== "revision");
  return names.filter((name) => !isDeepStrictEqual(before[name], after[name])).sort();
}

// A partial update keeps the other values.
const first = await read(withFile);
await update(withFile, {fee: "6.5", city: "Plön", name: undefined});
assert.deepEqual(await listChanged(first), ["city", "fee"]);
const shown = await read(withFile, {private: true, current: true});
assert.deepEqual([shown.fee, shown.city], ["6.50", "Plön"]);
const second = await read(withFile);
await update(withFile, {...shown, fee: "6.5", application: null});
assert.deepEqual(await listChanged(second), ["application"]);
await assert.rejects(update(withFile, shown), /changed/);

// A former name works, unless the present one is given too.
await update("M035", {town: "Eutin"});
assert.equal((await read("M035", {private: true})).city, "Eutin");
await assert.rejects(update("M035", {town: "Kiel", city: "Ulm"}), {path: ["record", "town"]});
await assert.rejects(update("M035", {fax: "1"}), {path: ["record", "fax"]});

// Decimals are padded, and public members stay unless they are emptied.
const tool = {shelf: 2, name: "4.5", maker: "Kern"};
const create = (prices) => ({action: "create_tool", record: {...tool, place: "Shed", prices}});
const refuse = (price) => assert.rejects(client.submit(create([price])), jot.ArgumentError);
await Promise.all([...refused, 4.5].map(refuse));
await assert.rejects(client.submit(create(["4.567"])), /at most 2 after the point/);
assert.equal((await client.dryRun(create(["4.5"]))).status, "applied");
await client.submitAndFollow(create(Object.keys(padded)));
await jot.updateRecord(client, "tools", '[2,"4.5"]', {place: null});
assert.deepEqual(await client.record("tools", '[2,"4.5"]'), {
  ...tool,
  prices: Object.values(padded),
  count: 1,
  revision: 2,
});

const changeTool = (record, revision) => ({
  action: "update_tool",
  record: {shelf: 2, name: "4.5", ...record},
  revision,
});
await client.submitAndFollow([changeTool({place: "Loft"}, 2), changeTool({maker: null}, 3)]);
const {place, maker, prices} = await client.record("tools", '[2,"4.5"]');
assert.deepEqual([place, maker, prices], ["Loft", undefined, Object.values(padded)]);

// An erased value is null, and reading uses what the wallet may read.
assert.equal((await read(erased)).name, null);
assert.equal((await client.history("members", erased)).versions[0].value.name, null);
const {name: sought} = await read("M036", {private: true});
assert.ok((await client.keys("members", {q: sought})).includes("M036"));
assert.ok(Number((await client.totals("members", {of: ["fee"]})).members.fee.sum) > 0);
await assert.rejects(client.totals("members", {of: ["fee"], private: false}), jot.IncompleteError);
await Promise.all(
  [null, undefined, {le: undefined}].map((id) =>
    assert.rejects(client.list("members", {where: {id}}), jot.InputError),
  ),
);

// Records are written back as they were read.
const records = [
  await read("M031", {}),
  await read("M032", {private: true}),
  await read(erased, {private: true, current: true}),
];
const before = await Promise.all(records.map(({id}) => read(id)));
const writeBack = (record) => ({action: "update_member", record: {...record, locker: 88}, reason});
await assert.rejects(client.submit(writeBack({...records[1], review: "2030-01-01"})), /review/);
await client.submitAndFollow(records.map(writeBack));
assert.deepEqual(await Promise.all(before.map(listChanged)), [["locker"], ["locker"], ["locker"]]);

// A change that cannot be saved is named.
const wrong = {nmae: "Ada", review: "2030-01-01", id: "M025", name: null, locker: null};
await Promise.all(
  Object.entries(wrong).map(([name, value]) =>
    assert.rejects(update("M034", {[name]: value}), {path: ["record", name]}),
  ),
);
await assert.rejects(update("none", {}), /has no record/);
await assert.rejects(jot.updateRecord(client, "wallets", "none", {}), /generated update/);

// A required column cannot be emptied, and any other one loses its unconverted value.
const updateRoom = (changes) => jot.updateRecord(client, "rooms", "js", changes);
await Promise.all(
  ["host", "size", "size_2"]
    .flatMap((name) => [null, []].map((empty) => [name, empty]))
    .map(([name, empty]) => assert.rejects(updateRoom({[name]: empty}), {path: ["record", name]})),
);
await assert.rejects(update("M034", {name: []}), {path: ["record", "name"]});
await updateRoom({floor_2: null, size: null, size_2: 30});
await updateRoom({...(await client.record("rooms", "js")), rent_2: null});
const {floor, rent, size} = await client.record("rooms", "js");
assert.deepEqual([floor, rent, size], [undefined, null, null]);
await client.signOut();
