// SPDX-License-Identifier: Apache-2.0
// node docs.js FILE: renders docs/, README.md, CHANGELOG.md and verifiers/ as web pages without
// scripts, and writes them to FILE in the format of app.pack (see web/bundle).  The node serves
// each page as /docs/NAME.md, so a message that names a document also gives its address.  All links
// are relative, because a proxy can serve the node under a path.
import {execFileSync} from "node:child_process";
import {readdirSync, readFileSync, writeFileSync} from "node:fs";
import {basename, dirname, extname, join, resolve} from "node:path";
import {fileURLToPath} from "node:url";
import {gzipSync} from "node:zlib";
import {Marked} from "marked";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const DOCS = join(ROOT, "docs");
const PICTURE_TYPES = {".svg": "image/svg+xml", ".webp": "image/webp", ".png": "image/png"};

const listFolder = (folder) => readdirSync(folder).sort().map((name) => join(folder, name));

const README = join(ROOT, "README.md");
const PAGES = [README, ...listFolder(DOCS).filter((path) => path.endsWith(".md")),
  join(ROOT, "CHANGELOG.md")];
const PROGRAMS = listFolder(join(ROOT, "verifiers")).filter((path) => /\.(py|sh)$/.test(path));

const addressOf = (path) => basename(path) + (PROGRAMS.includes(path) ? ".html" : "");

/** Returns the Markdown of a page.  That of a program shows its source. */
function readMarkdown(path) {
  const text = readFileSync(path, "utf8");
  return PROGRAMS.includes(path) ? `# ${basename(path)}\n\n~~~\n${text}~~~\n` : text;
}

const withoutTags = (html) => html.replace(/<[^>]*>/g, "");

/** Returns the address of a link in the document at `path`, or null if the node has no such page. */
function resolveLink(path, href) {
  if (/^(#|https?:)/.test(href)) return href;
  const [file, fragment] = href.split("#");
  const target = resolve(dirname(path), file);
  if (!PAGES.includes(target) && !PROGRAMS.includes(target)) return null;
  return addressOf(target) + (fragment ? `#${fragment}` : "");
}

function inlinePicture(path, href) {
  const bytes = readFileSync(resolve(dirname(path), href));
  return `data:${PICTURE_TYPES[extname(href)]};base64,${bytes.toString("base64")}`;
}

/** Returns the HTML of a document, and its headings.  They get the same ids as on GitHub. */
function render(path) {
  const headings = [];
  const uses = new Map();
  const renderer = {
    heading({tokens, depth}) {
      const html = this.parser.parseInline(tokens);
      const text = withoutTags(html);
      const words = text.toLowerCase().replace(/&#?\w+;|[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");
      const id = uses.has(words) ? `${words}-${uses.get(words)}` : words;
      uses.set(words, (uses.get(words) ?? 0) + 1);
      headings.push({depth, id, text});
      return `<h${depth} id="${id}">${html}</h${depth}>\n`;
    },
    link({href, tokens}) {
      const html = this.parser.parseInline(tokens);
      const address = resolveLink(path, href);
      return address ? `<a href="${address}">${html}</a>`
        : `<span title="${href.replaceAll("../", "")} in the source code">${html}</span>`;
    },
  };
  const html = new Marked({renderer}).parse(readMarkdown(path))
    .replace(/<img src="([^"]+)"/g, (_, href) => `<img src="${inlinePicture(path, href)}"`)
    .replace(/<input disabled="" type="checkbox">/g, "☐")
    .replaceAll("<table>", '<div class="table" tabindex="0"><table>')
    .replaceAll("</table>", "</table></div>")
    .replaceAll("<pre>", '<pre tabindex="0">');
  return {path, html, headings, title: headings[0]?.text ?? basename(path)};
}

const listLinks = (links) =>
  `<ul>${links.map(([address, html]) => `<li><a href="${address}">${html}</a></li>`).join("")}</ul>`;

function writePage({title, html, headings}) {
  const sections = headings.filter(({depth}) => depth === 2).map(({id, text}) => [`#${id}`, text]);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · jotchain</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="style.css">
</head>
<body>
<nav aria-label="Documents">
${listLinks([["../", "Application"], ["./", "All documents"]])}
${sections.length ? `<p>On this page</p>${listLinks(sections)}` : ""}
</nav>
<main>${html}</main>
</body>
</html>
`;
}

/** Returns the parts of the manual, from the table in the README. */
function readParts() {
  const rows = readMarkdown(README).matchAll(/^\| (\w+) \| (.*) \| (\[.*) \|$/gm);
  const parts = [...rows].map(([, text, readers, links]) => ({
    depth: 2, id: text.toLowerCase(), text, readers,
    paths: [...links.matchAll(/\]\((.*?)\)/g)].map(([, file]) => join(ROOT, file)),
  }));
  parts[0].paths.unshift(README);
  const unlisted = PAGES.find((page) => !parts.some(({paths}) => paths.includes(page)));
  if (unlisted) throw new Error(`Add ${basename(unlisted)} to the table in README.md.`);
  return parts;
}

function renderIndex(documents) {
  const linkTo = (path) => [addressOf(path), documents.find((one) => one.path === path).title];
  const headings = readParts();
  const sections = headings.map(({id, text, readers, paths}) =>
    `<h2 id="${id}">${text}</h2><p>For ${readers}.</p>${listLinks(paths.map(linkTo))}`);
  const html = `<h1>Documentation</h1><p>These documents describe the version of jotchain that runs
on this node. If the node does not work as it should, read <a href="OPERATIONS.md">Monitoring and
troubleshooting</a>.</p>${sections.join("")}`;
  return {title: "Documentation", html, headings};
}

const documents = [...PAGES, ...PROGRAMS].map(render);
const index = writePage(renderIndex(documents));
const files = [
  ["", index.replace(/href="(?!#|data:)/g, "$&docs/")],
  ["/", index],
  ["/style.css", execFileSync(join(ROOT, "web/node_modules/.bin/esbuild"),
    [join(ROOT, "web/src/styles/docs.css"), "--bundle", "--minify"])],
  ...documents.map((one) => [`/${addressOf(one.path)}`, writePage(one)]),
];
writeFileSync(process.argv[2], Buffer.concat(files.flatMap(([name, content]) => {
  const bytes = gzipSync(content, {level: 9});
  return [Buffer.from(`docs${name} ${bytes.length}\n`), bytes];
})));
