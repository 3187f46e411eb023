// SPDX-License-Identifier: Apache-2.0
import {useEffect} from "preact/hooks";
import {findPersonalTable, readOwnRecords} from "../registers/own_records";
import {me} from "../state/network";
import type {Draft} from "./draft";

async function proposeOwnRecord(field: Draft): Promise<void> {
  const table = findPersonalTable(field.declared.target ?? "");
  const user = me.value;
  if (!user || field.isOptional || !table?.roles.some((role) => user.roles.includes(role))) return;
  const [record] = await readOwnRecords([user.name], table.collection).catch(() => []);
  if (record?.wallet === user.id) field.text.value ||= record.key;
}

/** Fills in the arguments that refer to a table in which the user has a record of their own. */
export function useOwnRecords(draft: Draft): void {
  useEffect(() => {
    for (const field of draft.parts.value) void proposeOwnRecord(field);
  }, [draft]);
}
