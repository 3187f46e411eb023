// SPDX-License-Identifier: Apache-2.0
// Verifies a statement without a node (docs/SPEC.md, section 15).
/** @import * as S from "./statement_types.js" */
/** @import {Trust} from "./types.js" */
/** @import {ZipPart} from "./zip.js" */
import {CollectionDescription} from "./collection_description.js";
import {toHex} from "./encoding.js";
import {InputError, VerificationError, verify} from "./errors.js";
import {wasKeyHeld} from "./held_keys.js";
import {countMissing} from "./private_value.js";
import {Replay, visitFiles} from "./replay.js";
import {Sha256} from "./sha256.js";
import {openStatement, sumSizes} from "./statement_format.js";
import {emptyHead, readEntries, verifyTrail} from "./trails.js";
import {verifyProofWithIds} from "./verify_proof.js";
import {checkVouchers} from "./vouchers.js";

/** This verifier keeps all changes in memory, so it has a lower limit than the format. */
const TRAIL_BYTES_MAX = 536_870_912;
const ENTRIES_MAX = 10_000_000;
/** A statement includes this collection beside those that were ordered. */
const INCIDENTS = "ledger_incidents";

/** @typedef {Awaited<ReturnType<typeof readHeads>>} ProvenHeads */

/**
 * Verifies a proof, and returns the heads in its records or in its receipt.
 * @param {ZipPart} part @param {Trust} trust @param {S.StatementOptions} [outsiders]
 */
async function readHeads(part, trust, outsiders) {
  const text = new TextDecoder("utf-8", {ignoreBOM: true}).decode(await part.bytes());
  verify(/^[\w.-]+\n?$/.test(text), `The part ${part.name} is not a proof without disclosures.`);
  const {network, blockId, proven} = await verifyProofWithIds(text, trust);
  /** @type {{trails?: Record<string, S.Head>}} */
  const {trails = {}} = Object(proven.receipt);
  const heads = new Map(Object.entries(trails));
  const records = proven.records?.filter(({collection}) => collection === "finality") ?? [];
  for (const {key, value} of records) {
    const name = /^trail\.(.+)$/.exec(key)?.[1];
    if (name) heads.set(name, value === undefined ? emptyHead(name) : Object(value));
  }
  /** @type {number | undefined} */
  const begins = Object(records.find(({key}) => key === "trails")?.value).iat;
  return {network, blockId, proven, heads, begins, vouchers: await checkVouchers(text, outsiders)};
}

/** @param {Blob} file @param {Trust} trust @param {S.Scope} scope */
async function readEarlier(file, trust, scope) {
  const earlier = await openStatement(file)
    .then(({proof}) => readHeads(proof, trust))
    .catch((error) => {
      throw error instanceof VerificationError
        ? new VerificationError(`The earlier statement is not valid. ${error.message}`)
        : error;
    });
  verify(
    scope.collections.some(
      (name, _, all) => earlier.heads.has(name) && (name !== INCIDENTS || all.length === 1),
    ),
    "The earlier statement is about other collections.",
  );
  return earlier;
}

/**
 * Returns the first conflict with the earlier statement, or an empty text.
 * @param {Map<string, ZipPart>} trails @param {ProvenHeads} present @param {ProvenHeads[]} vouched
 * @param {ProvenHeads | undefined} earlier
 */
async function verifyTrails(trails, present, vouched, earlier) {
  let entries = 0;
  let conflict = "";
  for (const [name, part] of trails) {
    const head = present.heads.get(name);
    verify(head, `The proof lacks the head of the trail ${name}.`);
    entries += head.count;
    verify(entries <= ENTRIES_MAX, "The trails have too many entries. The limit is 10,000,000.");
    const older = [...vouched, earlier].flatMap((one) => one?.heads.get(name) ?? []);
    const links = await verifyTrail(name, part, head, new Set(older.map(({count}) => count)));
    for (const old of older) {
      if (links.get(old.count) === old.link) continue;
      const isEarlier = old === earlier?.heads.get(name);
      const text =
        `The trail ${name} does not continue ${isEarlier ? "the earlier statement" : "its older head"}. ` +
        "Either the history was rewritten, or this statement is the older one.";
      verify(isEarlier, text);
      conflict ||= text;
    }
  }
  return conflict;
}

/**
 * Returns sentences, with a space before them, if a restore may have lost a block of this time.
 * @param {S.Table[]} tables @param {number} time
 */
function explainLostBlock(tables, time) {
  for (const {key} of tables.find(({name}) => name === INCIDENTS)?.rows ?? []) {
    const [, began, ended] = /^\["restore","([\dT:-]{19}Z)","([\dT:-]{19}Z)"\]$/.exec(key) ?? [];
    if (Date.parse(began) <= time * 1000 && time * 1000 <= Date.parse(ended))
      return (
        ` The ledger records a restore that may have lost the changes from ${began} to ${ended}. ` +
        "That may explain the conflict, but it is only the operator's claim."
      );
  }
  return "";
}

/** @param {ZipPart} part @param {string | undefined} hash */
async function verifyHash(part, hash) {
  const hasher = new Sha256();
  await part.stream((piece) => hasher.update(piece));
  verify(toHex(hasher.finish()) === hash, `The part ${part.name} does not have its stated hash.`);
}

/**
 * Replays the trail of a collection or of the contracts, and adds their authors.
 * @param {ZipPart} part @param {Replay} replay @param {Set<string>} authors
 * @param {unknown[]} [bodies] gets the shown bodies
 */
async function replayTrail(part, replay, authors, bodies) {
  await readEntries(part, (entry) => {
    const {number, label, body} = entry;
    if (!replay.allows(entry))
      throw new VerificationError(
        `Entry ${number} of ${part.name} is ` +
          (body ? "shown, but the statement is not about it." : "withheld, but it must be shown."),
      );
    for (const id of [body?.wallet, body?.proposer, ...(body?.approvals ?? [])])
      if (id && !(label.erasure && replay.isForeign(label))) authors.add(id);
    if (body?.value) bodies?.push(structuredClone(body));
    replay.add(entry);
  });
}

/**
 * @param {ZipPart} part @param {Replay} replay @param {Set<string>} authors
 * @returns {Promise<Pick<S.Statement, "authors" | "findAuthor" | "wasKeyHeld">>}
 */
async function replayWallets(part, replay, authors) {
  /** A withheld wallet has no versions. @type {Map<string, (S.Author & {height: number})[]>} */
  const wallets = new Map();
  await readEntries(part, (entry) => {
    const {
      label: {key: id = ""},
      body,
    } = entry;
    const versions = wallets.get(id);
    const mustBeShown = versions ? versions.length > 0 : authors.has(id) || !!body;
    verify(mustBeShown === !!body, `The statement withholds an entry of the wallet ${id}.`);
    if (!versions) wallets.set(id, []);
    const {name, organisation, held, held_until} = body?.value ?? {};
    if (body)
      wallets
        .get(id)
        ?.push({
          id,
          name,
          organisation,
          height: body.height,
          ...(held && {held}),
          ...(held_until && {held_until}),
        });
    replay.add(entry);
  });
  return {
    authors: [...wallets.values()].flatMap((versions) => versions.slice(-1)),
    findAuthor(id, height) {
      const versions = wallets.get(id) ?? [];
      return versions.filter((one) => one.height <= height).at(-1) ?? versions[0];
    },
    wasKeyHeld: (id, height) => wasKeyHeld(wallets.get(id)?.at(-1) ?? {}, height),
  };
}

/** @param {ProvenHeads[]} proofs @returns {S.Sighting | undefined} */
const findFirstSighting = (proofs) =>
  proofs
    .flatMap(({vouchers}) => [
      ...vouchers.stamps.filter((one) => one.trusted),
      ...vouchers.witnesses,
    ])
    .sort((a, b) => a.time - b.time)
    .map(({time, by}) => ({time, by}))[0];

/**
 * A head that ends with the last covered entry does not show that none was removed after it.
 * @param {string} name @param {Replay} replay @param {ProvenHeads} present
 * @param {ProvenHeads[]} vouched
 */
function findOutsiders(name, {lastReplayed, coveredCount}, present, vouched) {
  /** @param {number} count */
  const including = (count) => [
    present,
    ...vouched.filter(({heads}) => (heads.get(name)?.count ?? -1) >= count),
  ];
  const seenIn = including(lastReplayed);
  return {
    seen: findFirstSighting(seenIn),
    sealed: findFirstSighting(including(coveredCount + 1)),
    hasStamp: seenIn.some(({vouchers}) => vouchers.stamps.some(({trusted}) => trusted)),
    hasQuorum: seenIn.some(({vouchers}) => vouchers.hasQuorum),
  };
}

/** @param {S.Rows} table @returns {S.RowsReport} */
function reportRows({rows, totals}) {
  /** Leaves out empty marks. @template {object} Mark @param {(row: S.TableRow) => Mark} find */
  const byKey = (find) =>
    Object.fromEntries(
      rows
        .map((row) => /** @type {const} */ ([row.key, find(row)]))
        .filter(([, mark]) => Object.keys(mark).length > 0),
    );
  return {
    rows: JSON.parse(JSON.stringify(Object.fromEntries(rows.map((row) => [row.key, row.record])))),
    totals,
    signed: byKey(({signOffs}) => signOffs.map(({name}) => name)),
    uncovered: byKey(({signOffs}) =>
      Object.fromEntries(
        signOffs.filter((one) => one.uncovered.length > 0).map((one) => [one.name, one.uncovered]),
      ),
    ),
    erased: byKey(({vacancies}) => [...vacancies.keys()].sort()),
    outdated: rows.filter((row) => row.isOutdated).map(({key}) => key),
    undisclosed: countMissing(rows.map(({record}) => record)),
  };
}

/**
 * @param {S.Table} table @param {Replay} replay @param {S.Statement["wasKeyHeld"]} wasHeld
 * @returns {S.CollectionReport}
 */
function reportTable(table, replay, wasHeld) {
  const {rows, named, changes, gaps, fates, continues, seen, sealed} = table;
  /** @param {S.Change[]} list */
  const countHeld = (list) => list.filter(({wallet, height}) => wasHeld(wallet, height)).length;
  const held = {
    changes: countHeld(changes),
    sign_offs: countHeld(rows.flatMap(({signOffs}) => signOffs.map(({change}) => change))),
  };
  return {
    ...reportRows(table),
    ...(named.rows.length > 0 && {named: reportRows(named)}),
    ...(continues !== undefined && {continues}),
    changes: changes.length,
    gaps,
    fates,
    private_values: table.privateValues,
    undisclosed_changes: replay.undisclosedInChanges,
    ...(held.changes + held.sign_offs > 0 && {held}),
    ...(seen && {seen: seen.time}),
    ...(sealed && {sealed: sealed.time}),
  };
}

/** @param {S.Table[]} tables @param {Map<string, ZipPart>} files */
function countMissingFiles(tables, files) {
  /** @type {Set<string>} */
  const named = new Set();
  for (const {rows, named: others, changes} of tables) {
    for (const {record} of [...rows, ...others.rows]) visitFiles(record, (hash) => named.add(hash));
    for (const {before, after} of changes) visitFiles([before, after], (hash) => named.add(hash));
  }
  return [...named].filter((hash) => !files.has(hash)).length;
}

/**
 * Checks all proofs, and the trails against their heads.
 * @param {Awaited<ReturnType<typeof openStatement>>} parts @param {Trust} trust
 * @param {S.StatementOptions} options
 */
async function verifyHeads({scope, trails, proof, heads}, trust, options) {
  const present = await readHeads(proof, trust, options);
  const {network, begins} = present;
  verify(begins !== undefined, "The proof does not show when trails began.");
  verify(begins <= scope.at, "The statement is about a time before trails began.");
  /** @param {ProvenHeads} other */
  const verifyNetwork = (other) =>
    verify(other.network === network, "The proofs belong to different networks.");
  const vouched = [];
  for (const part of heads) {
    const head = await readHeads(part, trust, options);
    verifyNetwork(head);
    verify(
      head.proven.receipt && [...head.heads.keys()].some((name) => trails.has(name)),
      `The part ${part.name} proves no receipt with the head of one of these trails.`,
    );
    vouched.push(head);
  }
  const earlier = options.earlier && (await readEarlier(options.earlier, trust, scope));
  if (earlier) verifyNetwork(earlier);
  const conflict = await verifyTrails(trails, present, vouched, earlier);
  return {present, begins, vouched, earlier, conflict};
}

/**
 * Returns what a statement shows, or throws VerificationError.  It does not compare the cells of
 * the workbook.  Do not take `trust` from the person who gave you the statement.
 * @param {Blob} file @param {Trust} trust @param {S.StatementOptions} [options]
 * @returns {Promise<S.Statement>}
 */
export async function verifyStatement(file, trust, options = {}) {
  const parts = await openStatement(file);
  const {
    scope,
    scope: {at, from, owner},
    trails,
    files,
    workbook,
  } = parts;
  if (sumSizes([...trails.values()]) > TRAIL_BYTES_MAX)
    throw new InputError(
      "The trails of the " +
        "statement are too large. The limit here is 512 MiB. Use the command jotchain verify.",
    );
  const {present, begins, vouched, earlier, conflict} = await verifyHeads(parts, trust, options);
  const {network, blockId, proven} = present;
  const partOf = (/** @type {string} */ name) => /** @type {ZipPart} */ (trails.get(name));

  /** @type {Set<string>} */
  const authors = new Set();
  /** @type {unknown[]} */
  const contracts = [];
  const [epochs, wallets] = [0, 1].map(() => new Replay(scope, new CollectionDescription()));
  await replayTrail(partOf("epochs"), epochs, authors, contracts);
  /** @type {[S.Table, Replay][]} */
  const replayed = [];
  for (const name of scope.collections) {
    const description = new CollectionDescription(name, contracts);
    const replay = new Replay(scope, description);
    await replayTrail(partOf(name), replay, authors);
    const {changes, otherErasures, lastReplayed} = replay;
    replayed.push([
      {
        name,
        description,
        ...replay.finish(proven.time),
        changes,
        otherErasures,
        hasNoEntries: lastReplayed === 0,
        entryCount: present.heads.get(name)?.count ?? 0,
        continues: earlier?.heads.has(name),
        ...findOutsiders(name, replay, present, vouched),
      },
      replay,
    ]);
  }
  const names = await replayWallets(partOf("wallets"), wallets, authors);

  for (const [hash, part] of files) {
    verify(
      replayed.some(([, replay]) => replay.namesFile(hash, part.size)),
      `No record of the statement names the part ${part.name} with its size.`,
    );
    await verifyHash(part, hash);
  }
  if (workbook) await verifyHash(workbook, scope.workbook);

  const tables = replayed.map(([table]) => table);
  if (earlier) verify(!conflict, conflict + explainLostBlock(tables, earlier.proven.time));
  return {
    report: {
      format: scope.statement,
      ...((trust.network || proven.start === 0) && {network}),
      block: {height: proven.height, iat: proven.time, id: blockId},
      at,
      from,
      ...(owner && {owner}),
      begins,
      complete: Math.min(at, proven.time - 1),
      files: files.size,
      missing_files: countMissingFiles(tables, files),
      ...(workbook && {workbook: "unchecked"}),
      collections: Object.fromEntries(
        replayed.map(([table, replay]) => [
          table.name,
          reportTable(table, replay, names.wasKeyHeld),
        ]),
      ),
    },
    scope,
    proven,
    earlier: earlier?.proven,
    tables,
    files,
    ...names,
    contractChanges: epochs.changes,
    walletChanges: wallets.changes,
    hasIgnoredStamps: [present, ...vouched].some(({vouchers}) =>
      vouchers.stamps.some(({trusted}) => !trusted),
    ),
  };
}
