// SPDX-License-Identifier: Apache-2.0
// Asks about the rows that do not look like the others.  They are left out unless they are kept.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {Examples} from "../../import/questions";
import {describeRemark} from "../../import/remarks";
import {t} from "../../texts";
import {formatNumber} from "../../texts/format";
import {Button} from "../../ui/basics";
import type {SheetProps} from "./choices";

const FIRST_ROWS = 10;

export function OddRows({sheet, chosen, onChange}: SheetProps): JSX.Element | null {
  const [showsAll, setShowsAll] = useState(false);
  const all = sheet.odd_rows;
  if (all.length === 0) return null;
  const texts = t.designer.oddRows;
  const kept = chosen.keep_rows ?? [];
  const keep = (keep_rows: number[]): void => onChange({...chosen, keep_rows});
  const keepsAll = all.every(({row}) => kept.includes(row));
  return (
    <fieldset class="question odd-rows">
      <legend>{texts.title(formatNumber(all.length))}</legend>
      <ul>
        {(showsAll ? all : all.slice(0, FIRST_ROWS)).map(({row, cells, remark}) => (
          <li key={row}>
            <p>
              <b>
                {t.import.row} {row}
              </b>{" "}
              <Examples texts={cells.filter(Boolean)} />
              <small>{describeRemark({...remark, params: {row, ...remark.params}})}</small>
            </p>
            <div class="segments" role="group" aria-label={`${t.import.row} ${row}`}>
              {[false, true].map((isKept) => (
                <button
                  type="button"
                  aria-pressed={kept.includes(row) === isKept}
                  onClick={() =>
                    keep([...kept.filter((one) => one !== row), ...(isKept ? [row] : [])])
                  }
                >
                  {isKept ? texts.keep : t.import.leaveOut}
                </button>
              ))}
            </div>
          </li>
        ))}
      </ul>
      {all.length > 1 && (
        <div class="buttons">
          <Button onClick={() => keep(keepsAll ? [] : all.map(({row}) => row))}>
            {keepsAll ? texts.leaveAllOut : texts.keepAll}
          </Button>
          {all.length > FIRST_ROWS && (
            <Button onClick={() => setShowsAll(!showsAll)}>
              {showsAll ? texts.showFewer : texts.showAll}
            </Button>
          )}
        </div>
      )}
    </fieldset>
  );
}
