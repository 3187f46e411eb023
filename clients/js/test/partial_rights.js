// SPDX-License-Identifier: Apache-2.0
// tests/functional/clients/clients_partial_rights_test.py runs this, with the wallet of a cashier
// who reads the town of the sample J1, and no private value of J2.
import assert from "node:assert/strict";
import {readFile} from "node:fs/promises";
import * as jot from "../src/node.js";

const {url, passphrase, file} = JSON.parse(process.argv[2]);
const cashier = new jot.Client(url, {timeoutSeconds: 300});
await cashier.signIn(await jot.openWallet(await readFile(file, "utf8"), passphrase));

async function sendBack(key, changes) {
  const {id, name, donor, town, revision} = await cashier.record("samples", key, {private: true});
  assert.ok(jot.isSealed(donor));
  assert.equal(town === "Kiel", key === "J1");
  const record = {id, name, donor, town, ...changes};
  await cashier.submitAndFollow({action: "update_sample", record, revision});
}

await sendBack("J1", {fee: 7});
await sendBack("J2", {fee: 7});
await assert.rejects(sendBack("J1", {town: "Bonn"}), /needs the role clerk. The admins give roles/);
await cashier.signOut();
