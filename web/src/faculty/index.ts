// SPDX-License-Identifier: Apache-2.0
// The template faculty uses the pages of any register.  This folder adds to three of its tables,
// and nothing else of it is loaded for other ones.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import type {RecordAdditions} from "../records/additions";
import {describeCollection} from "../state/descriptions";
import type {Topic} from "../state/events";
import {findFunction, hasRole, mayCall, me} from "../state/network";
import {type Query, useQuery} from "../state/query";

/** `list` takes the place of the grid. */
export type FacultyParts = {list?: VNode; record?: (row: Row<unknown>) => RecordAdditions};

const isOnlyStudent = (): boolean =>
  hasRole("student") && !["admin", "registrar", "teacher"].some(hasRole);

type Loader = {topics: Topic[]; load: (signal: AbortSignal) => Promise<FacultyParts>};

function findLoader(table: string, key?: string): Loader | undefined {
  if (describeCollection(table).contract !== "faculty" || !findFunction("begin_term")) return;
  const load: Loader["load"] = async (signal) => (await import("./parts")).readParts(table, signal);
  if (table === "votes") return {topics: [], load};
  if (table === "students" && key !== undefined && mayCall("enrol_student"))
    return {
      topics: ["study_terms"],
      load: async (signal) => (await import("./parts")).readStudentParts(isOnlyStudent(), signal),
    };
  if (table !== "courses") return;
  if (isOnlyStudent()) return {topics: ["study_terms", `wallets/${me.value!.id}`], load};
  if (key === undefined || !hasRole("registrar")) return;
  return {
    topics: ["study_terms", `courses/${key}`],
    load: async (signal) => (await import("./parts")).readRegistrarParts(key, signal),
  };
}

/** `key` is that of the shown record. */
export function useFacultyParts(table: string, key?: string): Query<FacultyParts> {
  const loader = findLoader(table, key);
  const query = useQuery(loader?.topics ?? [], async (signal) => loader?.load(signal) ?? {}, [
    table,
    !!loader,
  ]);
  return loader ? query : {data: {}, isLoading: false};
}
