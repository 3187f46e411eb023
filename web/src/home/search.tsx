// SPDX-License-Identifier: Apache-2.0
// The search across everything.  It is a combobox: the focus stays in its field.
import {useLayoutEffect, useState} from "preact/hooks";
import {useQuery} from "../state/query";
import {navigate} from "../state/router";
import {t} from "../texts";
import {Button, Empty, Icon} from "../ui/basics";
import {isComposing, readShortcut} from "../ui/keyboard";
import {Dialog, closeDialog, openDialog, showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {NotSearched} from "../widgets/values";
import type {Result, ResultGroup} from "./find";

/** People who dictate must be able to turn off a shortcut of one character (WCAG 2.1.4). */
const slashOpensSearch = () => localStorage.getItem("slash") !== "false";
const optionId = (index: number) => `found-${index}`;

function openResult({link, onOpen}: Result) {
  closeDialog();
  onOpen?.();
  navigate(link);
}

function Results({groups, chosen}: {groups: ResultGroup[]; chosen?: Result}) {
  const all = groups.flatMap(({results}) => results);
  return <div id="found" role="listbox" aria-label={t.home.results}>
    {groups.map(({title, icon, results}) => <div role="group" aria-label={title}>
      <h3 aria-hidden="true">{title}</h3>
      {results.map((result) => <div role="option" id={optionId(all.indexOf(result))}
        aria-selected={result === chosen} onClick={() => openResult(result)}>
        <Icon name={icon}/><b>{result.title}</b><span>{result.detail}</span>
      </div>)}
    </div>)}
  </div>;
}

const ShortcutSetting = () => <label class="tickbox hint wide">
  <input type="checkbox" defaultChecked={slashOpensSearch()}
    onChange={(event) => localStorage.setItem("slash", String(event.currentTarget.checked))}/>
  {t.home.slash}
</label>;

function SearchDialog() {
  const [{q, index, isEntered}, setState] = useState({q: "", index: 0, isEntered: false});
  const found = useQuery([],
    async (signal) => (await import("./find")).findEverything(q.trim(), signal), [q.trim()]);
  const results = found.data?.groups.flatMap((group) => group.results) ?? [];
  const chosen = results.at(index);
  // Enter can come before the answer of the node.  It must not open a result of an earlier text.
  useLayoutEffect(() => {
    if (isEntered && !found.isLoading && chosen) openResult(chosen);
    document.getElementById(optionId(index))?.scrollIntoView({block: "nearest"});
  });
  function handleKey(event: KeyboardEvent) {
    const step = {ArrowDown: 1, ArrowUp: -1, Enter: 0}[event.key];
    if (step === undefined || isComposing(event)) return;
    event.preventDefault();
    const count = results.length || 1;
    setState({q, index: (index + step + count) % count, isEntered: event.key === "Enter"});
  }
  return <Dialog class="find" label={t.home.search}>
    <div class="search">
      <Icon name="search"/>
      <input role="combobox" aria-label={t.home.search} aria-autocomplete="list"
        aria-controls="found" aria-expanded={results.length > 0}
        aria-activedescendant={chosen && optionId(index)} placeholder={t.home.searchHint}
        autocomplete="off" spellcheck={false} maxLength={200} value={q} onKeyDown={handleKey}
        onInput={(event) => setState({q: event.currentTarget.value, index: 0, isEntered: false})}/>
      <Button class="quiet" icon="close" label={t.common.close} onClick={closeDialog}/>
    </div>
    <div aria-busy={found.isLoading}>
      <Loaded query={found}>
        {({groups}) => groups.length > 0 && <Results groups={groups} chosen={chosen}/>}
      </Loaded>
    </div>
    <div role="status">
      {found.data?.groups.length === 0 &&
        <Empty icon="search" title={t.common.nothingFound}>{t.home.searchAdvice}</Empty>}
      <p class="hint wide"><NotSearched count={found.data?.undecided}/></p>
    </div>
    {!q && <ShortcutSetting/>}
  </Dialog>;
}

export const openSearch = () => showDialog(<SearchDialog/>);

export const SearchButton = ({label}: {label: string}) =>
  <Button class="ask" icon="search" onClick={openSearch}>
    {label}<kbd aria-hidden="true">/</kbd>
  </Button>;

addEventListener("keydown", (event) => {
  const isTyping = document.activeElement?.matches("input:not([type=checkbox]), textarea, select");
  const isShortcut = event.ctrlKey || event.metaKey ? readShortcut(event) === "k"
    : event.key === "/" && !isTyping && slashOpensSearch();
  if (!isShortcut || openDialog.value) return;
  event.preventDefault();
  openSearch();
});
