// SPDX-License-Identifier: Apache-2.0
// What a statement knows about a row from its entries: sign-offs, erased cells and outdated
// formulas (docs/SPEC.md, section 15, What a statement shows).
/** @import {CollectionDescription} from "./collection_description.js" */
/** @import {Change, SignOff, TableRow} from "./statement_types.js" */
import {partOf, textsIn} from "./certificate_kinds.js";
import {isObject} from "./encoding.js";
import {isEmptyCell, isSameValue, listChanged, listPrivate} from "./private_value.js";
import {isSignedMember, listSignOffs} from "./sign_offs.js";

/**
 * @param {CollectionDescription} description @param {TableRow | undefined} last with its stored form
 * @param {Change} change @param {boolean} followsGap @returns {SignOff[]}
 */
export function carrySignOffs(description, last, change, followsGap) {
  const {entry, defaults} = description;
  const names = new Set(listSignOffs(entry).map(({name}) => name));
  if (names.size === 0) return [];
  const [before, after] = [last?.record, change.after].map((one) => description.dropRemoved(one));
  const shown = new Map([...defaults, ...after]);
  // Each write stores the defaults of its day, which need not be those of today.
  const isUnchanged =
    isObject(last?.record) &&
    !listChanged(before, shown).some(
      (member) => isSignedMember(entry, member) && (before.has(member) || !defaults.has(member)),
    );
  // An action that signs must not also write, so an earlier one must explain each change.
  const signing = change.actions
    .slice(followsGap ? 0 : 1)
    .filter(({name}) => name.startsWith("sign_"));
  return [...names].sort().flatMap((name) => {
    const isNew = !isSameValue(before.get(name), after.get(name));
    const isGiven =
      change.wallet !== undefined &&
      partOf(after.get(name), "by") === change.wallet &&
      ((isNew && isUnchanged && !followsGap) ||
        signing.some((one) => one.name.endsWith(`_${name}`)));
    const kept = last?.signOffs.find((one) => isUnchanged && !isNew && one.name === name);
    const given = isGiven ? change : kept?.change;
    if (!given) return [];
    const uncovered = listChanged(description.dropRemoved(given.after), shown).filter(
      (member) => isSignedMember(entry, member) || textsIn(entry.initial).includes(member),
    );
    return [{name, change: given, uncovered: uncovered.sort()}];
  });
}

/**
 * @param {CollectionDescription} description @param {TableRow | undefined} last
 * @param {Change} change
 */
export function isOutdatedAfter(description, last, {transaction, height, actions, after}) {
  if (description.formulas.size === 0) return false;
  const since = Math.max(...[...description.formulas.values()].map((one) => one.since));
  if (transaction === undefined) return height < since;
  const members = description.rename(after);
  const isLocked = listSignOffs(description.entry).some(
    (one) => one.locks && members.has(one.name),
  );
  const computes = actions.some(({name}) =>
    isLocked ? /^(sign|recompute)_/.test(name) : !/^(erase|unsign)_/.test(name),
  );
  return computes ? height <= since : (last?.isOutdated ?? true);
}

/**
 * @param {CollectionDescription} description @param {TableRow | undefined} old
 * @param {Change} change
 */
export function findVacancies(description, old, {transaction, ownerBefore, actions, after}) {
  /** @type {TableRow["vacancies"]} */
  const vacancies = new Map();
  if (!isObject(after) || (ownerBefore === undefined && transaction !== undefined))
    return vacancies;
  const cells = description.joinColumns(after);
  if (!old) {
    const schemas = partOf(description.entry, "schema", "properties");
    for (const [name, cell] of cells)
      if (isEmptyCell(cell) && partOf(schemas, name, "items", "properties", "...") !== undefined)
        vacancies.set(name, "unknown");
    return vacancies;
  }
  for (const [name, vacancy] of old.vacancies)
    if (vacancy !== "cleared" && isEmptyCell(cells.get(name))) vacancies.set(name, vacancy);
  if (!isObject(old.record)) return vacancies;
  const erases = actions.some(({name}) => name.startsWith("erase_"));
  // Every write drops the former member of a column whose type has changed.
  const isDropped = (/** @type {string} */ name) =>
    !cells.has(name) && !description.rename(old.record).has(name);
  for (const [name, cell] of description.joinColumns(old.record))
    if (
      isEmptyCell(cells.get(name)) &&
      listPrivate(cell).length > 0 &&
      description.findColumn(name) === name
    )
      vacancies.set(name, erases && !isDropped(name) ? "erased" : "cleared");
  return vacancies;
}
