// node certificate.mjs LIBRARY issue URL WALLET_FILE: issues a certificate, and prints it.
// node certificate.mjs LIBRARY check FOLDER: prints the verdicts on the certificate in FOLDER.
import {readFile} from "node:fs/promises";

const [library, step, place, walletFile] = process.argv.slice(2);
const jot = await import(library);
const read = (path) => readFile(path, "utf8");

if (step === "issue") {
  const client = new jot.Client(place);
  const wallet = await jot.openWallet(await read(walletFile), process.env.JOTCHAIN_PASSPHRASE);
  await client.signIn(wallet);
  const {credential, link, transactions} = await jot.createCertificate(client, wallet, {student: "S001"});
  for (const actions of transactions) await client.submit(actions);
  console.log(JSON.stringify({credential, link}));
} else {
  const {credential, link} = JSON.parse(await read(`${place}/certificate.json`));
  const site = {...JSON.parse(await read(`${place}/site/site.json`)), read: (path) => read(`${place}/site/${path}`)};
  const checks = [await jot.checkCertificate(credential, site), await jot.checkCertificateLink(link, site)];
  console.log(JSON.stringify(checks.map(({verdict, facts}) => [verdict, facts?.student.name])));
}
