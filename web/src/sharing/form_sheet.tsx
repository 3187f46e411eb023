// SPDX-License-Identifier: Apache-2.0
// Proposes the version of a register that declares, changes or removes a form for outsiders.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {type ChangeBasis, ChangeSheet} from "../designer/change_sheet";
import {showWithSource} from "../designer/column_sheets";
import {listColumns} from "../designer/columns";
import {
  ChoicesField as LinesField,
  type Option,
  SelectField,
  TextField,
} from "../designer/controls";
import {t} from "../texts";
import {labelOfView} from "../texts/format";
import {cleanText} from "../texts/unicode";
import {Loaded} from "../widgets/loaded";
import {listDeclaredForms} from "./declared_forms";
import {OfferSheet, OfferedColumns, showOfferSheet} from "./offer_sheet";
import {usePublished} from "./published";

function FormSheet({basis, first}: {basis: ChangeBasis; first?: string}): JSX.Element {
  const words = t.outsideForms;
  const {collection} = basis;
  const offers = usePublished();
  const blank = {name: words.usualName, columns: [] as string[], introduction: ""};
  const [forms] = useState(() => listDeclaredForms().filter((one) => one.table === collection));
  const [declared, setDeclared] = useState(forms.find(({name}) => !first || name === first));
  const [draft, setDraft] = useState<typeof blank>(declared ?? blank);
  const {columns} = draft;
  const value = declared?.name ?? cleanText(draft.name);
  const introduction = cleanText(draft.introduction);
  const isUnchanged =
    declared?.introduction === introduction && declared.columns.join() === columns.join();
  function choose(chosen: string): void {
    const next = forms.find(({name}) => name === chosen);
    setDeclared(next);
    setDraft(next ?? blank);
  }
  return (
    <OfferSheet
      basis={basis}
      edit={{verb: declared ? "change_form" : "add_form", collection, value, columns, introduction}}
      isComplete={value !== "" && columns.length > 0}
      unchanged={isUnchanged && words.isDeclared}
    >
      {forms.length > 0 && (
        <SelectField
          label={words.form}
          value={declared?.name}
          options={[
            ["", words.newForm],
            ...forms.map(({name}): Option => [name, labelOfView(name)]),
          ]}
          onChange={choose}
        />
      )}
      {!declared && (
        <TextField
          label={words.name}
          value={draft.name}
          onChange={(name) => setDraft({...draft, name})}
        />
      )}
      <LinesField
        label={words.introduction}
        value={draft.introduction.split("\n")}
        onChange={(lines) => setDraft({...draft, introduction: lines.join("\n")})}
      />
      <Loaded query={offers}>
        {({askable}) => (
          <OfferedColumns
            columns={listColumns(collection).filter(({name}) =>
              askable[collection]?.includes(name),
            )}
            hint={words.columnsHint}
            value={columns}
            onChange={(ticked) => setDraft({...draft, columns: ticked})}
          />
        )}
      </Loaded>
    </OfferSheet>
  );
}

export const showFormSheet = (collection: string, form?: string): Promise<void> =>
  showOfferSheet(t.grid.outsideForm, collection, (basis) => (
    <FormSheet basis={basis} first={form} />
  ));

export const showFormRemoval = (collection: string, form: string): Promise<void> =>
  showWithSource(`${t.outsideForms.remove}: ${labelOfView(form)}`, collection, (basis) => (
    <ChangeSheet basis={basis} edits={[{verb: "remove_form", collection, value: form}]}>
      <p>{t.outsideForms.removeEffect}</p>
    </ChangeSheet>
  ));
