// SPDX-License-Identifier: Apache-2.0
// The measurement of bench/documents, which needs the fixtures of this folder.  ctest does not run it.
import {writeFileSync} from "node:fs";
import * as steps from "./document_steps.js";
import {test} from "./fixtures.js";

const ROUNDS = Number(process.env.JOT_BENCH_ROUNDS);
const RATIO_MAX = 12;
const LETTER = {
  name: "Letter",
  Letterhead: [{field: "Logo"}],
  Address: [{field: "Name"}, "\n", {field: "Street"}, "\n", {field: "City"}],
  Text: [
    "Your deposit is ",
    {field: "Deposit"},
    ".\n",
    {table: "Licences (Holder)", columns: ["Licence no.", "Trade", "Issued"]},
  ],
};

/** Returns the seconds until the documents are shown, and until the PDF is complete. */
async function measure(page, count) {
  await steps.goTo(page, `records/holders?to.id=H${String(count).padStart(3, "0")}`);
  await page.getByRole("checkbox", {name: "Select all that match"}).click();
  await page.getByText(`${count} selected`).waitFor();
  const begun = performance.now();
  await page.locator(".bulk button", {hasText: "Documents"}).click();
  await page.waitForFunction(() => document.querySelector("article.document"));
  const shown = performance.now();
  const pages = await steps.printToPdf(page, `documents_${count}`);
  if (pages !== count) throw new Error(`${count} documents have ${pages} pages.`);
  return [shown, performance.now()].map((time) => (time - begun) / 1000);
}

async function compare(page) {
  const totals = [];
  for (const count of [50, 500]) {
    const times = [];
    while (times.length < ROUNDS) times.push(await measure(page, count));
    const [shown, total] = times.sort((a, b) => a[1] - b[1])[Math.floor(times.length / 2)];
    console.log(`${count} documents: shown in ${shown.toFixed(2)} s, PDF in ${total.toFixed(2)} s`);
    totals.push(total);
  }
  return totals[1] / totals[0];
}

test.use({nodeScript: "licence_register.py"});
test.skip(!ROUNDS, "Only bench/documents runs this.");

test("the time for 50 and 500 documents", async ({office: page, usualRegister: node}) => {
  // Only the first 60 holders have a licence so far.
  const numbers = Array.from({length: 440}, (_, at) => String(at + 61).padStart(3, "0"));
  const rows = numbers.map((number) => `L${number},H${number},Taxi,2012-04-01\n`);
  writeFileSync(`${node.folder}/more.csv`, `id,holder,trade,issued\n${rows.join("")}`);
  await node.cli("import", "more.csv", "--action", "licences", "--yes");
  await steps.setUpDocuments(page, "holders");
  await steps.writeWording(page, "holders", LETTER);
  await steps.chooseLogo(page, "Harbour");
  await steps.saveWording(page);
  const ratio = await compare(page);
  console.log(`ratio: ${ratio.toFixed(1)}; the limit is ${RATIO_MAX}`);
});
