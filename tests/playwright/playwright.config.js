// SPDX-License-Identifier: Apache-2.0
import {fileURLToPath} from "node:url";
import {defineConfig} from "@playwright/test";

// The limit only ends a test that has failed, so it is long enough for a busy machine.
const WAIT_MS = 1000 * Number(process.env.PAGE_WAIT_SECONDS ?? 300);

export default defineConfig({
  outputDir: "../../build/playwright",
  reporter: "list",
  workers: 1,
  timeout: 5 * WAIT_MS,
  expect: {timeout: WAIT_MS},
  use: {
    actionTimeout: WAIT_MS,
    launchOptions: {
      executablePath: fileURLToPath(new URL("../support/browser/chromium", import.meta.url)),
    },
    contextOptions: {reducedMotion: "reduce"},
    locale: "en-GB",
    timezoneId: "UTC",
    permissions: ["clipboard-read", "clipboard-write"],
    screenshot: "only-on-failure",
  },
});
