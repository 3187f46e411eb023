// SPDX-License-Identifier: Apache-2.0
// What to check after a restore that may have lost changes.
import type {ComponentChildren as Children, VNode} from "preact";
import {IncidentButton} from "../network/incidents";
import {formatInstant, writeInstant} from "../registers/types/instant";
import {
  type Description,
  isNumbered,
  listDescriptions,
  nameSkipAction,
} from "../state/descriptions";
import {findFunction, hasRole, mayCall, status} from "../state/network";
import {linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en_incidents";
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
