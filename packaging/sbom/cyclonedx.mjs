// SPDX-License-Identifier: Apache-2.0
// node cyclonedx.mjs VERSION FILE… <LIST: prints the SBOM of jotchain in the format CycloneDX 1.6.
// LIST has the entries of print_entry in bundling.sh, and the FILEs are jotchain's own programs.
// Paths start in the working directory.  The same input and SOURCE_DATE_EPOCH give the same bytes.
import {createHash} from "node:crypto";
import {readdirSync, readFileSync, statSync} from "node:fs";
import {text} from "node:stream/consumers";

/** @typedef {Record<string, string>} Entry */

const SPDX_IDS = ["Apache-2.0", "BSD-2-Clause", "BSD-3-Clause", "BSL-1.0", "CC0-1.0", "curl", "ISC",
  "MIT", "MPL-2.0", "PostgreSQL", "Zlib"];
/** @type {Record<string, string>} */
const SPDX_IDS_BY_DEBIAN_NAME = {
  "Apache-2": "Apache-2.0",
  "Expat": "MIT",
  "LGPL-2+": "LGPL-2.0-or-later",
  "LGPL-2.1+": "LGPL-2.1-or-later",
  "MIT-Expat": "MIT",
  "MPL-2": "MPL-2.0",
  "OpenLDAP-2.8": "OLDAP-2.8",
};

/** @param {string | Buffer} content */
const sha256 = (content) => createHash("sha256").update(content).digest("hex");

/** @param {string} paragraph @returns {Entry} */
function parseEntry(paragraph) {
  const fields = [...paragraph.matchAll(/^(.+?): (.*)$/gm)];
  return Object.fromEntries(fields.map(([, name, value]) => [name, value.trim()]));
}

/** A licence keeps Debian's name unless its id in SPDX is certain. @param {string} name */
function describeLicences(name) {
  if (name === "see the notice") return [];
  if (/ (AND|OR) /.test(name)) return [{expression: name}]; // npm uses the expressions of SPDX
  const id = SPDX_IDS_BY_DEBIAN_NAME[name] ??
    SPDX_IDS.find((known) => known.toLowerCase() === name.toLowerCase());
  return [{license: id ? {id} : {name}}];
}

/** @param {string} path */
function describeFile(path) {
  return {type: "file", name: path, hashes: [{alg: "SHA-256", content: sha256(readFileSync(path))}]};
}

/** @param {string} path of a file, or of a folder if it ends with a slash */
function listFiles(path) {
  if (!path.endsWith("/")) return [path];
  return readdirSync(path, {recursive: true, encoding: "utf8"}).map((name) => path + name)
    .filter((name) => statSync(name).isFile()).sort();
}

/**
 * Trivy and Grype do not take the source package from the purl, and each has its own properties.
 * @param {string} source
 */
function nameSourcePackage(source) {
  return [
    {name: "aquasecurity:trivy:SrcName", value: source},
    {name: "syft:package:metadataType", value: "dpkg-db-entry"},
    {name: "syft:metadata:source", value: source},
  ];
}

/** Caddy and restic are the whole file of which they are a part. @param {Entry} entry */
const isProgram = (entry) => entry.Files === entry["Part of"];

/** @param {Entry} entry */
function describeComponent(entry) {
  const [, source] = entry.Purl.match(/^pkg:deb\/debian\/(.*?)@/) ?? [];
  return {
    "bom-ref": entry.Purl,
    type: isProgram(entry) ? "application" : "library",
    name: entry.Name,
    version: entry.Version,
    purl: entry.Purl,
    licenses: describeLicences(entry.Licence),
    externalReferences: entry.Sources ? [{type: "source-distribution", url: entry.Sources}] : undefined,
    pedigree: entry.Changes ? {notes: entry.Changes} : undefined,
    properties: source ? nameSourcePackage(decodeURIComponent(source)) : undefined,
    components: entry.Files?.split(" ").flatMap(listFiles).map(describeFile),
  };
}

/** Scanners choose the advisories for Debian's packages by this component. @param {Entry[]} entries */
function describeSystem(entries) {
  const [, name, version] = entries.map(({Purl}) => Purl).join("\n").match(/&distro=(.*?)-(.*)/) ?? [];
  return {"bom-ref": `${name}-${version}`, type: "operating-system", name, version};
}

/**
 * A Go module belongs to its program, and everything else to jotchain.
 * @param {Entry[]} entries @param {string} ownPurl
 */
function listDependencies(entries, ownPurl) {
  const programs = new Map(entries.filter(isProgram).map(({Files, Purl}) => [Files, Purl]));
  /** @param {Entry} entry */
  const findParent = (entry) => isProgram(entry) ? ownPurl : programs.get(entry["Part of"]) ?? ownPurl;
  return [ownPurl, ...programs.values()].map((ref) => ({
    ref,
    dependsOn: [...new Set(entries.filter((entry) => findParent(entry) === ref).map(({Purl}) => Purl))],
  }));
}

/** Returns a UUID of version 8 (RFC 9562) that follows from the content. @param {object} content */
function deriveSerialNumber(content) {
  return sha256(JSON.stringify(content))
    .replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, "urn:uuid:$1-$2-8$3-8$4-$5");
}

const [version, ...ownFiles] = process.argv.slice(2);
const paragraphs = (await text(process.stdin)).split("\n\n");
const allEntries = paragraphs.filter((paragraph) => paragraph.startsWith("Name:")).map(parseEntry);
// Caddy and restic can contain the same module, and both lists of the archive have libstdc++.
const entriesByPurl = new Map(allEntries.map((entry) => [entry.Purl, entry]));
const seconds = process.env.SOURCE_DATE_EPOCH;
const purl = `pkg:generic/jotchain@${version}`;
const inventory = {
  metadata: {
    timestamp: seconds ? new Date(Number(seconds) * 1000) : undefined,
    authors: [{name: "The jotchain developers"}],
    component: {
      "bom-ref": purl, type: "application", name: "jotchain", version, purl,
      licenses: describeLicences("Apache-2.0"),
      components: ownFiles.map(describeFile),
    },
  },
  components: [describeSystem(allEntries), ...[...entriesByPurl.values()].map(describeComponent)],
  dependencies: listDependencies(allEntries, purl),
};
const sbom = {bomFormat: "CycloneDX", specVersion: "1.6", serialNumber: deriveSerialNumber(inventory),
  version: 1, ...inventory};
process.stdout.write(`${JSON.stringify(sbom, null, 2)}\n`);
