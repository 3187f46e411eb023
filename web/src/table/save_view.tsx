// SPDX-License-Identifier: Apache-2.0
// Keeps the arrangement of a list under a name: in this browser, or as a view of the register.
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {isDeclared} from "../state/descriptions";
import {type View, setView} from "../state/list_views";
import {hasRole} from "../state/network";
import {type OwnView, addressOfOwnView, listOwnViews, setOwnViews} from "../state/own_views";
import {linkTo, linkToList, navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en_grid";
import {cleanText} from "../texts/unicode";
import {Note} from "../ui/basics";
import {Field} from "../ui/field";
import {Sheet} from "../widgets/sheet";
import {keepPublic, writeView} from "./list_address";
import type {ShownList} from "./shown_list";

const NAME_CHARACTERS_MAX = 60;

type Props = {list: ShownList; chosen: View; own?: OwnView; onSaved: () => void};

/** A view with the same name is replaced. */
function saveOwnView({list, chosen, onSaved}: Props, name: string): void {
  const {collection, members, view} = list;
  const all = listOwnViews();
  const old = all.find((one) => one.collection === collection && one.name === name);
  const saved = {
    id: old?.id ?? Date.now().toString(36),
    collection,
    name,
    base: view?.name ?? "",
    query: writeView(chosen, members),
  };
  setOwnViews(old ? all.map((one) => (one === old ? saved : one)) : [...all, saved]);
  onSaved();
  setView(addressOfOwnView(saved).join("/"), undefined);
  navigate(linkTo(...addressOfOwnView(saved)));
}

export function removeOwnView({id, collection}: OwnView): void {
  setOwnViews(listOwnViews().filter((view) => view.id !== id));
  navigate(linkToList(collection));
}

export function SaveViewSheet(props: Props): VNode {
  const {
    list: {collection, members, columns, view, group},
    chosen,
    own,
  } = props;
  const [error, setError] = useState("");
  const filters = keepPublic(chosen.filters, members);
  const words = t.grid.views;
  async function submit(form: HTMLFormElement): Promise<boolean> {
    const answers = new FormData(form);
    const name = cleanText(String(answers.get("name")));
    setError(name ? "" : t.forms.missing(words.name));
    if (name && answers.get("for") !== "all") saveOwnView(props, name);
    else if (name) {
      (await import("../designer/propose_view")).proposeView({
        collection,
        name,
        filters,
        group,
        base: view,
        sort: chosen.sort,
        columns: columns.flatMap(({member}) => member?.name ?? []),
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
      {hasRole("admin") && isDeclared(collection) ? (
        <fieldset>
          <legend>{words.forWhom}</legend>
          <label class="tickbox">
            <input type="radio" name="for" defaultChecked />
            {words.forMe}
          </label>
          <label class="tickbox">
            <input type="radio" name="for" value="all" />
            {words.forAll}
          </label>
        </fieldset>
      ) : (
        <p>{words.onlyHere}</p>
      )}
      {(chosen.q || filters.length < chosen.filters.length) && (
        <Note kind="lock" title={words.leftOut} />
      )}
    </Sheet>
  );
}
