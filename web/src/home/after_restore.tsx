// SPDX-License-Identifier: Apache-2.0
// What to check after a restore that may have lost changes.
import type {RegisterColumn} from "jotchain/api";
import type {ComponentChildren as Children, VNode} from "preact";
import {findCreate} from "../forms/revisions";
import {IncidentButton} from "../network/incidents";
import {labelIn, scopeOfCollection} from "../registers/scope";
import {formatInstant, writeInstant} from "../registers/types/instant";
import {
  type Description,
  isNumbered,
  listDescriptions,
  nameSkipAction,
} from "../state/descriptions";
import {listNextIdentifiers} from "../state/identifiers";
import {findFunction, hasRole, mayCall, status} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en/incidents";
import {labelOf} from "../texts/format";
import {Button, Note} from "../ui/basics";

const writeTime = (time: number): string => writeInstant(new Date(time * 1000));

const Step = (props: {title: string; text: string; children?: Children}): VNode => (
  <li>
    <div>
      <strong>{props.title}</strong>
      <p>{props.text}</p>
    </div>
    {props.children}
  </li>
);

function NumberStep({collection: {name, contract}}: {collection: Description}): VNode {
  const action = nameSkipAction(name);
  const title = t.incidents.numbers(labelOf(name));
  if (!findFunction(action))
    return (
      <Step title={title} text={t.incidents.needsVersion}>
        {hasRole("admin") && (
          <Button href={linkTo("design", contract)}>{t.incidents.newVersion}</Button>
        )}
      </Step>
    );
  if (!mayCall(action)) return <Step title={title} text={t.incidents.needsRole} />;
  return (
    <Step title={title} text={t.incidents.skipAdvice}>
      <Button onClick={async () => (await import("../forms/call")).openCall(action)}>
        {t.incidents.skip}
      </Button>
    </Step>
  );
}

type OfficeNumber = {collection: string; column: RegisterColumn};

/** No action skips these numbers, but the contract continues after any that a record brings. */
function OfficeNumberStep({collection, column}: OfficeNumber): VNode {
  const next = useQuery([collection], (signal) =>
    listNextIdentifiers(collection, {column: column.name, count: 1}, signal),
  ).data?.next[0];
  const label = labelIn(scopeOfCollection(collection), [column.name]);
  const title = t.incidents.numbers(`${labelOf(collection)}: ${label}`);
  const create = findCreate(collection);
  if (!create) return <Step title={title} text={t.incidents.needsWriter} />;
  const record = {[column.name]: column.type?.kind === "int" ? Number(next) : next};
  return (
    <Step title={title} text={next ? t.incidents.continueAdvice(next) : ""}>
      <Button
        disabled={!next}
        onClick={async () => (await import("../forms/call")).openCall(create.name, {record})}
      >
        {t.incidents.skip}
      </Button>
    </Step>
  );
}

const listOfficeNumbers = (): OfficeNumber[] =>
  listDescriptions().flatMap(({name, columns}) =>
    columns
      .filter(({origin, key}) => origin === "numbered" && !key)
      .map((column) => ({collection: name, column})),
  );

export function AfterRestore(): VNode | null {
  if (!status.value.restore) return null;
  const {began, ended} = status.value.restore;
  return (
    <section>
      <h2>{t.incidents.afterRestore}</h2>
      <Note kind="warn" title={t.incidents.doubt(formatInstant(began), formatInstant(ended))}>
        {t.incidents.advice}
      </Note>
      <ul class="todo">
        {listDescriptions()
          .filter(({name}) => isNumbered(name))
          .map((one) => (
            <NumberStep key={one.name} collection={one} />
          ))}
        {listOfficeNumbers().map((one) => (
          <OfficeNumberStep key={`${one.collection}/${one.column.name}`} {...one} />
        ))}
        {Object.entries(t.incidents.checks).map(([name, [title, text]]) => (
          <Step key={name} title={title} text={text}>
            {name === "wallets" && <Button href="#members">{t.home.look}</Button>}
          </Step>
        ))}
        <Step title={t.incidents.entry} text={t.incidents.entryAdvice}>
          {hasRole("admin") && (
            <IncidentButton
              label={t.incidents.addRestore}
              given={{kind: "restore", began: writeTime(began), ended: writeTime(ended)}}
            />
          )}
        </Step>
      </ul>
    </section>
  );
}
