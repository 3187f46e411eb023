// SPDX-License-Identifier: Apache-2.0
// Each case gets its own node, from the same Python code as the cases of pytest.
import {spawn} from "node:child_process";
import {once} from "node:events";
import {readFileSync, statSync, truncateSync} from "node:fs";
import {createInterface} from "node:readline";
import {fileURLToPath} from "node:url";
import {test as base, expect} from "@playwright/test";

const readSupport = (name) => readFileSync(new URL(`../support/browser/${name}`, import.meta.url));
const USE_KNOWN_KEY = `${readSupport("known_key.js")}useKnownKey(${readSupport("known_key.json")});`;

/** In a closed network, any address asks a visitor to sign in, and then shows its page. */
export async function signIn(page, usualRegister, address = "sign-in") {
  await page.addInitScript(USE_KNOWN_KEY);
  await page.goto(`${usualRegister.url}/#${address}`);
  await page.locator("input[name=file]").setInputFiles(usualRegister.walletFile);
  await page.locator("input[name=passphrase]").fill(usualRegister.passphrase);
  await page.keyboard.press("Enter");
  await expect(page.locator(".me .face")).toBeVisible();
}

/** Advances the clocks of the browser and of the node of office_of_years.py. */
export async function skipTime(page, node, seconds) {
  const skipped = `${node.folder}/skipped`;
  truncateSync(skipped, statSync(skipped).size + seconds);
  await page.clock.setSystemTime((await page.evaluate(() => Date.now())) + 1000 * seconds);
}

export const test = base.extend({
  /** With `test.use`, a file can take its node from another script of tests/support. */
  nodeScript: ["usual_register.py", {option: true}],

  /** The node of tests/support/usual_register.py.  The browser gets its clock. */
  async usualRegister({context, nodeScript}, use, testInfo) {
    const path = fileURLToPath(new URL(`../support/${nodeScript}`, import.meta.url));
    const script = spawn("/usr/bin/python3", [path, process.env.JOT_PROGRAM], {
      stdio: ["pipe", "pipe", "inherit"],
    });
    const lines = [];
    const output = createInterface(script.stdout).on("line", (line) => lines.push(line));
    const ended = once(script, "close");
    async function ask(...command) {
      script.stdin.write(`${JSON.stringify(command)}\n`);
      await Promise.race([once(output, "line"), ended]);
      expect(lines[0], command.join(" ")).toMatch(/^"/);
      return JSON.parse(lines.shift());
    }
    try {
      await Promise.race([once(output, "line"), ended]);
      expect(lines[0], "the node has started").toMatch(/^{/);
      const node = JSON.parse(lines.shift());
      await context.clock.setSystemTime(node.timeMs);
      const headers = {Authorization: `Bearer ${node.apiKey}`};
      await use({
        ...node,
        get: async (path) => (await fetch(node.url + path, {headers})).json(),
        cli: (...words) => ask("cli", ...words),
        async restart(...options) {
          headers.Authorization = `Bearer ${await ask("restart", ...options)}`;
        },
        async crash() {
          headers.Authorization = `Bearer ${await ask("crash")}`;
        },
        async restore(backup) {
          headers.Authorization = `Bearer ${await ask("restore", backup)}`;
        },
      });
    } finally {
      script.stdin.end();
      await ended;
      if (testInfo.status !== testInfo.expectedStatus) console.log(lines.join("\n"));
    }
  },

  /** A page of the usual register on which its founder has signed in.  No script may throw. */
  async office({page, usualRegister}, use) {
    const errors = [];
    page.on("pageerror", (error) => errors.push(error));
    await signIn(page, usualRegister);
    await use(page);
    expect(errors).toEqual([]);
  },
});
