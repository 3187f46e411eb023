// SPDX-License-Identifier: Apache-2.0
// Shows what the node has found out about the sign-offs and the private values of a record.
import type {Fate, Row, Signature, Version} from "jotchain/types";
import type {VNode} from "preact";
import {labelIn, scopeOfCollection} from "../registers/scope";
import {columnOf} from "../registers/served_columns";
import {describeCollection, hasHistory, memberOf} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/register";
import {formatList} from "../texts/format";

export type Signatures = Row<unknown>["sign_offs"];

export const findSignature = (all: Signatures, name: string): Signature | undefined =>
  memberOf(all, name) as Signature | undefined;

const labelColumn = (collection: string, stored: string): string =>
  labelIn(scopeOfCollection(collection), [columnOf(collection, stored)]);

export const describeUncovered = (collection: string, {uncovered}: Signature): string =>
  uncovered.length === 0
    ? ""
    : t.signs.uncovered(formatList(uncovered.map((name) => labelColumn(collection, name))));

/** Follows a value that a sign-off of its record does not cover. */
export const UnsignedMark = ({
  name,
  signatures = {},
}: {
  name: string;
  signatures: Signatures;
}): VNode | null =>
  Object.values(signatures).some(({uncovered}) => uncovered.includes(name)) ? (
    <small class="under"> ({t.signs.unsignedValue})</small>
  ) : null;

export function VersionNotes({
  collection,
  version,
}: {
  collection: string;
  version: Version<unknown>;
}): VNode {
  const {value, sign_offs: signatures, fates = []} = version;
  const {sign_offs: signs} = describeCollection(collection);
  function describeFate(wanted: Fate["fate"], word: (labels: string) => string): string {
    const labels = fates
      .filter(({fate}) => fate === wanted)
      .map(({member}) =>
        member === undefined
          ? t.register.reasonForChange
          : labelColumn(collection, member || "value"),
      );
    return labels.length === 0 ? "" : word(formatList([...new Set(labels)]));
  }
  const notes = [
    ...signs
      .filter(({name}) => signatures && memberOf(value, name))
      .map(({name, meaning}) => {
        const signature = findSignature(signatures, name);
        const note = signature ? describeUncovered(collection, signature) : t.signs.invalid;
        return note && `${meaning}: ${note}`;
      }),
    describeFate("erased", t.register.erasedSince),
    // Without a history, each correction ends the keeping, and its entry says so.
    hasHistory(collection) && describeFate("expired", t.register.expiredSince),
  ];
  return (
    <>
      {notes.filter(Boolean).map((note) => (
        <p class="under">{note}</p>
      ))}
    </>
  );
}
