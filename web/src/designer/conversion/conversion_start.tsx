// SPDX-License-Identifier: Apache-2.0
// The first step of a change of type: the new type, the values that do not fit, and the proposal.
import type {Register} from "jotchain/api";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {describePermanence} from "../../registers/audience";
import type {Column} from "../../registers/columns";
import {findColumnIn, isRequiredColumn} from "../../registers/served_columns";
import {nameType} from "../../registers/type_names";
import {type Description, describeCollection, findTable} from "../../state/descriptions";
import {useQuery} from "../../state/query";
import {useLeaveWarning} from "../../state/router";
import {t} from "../../texts";
import "../../texts/en/import";
import {formatNumber} from "../../texts/format";
import {cleanText, compareTexts} from "../../texts/unicode";
import {Note} from "../../ui/basics";
import {Loaded} from "../../widgets/loaded";
import {Access, type Roles, type Ticks, listNewReadingRoles, planGrants} from "../access";
import {OWN_TYPE, listOfferedTypes} from "../columns";
import {ChoicesField, DecimalsField, type Option, SelectField, Tick} from "../controls";
import {Misfits, useCheck} from "../misfits";
import {RefusedRecords, useRefusals} from "../refused_records";
import {register} from "../registration";
import {type Compiled, type Edit, compile, requestSource, useAnswer} from "../requests";
import {Submit, titleChange} from "../submit";
import type {Conversion} from "./conversion";
import {NumberFields, PublicWarning} from "./conversion_fields";
import {type Survey, excludesAuthors} from "./conversion_survey";

const PROPOSED_CHOICES_MAX = 20;
const PUBLIC_TYPES = new Set(["ref", "number"]);
/** For texts that have no common pattern. */
const USUAL_PATTERN = "{0000}";

/** The user has already chosen this part of the change. */
export type Preset = Pick<Edit, "characters" | "public"> & {type: string};

type Props = {
  contract: Register;
  conversion: Conversion;
  survey: Survey;
  preset?: Preset;
  onSent: (change: string, roles: Roles) => void;
};

/** Returns the most frequent values. */
function proposeChoices(texts: string[]): string[] {
  const counts = new Map<string, number>();
  for (const text of texts.map(cleanText)) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts]
    .toSorted((a, b) => b[1] - a[1])
    .slice(0, PROPOSED_CHOICES_MAX)
    .map(([text]) => text)
    .toSorted(compareTexts);
}

const decimalsOf = ({declared}: Column): number => declared.decimals ?? 0;

function startEdit({collection, column}: Conversion, chosen: string, {texts}: Survey): Edit {
  // A preset names the type itself.
  const keepsType = chosen === OWN_TYPE || (chosen === column.kind && chosen !== "decimal");
  const [type, target] = (keepsType ? column.kind : chosen).split(":");
  const words = t.designer.conversion;
  const decimals = keepsType ? decimalsOf(column) : Math.max(decimalsOf(column) + 1, 2);
  return {
    verb: "convert",
    collection,
    member: column.name,
    type,
    target,
    label: words.oldLabel(column.label),
    value: words.isRequired(column.label),
    public: PUBLIC_TYPES.has(type) || (keepsType ? column.isPrivate : !column.isPrivate),
    ...(type === "decimal" && {decimals}),
    ...(type === "choice" && !keepsType && {choices: proposeChoices(texts)}),
  };
}

function listConsequences(
  collection: Description,
  column: Column,
  edit: Edit,
  survey: Survey,
  successor: string,
): string[] {
  const words = t.designer.conversion.effects;
  const {name, isPrivate} = column;
  const stored = findColumnIn(collection, name);
  return [
    edit.type === "number" && words.givesNumbers,
    isPrivate && !edit.public && !!edit.choices && words.choicesArePublic,
    !isPrivate && !edit.public && words.staysInBlocks,
    !edit.public && stored?.unique && words.losesUnique,
    (stored?.stored_default !== undefined || stored?.clock_default === "today") &&
      words.losesDefault,
    survey.signed > 0 && words.losesSignOffs(formatNumber(survey.signed)),
    excludesAuthors(collection) && words.becomesAuthor,
    words.writesRecords,
    !!successor && words.newName(successor, name),
  ].filter((text) => typeof text === "string");
}

function Plan({contract, conversion, survey, onSent, first}: Props & {first: Edit}): JSX.Element {
  const {column} = conversion;
  const collection = describeCollection(conversion.collection);
  const [edit, setEdit] = useState(first);
  const [ticks, setTicks] = useState<Ticks>({});
  const [confirmed, setConfirmed] = useState("");
  useLeaveWarning(conversion.corrections.value.size > 0 && t.designer.leave);
  const answer = useAnswer([edit, contract.source_id], async (signal) =>
    compile(await requestSource(contract.name, signal), [edit], signal),
  );
  const drafted = findTable(answer.data?.parsed, collection.name);
  const successor = findColumnIn(drafted, column.name)?.successor ?? "";
  const next = findColumnIn(drafted, successor);
  const check = useCheck(
    conversion,
    survey,
    next && {next, isRequired: isRequiredColumn(collection.name, column.name)},
  );
  const refusals = useRefusals(collection.name, survey);
  const canSaveAll = !refusals.isLoading && refusals.data?.length === 0 && survey.locked === 0;
  const roles = {write: [], read: listNewReadingRoles(answer.data)};
  const consequences = listConsequences(collection, column, edit, survey, successor);
  const series = check.last?.series;
  if (edit.type === "number" && series?.looks_dated && series.pattern === edit.pattern)
    consequences.unshift(t.designer.conversion.effects.keepsDate(series.next));
  const publishes = column.isPrivate && !!edit.public;
  const toConfirm = [publishes, ...consequences].join();
  const isConfirmed = confirmed === toConfirm;
  async function submit(version: Compiled): Promise<void> {
    // The page can see the new version before it learns that its change is saved.
    conversion.accepted = new Set(check.data?.remarks.keys());
    try {
      onSent(
        await register(
          version,
          await planGrants(version, roles, ticks),
          titleChange(contract.name),
        ),
        roles,
      );
    } catch (error) {
      conversion.accepted = undefined;
      throw error;
    }
  }
  const change = (part: Partial<Edit>): void => setEdit({...edit, ...part});
  const words = t.designer.conversion;
  const keepsType = edit.type === column.kind && (edit.decimals ?? 0) === decimalsOf(column);
  return (
    <>
      <section>
        {edit.type === "decimal" && !keepsType && (
          <DecimalsField
            value={edit.decimals}
            min={decimalsOf(column) + 1}
            onChange={(decimals) => change({decimals})}
          />
        )}
        {edit.type === "number" && <NumberFields edit={edit} change={change} series={series} />}
        {edit.choices && (
          <ChoicesField value={edit.choices} onChange={(choices) => change({choices})} />
        )}
        <Tick
          label={t.import.public}
          advice={describePermanence()}
          value={edit.public}
          isFixed={PUBLIC_TYPES.has(edit.type!) || keepsType}
          onChange={(to) => change({public: to})}
        />
      </section>
      <section>
        {check.last && survey.texts.length > 0 && <h2>{words.values}</h2>}
        <RefusedRecords collection={collection.name} query={refusals} />
        <Misfits conversion={conversion} cells={survey.cells} check={check} />
        {survey.others.length > 0 && (
          <p class="under after">{words.othersLater(formatNumber(survey.others.length))}</p>
        )}
        {survey.locked > 0 && <Note kind="bad" title={words.locked(formatNumber(survey.locked))} />}
      </section>
      {roles.read.length > 0 && <Access roles={roles} ticks={ticks} onChange={setTicks} />}
      <section>
        <h2>{words.cannotBeUndone}</h2>
        {publishes && <PublicWarning column={column} texts={survey.texts} />}
        <ul class="sentences">
          {consequences.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
        <Tick
          label={words.confirm}
          value={isConfirmed}
          onChange={(to) => setConfirmed(to ? toConfirm : "")}
        />
      </section>
      <Submit
        name={contract.name}
        hidesSource
        compiled={answer.data}
        error={answer.error}
        onSubmit={submit}
        isReady={!answer.isLoading && check.isReady && isConfirmed && canSaveAll}
        labels={[words.begin, t.designer.proposeChange]}
        advice={t.designer.cannotChange}
      />
    </>
  );
}

/** It begins with the pattern that the values have. */
function NumberPlan(props: Props): JSX.Element {
  const {conversion, survey} = props;
  const query = useQuery([], (signal) => conversion.findSeries(survey.cells, signal));
  const usual = conversion.column.kind === "int" ? "" : USUAL_PATTERN;
  const first = startEdit(conversion, "number", survey);
  return (
    <Loaded query={query}>
      {({series}) => <Plan {...props} first={{...first, pattern: series?.pattern ?? usual}} />}
    </Loaded>
  );
}

/** It begins with the present type, because only the user knows what the column should be. */
export function ConversionStart(props: Props): JSX.Element {
  const {conversion, survey, preset} = props;
  const {column} = conversion;
  const [chosen, setChosen] = useState("");
  if (preset)
    return <Plan {...props} first={{...startEdit(conversion, preset.type, survey), ...preset}} />;
  const words = t.designer.conversion;
  const present = nameType(column.kind);
  const names = new Map([
    [OWN_TYPE, (column.isPrivate ? words.onlyPublic : words.onlyPrivate)(present)],
    ["number", words.number.name],
  ]);
  if (column.kind === "decimal") names.set("decimal", words.moreDecimals);
  const options = listOfferedTypes(column).map((type): Option => [
    type,
    names.get(type) ?? nameType(type),
  ]);
  return (
    <>
      <SelectField
        label={words.newType}
        value={chosen}
        options={[["", t.column.presentType(present)], ...options]}
        onChange={setChosen}
      />
      {chosen === "number" ? (
        <NumberPlan {...props} />
      ) : (
        chosen && <Plan key={chosen} {...props} first={startEdit(conversion, chosen, survey)} />
      )}
    </>
  );
}
