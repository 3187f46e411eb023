// node certificate.mjs LIBRARY issue URL WALLET_FILE [students KEY]: issues a transcript of the template university,
// by default for S001, and prints it.
// node certificate.mjs LIBRARY certify URL WALLET_FILE [COLLECTION KEY]: issues one for a record, by default for the
// calibration C1.
// node certificate.mjs LIBRARY check FOLDER: prints the verdicts on the certificate in FOLDER.
// node certificate.mjs LIBRARY show FOLDER [SITE]: prints the verdict on its link, and what it says about its record.
// The files of its site are in SITE, by default in FOLDER/site.
import {existsSync} from "node:fs";
import {readFile} from "node:fs/promises";

// Node.js does not read its clock through the shim that sets the time of a recording.
const now = Date.now;
Date.now = () => now() + 1000 * (process.env.CLOCK_AHEAD ?? 0);

const [library, step, place, walletFile, collection = "calibrations", key] = process.argv.slice(2);
const jot = await import(library);
const read = (path) => readFile(path, "utf8");

if (step === "issue" || step === "certify") {
  const client = new jot.Client(place);
  const wallet = await jot.openWallet(await read(walletFile), process.env.JOTCHAIN_PASSPHRASE);
  await client.signIn(wallet);
  const {credential, link, action, transactions = [action]} = step === "issue"
    ? await jot.createCertificate(client, wallet, {student: key ?? "S001"})
    : await jot.createRecordCertificate(client, collection, key ?? "C1");
  for (const actions of transactions) await client.submit(actions);
  console.log(JSON.stringify({credential, link}));
} else {
  const {credential, link} = JSON.parse(await read(`${place}/certificate.json`));
  const folder = process.argv[5] ?? `${place}/site`;
  const site = {
    ...JSON.parse(await read(`${folder}/site.json`)),
    read: async (path) => existsSync(`${folder}/${path}`) ? read(`${folder}/${path}`) : undefined,
  };
  const linked = await jot.checkCertificateLink(link, site);
  console.log(JSON.stringify(step === "show"
    ? {verdict: linked.verdict, values: linked.record?.values, derived: linked.record?.derived}
    : [await jot.checkCertificate(credential ?? linked.credential, site), linked]
      .map(({verdict, facts}) => [verdict, facts?.student?.name])));
}
