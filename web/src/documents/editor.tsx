// SPDX-License-Identifier: Apache-2.0
// The page on which a clerk writes a wording.
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {type Option, SelectField, TextField} from "../designer/controls";
import {describePermanence} from "../registers/audience";
import {linkTo} from "../state/router";
import {t} from "../texts";
import {Heading, NotFound, Note} from "../ui/basics";
import {LOCALES} from "./locales";
import {LogoButton} from "./logo_sheet";
import {Preview} from "./preview";
import {Saving} from "./saving";
import {type SavedWording, WORDINGS} from "./store";
import {TextBox} from "./text_box";
import {PARTS, type StoredWording, parseWording} from "./wording";

function listLocales(): Option[] {
  const names = new Intl.DisplayNames(t.locale, {type: "language"});
  return [...LOCALES.keys()].map((code) => [code, names.of(code)!]);
}

/** Throws why the draft cannot be saved. */
function finish(draft: StoredWording): StoredWording {
  const parsed = parseWording(draft);
  if (typeof parsed === "string") throw new Error(t.documents.faults[parsed]);
  if (!draft.wording) throw new Error(t.documents.needsText);
  return draft;
}

/** Without `id`, the wording is new. */
type Props = {table: string; id?: string; wordings: SavedWording[]};

export function Editor({table, id, wordings}: Props): VNode {
  const words = t.documents;
  const [base] = useState(wordings.find((one) => one.id === id));
  const [first] = useState<StoredWording>(
    base ?? {name: "", locale: t.locale, letterhead: "", addressee: "", wording: ""},
  );
  const [draft, setDraft] = useState(first);
  const [initial, wording] = [first, draft].map(parseWording);
  const change = (name: keyof StoredWording) => (text: string) =>
    setDraft((last) => ({...last, [name]: text}));
  if (id && !base) return <NotFound />;
  if (typeof initial === "string") return <Note kind="bad" title={words.faults[initial]} />;
  return (
    <div class="wording-editor">
      <Heading
        title={base?.name ?? words.template.add}
        back={[linkTo("documents", table), words.wordings]}
      >
        <LogoButton />
      </Heading>
      <div>
        <Note kind="lock" title={words.isPublic}>
          {describePermanence()} {words.isPublicAdvice}
        </Note>
        <TextField label={words.name} value={draft.name} onChange={change("name")} />
        <SelectField
          label={words.locale}
          value={draft.locale}
          options={listLocales()}
          onChange={change("locale")}
        />
        {PARTS.map((part) => (
          <TextBox
            key={part}
            {...{table, part}}
            locale={draft.locale}
            initial={initial[part]}
            onChange={change(part)}
          />
        ))}
        <Saving
          {...{table, base}}
          template={WORDINGS}
          name={draft.name}
          finish={() => finish(draft)}
          all={wordings}
          isChanged={draft !== first}
        />
      </div>
      <aside class="unprinted">
        {typeof wording === "string" ? (
          <Note kind="warn" title={words.faults[wording]} />
        ) : (
          <Preview {...{table, wording}} />
        )}
      </aside>
    </div>
  );
}
