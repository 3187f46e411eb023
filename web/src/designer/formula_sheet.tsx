// SPDX-License-Identifier: Apache-2.0
// The user writes a formula as one text.  The node reads it, and decides whether it is stored.
import type {JSX} from "preact";
import {useId, useRef, useState} from "preact/hooks";
import {useQuery} from "../state/query";
import {language, t} from "../texts";
import {Button} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {ChangeSheet, type ColumnProps} from "./change_sheet";
import {nameColumn} from "./columns";
import {SelectField, listDecimals} from "./controls";
import type {EditProps} from "./edit_forms";
import {listTerms} from "./formula_terms";
import {type Edit, requestFormulas} from "./requests";

/** `member` is a column that the formula cannot use. */
type HelpProps = {collection: string; member?: string; onInsert: (text: string) => void};

export function FormulaHelp({collection, member, onInsert}: HelpProps): JSX.Element {
  const [groups] = useState(() => listTerms(collection, member));
  return (
    <div class="field terms">
      <p class="hint">{t.formula.insert}</p>
      {groups.map(({title, terms}, at) => (
        <details open={at === 0}>
          <summary>
            <bdi>{title}</bdi>
          </summary>
          {terms.map(({label, text}) => (
            <Button onClick={() => onInsert(text)}>{label}</Button>
          ))}
        </details>
      ))}
      <details>
        <summary>{t.formula.examplesTitle}</summary>
        {t.formula.examples.map(([formula, meaning]) => (
          <p class="hint">
            <code class="line">{formula}</code> {meaning}
          </p>
        ))}
      </details>
    </div>
  );
}

/** Replaces the selection of the field, as if the user had typed the text. */
export function insertTerm(field: HTMLTextAreaElement, text: string): void {
  field.setRangeText(text, field.selectionStart, field.selectionEnd, "end");
  field.focus();
  field.dispatchEvent(new Event("input"));
}

export function FormulaFields({edit, change}: EditProps): JSX.Element {
  const id = useId();
  const area = useRef<HTMLTextAreaElement>(null);
  return (
    <>
      <div class="field">
        <label for={id}>{t.formula.title}</label>
        <textarea
          id={id}
          ref={area}
          rows={2}
          value={edit.formula}
          autocapitalize="off"
          autocomplete="off"
          spellcheck={false}
          onInput={({currentTarget}) => change({formula: currentTarget.value})}
        />
        <p class="hint">{t.formula.isPublic}</p>
      </div>
      <FormulaHelp
        collection={edit.collection}
        member={edit.member}
        onInsert={(text) => insertTerm(area.current!, text)}
      />
      <SelectField
        label={t.designer.decimals}
        value={String(edit.decimals ?? "")}
        options={[["", t.formula.automatic], ...listDecimals(0)]}
        onChange={(count) => change({decimals: count ? Number(count) : undefined})}
      />
    </>
  );
}

export function FormulaSheet({basis, column}: ColumnProps): JSX.Element {
  const [changed, setChanged] = useState<Edit>();
  const present = useQuery([], async (signal): Promise<Edit> => {
    const formulas = await requestFormulas(basis.source, language.value, signal);
    const {text = "", decimals} = formulas?.[`${basis.collection}.${column.name}`] ?? {};
    return {
      ...nameColumn(column),
      verb: "compute",
      formula: text,
      decimals,
      language: language.value,
    };
  });
  const edit = changed ?? present.data;
  if (!edit)
    return (
      <Sheet title={basis.title}>
        <div class="designer small">
          <Loaded query={present}>{() => null}</Loaded>
        </div>
      </Sheet>
    );
  const isNew = edit.formula !== present.data?.formula || edit.decimals !== present.data?.decimals;
  return (
    <ChangeSheet basis={basis} edits={isNew && edit.formula!.trim() ? [edit] : []}>
      <FormulaFields edit={edit} change={(part) => setChanged({...edit, ...part})} />
    </ChangeSheet>
  );
}
