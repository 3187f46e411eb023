// SPDX-License-Identifier: Apache-2.0
// Proposes the version of a register that declares a published view.  It publishes nothing yet.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {type ChangeBasis, ChangeSheet} from "../designer/change_sheet";
import {showWithSource} from "../designer/column_sheets";
import {type TypedColumn, hasProtocol3, listColumns} from "../designer/columns";
import {Conditions} from "../designer/conditions";
import {type Option, SelectField, TextField} from "../designer/controls";
import {isCompleteEdit} from "../designer/edit_forms";
import {type ViewProposal, convertView} from "../designer/propose_view";
import type {Edit} from "../designer/requests";
import {readsOtherRecords} from "../registers/derived";
import {listWithPaths} from "../registers/paths";
import {Ticks} from "../rights/ticks";
import {type SavedView, describeCollection, savedViews} from "../state/descriptions";
import {navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en_sharing";
import {labelOf, labelOfView} from "../texts/format";
import {cleanText} from "../texts/unicode";
import {Button, Note} from "../ui/basics";
import {Sheet, closeDialog, showDialog} from "../widgets/sheet";
import {linkToPreview} from "./published";

/** The list as the user has arranged it. */
type Start = Omit<ViewProposal, "name" | "group"> & {hasSearch?: boolean};

const listViews = (table: string): SavedView[] =>
  savedViews.value.filter(({collection}) => collection === table);

const listPublishable = (table: string): TypedColumn[] =>
  listColumns(table).filter(
    ({name, kind}) =>
      kind &&
      kind !== "wallet" &&
      !readsOtherRecords(table, name) &&
      !describeCollection(table).replaced.has(name),
  );

/** Behind a reference, only stored columns can be published. */
const listWithReferenced = (table: string): TypedColumn[] =>
  listWithPaths(table, listPublishable).filter(
    ({name, isDerived}) => !isDerived || !name.includes("."),
  );

/** A private column is published only if the user ticks it. */
function proposeColumns({collection, columns}: Start, view?: SavedView): string[] {
  if (view?.published.length) return view.published;
  return listPublishable(collection)
    .filter(({name, isPrivate}) => !isPrivate && columns.includes(name))
    .map(({name}) => name);
}

type ColumnsProps = {table: string; value: string[]; onChange: (value: string[]) => void};

function ColumnsField({table, ...ticks}: ColumnsProps): JSX.Element {
  const words = t.publishing;
  const options = listWithReferenced(table).map(({name, label, isPrivate}): Option => [
    name,
    isPrivate ? words.privateColumn(label) : label,
  ]);
  return (
    <fieldset>
      <legend>{words.columns}</legend>
      <p class="under">{words.columnsHint}</p>
      <Ticks options={options} {...ticks} />
    </fieldset>
  );
}

function PublishSheet({basis, start}: {basis: ChangeBasis; start: Start}): JSX.Element {
  const words = t.publishing;
  const {collection} = basis;
  const [views] = useState(() => listViews(collection));
  const [view, setView] = useState(start.filters.length > 0 ? undefined : start.base);
  const [published, setPublished] = useState(() => proposeColumns(start, view));
  const [added, setAdded] = useState(() =>
    convertView({...start, name: words.usualName(labelOf(collection)), group: "", columns: []}),
  );
  const name = view?.name ?? cleanText(added.value!);
  const edit: Edit = {
    ...(view ? {verb: "publish_view", collection} : added),
    value: name,
    published,
  };
  const isDeclared = published.length > 0 && view?.published.join() === published.join();
  const isReady = published.length > 0 && !isDeclared && isCompleteEdit(edit);
  function choose(chosen: string): void {
    const next = views.find((one) => one.name === chosen);
    setView(next);
    setPublished(proposeColumns(start, next));
  }
  function showPreview(): void {
    closeDialog();
    navigate(linkToPreview(collection, name));
  }
  return (
    <ChangeSheet basis={basis} edits={isReady ? [edit] : []} onDone={showPreview}>
      <div class="rights-form roomy">
        {isDeclared ? (
          <Note
            kind="good"
            title={words.isDeclared}
            buttons={<Button onClick={showPreview}>{words.preview}</Button>}
          />
        ) : (
          <Note kind="lock" title={words.notYet}>
            {words.previewFirst}
          </Note>
        )}
        {start.hasSearch && <Note kind="warn" title={words.withoutSearch} />}
        {views.length > 0 && (
          <SelectField
            label={words.view}
            value={view?.name}
            options={[
              ["", words.newView],
              ...views.map((one): Option => [one.name, labelOfView(one.name)]),
            ]}
            onChange={choose}
          />
        )}
        {!view && (
          <>
            <TextField
              label={words.name}
              value={added.value}
              onChange={(value) => setAdded({...added, value})}
            />
            <fieldset>
              <legend>{words.records}</legend>
              <Conditions
                columns={listPublishable(collection)}
                isCheck={false}
                dateRelation="ge"
                advice={added.where!.length > 0 ? words.conditionsHint : words.allRecords}
                value={added.where!}
                onChange={(where) => setAdded({...added, where})}
              />
            </fieldset>
          </>
        )}
        <ColumnsField table={collection} value={published} onChange={setPublished} />
      </div>
    </ChangeSheet>
  );
}

export async function showPublishSheet(start: Start): Promise<void> {
  const title = `${t.grid.publish}: ${labelOf(start.collection)}`;
  if (!hasProtocol3())
    return showDialog(
      <Sheet title={title}>
        <Note kind="lock" title={t.publishing.needsVersion3} />
      </Sheet>,
    );
  await showWithSource(title, start.collection, (basis) => (
    <PublishSheet basis={basis} start={start} />
  ));
}

export function showColumnsOf(collection: string, view: string): Promise<void> {
  const base = listViews(collection).find(({name}) => name === view);
  return showPublishSheet({collection, base, filters: [], sort: "", columns: []});
}

export const showWithdrawal = (collection: string, view: string): Promise<void> =>
  showWithSource(`${t.publishing.withdraw}: ${labelOfView(view)}`, collection, (basis) => (
    <ChangeSheet
      basis={basis}
      edits={[{verb: "publish_view", collection, value: view, published: []}]}
    >
      <p>{t.publishing.withdrawEffect}</p>
    </ChangeSheet>
  ));
