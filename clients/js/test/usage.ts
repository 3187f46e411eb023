// The compiler accepts correct uses of the declarations, and refuses wrong ones.
import {Client, TerminalSigner, openWallet, setRoles, verifyProof, watchEvents} from "jotchain";
import {SignOnSigner, downloadFile, updateRecord, uploadFile} from "jotchain";
import type {PrivateFile, Signer} from "jotchain/types";

const client = new Client("https://ledger.example.org");
const signers: Signer[] = [await openWallet("", ""), new TerminalSigner({code: ""}),
  new SignOnSigner("")];
const {wallet} = await client.signIn(signers[0]);
const {id} = await client.submit(setRoles(wallet, {give: ["teacher"]}), {orPropose: true});
// @ts-expect-error
await client.follow(id, {until: "saved"});

for await (const {value} of client.records<{name: string}>("students", {private: true})) {
  value.name.toUpperCase();
  // @ts-expect-error
  value.grade;
}

(await updateRecord(client, "fees", "F1", {amount: "4.5"}, {reason: "Typo"})).id.toUpperCase();
// @ts-expect-error
await updateRecord(client, "fees", {amount: "4.5"});

await client.list("fees", {view: "Due", where: {day: {le: "2027-01-25"}, state: {in: ["open"]}}});
// @ts-expect-error
await client.list("fees", {where: {day: {before: "2027-01-25"}}});

for await (const event of watchEvents(client)) {
  if (event.type === "record") event.key.toUpperCase();
  // @ts-expect-error
  else event.key;
}

const report = await uploadFile<PrivateFile>(client, new Blob(), {name: "a.pdf", private: true});
(await downloadFile(client, report)).subarray(1);
// @ts-expect-error
report.name;

// @ts-expect-error
await verifyProof("", {});
