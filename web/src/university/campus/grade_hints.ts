// SPDX-License-Identifier: Apache-2.0
// The contract accepts any text as a grade, so only the other grades can show a typing mistake.
import type {Row} from "jotchain/types";
import {useQuery} from "../../state/query";
import {listRecords} from "../../state/records";
import {t} from "../../texts";
import "../texts/en_pages";
import {type Grade, type Seat, readText} from "./data";

const SAMPLE_SIZE = 200;
/** Fewer grades say too little about the scale. */
const EXAMPLES_MIN = 5;

/** B+ has the same form as B, and 2.3 has the same form as 1.7. */
const formOf = (grade: string) => grade.replace(/[+-]$/, "").replace(/\d/g, "0");

/** Returns a function that gives a hint for a grade unlike those of this and some other classes. */
export function useGradeHints(seats: Row<Seat>[]) {
  const {data: sample} =
    useQuery([], (signal) => listRecords<Grade>("grades", {limit: SAMPLE_SIZE, signal}));
  const rows = [...sample?.records ?? [], ...seats.flatMap(({value}) => value.grade ?? [])];
  const examples = new Map(rows.filter(({value}) => readText(value.grade))
    .map(({key, value}) => [key, formOf(readText(value.grade))]));
  const forms = new Set(examples.values());
  return (grade: string) => {
    if (!grade || forms.has(formOf(grade))) return "";
    const meant = [grade.toUpperCase(), grade.toLowerCase()].find((one) => forms.has(formOf(one)));
    if (meant) return t.campus.didYouMean(meant);
    return examples.size < EXAMPLES_MIN ? "" : t.campus.unusualGrade;
  };
}
