// SPDX-License-Identifier: Apache-2.0
// Warns of the forms and the published views that a version switches off.
import type {CodedText, Contract} from "jotchain/types";
import type {JSX} from "preact";
import {NodeText} from "../texts/node_text";
import {Note} from "../ui/basics";
import {type Compiled, type Edit, compile, requestSource, useAnswer} from "./requests";

export const switchesOff = ({code}: CodedText): boolean =>
  code === "view.switched_off" || code === "form.switched_off";

export const SwitchedOff = ({versions}: {versions: Compiled[]}): JSX.Element => (
  <>
    {versions
      .flatMap(({draft}) => draft?.coded_sentences ?? [])
      .filter(switchesOff)
      .map((one) => (
        <Note key={one.text} kind="warn" title={<NodeText text={one} />} />
      ))}
  </>
);

/** This is for a button that compiles its version only when the user presses it. */
export function SwitchedOffBy({contract, edits}: {contract: Contract; edits: Edit[]}): JSX.Element {
  const {data} = useAnswer([edits, contract.source_id], async (signal) =>
    compile(await requestSource(contract.name, signal), edits, signal),
  );
  return <SwitchedOff versions={data ? [data] : []} />;
}
