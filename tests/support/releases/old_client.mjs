// node old_client.mjs LIBRARY URL WALLET_FILE NETWORK_ID STUDENT PROOF_FILE…: see old_client.py.
import {readFileSync} from "node:fs";

const [library, url, walletFile, network, key, ...files] = process.argv.slice(2);
const jot = await import(library);
const read = (path) => readFileSync(path, "utf8").trim();
const client = new jot.Client(url, {network});
const wallet = await jot.openWallet(read(walletFile), process.env.JOTCHAIN_PASSPHRASE);
await client.signIn(wallet);

/** Returns the event of the record when its block is final. */
async function listen(onState) {
  let change;
  for await (const event of jot.watchEvents(client, {record: `students/${key}`, finality: true, onState})) {
    if (event.type === "record") change = event;
    if (event.type === "final" && event.height >= change?.height) break;
  }
  return change;
}

let change;
await new Promise((opened) => { change = listen((state) => state === "open" && opened()); });
const {id} = await client.submit({action: "register_student", student: {id: key, name: "Zoë", department: "CS"}});
const {final} = await client.follow(id);
const heard = (await change).transaction === id;

const proofs = [await jot.createProof(client, wallet, {records: [`students/${key}`], disclose: ["name"]}),
  ...files.map(read)];
const verified = await Promise.all(proofs.map((proof) => jot.verifyProof(proof, {network})));
const {name} = await client.record("students", key, {private: true});
await client.signOut();
console.log(JSON.stringify({final, heard, name, proven: verified.map(({records}) => records[0].value.name)}));
