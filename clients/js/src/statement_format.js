// SPDX-License-Identifier: Apache-2.0
// The parts of a statement, and their limits (docs/SPEC.md, section 15, Format of a statement).
/** @import {Scope} from "./statement_types.js" */
/** @import {ZipPart} from "./zip.js" */
import {parseJson, toBytes} from "./encoding.js";
import {verify} from "./errors.js";
import {PROTOCOL_COLLECTION} from "./merkle.js";
import {HASH, NAME, matches} from "./proof_format.js";
import {quotePartName, readZip} from "./zip.js";

const [KIB, MIB, GIB] = [1024, 1_048_576, 1_073_741_824];
const PARTS_MAX = 60_000;
const COLLECTIONS_MAX = 64;
const LANGUAGE_BYTES_MAX = 16;
const OFFSET_MINUTES_MAX = 840;
/** The end of 9999-12-30, so that a year has four digits in each time zone. */
const TIME_MAX = 253_402_214_399;
/** @type {[RegExp, number][]} */
const PART_LIMITS = [
  [/^statement\.json$/, 64 * KIB],
  [/^(proof|heads\/([1-9]|1[0-6]))\.jwt$/, MIB],
  [/^statement\.xlsx$/, GIB],
  [/^(trails\/\w+\.txt|files\/[0-9a-f]{64})$/, Infinity],
];

/** @param {number} lowest @param {number} highest @returns {(value: any) => boolean} */
const integerIn = (lowest, highest) => (value) =>
  Number.isInteger(value) && value >= lowest && value <= highest;

/** @param {any} names */
const isListOfCollections = (names) =>
  matches([NAME], names) &&
  integerIn(1, COLLECTIONS_MAX)(names.length) &&
  names.join() === [...new Set(names)].sort().join() &&
  !names.some((/** @type {string} */ name) => PROTOCOL_COLLECTION.test(name));

/** @param {Uint8Array} bytes of statement.json @returns {Scope} */
function parseScope(bytes) {
  const scope = parseJson(bytes);
  verify(!(scope?.statement > 2), "The statement has a newer format. Use a newer verifier.");
  verify(
    matches(
      {
        statement: integerIn(1, 2),
        collections: isListOfCollections,
        at: integerIn(0, TIME_MAX),
        from: integerIn(0, scope?.at),
        utc_offset: integerIn(-OFFSET_MINUTES_MAX, OFFSET_MINUTES_MAX),
        language: /^/,
        "owner?": NAME,
        "workbook?": HASH,
      },
      scope,
    ) && toBytes(scope.language).length <= LANGUAGE_BYTES_MAX,
    "The members of statement.json are not valid.",
  );
  return scope;
}

/** @param {ZipPart[]} parts */
export const sumSizes = (parts) => parts.reduce((sum, {size}) => sum + size, 0);

/** @param {Blob} file */
async function readParts(file) {
  verify(file.size <= 2 * GIB, "The file is too large for a statement. The limit is 2 GiB.");
  const parts = await readZip(file);
  verify(parts.has("statement.json"), "This is not a statement: it has no part statement.json.");
  verify(parts.size <= PARTS_MAX, "The statement has too many parts. The limit is 60,000.");
  for (const {name, size} of parts.values()) {
    const [, limit] = PART_LIMITS.find(([pattern]) => pattern.test(name)) ?? [];
    verify(limit, `The statement has the unknown part ${quotePartName(name)}.`);
    verify(size <= limit, `The part ${name} is too large. The limit is ${limit / KIB} KiB.`);
  }
  verify(
    sumSizes([...parts.values()]) <= 8 * GIB,
    "The parts of the statement are too large. The limit is 8 GiB.",
  );
  return parts;
}

/** Checks the names and sizes of the parts, and reads only statement.json. @param {Blob} file */
export async function openStatement(file) {
  const parts = await readParts(file);
  /** @param {string} name */
  function need(name) {
    const part = parts.get(name);
    verify(part, `The statement lacks the part ${name}.`);
    return part;
  }
  /** @param {string} folder */
  const list = (folder) => [...parts.values()].filter(({name}) => name.startsWith(folder));
  const scope = parseScope(await need("statement.json").bytes());
  const trails = new Map(
    ["epochs", "wallets", ...scope.collections].map((name) => [name, need(`trails/${name}.txt`)]),
  );
  verify(
    list("trails/").length === trails.size,
    "The statement has a trail that statement.json does not name.",
  );
  const hasWorkbook = scope.workbook !== undefined || parts.has("statement.xlsx");
  return {
    scope,
    trails,
    proof: need("proof.jwt"),
    heads: list("heads/"),
    workbook: hasWorkbook ? need("statement.xlsx") : undefined,
    files: new Map(list("files/").map((part) => [part.name.slice("files/".length), part])),
  };
}
