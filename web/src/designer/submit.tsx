// SPDX-License-Identifier: Apache-2.0
// The end of both forms: what stands against the version, and the button that proposes it.
import type {CodedText} from "jotchain/types";
import type {ComponentChildren as Children, JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {FileError, valuesOf} from "../import/preview";
import {describeFailure} from "../import/remarks";
import {TerminalNote, mayAdminister, neededApprovals} from "../members/common";
import {DeveloperDetails, plainSentencesOf} from "../members/contract_sentences";
import {SwitchOffer, describeNeededSwitch, needsSwitch} from "../members/protocol_switch";
import {textsOf} from "../state/descriptions";
import {hasRole, me} from "../state/network";
import {nameRegister} from "../state/registers";
import {t} from "../texts";
import {asEnglish, joinTexts} from "../texts/coded_text";
import "../texts/en/designer";
import "../texts/en/retiring";
import {asSentence, labelOf} from "../texts/format";
import {NodeText} from "../texts/node_text";
import {Button, Empty, Note, downloadFile} from "../ui/basics";
import {register} from "./registration";
import {type Compiled, type Edit, compile, requestSource} from "./requests";
import {SwitchedOff} from "./switched_off";

/** Says why the user cannot register a contract, or returns null. */
export function findObstacle(): JSX.Element | null {
  const signIn = (
    <Button class="main" href="#sign-in">
      {t.common.signIn}
    </Button>
  );
  if (!hasRole("admin"))
    return <Empty icon="lock" title={t.designer.onlyAdmins} buttons={!me.value && signIn} />;
  if (needsSwitch()) return <SwitchOffer />;
  return mayAdminister() ? null : <TerminalNote />;
}

export const SourceButton = ({name, source}: {name: string; source: string}): JSX.Element => (
  <Button icon="export" onClick={() => downloadFile(`${name}.jot`, source)}>
    {t.designer.download}
  </Button>
);

/** The page never takes functions or collections from others.  `--adopt` of the command does. */
export function listObstacles({draft, errors = []}: Compiled): CodedText[] {
  return [
    ...(draft?.coded_obstacles ?? []),
    ...(draft?.coded_takeovers ?? []),
    ...errors.map((error) =>
      asEnglish(
        t.designer.error(error.line, asSentence(error.message), error.text.trim()) +
          (error.hint && ` ${asSentence(error.hint)}`),
      ),
    ),
  ];
}

export function describeRefusal(error: unknown): string {
  const {code = "", params = {}} = error instanceof FileError ? error.remark : {};
  const texts: Record<string, string> = t.designer.refusals;
  if (code === "needs_switch") return describeNeededSwitch();
  if (code === "too_many_roles") return t.designer.tooManyRoles(valuesOf({params}));
  if (code === "too_many_sheets") return t.designer.tooManySheets(valuesOf({params}));
  if (code === "table_referred_to") return t.retiring.referredTo(labelOf(String(params.referrer)));
  if (code === "name_taken") return t.designer.columnTaken(String(params.label));
  return Object.hasOwn(texts, code)
    ? texts[code].replace(/\$[12]/g, (blank) =>
        String(blank === "$1" ? params.subject : params.detail),
      )
    : describeFailure(error);
}

/** The node can name lines of the source that stand against a change. */
function Refusal({error}: {error: unknown}): JSX.Element {
  const lines = error instanceof FileError ? textsOf(error.remark.params.lines) : [];
  return (
    <Note kind="bad" title={describeRefusal(error)}>
      {lines.map((line) => (
        <code key={line} class="line">
          {line}
        </code>
      ))}
    </Note>
  );
}

export const titleChange = (contract: string): string =>
  `${t.designer.change}: ${labelOf(nameRegister(contract))}`;

export function requireNoObstacle(compiled: Compiled): void {
  const obstacles = listObstacles(compiled);
  const {text} = joinTexts(obstacles);
  if (obstacles.length > 0) throw new Error(`${t.designer.cannotChange} ${text}`);
}

/** Returns the next version with these edits.  Throws what stands against it, in plain words. */
export async function tryEdit(contract: string, ...edits: Edit[]): Promise<Compiled> {
  const {signal} = new AbortController();
  const compiled = await compile(await requestSource(contract, signal), edits, signal).catch(
    (cause: unknown) => Promise.reject(new Error(describeRefusal(cause), {cause})),
  );
  requireNoObstacle(compiled);
  return compiled;
}

/** Makes the next version with edits that need no new role.  Returns the id of the change. */
export async function submitEdit(contract: string, ...edits: Edit[]): Promise<string> {
  return register(await tryEdit(contract, ...edits), [], titleChange(contract));
}

type Props = {
  name: string;
  compiled?: Compiled;
  /** The form offers the source elsewhere, or not at all. */
  hidesSource?: boolean;
  /** Why the node has not answered. */
  error: unknown;
  /** The compiled source is that of the form, and the user has confirmed what it asks. */
  isReady: boolean;
  labels: [alone: string, withOthers: string];
  advice: string;
  onSubmit: (compiled: Compiled) => Promise<void>;
  /** Shows the buttons above the objections, and not below them. */
  banner?: (buttons: JSX.Element) => JSX.Element;
  children?: Children;
};

type ObjectionsProps = {versions: Compiled[]; errors: unknown[]; advice: string};

/** Refusals, warnings and obstacles.  What speaks of the source is folded away. */
export function Objections({versions, errors, advice}: ObjectionsProps): JSX.Element {
  const reword = (list: (version: Compiled) => CodedText[]): CodedText[] =>
    versions.flatMap((version) =>
      list(version).map((one) => plainSentencesOf(version.parsed).reword(one)),
    );
  const obstacles = reword(listObstacles);
  return (
    <>
      {errors.map((one) => !!one && <Refusal error={one} />)}
      <SwitchedOff versions={versions} />
      {reword((one) => one.coded_warnings ?? []).map((one) => (
        <Note key={one.text} kind="warn" title={<NodeText text={one} />} />
      ))}
      {obstacles.length > 0 && (
        <Note kind="bad" title={advice}>
          <NodeText text={joinTexts(obstacles.filter(({code}) => code !== "english"))} />
        </Note>
      )}
      <DeveloperDetails sentences={obstacles.filter(({code}) => code === "english")} />
    </>
  );
}

export function Submit(props: Props): JSX.Element {
  const {compiled, error} = props;
  const all = compiled ? [compiled] : [];
  const [isBusy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState<unknown>();
  useEffect(() => setRefusal(undefined), [compiled]);
  const obstacles = all.flatMap(listObstacles);
  const others = neededApprovals.value - 1;
  const canSubmit = props.isReady && !!compiled && obstacles.length === 0 && !isBusy;
  function submit(): void {
    if (!canSubmit) return;
    setBusy(true);
    setRefusal(undefined);
    props
      .onSubmit(compiled)
      .catch(setRefusal)
      .finally(() => setBusy(false));
  }
  const buttons = (
    <>
      <button type="button" class="main" aria-disabled={!canSubmit} onClick={submit}>
        {props.labels[others > 0 ? 1 : 0]}
      </button>
      {compiled && !props.hidesSource && (
        <SourceButton name={props.name} source={compiled.source} />
      )}
      {props.children}
    </>
  );
  return (
    <section>
      {props.banner?.(buttons)}
      <Objections versions={all} errors={[error, refusal]} advice={props.advice} />
      {!props.banner && <div class="buttons">{buttons}</div>}
      <p class="under after" role="status">
        {isBusy ? t.designer.signing : others > 0 && t.members.othersApprove(others)}
      </p>
    </section>
  );
}
