// SPDX-License-Identifier: Apache-2.0
// Organisations and wallets.  The ledger has their ids, and people see their names.
import {type ReadonlySignal, computed} from "@preact/signals";
import type {VNode} from "preact";
import {listDescriptions} from "../../state/descriptions";
import {findFunction, members, organisations, showWalletName, status} from "../../state/network";
import {t} from "../../texts";
import "../../texts/en/register";
import {cleanText, compareTexts} from "../../texts/unicode";
import {isNodeWallet, listNeededRoles} from "../people";
import type {InputProps, ValueType} from "./value_type";

/** `detail` tells it from others with the same name. */
type Party = {id: string; name: string; detail: string; isActive: boolean};

/** Returns the parties by id, in the order of their names.  `text` identifies each one. */
function indexParties(all: Party[]): Map<string, Party & {text: string}> {
  const uses = new Map<string, number>();
  for (const {id, name} of all)
    for (const text of new Set([id, cleanText(name)])) uses.set(text, (uses.get(text) ?? 0) + 1);
  return new Map(
    all
      .toSorted((a, b) => compareTexts(a.name, b.name))
      .map((one) => {
        const name = cleanText(one.name);
        return [one.id, {...one, text: name && uses.get(name) === 1 ? name : one.id}];
      }),
  );
}

type Parties = ReadonlySignal<ReturnType<typeof indexParties>>;

/** `makeTest` returns a function that says which of the active parties a picker offers. */
function makePartyType(
  parties: Parties,
  makeTest = () =>
    (_id: string): boolean =>
      true,
): ValueType {
  const read = (text: string): string =>
    [...parties.value.values()].find((one) => one.text === text)?.id ?? text;
  function show(id: string): string {
    const {name = id, text = id, detail} = parties.value.get(id) ?? {};
    return text === id && name !== id ? `${name} (${detail})` : name;
  }
  function listOptions(text: string): {key: string; title: string}[] {
    const [chosen, isOffered] = [read(text), makeTest()];
    return [...parties.value.values()]
      .filter(({id, isActive}) => (isActive && isOffered(id)) || id === chosen)
      .map((one) => ({key: one.text, title: show(one.id)}));
  }
  function Input({control, value, onChange}: InputProps): VNode {
    const chosen = parties.value.get(read(value));
    return (
      <select
        {...control}
        value={chosen?.text ?? ""}
        onChange={(event) => onChange(event.currentTarget.value)}
      >
        <option value="">{t.forms.choose}</option>
        {listOptions(value).map(({key, title}) => (
          <option key={key} value={key}>
            {title}
          </option>
        ))}
      </select>
    );
  }
  return {
    read,
    show,
    Input,
    listOptions,
    condition: "oneOf",
    describeLimits: () => "",
    edit: (id) => parties.value.get(id)?.text ?? id,
    findFault: (id, label) =>
      parties.value.has(String(id)) ? "" : t.register.chooseFromList(label),
  };
}

export const ORGANISATION_TYPE = makePartyType(
  computed(() =>
    indexParties(
      [...organisations.value.values()].map(({id, name, suspended}) => ({
        id,
        name,
        detail: id,
        isActive: !suspended,
      })),
    ),
  ),
);

const wallets = computed(() =>
  indexParties(
    [...members.value.values()].map(({id, name, revoked, organisation}) => ({
      id,
      name: showWalletName(name),
      isActive: !revoked,
      detail: [organisation ?? [], id.slice(0, 8)].flat().join(", "),
    })),
  ),
);

/** `scope` names a table or an action.  An argument is taken to fill the columns of its name. */
export const makeWalletType = (scope: string, name: string): ValueType =>
  makePartyType(wallets, () => {
    const tables = [scope, ...(findFunction(scope)?.collections ?? [])];
    const needed = listNeededRoles(
      listDescriptions(),
      tables.map((table) => `${table}.${name}`),
    );
    return (id) => {
      const wallet = members.value.get(id)!;
      const hasNeeded = needed.length === 0 || needed.some((role) => wallet.roles.includes(role));
      return hasNeeded && !isNodeWallet(wallet, status.value.wallet);
    };
  });
