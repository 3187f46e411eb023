// SPDX-License-Identifier: Apache-2.0
// Lets the user overrule where the node has found the header and the records of a table.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {FileError} from "../../import/preview";
import {t} from "../../texts";
import {Tick} from "../controls";
import {type SheetProps, chooseHeader} from "./choices";

export const isAboutPlace = (error: unknown): boolean =>
  error instanceof FileError &&
  error.remark.code === "bad_choice" &&
  ["range", "header-row"].includes(String(error.remark.params.option));

type FieldProps = {
  label: string;
  value: string;
  example: string;
  pattern: string;
  refusal?: string;
  onChange: (text: string) => void;
};

/** Half of such a text means other rows, so it counts only when the user leaves the field. */
function PatternField({
  label,
  value,
  example,
  pattern,
  refusal,
  onChange,
}: FieldProps): JSX.Element {
  const [typed, setTyped] = useState<string>();
  const [isWrong, setWrong] = useState(false);
  const fault = isWrong ? t.designer.writeLike(example) : refusal;
  function finish(input: HTMLInputElement): void {
    setWrong(!input.validity.valid);
    if (!input.validity.valid) return;
    setTyped(undefined);
    onChange(input.value);
  }
  return (
    <label class="field place">
      {label}
      {fault && (
        <small class="error" role="alert">
          {fault}
        </small>
      )}
      <input
        value={typed ?? value}
        pattern={pattern}
        maxLength={1000}
        aria-invalid={!!fault}
        onInput={({currentTarget}) => setTyped(currentTarget.value)}
        onChange={({currentTarget}) => finish(currentTarget)}
      />
    </label>
  );
}

export function PlaceFields({sheet, chosen, accepted, onChange}: SheetProps): JSX.Element {
  const {designer} = t;
  const findRefusal = (choice: keyof typeof designer.badPlaces): string | undefined =>
    accepted && String(accepted[choice]) !== String(chosen[choice])
      ? designer.badPlaces[choice]
      : undefined;
  return (
    <>
      <div class="row">
        <PatternField
          label={designer.range}
          value={chosen.range ?? sheet.range}
          example="A1:D40"
          refusal={findRefusal("range")}
          pattern="[A-Za-z]{1,3}\d{1,7}:[A-Za-z]{1,3}\d{1,7}"
          onChange={(range) => onChange({...chosen, range: range.toUpperCase() || undefined})}
        />
        <PatternField
          label={t.import.headerRow}
          value={
            chosen.no_header ? "" : String((chosen.header_row ?? sheet.import.header_row) || "")
          }
          example="3"
          refusal={findRefusal("header_row")}
          pattern="[1-9]\d{0,6}"
          onChange={(row) => onChange(chooseHeader(chosen, row))}
        />
        <PatternField
          label={designer.omitRows}
          value={chosen.omit_rows?.join(", ") ?? ""}
          example="7, 12"
          refusal={findRefusal("omit_rows")}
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
