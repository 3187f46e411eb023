// SPDX-License-Identifier: Apache-2.0
// All sheets of a file: for each its tables, and below them its picture.
import type {SheetPicture, SheetPictureTable} from "jotchain/api";
import {Fragment, type JSX} from "preact";
import {useState} from "preact/hooks";
import {Picture} from "../../import/picture/picture";
import {t} from "../../texts";
import "../../texts/en/import";
import {Button, Note} from "../../ui/basics";
import type {Choices, Sheet, SheetChoices} from "../requests";
import {findSheetChoices, replaceSheetChoices} from "./choices";
import {RowChooser} from "./row_choices";
import {SheetSection} from "./sheet_section";

type Props = {
  sheets: Sheet[];
  choices: Choices;
  isBusy: boolean;
  /** The node finds no table with the last choice. */
  isRefused: boolean;
  onChange: (part: Partial<Choices>) => void;
};

type Step = {before: SheetChoices[]; after: SheetChoices[]};

const hasRecords = (sheet: Sheet): boolean =>
  !sheet.left_out || sheet.why_left_out?.code === "joined";

function SheetWithChoices(props: Props & {name: string; picture: SheetPicture}): JSX.Element {
  const {sheets, choices, onChange, name, picture} = props;
  const isTaken = (table: SheetPictureTable): boolean =>
    sheets.some((one) => one.name === table.name && hasRecords(one));
  const makeChooser = (): RowChooser => new RowChooser(picture, isTaken, choices.sheets);
  const chosen = findSheetChoices(choices, name);
  const unfold = (above: number): void =>
    onChange(
      replaceSheetChoices(choices, {
        ...chosen,
        unfold_rows: [...(chosen.unfold_rows ?? []), above],
      }),
    );
  return (
    <Picture
      picture={picture}
      label={t.import.picture.title(name || choices.title)}
      isBusy={props.isBusy}
      isTaken={isTaken}
      listChoices={(spot) => makeChooser().list(spot)}
      onChoose={(choice, spot) => onChange({sheets: makeChooser().choose(choice, spot)})}
      onUnfold={unfold}
      findColumnChoice={(column) => makeChooser().findColumnChoice(column)}
      onChooseColumn={(column) => onChange({sheets: makeChooser().chooseColumn(column)})}
    />
  );
}

export function FileSections(props: Props): JSX.Element {
  const {sheets, choices, onChange} = props;
  const findOwner = (sheet: Sheet): Sheet =>
    sheets.find(({picture}) => picture?.tables.some(({name}) => name === sheet.name)) ?? sheet;
  const drawSection = (sheet: Sheet): JSX.Element => (
    <SheetSection
      key={sheet.name}
      sheet={sheet}
      sheets={sheets}
      chosen={findSheetChoices(choices, sheet.name)}
      onChange={(chosen) => onChange(replaceSheetChoices(choices, chosen))}
      onEncoding={(encoding) => onChange({encoding})}
    />
  );
  const [steps, setSteps] = useState<Step[]>([]);
  // After another change, taking a step back would lose that one too.
  const last = steps.at(-1)?.after === choices.sheets ? steps.at(-1) : undefined;
  function chooseInPicture(part: Partial<Choices>): void {
    setSteps([...(last ? steps : []), {before: choices.sheets, after: part.sheets!}]);
    onChange(part);
  }
  function takeBack(): void {
    setSteps(steps.slice(0, -1));
    onChange({sheets: last!.before});
  }
  function drawSheet([main, tables]: [Sheet, Sheet[]]): JSX.Element {
    const {name, picture} = main;
    const isPictured = picture && tables.some(hasRecords);
    // The picture shows the other cells that are left out.
    const hasSection = (one: Sheet): boolean =>
      one === main || hasRecords(one) || findSheetChoices(choices, one.name).left_out === true;
    return (
      <Fragment key={name}>
        {tables.filter(hasSection).map(drawSection)}
        {isPictured && (
          <SheetWithChoices {...props} name={name} picture={picture} onChange={chooseInPicture} />
        )}
      </Fragment>
    );
  }
  return (
    <div>
      {[...Map.groupBy(sheets, findOwner)].map(drawSheet)}
      <div class="last-choice" role="status">
        {props.isRefused && <Note kind="bad" title={t.designer.badPlace} />}
        {last && <Button onClick={takeBack}>{t.designer.takeBack}</Button>}
      </div>
    </div>
  );
}
