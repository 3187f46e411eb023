// SPDX-License-Identifier: Apache-2.0
// The buttons that save a wording or a button.
import type {VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {describeError} from "../state/errors";
import {linkTo, navigate, useLeaveWarning} from "../state/router";
import {t} from "../texts";
import {cleanText} from "../texts/unicode";
import {Button, Note} from "../ui/basics";
import {type OfficeRecord, type OfficeTemplate, ownOffice, saveForOffice} from "./office_records";

const NAME_CHARACTERS_MAX = 80;

type Props = {
  template: OfficeTemplate;
  table: string;
  name: string;
  /** Returns the other columns of the record, or throws why the draft cannot be saved. */
  finish: () => Record<string, string> | Promise<Record<string, string>>;
  isChanged: boolean;
  /** The revision with which the draft began. */
  base?: OfficeRecord;
  all: OfficeRecord[];
};

/** If a colleague saves first, the draft stays, and the user decides what becomes of it. */
export function Saving({template, table, finish, isChanged, base, all, ...props}: Props): VNode {
  const words = {...t.documents, ...template.words()};
  const [state, setState] = useState<"open" | "saving" | "saved">("open");
  const [refusal, setRefusal] = useState("");
  const own = all.filter(({office}) => office === ownOffice());
  const current = own.find(({id}) => id === base?.id);
  const hasConflict = state === "open" && !!current && current.revision !== base!.revision;
  useLeaveWarning(isChanged && state !== "saved" && words.leave);
  useLayoutEffect(() => {
    if (state === "saved") navigate(linkTo(template.name, table));
  }, [state]);
  async function submit(replaced?: OfficeRecord): Promise<void> {
    const name = cleanText(props.name);
    setRefusal("");
    setState("saving");
    try {
      if (!name || [...name].length > NAME_CHARACTERS_MAX)
        throw new Error(words.needsName(NAME_CHARACTERS_MAX));
      if (own.some((one) => one.name === name && one.id !== replaced?.id))
        throw new Error(words.nameTaken);
      await saveForOffice(template, table, {...(await finish()), name}, replaced);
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
