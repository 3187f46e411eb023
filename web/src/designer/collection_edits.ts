// SPDX-License-Identifier: Apache-2.0
import type {Edit} from "./requests";

/** The edits of all collections, by a text that identifies their controls. */
export type Edits = Map<string, Edit>;

export function withEdit(edits: Edits, id: string, edit?: Edit): Edits {
  const changed = new Map(edits);
  if (edit) changed.set(id, edit);
  else changed.delete(id);
  return changed;
}
