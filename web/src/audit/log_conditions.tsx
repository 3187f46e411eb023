// SPDX-License-Identifier: Apache-2.0
// The fields that select the entries of the change log and of the log of reads.
import type {ChangeLogOptions} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {nameMember} from "../members/common";
import {DayField, ZoneField, findOffset, readDay} from "../records/days";
import {formatDate} from "../registers/types/date";
import {isHiddenCollection, listDescriptions} from "../state/descriptions";
import {collections, functions, members, organisations} from "../state/network";
import {t} from "../texts";
import "../texts/en/audit";
import {labelOf, showDirections} from "../texts/format";
import {compareTexts} from "../texts/unicode";
import {Field} from "../ui/field";
import {CONTRACTS, RIGHTS} from "./logged_changes";

type Choice = [value: string, label: string];

const DAYS = ["from", "until"] as const;
const SELECTS = ["what", "person", "organisation", "action"] as const;
type Select = (typeof SELECTS)[number];
type Texts = Record<(typeof DAYS)[number] | Select, string>;

const sortChoices = (choices: Choice[]): Choice[] =>
  choices.toSorted(([, a], [, b]) => compareTexts(a, b));

/** `what` has the names of collections, with spaces between them. */
function listChoices({what}: Texts, hasProtocol: boolean): Record<Select, Choice[]> {
  const lists = new Set([...collections.value, ...listDescriptions().map(({name}) => name)]);
  const protocol: Choice[] = [
    [RIGHTS.join(" "), t.audit.rights],
    [CONTRACTS.join(" "), t.audit.contracts],
  ];
  return {
    what: [
      ...sortChoices(
        [...lists].filter((name) => !isHiddenCollection(name)).map((name) => [name, labelOf(name)]),
      ),
      ...(hasProtocol ? protocol : []),
    ],
    person: sortChoices([...members.value.keys()].map((id) => [id, nameMember(id)])),
    organisation: sortChoices([...organisations.value.values()].map(({id, name}) => [id, name])),
    action: sortChoices(
      functions.value
        .filter((one) => !what || one.collections.includes(what))
        .map(({name}) => [name, labelOf(name)]),
    ),
  };
}

/**
 * `options` is missing while a day is not valid, because a longer list would pass for the period.
 * `only` names the fields of a log that has nothing about rights and contracts.
 */
export function useLogConditions(
  collection: string,
  only?: Select[],
): {options?: ChangeLogOptions; fields: VNode} {
  const [texts, setTexts] = useState<Texts>({
    from: "",
    until: "",
    what: collection,
    person: "",
    organisation: "",
    action: "",
  });
  const change = (name: keyof Texts, text: string): void =>
    setTexts((last) => ({...last, ...(name === "what" && {action: ""}), [name]: text}));
  const [from, until] = DAYS.map((name) =>
    texts[name].trim() ? readDay(texts[name], t.audit[name]) : {day: undefined, fault: ""},
  );
  const days = {from, until};
  const choices = listChoices(texts, !only);
  const selects = only ?? SELECTS;
  const chosen = [
    ...DAYS.map((name) => [name, formatDate(days[name].day ?? "")] as const),
    ...selects.map(
      (name) =>
        [name, choices[name].find(([value]) => value === texts[name])?.[1] ?? texts[name]] as const,
    ),
  ];
  const fields = (
    <>
      <div class="conditions unprinted">
        {DAYS.map((name) => (
          <DayField
            label={t.audit[name]}
            text={texts[name]}
            error={days[name].fault}
            onChange={(text) => change(name, text)}
          />
        ))}
        {selects
          .filter((name) => choices[name].length > 0)
          .map((name) => (
            <Field key={name} label={t.audit[name]}>
              {(control) => (
                <select
                  {...control}
                  value={texts[name]}
                  onChange={(event) => change(name, event.currentTarget.value)}
                >
                  <option value="">{t.audit.all}</option>
                  {choices[name].map(([value, label]) => (
                    <option value={value}>{showDirections(label)}</option>
                  ))}
                </select>
              )}
            </Field>
          ))}
        <ZoneField />
      </div>
      <p class="printed">
        {chosen
          .filter(([, text]) => text)
          .map(([name, text]) => `${t.audit[name]}: ${showDirections(text)}`)
          .join(" · ")}
      </p>
    </>
  );
  if (from.fault || until.fault) return {fields};
  return {
    fields,
    options: {
      from: from.day,
      until: until.day,
      utc_offset: findOffset(until.day),
      collection: texts.what ? texts.what.split(" ") : undefined,
      wallet: texts.person || undefined,
      organisation: texts.organisation || undefined,
      action: texts.action || undefined,
    },
  };
}
