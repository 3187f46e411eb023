// SPDX-License-Identifier: Apache-2.0
// Keeps the arrangement of a list under a name: for the user, or as a view of the register.
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {listPublicConditions} from "../records/filters";
import {isDeclared} from "../state/descriptions";
import {describeError} from "../state/errors";
import {type View, setView} from "../state/list_views";
import {hasRole} from "../state/network";
import {type OwnView, addressOfOwnView, listOwnViews} from "../state/own_views";
import {linkTo, linkToList, navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en/grid";
import {cleanText} from "../texts/unicode";
import {Note} from "../ui/basics";
import {Field} from "../ui/field";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {keepPrivate} from "./list_address";
import {deleteOwnView, storeOwnView} from "./private_views";
import type {ShownList} from "./shown_list";

const NAME_CHARACTERS_MAX = 60;

type Props = {list: ShownList; chosen: View; own?: OwnView; onSaved: () => void};

/** A view with the same name is replaced. */
async function saveOwnView({list, chosen, own, onSaved}: Props, name: string): Promise<void> {
  const {collection, columns, view} = list;
  const old = [own, ...listOwnViews()].find(
    (one) => one?.collection === collection && one.name === name,
  );
  const saved = {id: old?.id ?? Date.now().toString(36), collection, name, base: view?.name ?? ""};
  await storeOwnView(saved, chosen, columns);
  onSaved();
  setView(addressOfOwnView(saved).join("/"), undefined);
  navigate(linkTo(...addressOfOwnView(saved)));
}

export async function removeOwnView(own: OwnView): Promise<void> {
  try {
    await deleteOwnView(own);
    setView(addressOfOwnView(own).join("/"), undefined);
    navigate(linkToList(own.collection));
  } catch (error) {
    showDialog(
      <Sheet title={t.grid.views.remove}>
        <Note kind="bad" title={describeError(error)} />
      </Sheet>,
    );
  }
}

export function SaveViewSheet(props: Props): VNode {
  const {
    list: {collection, columns, gridColumns, view, group},
    chosen,
    own,
  } = props;
  const [error, setError] = useState("");
  const {filters} = chosen;
  const isOnNode = keepPrivate(filters, columns).length > 0;
  const namesPrivateText = filters.some(({member, oneOf, refers}) => {
    const column = columns.find(({name}) => name === member);
    return (
      column &&
      (oneOf ?? refers) !== undefined &&
      !listPublicConditions(column).includes(oneOf ? "oneOf" : "refers")
    );
  });
  const words = t.grid.views;
  async function submit(form: HTMLFormElement): Promise<boolean> {
    const answers = new FormData(form);
    const name = cleanText(String(answers.get("name")));
    setError(name ? "" : t.forms.missing(words.name));
    if (name && answers.get("for") !== "all") await saveOwnView(props, name);
    else if (name) {
      const {proposeView} = await import("../designer/propose_view");
      await proposeView({
        collection,
        name,
        filters,
        group,
        base: view,
        sort: chosen.sort,
        columns: gridColumns.flatMap(({column}) => column?.name ?? []),
      });
    }
    return !!name;
  }
  return (
    <Sheet title={words.save} action={t.common.save} onSubmit={submit}>
      <Field label={words.name} hint={words.hint} error={error}>
        {(control) => (
          <input
            {...control}
            name="name"
            defaultValue={own?.name}
            maxLength={NAME_CHARACTERS_MAX}
            autocomplete="off"
          />
        )}
      </Field>
      {hasRole("admin") && isDeclared(collection) && !namesPrivateText ? (
        <fieldset>
          <legend>{words.forWhom}</legend>
          <label class="tickbox">
            <input type="radio" name="for" defaultChecked />
            {isOnNode ? words.forMeOnNode : words.forMe}
          </label>
          <label class="tickbox">
            <input type="radio" name="for" value="all" />
            {words.forAll}
          </label>
        </fieldset>
      ) : (
        !isOnNode && <p>{words.onlyHere}</p>
      )}
      {isOnNode && (
        <Note kind="lock" title={words.onNode}>
          {words.erasable}
        </Note>
      )}
      {chosen.q && <Note kind="lock" title={words.leftOut} />}
    </Sheet>
  );
}
