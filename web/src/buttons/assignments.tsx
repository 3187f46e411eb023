// SPDX-License-Identifier: Apache-2.0
// The fields in which the user gives columns their formulas.
import type {VNode} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";
import type {Column} from "../registers/columns";
import {t} from "../texts";
import {Button} from "../ui/basics";
import {Field} from "../ui/field";
import {Menu} from "../ui/menu";
import {labelColumn} from "./formulas";
import type {Assignment} from "./steps";

type Props = {
  table: string;
  /** Those that can get a formula. */
  columns: Column[];
  set: Assignment[];
  /** An assignment that the user changes loses its fault. */
  faults: Map<Assignment, string>;
  onChange: (set: Assignment[]) => void;
};

export function Assignments({table, columns, set, faults, onChange}: Props): VNode {
  const words = t.buttons;
  const unused = columns.filter(({name}) => !set.some(({column}) => column === name));
  const write = (own: Assignment, formula: string): void =>
    onChange(set.map((one) => (one === own ? {column: one.column, formula} : one)));
  const last = useRef<HTMLTextAreaElement>(null);
  const hasAdded = useRef(false);
  useLayoutEffect(() => {
    if (hasAdded.current) last.current?.focus();
    hasAdded.current = false;
  }, [set.length]);
  function add(column: string): void {
    hasAdded.current = true;
    onChange([...set, {column, formula: ""}]);
  }
  return (
    <>
      {set.map((one) => (
        <div key={one.column} class="assignment">
          <Field label={labelColumn(table, one.column)} error={faults.get(one)}>
            {(control) => (
              <textarea
                {...control}
                ref={one === set.at(-1) ? last : undefined}
                rows={1}
                value={one.formula}
                placeholder={words.empties}
                autocapitalize="off"
                autocomplete="off"
                spellcheck={false}
                onInput={({currentTarget}) => write(one, currentTarget.value)}
              />
            )}
          </Field>
          <Button
            class="quiet"
            icon="close"
            label={words.remove(labelColumn(table, one.column))}
            onClick={() => onChange(set.filter((other) => other !== one))}
          />
        </div>
      ))}
      {unused.length > 0 && (
        <Menu label={words.setColumn} icon="plus">
          {unused.map(({name, label}) => (
            <Button key={name} onClick={() => add(name)}>
              {label}
            </Button>
          ))}
        </Menu>
      )}
    </>
  );
}
