// SPDX-License-Identifier: Apache-2.0
// What the pages of students and of courses have in common.
import type {Row} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import {useRef} from "preact/hooks";
import {MissingRecord} from "../../records/missing_record";
import {findChange} from "../../state/changes";
import {mayCall} from "../../state/network";
import type {Query} from "../../state/query";
import {linkTo} from "../../state/router";
import {t} from "../../texts";
import {labelOf} from "../../texts/format";
import {Button, Heading} from "../../ui/basics";
import type {Column} from "../../ui/table";
import {Loaded} from "../../widgets/loaded";
import {Badge, RecordBadge, Value} from "../../widgets/values";
import {type Entry, type PrivateText, type Registry, titleOf, useRecord} from "./data";

/** A button that is there only for people who may call the function. */
export const CallButton = ({needs, ...props}: {needs: string} & Parameters<typeof Button>[0]) =>
  mayCall(needs) ? <Button {...props}/> : null;

const loadSheets = () => import("./sheets");

type EntryLinkProps = {collection: Registry; id: string; name?: PrivateText};

export const EntryLink = ({collection, id, name}: EntryLinkProps) => <>
  <a href={linkTo(collection, id)}><bdi>{titleOf(collection, id, name)}</bdi></a>
  {typeof name !== "string" && <> <Value value={name} isPrivate/></>}
</>;

export const entryColumns = (collection: Registry, canSortNames = true): Column<Entry>[] => [
  {title: labelOf("name"), sort: canSortNames ? "name" : undefined, cell: (row) => <>
    <EntryLink collection={collection} id={row.key} name={row.value.name}/>
    {" "}<RecordBadge collection={collection} id={row.key} height={row.height}/>
    <small class="narrow"><bdi>{row.key}</bdi> · <Value value={row.value.department}/></small>
  </>},
  {title: labelOf("id"), sort: "", class: "wide", cell: ({key}) => <bdi class="brief">{key}</bdi>},
  {title: labelOf("department"), sort: "department", class: "wide",
    cell: ({value}) => <Value value={value.department}/>},
];

type KeptLoadedProps<T> = {query: Query<T>; children: (data: T) => Children};

/** Unlike `Loaded`, it keeps the last data below an error, so that a form keeps its input. */
export function KeptLoaded<T>({query, children}: KeptLoadedProps<T>) {
  const last = useRef(query.data);
  if (query.data !== undefined) last.current = query.data;
  return <>
    <Loaded query={query}>{() => null}</Loaded>
    {last.current !== undefined && children(last.current)}
  </>;
}

type WithEntryProps<V> = {collection: Registry; id: string; children: (row: Row<V>) => Children};

/** Loads the record of a page.  For a new record, it shows the change until a block has it. */
export function WithEntry<V>({collection, id, children}: WithEntryProps<V>) {
  const change = findChange(collection, id);
  const missing = !change ? <MissingRecord collection={collection} id={id}/>
    : <Heading title={change.description.title} back={[linkTo(collection), labelOf(collection)]}
      under={<><Badge state={change.state.value}/> {change.note.value}</>}/>;
  return <KeptLoaded query={useRecord<V>(collection, id)}>
    {(row) => row ? children(row) : missing}
  </KeptLoaded>;
}

type EntryHeadingProps = {collection: Registry; row: Row<Entry>; children: Children};

export const EntryHeading = ({collection, row, children}: EntryHeadingProps) =>
  <Heading title={titleOf(collection, row.key, row.value.name)}
    back={[linkTo(collection), labelOf(collection)]}
    under={<RecordBadge collection={collection} id={row.key} height={row.height}/>}>
    {children}
  </Heading>;

export const ImportButton = ({name}: {name: string}) =>
  <CallButton needs={name} icon="import" href={linkTo("import", name)}>
    {t.university.importList}
  </CallButton>;

export const AddStudentButton = (props: {class?: string}) =>
  <CallButton needs="register_student" icon="plus" class={props.class}
    onClick={async () => (await loadSheets()).addEntry("students")}>
    {t.university.add.students}
  </CallButton>;

export const EnrolButton = ({students}: {students: string[]}) =>
  <CallButton needs="enrol_student"
    onClick={async () => (await loadSheets()).enrol({collection: "courses", given: students})}>
    {t.university.enrol}
  </CallButton>;
