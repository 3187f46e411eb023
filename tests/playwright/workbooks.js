// SPDX-License-Identifier: Apache-2.0
import {execFileSync} from "node:child_process";

const WRITE_WORKBOOK =
  "import json, sys, workbook_files; workbook_files.write_xlsx(sys.argv[1], json.load(sys.stdin))";

/** Writes a workbook with these rows for each sheet, and gives it to the page. */
export async function chooseWorkbook(page, path, sheets) {
  execFileSync("/usr/bin/python3", ["-c", WRITE_WORKBOOK, path], {
    cwd: new URL("../support", import.meta.url),
    input: JSON.stringify(sheets),
  });
  await page.locator("main input[type=file]").setInputFiles(path);
}
