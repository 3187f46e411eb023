// SPDX-License-Identifier: Apache-2.0
// tests/functional/clients/doubts_test.py sends it actions, which it saves with the page's code or
// with the library.  It answers each with the code of its doubt, or with an empty text.
import {readFile} from "node:fs/promises";
import {createInterface} from "node:readline";
import {Client, openWallet} from "jotchain";

const {url, file, passphrase} = JSON.parse(process.argv[2]);
const storage = {getItem() {}, setItem() {}, removeItem() {}};
Object.assign(globalThis, {
  location: new URL(url),
  isSecureContext: true,
  addEventListener() {},
  sessionStorage: storage,
  document: Object.assign(new EventTarget(), {documentElement: {}}),
});
Object.defineProperty(globalThis, "localStorage", {value: storage});
const {save} = await import("../src/state/changes");
const {client: page} = await import("../src/state/session");
const library = new Client(url, {timeoutSeconds: 300});

const WRITERS = {
  js: (action, force) => library.submitAndFollow(action, {force}),
  // The user answers by saving again.
  page: async (action) => page.follow((await save(action, {title: "A test"})).accepted.value.id),
};

for await (const line of createInterface({input: process.stdin})) {
  const [caller, action, force, now] = JSON.parse(line);
  const ahead = now * 1000 - performance.now(); // The register has its own clock.
  Date.now = () => Math.round(ahead + performance.now());
  const client = caller === "js" ? library : page;
  if (!client.login)
    await client.signIn(await openWallet(await readFile(file, "utf8"), passphrase));
  const code = await WRITERS[caller](action, force).then(
    () => "",
    (error) => error.doubts?.at(0)?.code ?? String(error),
  );
  console.log(JSON.stringify(code));
}
