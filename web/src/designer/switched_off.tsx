// SPDX-License-Identifier: Apache-2.0
// Warns of the forms and the published views that a version switches off, and of the wordings and
// buttons from which it takes something.
import type {Register} from "jotchain/api";
import type {CodedText} from "jotchain/types";
import type {JSX} from "preact";
import {plainSentencesOf} from "../members/contract_sentences";
import {NodeText} from "../texts/node_text";
import {Note} from "../ui/basics";
import {type Compiled, type Edit, compile, requestSource, useAnswer} from "./requests";

const endsOffer = ({code}: CodedText): boolean =>
  ["view.switched_off", "form.switched_off"].includes(code);

export const switchesOff = (sentence: CodedText): boolean =>
  endsOffer(sentence) || /^(wording|button)\.loses_/.test(sentence.code);

/** Returns the names of the views and forms that the version switches off. */
export const listEndedOffers = (version?: Compiled): string[] =>
  (version?.draft?.coded_sentences ?? [])
    .filter(endsOffer)
    .map(({values: [name]}) => JSON.parse(String(name)));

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
