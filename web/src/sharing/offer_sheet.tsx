// SPDX-License-Identifier: Apache-2.0
// What the dialogs for a published view and for a form have in common.
import type {ComponentChildren as Children, JSX} from "preact";
import {type ChangeBasis, ChangeSheet} from "../designer/change_sheet";
import {showWithSource} from "../designer/column_sheets";
import type {Option} from "../designer/controls";
import type {Edit} from "../designer/requests";
import {Ticks} from "../rights/ticks";
import {navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en/sharing";
import {labelOf} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {closeDialog} from "../widgets/dialog";
import {linkToPreview} from "../designer/offers/published";

type ColumnsProps = {
  columns: {name: string; label: string; isPrivate: boolean}[];
  hint: string;
  value: string[];
  onChange: (value: string[]) => void;
};

export function OfferedColumns({columns, hint, ...ticks}: ColumnsProps): JSX.Element {
  const options = columns.map(({name, label, isPrivate}): Option => [
    name,
    isPrivate ? t.publishing.privateColumn(label) : label,
  ]);
  return (
    <fieldset>
      <legend>{t.publishing.columns}</legend>
      <p class="under">{hint}</p>
      <Ticks options={options} {...ticks} />
    </fieldset>
  );
}

type Props = {
  basis: ChangeBasis;
  edit: Edit;
  isComplete: boolean;
  /** It says that the register has this declaration already. */
  unchanged: string | false;
  children: Children;
};

export function OfferSheet({basis, edit, isComplete, unchanged, children}: Props): JSX.Element {
  const words = t.publishing;
  function showPreview(): void {
    closeDialog();
    navigate(linkToPreview(basis.collection, edit.value!));
  }
  return (
    <ChangeSheet basis={basis} edits={isComplete && !unchanged ? [edit] : []} onDone={showPreview}>
      <div class="rights-form roomy">
        {unchanged ? (
          <Note
            kind="good"
            title={unchanged}
            buttons={<Button onClick={showPreview}>{words.preview}</Button>}
          />
        ) : (
          <Note kind="lock" title={words.notYet}>
            {words.previewFirst}
          </Note>
        )}
        {children}
      </div>
    </ChangeSheet>
  );
}

export const showOfferSheet = (
  task: string,
  collection: string,
  render: (basis: ChangeBasis) => JSX.Element,
): Promise<void> => showWithSource(`${task}: ${labelOf(collection)}`, collection, render);
