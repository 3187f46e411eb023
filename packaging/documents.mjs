// SPDX-License-Identifier: Apache-2.0
// node documents.mjs FOLDER: writes the documents as the package installs them, all in one folder.
// Links are adjusted to that.  A link to a file that the package lacks becomes the path of the file.
import {mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {basename, dirname, join} from "node:path";
import {fileURLToPath} from "node:url";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const PATHS = ["README.md", "CHANGELOG.md", "src/services/postgres/schema.sql", "web/verify.html",
  ...["docs", "verifiers"].flatMap((folder) =>
    readdirSync(join(ROOT, folder), {withFileTypes: true})
      .filter((entry) => entry.isFile()).map(({name}) => `${folder}/${name}`))];

// Code comes first, because `list[i](x)` is no link.
const CODE_OR_LINK = /```[^]*?```|`[^`\n]*`|\[([^\]]*)\]\((?!#|https?:)([^)#]+)(#[^)]*)?\)/g;

/** @param {string} path of the document, from the root of the sources @param {string} markdown */
function adjustLinks(path, markdown) {
  return markdown.replaceAll('<img src="docs/', '<img src="')
    .replace(CODE_OR_LINK, (match, text, file, anchor = "") => {
      if (file === undefined) return match;
      const target = join(dirname(path), file);
      if (PATHS.includes(target)) return `[${text}](${basename(target)}${anchor})`;
      return text.includes(target) ? `${text} (in the source code)`
        : `${text} (\`${target}\` in the source code)`;
    });
}

const folder = process.argv[2];
mkdirSync(folder, {recursive: true});
for (const path of PATHS) {
  const bytes = readFileSync(join(ROOT, path));
  writeFileSync(join(folder, basename(path)),
    path.endsWith(".md") ? adjustLinks(path, bytes.toString()) : bytes);
}
