// SPDX-License-Identifier: Apache-2.0
// node ruff.mjs SETTINGS FILE…: prints what ruff finds.  SETTINGS is ruff.toml as JSON.  Debian 12
// has no ruff, and its makers publish it for npm only as a library.
import {readFileSync} from "node:fs";
import {PositionEncoding, Workspace} from "@astral-sh/ruff-wasm-nodejs";

const [settings, ...paths] = process.argv.slice(2);
const workspace = new Workspace(JSON.parse(settings), PositionEncoding.Utf32);
for (const path of paths)
  for (const {code, message, start_location: at} of workspace.check(readFileSync(path, "utf8"))) {
    console.log(`${path}:${at.row}:${at.column}: ${code} ${message}`);
    process.exitCode = 1;
  }
