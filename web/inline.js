// SPDX-License-Identifier: Apache-2.0
// node inline.js PAGE SCRIPT STYLE: prints the page as one file, with the hashes for its content
// security policy.
import {createHash} from "node:crypto";
import {readFileSync} from "node:fs";

const [page, script, style] = process.argv.slice(2).map((path) => readFileSync(path, "utf8"));
const hash = (text) => `sha256-${createHash("sha256").update(text).digest("base64")}`;
const parts = {SCRIPT: script, STYLE: style, SCRIPT_HASH: hash(script), STYLE_HASH: hash(style)};
process.stdout.write(page.replace(/@(\w+)@/g, (placeholder, name) => parts[name] ?? placeholder));
