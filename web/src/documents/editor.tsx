// SPDX-License-Identifier: Apache-2.0
// The page on which a clerk writes a wording.
import type {VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {type Option, SelectField, TextField} from "../designer/controls";
import {describeError} from "../state/errors";
import {linkTo, navigate, useLeaveWarning} from "../state/router";
import {t} from "../texts";
import {cleanText} from "../texts/unicode";
import {Button, Heading, NotFound, Note} from "../ui/basics";
import {LOCALES} from "./locales";
import {LogoButton} from "./logo_sheet";
import {Preview} from "./preview";
import {type SavedWording, ownOffice, saveWording} from "./store";
import {TextBox} from "./text_box";
import {PARTS, type StoredWording, parseWording} from "./wording";

const NAME_CHARACTERS_MAX = 80;

function listLocales(): Option[] {
  const names = new Intl.DisplayNames(t.locale, {type: "language"});
  return [...LOCALES.keys()].map((code) => [code, names.of(code)!]);
}

/** Says why the draft cannot be saved beside these wordings, or returns "". */
function findObstacle(draft: StoredWording, others: SavedWording[]): string {
  const words = t.documents;
  const parsed = parseWording(draft);
  if (typeof parsed === "string") return words.faults[parsed];
  if (!draft.name || [...draft.name].length > NAME_CHARACTERS_MAX)
    return words.needsName(NAME_CHARACTERS_MAX);
  if (others.some(({name}) => name === draft.name)) return words.nameTaken;
  return draft.wording ? "" : words.needsText;
}

type SavingProps = {
  table: string;
  draft: StoredWording;
  isChanged: boolean;
  /** The revision with which the draft began. */
  base?: SavedWording;
  wordings: SavedWording[];
};

/** If a colleague saves first, the draft stays, and the user decides what becomes of it. */
function Saving({table, draft, isChanged, base, wordings}: SavingProps): VNode {
  const words = t.documents;
  const [state, setState] = useState<"open" | "saving" | "saved">("open");
  const [refusal, setRefusal] = useState("");
  const own = wordings.filter(({office}) => office === ownOffice());
  const current = own.find(({id}) => id === base?.id);
  const hasConflict = state === "open" && !!current && current.revision !== base!.revision;
  useLeaveWarning(isChanged && state !== "saved" && words.leave);
  useLayoutEffect(() => {
    if (state === "saved") navigate(linkTo("documents", table));
  }, [state]);
  async function submit(replaced?: SavedWording): Promise<void> {
    const named = {...draft, name: cleanText(draft.name)};
    const obstacle = findObstacle(
      named,
      own.filter(({id}) => id !== replaced?.id),
    );
    setRefusal(obstacle);
    if (obstacle) return;
    setState("saving");
    try {
      await saveWording(table, named, replaced);
      setState("saved");
    } catch (error) {
      setRefusal(describeError(error));
      setState("open");
    }
  }
  const disabled = state !== "open";
  return (
    <>
      {refusal && <Note kind="bad" title={refusal} />}
      {hasConflict && (
        <Note
          kind="warn"
          title={words.conflict}
          buttons={<Button onClick={() => submit(current)}>{words.replace}</Button>}
        >
          {words.conflictAdvice}
        </Note>
      )}
      <div class="buttons">
        <Button
          class="main"
          disabled={disabled || hasConflict}
          onClick={() => submit(current && base)}
        >
          {t.common.save}
        </Button>
        {current && (
          <Button disabled={disabled} onClick={() => submit()}>
            {words.saveCopy}
          </Button>
        )}
      </div>
    </>
  );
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
      <Heading title={base?.name ?? words.add} back={[linkTo("documents", table), words.wordings]}>
        <LogoButton />
      </Heading>
      <div>
        <Note kind="lock" title={words.isPublic}>
          {words.isPublicAdvice}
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
        <Saving {...{table, draft, base, wordings}} isChanged={draft !== first} />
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
