// SPDX-License-Identifier: Apache-2.0
// Warns of the forms and the published views that a version switches off, and of the wordings that
// it leaves without a column.
import type {Register} from "jotchain/api";
import type {CodedText} from "jotchain/types";
import type {JSX} from "preact";
import {plainSentencesOf} from "../members/contract_sentences";
import {NodeText} from "../texts/node_text";
import {Note} from "../ui/basics";
import {type Compiled, type Edit, compile, requestSource, useAnswer} from "./requests";

export const switchesOff = ({code}: CodedText): boolean =>
  ["view.switched_off", "form.switched_off", "wording.loses_column"].includes(code);

export const SwitchedOff = ({versions}: {versions: Compiled[]}): JSX.Element => (
  <>
    {versions
      .flatMap(({draft, parsed}) =>
        (draft?.coded_sentences ?? [])
          .filter(switchesOff)
          .map((one) => plainSentencesOf(parsed).reword(one)),
      )
      .map((one) => (
        <Note key={one.text} kind="warn" title={<NodeText text={one} />} />
      ))}
  </>
);

/** This is for a button that compiles its version only when the user presses it. */
export function SwitchedOffBy({contract, edits}: {contract: Register; edits: Edit[]}): JSX.Element {
  const {data} = useAnswer([edits, contract.source_id], async (signal) =>
    compile(await requestSource(contract.name, signal), edits, signal),
  );
  return <SwitchedOff versions={data ? [data] : []} />;
}
