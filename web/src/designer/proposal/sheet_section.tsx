// SPDX-License-Identifier: Apache-2.0
// One sheet or block of the file: its table and its doubts, or why it is left out.
import type {JSX} from "preact";
import {useRef, useState} from "preact/hooks";
import {t} from "../../texts";
import "../../texts/en/import";
import {formatNumber} from "../../texts/format";
import {Button} from "../../ui/basics";
import {SheetForm} from "../workbook/sheet_form";
import {AdjustButton} from "./adjust_button";
import type {SheetProps} from "./choices";
import {Doubts} from "./doubts";
import {TablePreview} from "./table_preview";
import {describeOmission} from "./wording";

export function SheetSection(props: SheetProps): JSX.Element {
  const {sheet, sheets, chosen, onChange} = props;
  const [isOpen, setOpen] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  const isLeftOut = chosen.left_out ?? sheet.left_out;
  // The node may not have answered yet, or may refuse the sheet.
  const isTable = !isLeftOut && !sheet.left_out;
  const isJoinedPart = sheet.why_left_out?.code === "joined";
  const name = isTable ? sheet.label : (sheet.list_of ?? sheet.name);
  const verb = isLeftOut ? t.import.include : t.designer.leaveTableOut;
  function toggle(): void {
    onChange({...chosen, left_out: !isLeftOut});
    setOpen(false);
    heading.current!.focus(); // The button disappears.
  }
  const toggleButton = (
    <Button label={`${verb}: ${name}`} onClick={toggle}>
      {verb}
    </Button>
  );
  return (
    <section class="proposed" data-left-out={!isTable}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          <bdi>{name}</bdi>{" "}
          <small>
            {isTable && t.import.rows(formatNumber(sheet.rows))}
            {isLeftOut && !isJoinedPart && t.designer.isLeftOut}
          </small>
        </h2>
        {isTable ? (
          <AdjustButton subject={name} isOpen={isOpen} onToggle={setOpen} />
        ) : (
          !isJoinedPart && toggleButton
        )}
      </header>
      {(isLeftOut || isJoinedPart) && sheet.why_left_out && (
        <p class="under">{describeOmission(sheet.why_left_out)}</p>
      )}
      {isTable && (
        <>
          <TablePreview sheet={sheet} sheets={sheets} />
          {isOpen && (
            <div class="adjustments">
              {!sheet.list_of && <SheetForm {...props} />}
              {sheets.length > 1 && <p class="after">{toggleButton}</p>}
            </div>
          )}
          {sheet.list_of && <p class="under">{t.designer.listTable}</p>}
        </>
      )}
      {((isTable && !sheet.list_of) || isJoinedPart) && <Doubts {...props} />}
    </section>
  );
}
