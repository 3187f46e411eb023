// SPDX-License-Identifier: Apache-2.0
// Proposes the version of a register that declares a published view.  It publishes nothing yet.
import type {RegisterView} from "jotchain/api";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {type ChangeBasis, ChangeSheet} from "../designer/change_sheet";
import {showWithSource} from "../designer/column_sheets";
import {listDeclaredColumns} from "../designer/columns";
import {Conditions} from "../designer/conditions";
import {type Option, SelectField, TextField, Tick} from "../designer/controls";
import {isCompleteEdit} from "../designer/edit_forms";
import {isPictureColumn} from "../designer/offers/pictures";
import {type ViewProposal, convertView} from "../designer/propose_view";
import type {Edit} from "../designer/requests";
import type {Column} from "../registers/columns";
import {readsOtherRecords} from "../registers/derived";
import {listWithPaths} from "../registers/paths";
import {isReplaced} from "../registers/served_columns";
import {isSimple} from "../registers/served_types";
import {savedViews} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/sharing";
import {labelOf, labelOfView} from "../texts/format";
import {cleanText} from "../texts/unicode";
import {Note} from "../ui/basics";
import {OfferSheet, OfferedColumns, showOfferSheet} from "./offer_sheet";

/** The list as the user has arranged it. */
type Start = Omit<ViewProposal, "name" | "group"> & {hasSearch?: boolean};

const listViews = (table: string): RegisterView[] =>
  savedViews.value.filter((view) => view.table === table);

const listPublishable = (table: string): Column[] =>
  listDeclaredColumns(table)
    .filter(isSimple)
    .filter(
      ({name, kind}) =>
        kind !== "wallet" && !readsOtherRecords(table, name) && !isReplaced(table, name),
    );

/** Behind a reference, only stored columns can be published. */
const listWithReferenced = (table: string): Column[] =>
  listWithPaths(table, listPublishable)
    .filter(({name, isDerived}) => !isDerived || !name.includes("."))
    .concat(listDeclaredColumns(table).filter(({name}) => isPictureColumn(table, name)));

/** A private column is published only if the user ticks it. */
function proposeColumns({collection, columns}: Start, view?: RegisterView): string[] {
  if (view?.published.length) return view.published;
  return listPublishable(collection)
    .filter(({name, isPrivate}) => !isPrivate && columns.includes(name))
    .map(({name}) => name);
}

function PublishSheet({basis, start}: {basis: ChangeBasis; start: Start}): JSX.Element {
  const words = t.publishing;
  const {collection} = basis;
  const [views] = useState(() => listViews(collection));
  const [view, setView] = useState(start.filters.length > 0 ? undefined : start.base);
  const [ticked, setTicked] = useState(() => proposeColumns(start, view));
  const beginsWithPicture = (names: string[]): boolean =>
    isPictureColumn(collection, names[0] ?? "");
  const [isGallery, setGallery] = useState(beginsWithPicture(ticked));
  const picture = ticked.find((name) => isPictureColumn(collection, name));
  // The node shows a view whose first column is a file as a gallery.
  const first = ticked.find((name) => isPictureColumn(collection, name) === isGallery);
  const published = first ? [first, ...ticked.filter((name) => name !== first)] : ticked;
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
  function choose(chosen: string): void {
    const next = views.find((one) => one.name === chosen);
    setView(next);
    setTicked(proposeColumns(start, next));
    setGallery(beginsWithPicture(proposeColumns(start, next)));
  }
  return (
    <OfferSheet
      basis={basis}
      edit={edit}
      isComplete={published.length > 0 && isCompleteEdit(edit)}
      unchanged={isDeclared && words.isDeclared}
    >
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
      <OfferedColumns
        columns={listWithReferenced(collection)}
        hint={words.columnsHint}
        value={ticked}
        onChange={setTicked}
      />
      {picture && (
        <Tick
          label={words.asGallery}
          advice={words.onlyPictures}
          value={isGallery}
          onChange={setGallery}
        />
      )}
    </OfferSheet>
  );
}

export const showPublishSheet = (start: Start): Promise<void> =>
  showOfferSheet(t.grid.publish, start.collection, (basis) => (
    <PublishSheet basis={basis} start={start} />
  ));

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
