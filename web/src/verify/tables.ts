// SPDX-License-Identifier: Apache-2.0
// The tables that the page makes of a statement: rows, changes and authors.
import {partOf, textsIn} from "jotchain/certificate_kinds";
import {isObject} from "jotchain/encoding";
import {PrivateValue, isSameValue} from "jotchain/private_value";
import {listSignOffs} from "jotchain/sign_offs";
import type {Change, Statement, Table, TableRow, Total} from "jotchain/statement_types";
import {type Place, memberOf} from "../registers/places";
import {type Cell, type Grid, formatCount} from "./grid";
import {Wording, joinCells} from "./wording";

/** What a new version of a contract can change about the meaning of old rows. */
const DESCRIBED = [
  "members",
  "was",
  "removed",
  "defaults",
  "initial",
  "signs",
  "history",
  "replaced",
  "computed",
];
const SHORT_KEY_CHARACTERS = 16;

/** How the records of one trail are shown. */
interface Form {
  place: Place;
  listColumns(record: unknown): Map<string, unknown>;
  label(member: string): string;
  findColumn(member: string): string;
}

/** A record that is no object has one column. */
const membersOf = (record: unknown): Map<string, unknown> =>
  new Map(
    isObject(record) ? Object.entries(record) : record === undefined ? [] : [["value", record]],
  );

function formOf({name, description}: Table, wording: Wording): Form {
  function label(member: string): string {
    const column = description.findColumn(member);
    const stem = description.nameColumn(column);
    const text = wording.findLabel(`${name}.${column}`) ?? wording.label(`${name}.${stem}`, stem);
    return column === member ? text : `${text} (earlier type)`;
  }
  return {
    place: {path: name, schema: partOf(description.entry, "schema")},
    listColumns: (record) => description.joinColumns(record),
    findColumn: (member) => description.findColumn(member),
    label,
  };
}

const labelColumns = (members: string[], form: Form): string =>
  [...new Set(members.map(form.findColumn))].map(form.label).join(", ");

function describeSignOffs(
  {record, signOffs}: TableRow,
  names: string[],
  form: Form,
  wording: Wording,
): Cell {
  return joinCells(
    names
      .filter((name) => partOf(record, name) !== undefined)
      .map((name): Cell => {
        const {change, uncovered = []} = signOffs.find((one) => one.name === name) ?? {};
        const [meaning = name] = textsIn([partOf(record, name, "meaning")]);
        if (!change) return [`${meaning}: `, {remark: "not confirmed by an entry of the signer"}];
        const signer = wording.signer(change.wallet, change.height);
        const cell = [`${meaning}: `, ...signer, `, ${wording.time(change.time)}`];
        if (uncovered.length > 0)
          cell.push(" ", {remark: `not signed: ${labelColumns(uncovered, form)}`});
        return cell;
      }),
    "\n",
  );
}

const describeTotal = (total: Total | undefined): Cell =>
  !total ? [] : [total.sum ?? {remark: `no total: ${formatCount(total.missing)} missing`}];

export function listRows(table: Table, wording: Wording): Grid {
  const {name, rows, totals, description} = table;
  const {entry} = description;
  const form = formOf(table, wording);
  const signs = listSignOffs(entry).map((sign) => sign.name);
  const members = new Set([...textsIn(entry.members).map(form.findColumn), ...Object.keys(totals)]);
  for (const {record} of rows)
    for (const member of form.listColumns(record).keys()) members.add(member);
  const [keyMember, ...further] = textsIn(entry.key);
  const repeatsKey =
    keyMember !== undefined &&
    further.length === 0 &&
    rows.every(({key, record}) => partOf(record, keyMember) === key);
  const columns = [...members].filter(
    (one) => !signs.includes(one) && !(repeatsKey && one === keyMember),
  );
  const ifSigned = <Item>(item: Item): Item[] => (signs.length > 0 ? [item] : []);
  return {
    name,
    title: "Rows",
    count: rows.length,
    head: [
      repeatsKey ? form.label(keyMember) : "Key",
      ...columns.map(form.label),
      ...ifSigned("Sign-offs"),
    ],
    describe(index) {
      const row = rows[index];
      const values = form.listColumns(row.record);
      const cells = columns.map((one): Cell => {
        const vacancy = row.vacancies.get(one);
        if (vacancy) return [{remark: vacancy === "erased" ? "erased" : "erased or never filled"}];
        const cell = wording.value(memberOf(form.place, one), values.get(one));
        if (row.isOutdated && description.formulas.has(one)) cell.push(" ", {remark: "outdated"});
        return cell;
      });
      return {
        shared: [[row.key], ...cells, ...ifSigned(describeSignOffs(row, signs, form, wording))],
        lines: [[]],
      };
    },
    foot:
      Object.keys(totals).length === 0
        ? undefined
        : [["Total"], ...columns.map((one) => describeTotal(partOf(totals, one))), ...ifSigned([])],
  };
}

export function listNamedRows(table: Table, wording: Wording): Grid {
  const grid = listRows({...table, ...table.named}, wording);
  return {
    ...grid,
    name: `${table.name}-of-others`,
    title: "Records of others that name this owner",
    foot: grid.foot && [["Total of these rows"], ...grid.foot.slice(1)],
  };
}

function describeKind({erased, ownerBefore, ownerAfter}: Change): string {
  if (erased) return "Earlier values erased";
  if (ownerBefore === undefined) return "Created";
  if (ownerAfter === undefined) return "Deleted";
  return ownerBefore === ownerAfter
    ? "Changed"
    : `Handed over from ${ownerBefore || "nobody"} to ${ownerAfter || "nobody"}`;
}

/** A correction can submit the same private value again, which then has another digest. */
const contentOf = (value: unknown): unknown =>
  value instanceof PrivateValue && !value.missing ? value.value : value;

function listDifferences(change: Change, form: Form, wording: Wording): Cell[][] {
  if (change.erased) return [[[labelColumns(change.erased, form)], [], []]];
  const [before, after] = [change.before, change.after].map(form.listColumns);
  const isUnknown = change.ownerBefore !== undefined && change.before === undefined;
  const changed = [...new Set([...after.keys(), ...before.keys()])].filter(
    (member) => !isSameValue(contentOf(before.get(member)), contentOf(after.get(member))),
  );
  const shown = changed.length > 1 ? changed.filter((member) => member !== "revision") : changed;
  return shown.length === 0
    ? [[[], [], []]]
    : shown.map((member) => {
        const place = memberOf(form.place, member);
        return [
          [form.label(member)],
          isUnknown ? [{remark: "of another owner"}] : wording.value(place, before.get(member)),
          wording.value(place, after.get(member)),
        ];
      });
}

function listChanges(
  name: string,
  title: string,
  changes: Change[],
  form: Form,
  wording: Wording,
  nameRecord = (change: Change): string => change.key,
): Grid {
  return {
    name,
    title,
    count: changes.length,
    head: [
      `Time (${wording.zone})`,
      "Record",
      "Change",
      "By",
      "Reason",
      "Column",
      "Old value",
      "New value",
    ],
    describe(index) {
      const change = changes[index];
      const actions = new Set(change.actions.map((one) => wording.label(one.name, one.name)));
      return {
        shared: [
          [wording.time(change.time)],
          [nameRecord(change)],
          [describeKind(change), "\n", `(${[...actions].join(", ")})`],
          wording.authors(change),
          wording.reasons(change),
        ],
        lines: listDifferences(change, form, wording),
      };
    },
  };
}

export function listChangesOfTable(table: Table, wording: Wording): Grid[] {
  const {name, changes, otherErasures} = table;
  const form = formOf(table, wording);
  return [
    listChanges(`${name}-changes`, "Changes", changes, form, wording),
    ...(otherErasures.length === 0
      ? []
      : [
          listChanges(
            `${name}-erasures`,
            "Erasures at a later time or for another owner",
            otherErasures,
            form,
            wording,
          ),
        ]),
  ];
}

const plainForm = (wording: Wording, listColumns: Form["listColumns"]): Form => ({
  place: {path: "", schema: {}},
  listColumns,
  findColumn: (member) => member,
  label: (member) => wording.label("", member),
});

/** Returns the labels of the contract in all languages, if it has one of the collections. */
function listLabels(contract: unknown, collections: string[]): (readonly [string, unknown])[] {
  if (!collections.some((name) => partOf(contract, "collections", name))) return [];
  return [...membersOf(partOf(contract, "description", "labels"))].flatMap(([language, texts]) =>
    [...membersOf(texts)].map(
      ([subject, text]) => [`label of ${subject}${language && ` (${language})`}`, text] as const,
    ),
  );
}

/**
 * A description part is a new record each time, so it gets the previous description of its tables
 * as its old value.  The parts of other tables are left out.
 */
function followParts({contractChanges, scope, tables}: Statement): Change[] {
  return contractChanges.flatMap((change) => {
    if (!change.key.startsWith("contract.part.")) return change;
    const names = scope.collections.filter((name) => partOf(change.after, "collections", name));
    const table = tables.find(({name}) => name === names[0]);
    const before = table?.description.versions.findLast(({height}) => height < change.height);
    return table ? {...change, key: `${change.after.name}: ${names.join(", ")}`, before} : [];
  });
}

export function listContractChanges(statement: Statement): Grid {
  const wording = new Wording(statement);
  const form = plainForm(
    wording,
    (contract) =>
      new Map([
        ...["version", "source", "retired"].map((name) => [name, partOf(contract, name)] as const),
        ...statement.scope.collections.flatMap((collection) =>
          DESCRIBED.map(
            (name) =>
              [
                `${collection}.${name}`,
                JSON.stringify(partOf(contract, "collections", collection, name)),
              ] as const,
          ),
        ),
        ...listLabels(contract, statement.scope.collections),
      ]),
  );
  return listChanges(
    "changes-of-contracts",
    "Changes of contracts",
    followParts(statement),
    form,
    wording,
    ({key}) => key.replace(/^contract\./, ""),
  );
}

export function listWalletChanges(statement: Statement): Grid {
  const wording = new Wording(statement);
  const form = plainForm(wording, (wallet) => {
    const members = membersOf(wallet);
    if (members.delete("jwk"))
      members.set("key", `${partOf(wallet, "jwk", "n").slice(0, SHORT_KEY_CHARACTERS)}…`);
    return members;
  });
  return listChanges(
    "changes-of-wallets",
    "Changes of the authors’ keys and roles",
    statement.walletChanges,
    form,
    wording,
    ({key, height}) => wording.author(key, height),
  );
}

export function listAuthors({authors}: Statement): Grid {
  return {
    name: "list-of-authors",
    title: "Authors",
    head: ["Name", "Organisation", "Wallet"],
    count: authors.length,
    describe(index) {
      const {name, organisation = "", id} = authors[index];
      return {shared: [[name], [organisation], [id]], lines: [[]]};
    },
  };
}
