// SPDX-License-Identifier: Apache-2.0
// tests/functional/clients/clients_sign_offs.py runs this, with the wallet files of the author of
// the samples J1 and J2, and of a reviewer.
import assert from "node:assert/strict";
import {readFile} from "node:fs/promises";
import * as jot from "../src/node.js";

const {url, passphrase, files} = JSON.parse(process.argv[2]);
const [author, reviewer] = await Promise.all(
  files.map(async (file) => {
    const client = new jot.Client(url, {timeoutSeconds: 300});
    await client.signIn(await jot.openWallet(await readFile(file, "utf8"), passphrase));
    return client;
  }),
);

const updates = ["J1", "J2"].map((id) => ({
  action: "update_sample",
  record: {id, name: "Plasma"},
  revision: 1,
}));
await assert.rejects(author.submit(updates), {path: ["reason"]});
await assert.rejects(author.submit({...updates[0], reason: " "}), /only white space/);
await author.submitAndFollow(updates.map((update) => ({...update, reason: "Wrong label"})));

const before = await reviewer.record("samples", "J1");
await reviewer.submitAndFollow({
  action: "sign_sample_checked",
  id: "J1",
  revision: before.revision,
});
const withDonor = (donor) => ({
  action: "update_sample",
  record: {id: "J1", name: "Plasma", donor},
  revision: before.revision + 1,
  reason: "Again",
});
await assert.rejects(author.submit(withDonor("Another")), jot.RefusedError);
assert.equal((await author.dryRun(withDonor("Donor of J1"))).status, "applied");
await author.submitAndFollow(withDonor("Donor of J1"));
const after = await reviewer.record("samples", "J1");
await reviewer.submitAndFollow({
  action: "unsign_sample_checked",
  id: "J1",
  revision: after.revision,
  reason: "Too early",
});
assert.equal((await reviewer.record("samples", "J1")).checked, undefined);

const {versions} = await reviewer.history("samples", "J1");
assert.deepEqual(
  versions.map((version) => version.sign_offs?.checked.wallet),
  [undefined, reviewer.login.wallet, reviewer.login.wallet, undefined, undefined],
);

await Promise.all([author.signOut(), reviewer.signOut()]);
