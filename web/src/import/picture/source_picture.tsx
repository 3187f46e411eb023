// SPDX-License-Identifier: Apache-2.0
// The picture of a file of which an import leaves something out.
import type {SheetPicture} from "jotchain/api";
import type {JSX} from "preact";
import {t} from "../../texts";
import "../../texts/en/import";
import type {Source} from "../source";
import {type RowChoice, type Spot, listHeadings, mayBeHeading} from "./model";
import {Picture} from "./picture";

/** The table exists already, so a row can begin no further one. */
function listChoices({tables: [table]}: SheetPicture, {row, mark}: Spot): RowChoice[] {
  if (!mark) return ["header"];
  if (mark.role === "header") return [];
  const choices: RowChoice[] = ["record", "left_out", "header"];
  if (mayBeHeading(row, table)) choices.push("heading");
  return choices.filter((one) => one !== mark.role || !!mark.doubt);
}

export function SourcePicture({source}: {source: Source}): JSX.Element | null {
  const {picture, sheet} = source.layout.value!;
  if (!picture) return null;
  function choose(choice: RowChoice, spot: Spot): void {
    const rows = choice === "heading" ? listHeadings(picture!, spot) : [spot.row.row];
    if (choice === "header") source.chooseHeaderRow(spot.row.row);
    else source.chooseRows(rows, choice);
    void source.read();
  }
  return (
    <Picture
      picture={picture}
      label={t.import.picture.title(sheet || source.name)}
      isBusy={source.isReading.value}
      listChoices={(spot) => listChoices(picture, spot)}
      onChoose={choose}
      onUnfold={(above) => source.unfold(above)}
    />
  );
}
