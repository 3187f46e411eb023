// SPDX-License-Identifier: Apache-2.0
// tests/functional/clients/clients_files.py runs this.  The record A has `scan` as its first scan,
// and the photo of C has a wrong hash.
import assert from "node:assert/strict";
import {Blob} from "node:buffer";
import {readFile} from "node:fs/promises";
import * as jot from "../src/node.js";

const {url, passphrase, ...files} = JSON.parse(process.argv[2]);
const scan = await readFile(files.scan);
let uploads = 0;
const client = new jot.Client(url, {
  timeoutSeconds: 300,
  fetch: (address, options) => {
    if (options.body instanceof Uint8Array) ++uploads;
    return fetch(address, options);
  },
});
await client.signIn(await jot.openWallet(await readFile(files.wallet, "utf8"), passphrase));
const read = (key) => client.record("inspections", key, {private: true});
const upload = (content, argument, options) =>
  jot.uploadFile(client, content, {
    action: "create_inspection",
    argument,
    name: "scan.bin",
    ...options,
  });

await assert.rejects(upload(scan, "record.photo", {type: "image/png"}), /at most 200000 bytes/);
await assert.rejects(upload(scan, "record.report"), /application\/pdf/);
await assert.rejects(upload(scan, "record.note"), /takes no file/);
await assert.rejects(upload(new Blob([]), "record.scans"), jot.InputError);
assert.equal(uploads, 0);

const value = await upload(new Blob([scan], {type: "text/plain;charset=utf-8"}), "record.scans");
await client.submitAndFollow({action: "create_inspection", record: {id: "J", scans: [value]}});
assert.equal(jot.fileDetails((await read("J")).scans[0]).type, "text/plain");

assert.ok(scan.equals(await jot.downloadFile(client, (await read("A")).scans[0])));
await assert.rejects(jot.downloadFile(client, (await read("C")).photo), jot.VerificationError);
const sealed = (await client.record("inspections", "A")).report;
await assert.rejects(jot.downloadFile(client, sealed), jot.InputError);
await client.signOut();
