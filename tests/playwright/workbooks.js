// SPDX-License-Identifier: Apache-2.0
import {execFileSync} from "node:child_process";

const WRITE_WORKBOOK = `
import datetime, json, sys
from workbook_files import Formula, write_xlsx

def read_cell(cell):
    if "day" in cell:
        return datetime.date.fromisoformat(cell["day"])
    return Formula(cell["formula"], cell["result"]) if "formula" in cell else cell

write_xlsx(sys.argv[1], json.load(sys.stdin, object_hook=read_cell))`;

/**
 * Writes a workbook with these rows for each sheet, and gives it to the page.  A cell is a text, a
 * number, `{day: "2025-03-17"}` or `{formula, result}`.
 */
export async function chooseWorkbook(page, path, sheets) {
  execFileSync("/usr/bin/python3", ["-c", WRITE_WORKBOOK, path], {
    cwd: new URL("../support", import.meta.url),
    input: JSON.stringify(sheets),
  });
  await page.locator("main input[type=file]").setInputFiles(path);
}
