// SPDX-License-Identifier: Apache-2.0
// node documents.mjs FOLDER: writes the documents as the package installs them below share/, and
// adjusts their links.  A link to a file that the package lacks becomes the path of that file.
import {mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {basename, dirname, join, relative} from "node:path";
import {fileURLToPath} from "node:url";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const MANUAL = ["README.md", "CHANGELOG.md", "src/services/postgres/schema.sql", "web/verify.html",
  ...["docs", "verifiers"].flatMap((folder) =>
    readdirSync(join(ROOT, folder), {withFileTypes: true})
      .filter((entry) => entry.isFile()).map(({name}) => `${folder}/${name}`))];
// These folders are installed whole, in share/jotchain.
const INSTALLED_FOLDER = /^(clients|contracts|examples)(\/|$)/;
const READMES = ["clients/js", "clients/python", "clients/textmate", "contracts"]
  .map((folder) => `${folder}/README.md`);

/** Returns "" if the package lacks the file. @param {string} path from the root of the sources */
function findInstalledPath(path) {
  if (MANUAL.includes(path)) return join("doc/jotchain", basename(path));
  return INSTALLED_FOLDER.test(path) ? join("jotchain", path) : "";
}

// Code comes first, because `list[i](x)` is no link.
const CODE_OR_LINK = /```[^]*?```|`[^`\n]*`|\[([^\]]*)\]\((?!#|https?:)([^)#]+)(#[^)]*)?\)/g;

/** @param {string} path of the document, from the root of the sources @param {string} markdown */
function adjustLinks(path, markdown) {
  return markdown.replaceAll('<img src="docs/', '<img src="')
    .replace(CODE_OR_LINK, (match, text, file, anchor = "") => {
      if (file === undefined) return match;
      const target = join(dirname(path), file);
      const installed = findInstalledPath(target);
      if (installed)
        return `[${text}](${relative(dirname(findInstalledPath(path)), installed)}${anchor})`;
      return text.includes(target) ? `${text} (in the source code)`
        : `${text} (\`${target}\` in the source code)`;
    });
}

for (const path of [...MANUAL, ...READMES]) {
  const bytes = readFileSync(join(ROOT, path));
  const copy = join(process.argv[2], findInstalledPath(path));
  mkdirSync(dirname(copy), {recursive: true});
  writeFileSync(copy, path.endsWith(".md") ? adjustLinks(path, bytes.toString()) : bytes);
}
