// SPDX-License-Identifier: Apache-2.0
// Says who will read the private values of a call (docs/SPEC.md, "Values of organisations").
import type {Signal} from "@preact/signals";
import {findDigests} from "jotchain/disclosures";
import {findArgument, isRestricted, listReaderSources} from "jotchain/schema";
import type {LedgerFunction} from "jotchain/types";
import {labelIn, scopeOf, scopeOfCollection} from "../registers/scope";
import {hasPrivatePart} from "../registers/served_types";
import {hasRole, isLoneOffice, me, nameOrganisation, organisations, status} from "../state/network";
import {isAccepted, needsAcceptance, setAccepted} from "../state/readers";
import {valueReaders} from "../state/records";
import {t} from "../texts";
import "../texts/en/organisations";
import {formatList, labelOf, showDirections} from "../texts/format";
import {Note} from "../ui/basics";
import {lacksOwnKey} from "../widgets/held_keys";
import type {Draft} from "./draft";
import {describeNeed} from "./missing_rights";

type CallProps = {called: LedgerFunction};

const FURTHER_READERS_MAX = 8;

export const showOrganisation = (id: string): string => showDirections(nameOrganisation(id));

/** Returns why the private values must not go to this node, or "". */
function findNodeObstacle({params}: LedgerFunction, further: string[]): string {
  const own = me.value?.organisation;
  if (!isRestricted(params)) return "";
  if (!own) return t.readers.notStaff;
  return [own, ...further].includes(status.value.organisation ?? "")
    ? ""
    : `${t.readers.otherNode} ${t.readers.otherNodeAdvice(showOrganisation(own))}`;
}

/** Returns why the page must not send the call, or "". */
export function findObstacle(called: LedgerFunction, further: string[] = []): string {
  const {name, roles} = called;
  if (me.value && roles.length > 0 && !roles.some(hasRole))
    return describeNeed(t.allowed.using(labelOf(name)), roles);
  if (lacksOwnKey(name)) return t.held.needsOwnKey;
  return isAccepted(called) ? findNodeObstacle(called, further) : t.readers.notAccepted;
}

/** A majority of the admins can register a version under which new values have more readers. */
function ChangeNote({called}: CallProps) {
  if (!called.opened) return null;
  const {version, restricted, arguments: paths} = called.opened;
  const labels = formatList(paths.map((path) => labelIn(scopeOf(called), path.split("."))));
  return (
    <Note kind="warn" title={t.readers.changed}>
      {(restricted ? t.readers.noLongerOwn : t.readers.nowPublic)(version, labels)}
      {needsAcceptance(called) && (
        <label class="tickbox">
          <input
            type="checkbox"
            checked={isAccepted(called)}
            onChange={(event) => setAccepted(called, event.currentTarget.checked)}
          />
          <span>{t.readers.accept}</span>
        </label>
      )}
    </Note>
  );
}

/** Returns the readers that the arguments name.  The library adds them to the call. */
export const listNamedReaders = ({params}: LedgerFunction, values: unknown): string[] =>
  listReaderSources(params)
    .map(({argument}) => findArgument(values, argument))
    .filter((id) => typeof id === "string");

/** Describes the readers that the library takes from a stored record. */
const describeStoredReaders = ({params}: LedgerFunction): string[] =>
  listReaderSources(params)
    .filter(({argument}) => !argument)
    .flatMap(({collection = "", member}) =>
      !member ? [] : t.readers.namedIn(labelIn(scopeOfCollection(collection), [member])),
    );

function ReaderNote({called, further, draft}: CallProps & {further: string[]; draft?: Draft}) {
  const obstacle = findNodeObstacle(called, further);
  const own = me.value?.organisation;
  if (obstacle) return <Note kind="warn" title={obstacle} />;
  if (!own || isLoneOffice.value || !hasPrivatePart(called.parameters)) return null;
  if (!isRestricted(called.params)) return <Note kind="lock" title={t.readers.common} />;
  const follows = listReaderSources(called.params).length > 0;
  const ids = new Set([
    own,
    ...(follows ? listNamedReaders(called, draft?.value) : []),
    ...further,
  ]);
  const names = [...[...ids].map(showOrganisation), ...describeStoredReaders(called)];
  return (
    <Note kind="lock" title={t.readers.only(formatList(names))}>
      {follows && !scopeOf(called).verb && t.readers.earlierStay}
    </Note>
  );
}

function FurtherReaders({chosen, named}: {chosen: Signal<string[]>; named: string[]}) {
  const others = [...organisations.value.values()].filter(
    ({id, suspended}) => id !== me.value?.organisation && (!suspended || chosen.value.includes(id)),
  );
  const isFull = chosen.value.length >= FURTHER_READERS_MAX;
  const toggle = (id: string) =>
    (chosen.value = chosen.value.includes(id)
      ? chosen.value.filter((other) => other !== id)
      : [...chosen.value, id]);
  return (
    <fieldset class="roles" hidden={!others.length}>
      <legend>{t.readers.title}</legend>
      <p class="hint">
        {t.readers.also} {isFull && t.readers.limit(FURTHER_READERS_MAX)}
      </p>
      {others.map(({id}) => (
        <label class="tickbox" key={id}>
          <input
            type="checkbox"
            checked={named.includes(id) || chosen.value.includes(id)}
            disabled={named.includes(id) || (isFull && !chosen.value.includes(id))}
            onChange={() => toggle(id)}
          />
          <span>
            <bdi>{showOrganisation(id)}</bdi> <small>{id}</small>
          </span>
        </label>
      ))}
    </fieldset>
  );
}

/** Returns the organisations of each restricted value in a record that the page has read. */
const listStoredReaders = (stored: unknown): string[][] =>
  findDigests(stored)
    .map((digest) => valueReaders.get(digest))
    .filter((ids) => !!ids);

/** Returns the other organisations that can read all these values, so a correction keeps them. */
export function listFurtherReaders(stored: unknown): string[] {
  const [first = [], ...others] = listStoredReaders(stored);
  return first.filter(
    (id) => id !== me.value?.organisation && others.every((ids) => ids.includes(id)),
  );
}

export function StoredReaders({stored}: {stored: unknown}) {
  const names = [...new Set(listStoredReaders(stored).flat())].map(showOrganisation);
  return names.length > 0 && !isLoneOffice.value ? (
    <Note kind="lock" title={t.readers.stored(formatList(names))} />
  ) : null;
}

/** Without `chosen`, the user cannot add organisations. */
export const ReaderFields = ({
  called,
  chosen,
  draft,
}: CallProps & {chosen?: Signal<string[]>; draft?: Draft}) => (
  <>
    {chosen && me.value?.organisation && isRestricted(called.params) && (
      <FurtherReaders chosen={chosen} named={listNamedReaders(called, draft?.value)} />
    )}
    <div role="status">
      <ChangeNote called={called} />
      <ReaderNote called={called} further={chosen?.value ?? []} draft={draft} />
    </div>
  </>
);
