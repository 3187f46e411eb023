// SPDX-License-Identifier: Apache-2.0
// tests/functional/records/register_types.py runs this.  It prints the key of a new record, whose
// price must be for its buyer.
import assert from "node:assert/strict";
import {readFile} from "node:fs/promises";
import * as jot from "../src/node.js";

const [url, file, passphrase] = process.argv.slice(2);
const client = new jot.Client(url, {timeoutSeconds: 300});
await client.signIn(await jot.openWallet(await readFile(file, "utf8"), passphrase));

const record = {day: "2027-03-01", buyer: "trade", price: "1.00"};
const created = await client.submitAndFollow({action: "create_delivery", record});
assert.deepEqual(jot.readToken(created.token, "transaction+jwt").payload.actions[0]["@readers"], [
  "trade",
]);
const [key] = jot.listCreatedKeys(created);
const reprice = {action: "reprice", delivery: key, price: "2.00"};
assert.equal((await client.dryRun(reprice)).status, "applied");
await client.submitAndFollow(reprice);
process.stdout.write(JSON.stringify(key));
