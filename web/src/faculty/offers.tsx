// SPDX-License-Identifier: Apache-2.0
// The courses of the present term, as a student sees them.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {openActionOn} from "../records/action_sheets";
import {ColumnValue} from "../records/column_value";
import {useKeptTitles} from "../registers/kept_titles";
import {readTitles, showValue} from "../registers/titles";
import {textOf} from "../state/descriptions";
import {findFunction} from "../state/network";
import {useQuery} from "../state/query";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/register";
import {formatNumber, labelOf, showDirections} from "../texts/format";
import {Button, Heading, Note} from "../ui/basics";
import {FittedTable} from "../ui/fitted_table";
import type {TableColumn} from "../ui/table";
import {Loaded} from "../widgets/loaded";
import {findTableColumn, listPublicRows, readCell} from "./cells";
import {type Offer, type Standing, findStanding} from "./standing";

/** The present term, and the user's own record. */
export type Study = {term: Row<unknown>; student: Row<unknown>};
type Line = {
  course: string;
  title: string;
  offer: Offer;
  standing: Standing;
  run: Row<unknown>;
  /** The keys of her place on the waiting list, and of her last attempt. */
  place?: string;
  result?: string;
};

const RUNS = "course_runs";

export const isEnrolled = (student: Row<unknown>): boolean =>
  readCell("students", student, "study_status") === "enrolled";

export function readOffer(run: Row<unknown>): Offer {
  const readNumber = (column: string): number => Number(readCell(RUNS, run, column) ?? Infinity);
  const until = textOf(readCell(RUNS, run, "enrol_until"));
  return {
    key: run.key,
    freeSeats: readNumber("capacity") - readNumber("taken"),
    waiting: readNumber("waiting"),
    deadline: until ? Date.parse(until) : Infinity,
  };
}

function useLines({term, student}: Study, course?: string): ReturnType<typeof useQuery<Line[]>> {
  const reference = findTableColumn(RUNS, "course");
  const kept = useKeptTitles([reference]);
  const mayEnrol = isEnrolled(student);
  async function load(signal: AbortSignal): Promise<Line[]> {
    const [runs, results] = await Promise.all([
      listPublicRows(RUNS, {study_term: term.key, ...(course && {course})}, signal),
      listPublicRows("results", {student: student.key}, signal),
    ]);
    const places = runs.some((run) => readOffer(run).waiting > 0)
      ? await listPublicRows("waiting_places", {student: student.key}, signal)
      : [];
    const values = runs.map(({value}) => value);
    const titles = await readTitles([reference], values, {signal, kept: kept.current});
    return runs.map((run) => {
      const key = textOf(readCell(RUNS, run, "course"));
      const own = results.filter((one) => readCell("results", one, "course") === key);
      const attempts = own.map((one) => ({
        isOpen: readCell("results", one, "state") === "open",
        offer: textOf(readCell("results", one, "run")),
      }));
      const place = places.find((one) => readCell("waiting_places", one, "run") === run.key)?.key;
      const offer = readOffer(run);
      const standing = findStanding(
        offer,
        {isEnrolled: mayEnrol, attempts, waits: !!place},
        Date.now(),
      );
      return {
        course: key,
        title: showValue(reference, key, titles),
        offer,
        standing,
        run,
        place,
        result: own.at(-1)?.key,
      };
    });
  }
  const topics = [course ? `courses/${course}` : RUNS, `students/${student.key}`];
  return useQuery(topics, load, [term.key, mayEnrol]);
}

function Step({line, student}: {line: Line; student: string}): VNode {
  const {standing, course, title, place, result} = line;
  if ("obstacle" in standing)
    return <span class="under">{t.faculty.standings[standing.obstacle]}</span>;
  const label = labelOf(standing.action);
  const called = findFunction(standing.action)!;
  const [argument, collection, key] =
    standing.action === "cancel_enrolment"
      ? ["result", "results", result!]
      : place
        ? ["place", "waiting_places", place]
        : ["course", "courses", course];
  const picked = argument === "course" ? {student} : undefined;
  const open = (): void =>
    openActionOn({called, label, argument, picked}, {collection, key, stored: {}, title});
  return (
    <Button label={`${label}: ${title}`} onClick={open}>
      {label}
    </Button>
  );
}

function makeValueColumn(name: string): TableColumn<Line> {
  const column = findTableColumn(RUNS, name);
  return {
    title: column.label,
    cell({value: {run}}) {
      const value = readCell(RUNS, run, name);
      return value !== undefined && <ColumnValue {...{column, value}} />;
    },
  };
}

function OfferTable({lines, student}: {lines: Line[]; student: string}): VNode {
  const columns: TableColumn<Line>[] = [
    {
      title: findTableColumn(RUNS, "course").label,
      cell: ({value}) => (
        <a href={linkToRecord("courses", value.course)}>
          <bdi>{showDirections(value.title)}</bdi>
        </a>
      ),
    },
    ...["teacher", "credits", "enrol_until"].map(makeValueColumn),
    {
      title: t.faculty.seats,
      cell: ({value: {offer}}) =>
        Number.isFinite(offer.freeSeats) && formatNumber(offer.waiting > 0 ? 0 : offer.freeSeats),
    },
    {
      title: t.register.rowActions,
      class: "row-actions",
      cell: ({value}) => <Step line={value} student={student} />,
    },
  ];
  const rows = lines.map((value) => ({key: value.course, value, height: value.run.height}));
  return <FittedTable class="offers" {...{rows, columns}} />;
}

const nameTerm = ({term}: Study): string => textOf(readCell("study_terms", term, "name"));

/** With `course`, it is a section of that course's page. */
export function Offers({study, course}: {study: Study; course?: string}): VNode {
  const query = useLines(study, course);
  const name = <bdi>{showDirections(nameTerm(study))}</bdi>;
  return (
    <section>
      {course ? <h2>{name}</h2> : <Heading title={labelOf("courses")} under={name} />}
      <Loaded query={query}>
        {(lines) =>
          lines.length > 0 ? (
            <OfferTable lines={lines} student={study.student.key} />
          ) : (
            <Note kind="lock" title={course ? t.faculty.notOffered : t.faculty.noOffers} />
          )
        }
      </Loaded>
    </section>
  );
}
