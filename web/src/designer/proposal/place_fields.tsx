// SPDX-License-Identifier: Apache-2.0
// Lets the user overrule where the node has found the header and the records of a table.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {t} from "../../texts";
import {Tick} from "../controls";
import {type SheetProps, chooseHeader} from "./choices";

type FieldProps = {
  label: string;
  value: string;
  example: string;
  pattern: string;
  onChange: (text: string) => void;
};

/** Half of such a text means other rows, so it counts only when the user leaves the field. */
function PatternField({label, value, example, pattern, onChange}: FieldProps): JSX.Element {
  const [typed, setTyped] = useState<string>();
  const [isWrong, setWrong] = useState(false);
  function finish(input: HTMLInputElement): void {
    setWrong(!input.validity.valid);
    if (!input.validity.valid) return;
    setTyped(undefined);
    onChange(input.value);
  }
  return (
    <label class="field place">
      {label}
      {isWrong && (
        <small class="error" role="alert">
          {t.designer.writeLike(example)}
        </small>
      )}
      <input
        value={typed ?? value}
        pattern={pattern}
        maxLength={1000}
        aria-invalid={isWrong}
        onInput={({currentTarget}) => setTyped(currentTarget.value)}
        onChange={({currentTarget}) => finish(currentTarget)}
      />
    </label>
  );
}

export function PlaceFields({sheet, chosen, onChange}: SheetProps): JSX.Element {
  const {designer} = t;
  return (
    <>
      <div class="row">
        <PatternField
          label={designer.range}
          value={chosen.range ?? sheet.range}
          example="A1:D40"
          pattern="[A-Za-z]{1,3}\d{1,7}:[A-Za-z]{1,3}\d{1,7}"
          onChange={(range) => onChange({...chosen, range: range.toUpperCase() || undefined})}
        />
        <PatternField
          label={t.import.headerRow}
          value={
            chosen.no_header ? "" : String((chosen.header_row ?? sheet.import.header_row) || "")
          }
          example="3"
          pattern="[1-9]\d{0,6}"
          onChange={(row) => onChange(chooseHeader(chosen, row))}
        />
        <PatternField
          label={designer.omitRows}
          value={chosen.omit_rows?.join(", ") ?? ""}
          example="7, 12"
          pattern=" *([1-9]\d{0,6}([, ]+|$))*"
          onChange={(rows) => onChange({...chosen, omit_rows: rows.match(/\d+/g)?.map(Number)})}
        />
      </div>
      <Tick
        label={designer.noHeader}
        value={chosen.no_header}
        onChange={(hasNone) => onChange(chooseHeader(chosen, hasNone ? "none" : ""))}
      />
    </>
  );
}
