// SPDX-License-Identifier: Apache-2.0
// The picture of a file of which an import leaves something out.
import type {JSX} from "preact";
import {t} from "../../texts";
import type {Source} from "../source";
import type {RowChoice, Spot} from "./model";
import {Picture} from "./picture";

/** The table exists already, so a row can begin no further one, and a heading has no column. */
function listChoices({mark}: Spot): RowChoice[] {
  if (mark?.role === "header") return [];
  const choices: RowChoice[] = mark ? ["record", "left_out", "header"] : ["header"];
  return choices.filter((one) => one !== mark?.role);
}

export function SourcePicture({source}: {source: Source}): JSX.Element | null {
  const {picture, sheet} = source.layout.value!;
  if (!picture) return null;
  function choose(choice: RowChoice, {row: {row}}: Spot): void {
    if (choice === "header") source.chooseHeaderRow(row);
    else source.chooseRow(row, choice === "record");
    void source.read();
  }
  return (
    <Picture
      picture={picture}
      label={t.import.picture.title(sheet || source.name)}
      isBusy={source.isReading.value}
      listChoices={listChoices}
      onChoose={choose}
      onUnfold={(above) => source.unfold(above)}
    />
  );
}
