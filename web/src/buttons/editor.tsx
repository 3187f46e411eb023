// SPDX-License-Identifier: Apache-2.0
// The page on which a clerk defines a button.
import type {VNode} from "preact";
import {useRef, useState} from "preact/hooks";
import {type Option, SelectField, TextField, Tick} from "../designer/controls";
import {FormulaHelp, insertTerm} from "../designer/formula_sheet";
import {isSetUp, useUsable} from "../documents/office_records";
import {Saving} from "../documents/saving";
import {WORDINGS} from "../documents/store";
import {describePermanence} from "../registers/audience";
import {findCertificateKind} from "../state/certificates";
import {listForButtons} from "../state/documents";
import {singularOf} from "../state/labels";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {t} from "../texts";
import {Heading, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Additions} from "./additions";
import {Assignments} from "./assignments";
import {listChangeable, listLacking} from "./columns";
import {ConditionField, finishCondition} from "./condition_field";
import {Exposures, describeExposures} from "./exposures";
import {useFollowing} from "./following";
import {readFormulas} from "./formulas";
import {
  type Assignment,
  NO_STEPS,
  PERIODS,
  type Period,
  type Steps,
  parseSteps,
  withFormulas,
} from "./steps";
import {BUTTONS, type SavedButton, readSteps} from "./store";

/** Its formulas are as the user types them. */
type Draft = {steps: Steps; faults: Map<Assignment, string>; exposures: string[]};

const assignFaults = ({set, add}: Steps, read: {fault: string}[]): Map<Assignment, string> =>
  new Map([...set, ...add.flatMap((one) => one.set)].map((one, at) => [one, read[at].fault]));

async function openDraft(table: string, stored: Steps, signal: AbortSignal): Promise<Draft> {
  const read = await readFormulas(table, stored, "source", signal);
  const steps = withFormulas(
    stored,
    read.map(({text}) => text),
  );
  return {
    steps,
    faults: assignFaults(steps, read),
    exposures: describeExposures(table, steps, read),
  };
}

/** Returns the stored form, or throws why the steps cannot be saved. */
function writeSteps(steps: Steps): string {
  const stored = JSON.stringify(steps);
  const parsed = parseSteps(stored);
  if (typeof parsed === "string") throw new Error(t.buttons.faults[parsed]);
  for (const addition of steps.add) {
    const set = addition.set.filter(({formula}) => formula.trim());
    const [lacking] = listLacking({...addition, set});
    if (lacking) throw new Error(t.buttons.lacks(singularOf(addition.table), lacking.label));
  }
  return stored;
}

type WordingProps = {table: string; value: string; onChange: (id: string) => void};

function WordingField({table, value, onChange}: WordingProps): VNode {
  const words = t.buttons;
  const {data = []} = useUsable(WORDINGS, table);
  const options: Option[] = [["", words.noLetter], ...data.map(({id, name}): Option => [id, name])];
  if (!options.some(([id]) => id === value)) options.push([value, words.otherWording]);
  return <SelectField label={words.letter} {...{value, options, onChange}} />;
}

type Props = {table: string; all: SavedButton[]};

function Form({table, all, base, first}: Props & {base?: SavedButton; first: Draft}): VNode {
  const words = t.buttons;
  const [name, setName] = useState(base?.name ?? "");
  const [steps, setSteps] = useState(first.steps);
  const [faults, setFaults] = useState(first.faults);
  const [exposures, setExposures] = useState(first.exposures);
  const lastField = useRef<HTMLTextAreaElement | undefined>(undefined);
  const change = (part: Partial<Steps>): void => setSteps((last) => ({...last, ...part}));
  const noteFormulas = useFollowing(table, steps, setSteps);
  const listsRows = !!steps.wording && steps.add.length > 0;
  async function finish(): Promise<{steps: string}> {
    writeSteps({...steps, when: undefined});
    const read = await readFormulas(table, steps, "text", new AbortController().signal);
    setFaults(assignFaults(steps, read));
    if (read.some(({fault}) => fault)) throw new Error(words.correctFormulas);
    const found = describeExposures(table, steps, read);
    setExposures(found);
    if (found.some((one) => !exposures.includes(one))) throw new Error(words.confirmReaders);
    const sources = read.map(({source}) => source);
    const when = steps.when && (await finishCondition(table, steps.when));
    const only_added = listsRows ? steps.only_added : undefined;
    return {steps: writeSteps({...withFormulas(steps, sources), when, only_added})};
  }
  function rememberField({target}: Event): void {
    if (target instanceof HTMLTextAreaElement) lastField.current = target;
  }
  const isChanged = steps !== first.steps || name !== (base?.name ?? "");
  return (
    <div class="wording-editor button-editor">
      <Heading
        title={base?.name ?? words.template.add}
        back={[linkTo("buttons", table), t.navigation.buttons]}
      />
      <div onFocusIn={rememberField} onFocusOut={noteFormulas}>
        <Note kind="lock" title={words.isPublic}>
          {describePermanence()} {words.isPublicAdvice}
        </Note>
        <TextField label={words.name} value={name} onChange={setName} />
        <ConditionField
          table={table}
          value={steps.when ?? {view: "", filters: []}}
          onChange={(when) => change({when})}
        />
        <fieldset>
          <legend>{words.changes}</legend>
          <Assignments
            {...{table, faults, set: steps.set}}
            columns={listChangeable(table)}
            onChange={(set) => change({set})}
          />
        </fieldset>
        <Additions {...{table, faults, add: steps.add}} onChange={(add) => change({add})} />
        {steps.add.length > 0 && (
          <SelectField
            label={words.recent.every}
            value={steps.every ?? "year"}
            options={PERIODS.map((period): Option => [period, words.recent.periods[period]])}
            onChange={(every) => change({every: every as Period})}
          />
        )}
        {(findCertificateKind(table) || first.steps.certificate) && (
          <Tick
            label={words.certificate}
            value={steps.certificate}
            onChange={(certificate) => change({certificate})}
          />
        )}
        {isSetUp(WORDINGS) && (
          <WordingField
            {...{table, value: steps.wording}}
            onChange={(wording) => change({wording})}
          />
        )}
        {listsRows && (
          <Tick
            label={words.onlyAdded}
            value={!!steps.only_added}
            onChange={(isTicked) => change({only_added: isTicked || undefined})}
          />
        )}
        <Exposures sentences={exposures} />
        <Saving template={BUTTONS} {...{table, name, finish, isChanged, base, all}} />
      </div>
      <aside class="designer">
        <p class="hint">{words.formulaAdvice}</p>
        <FormulaHelp
          collection={table}
          onInsert={(text) => lastField.current && insertTerm(lastField.current, text)}
        />
      </aside>
    </div>
  );
}

function proposeSteps(table: string): Steps {
  const list = listForButtons.peek();
  return {...NO_STEPS, when: list?.table === table ? list.when : undefined, only_added: true};
}

/** Without `id`, the button is new. */
export function Editor({table, id, all}: Props & {id?: string}): VNode {
  const [base] = useState(all.find((one) => one.id === id));
  const stored = base ? readSteps(table, base) : proposeSteps(table);
  const first = useRef<Draft | undefined>(undefined);
  const query = useQuery([], async (signal) =>
    typeof stored === "string"
      ? undefined
      : (first.current ??= await openDraft(table, stored, signal)),
  );
  if (id && !base) return <NotFound />;
  if (typeof stored === "string") return <Note kind="bad" title={t.buttons.faults[stored]} />;
  return (
    <Loaded query={query}>{(draft) => <Form {...{table, all, base}} first={draft!} />}</Loaded>
  );
}
