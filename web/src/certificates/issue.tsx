// SPDX-License-Identifier: Apache-2.0
// Shows what a certificate will say, and issues it.
import type {ComponentChildren as Children, VNode} from "preact";
import {useState} from "preact/hooks";
import {describeError} from "../state/errors";
import {navigate, route} from "../state/router";
import {isInTerminal} from "../state/session";
import {t} from "../texts";
import {Heading} from "../ui/basics";
import {linkWithin} from "./kind";
import {NoSiteNote} from "./site";
import type {SitePlace} from "./site_place";

/** The node has accepted the certificate.  Its page opens when `saved` is fulfilled. */
export type Accepted = {id: string; saved?: Promise<unknown>};
type ButtonProps = {
  place: SitePlace;
  issue: () => Promise<Accepted>;
  disabled?: boolean;
  replaces?: boolean;
};

export function IssueButton({place, issue, disabled, replaces}: ButtonProps): VNode {
  const {texts} = place;
  const [step, setStep] = useState<"signing" | "saving">();
  const [refusal, setRefusal] = useState("");
  async function start(): Promise<void> {
    if (step) return;
    const page = route.value;
    setRefusal("");
    setStep("signing");
    try {
      const {id, saved} = await issue();
      setStep("saving");
      await saved;
      if (route.value === page) navigate(linkWithin(place, id));
    } catch (error) {
      setRefusal(describeError(error));
      setStep(undefined);
    }
  }
  return (
    <div>
      <button class="main" disabled={disabled} aria-disabled={!!step} onClick={start}>
        {replaces ? texts.replace : texts.issue}
      </button>
      <p role="status">
        {step && texts.issuing} {step === "signing" && isInTerminal() && t.changes.inTerminal}
      </p>
      <p class="error" role="alert">
        {refusal}
      </p>
    </div>
  );
}

type DraftProps = {
  place: SitePlace;
  hasSite: boolean;
  back: [link: string, label: string];
  notes: Children;
  /** The children stand beside the paper, and are not shown without it. */
  paper?: VNode | false;
  children: Children;
};

export const DraftPage = ({place, hasSite, back, notes, paper, children}: DraftProps): VNode => (
  <>
    <Heading title={place.texts.new} back={back} />
    {!hasSite && <NoSiteNote place={place} />}
    {notes}
    {paper && (
      <div class="split">
        {paper}
        <aside>{children}</aside>
      </div>
    )}
  </>
);
