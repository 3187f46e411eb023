// SPDX-License-Identifier: Apache-2.0
// The template faculty uses the pages of any register.  This folder adds to two of its tables, and
// nothing else of it is loaded for other ones.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import type {RecordAdditions} from "../records/additions";
import {describeCollection} from "../state/descriptions";
import {findFunction, hasRole, me} from "../state/network";
import {type Query, useQuery} from "../state/query";

/** `list` takes the place of the grid. */
export type FacultyParts = {list?: VNode; record?: (row: Row<unknown>) => RecordAdditions};

const isOnlyStudent = (): boolean =>
  hasRole("student") && !["admin", "registrar", "teacher"].some(hasRole);

export function useFacultyParts(table: string): Query<FacultyParts> {
  const hasTerms = describeCollection(table).contract === "faculty" && !!findFunction("begin_term");
  const showsOffers = hasTerms && table === "courses" && isOnlyStudent();
  const hasParts = showsOffers || (hasTerms && table === "votes");
  const query = useQuery(
    showsOffers ? ["study_terms", `wallets/${me.value!.id}`] : [],
    async (signal) => (hasParts ? (await import("./parts")).readParts(table, signal) : {}),
    [table, hasParts],
  );
  return hasParts ? query : {data: {}, isLoading: false};
}
