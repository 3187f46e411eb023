// SPDX-License-Identifier: Apache-2.0
// #published, and the preview of one view or form at #published/TABLE/VIEW.
import type {JSX} from "preact";
import {mayChangeColumns} from "../designer/column_tasks";
import {isLocalAddress, nameMember} from "../members/common";
import {findPathEnd} from "../registers/paths";
import {reportFailure} from "../records/failure";
import {describeRule} from "../records/filters";
import {savedViews} from "../state/descriptions";
import {me} from "../state/network";
import {type PageProps, linkToList} from "../state/router";
import {nodeAddress} from "../state/session";
import {t} from "../texts";
import "../texts/en/sharing";
import {formatList, labelOf, labelOfView} from "../texts/format";
import {showInvisible} from "../texts/names";
import {NodeText} from "../texts/node_text";
import {Button, Empty, Facts, Heading, Note} from "../ui/basics";
import {Menu} from "../ui/menu";
import {Loaded} from "../widgets/loaded";
import {CopyField} from "./copy_field";
import {FormPreview} from "../designer/offers/form_preview";
import {showFormRemoval, showFormSheet} from "./form_sheet";
import {Preview} from "../designer/offers/preview";
import {showColumnsOf, showWithdrawal} from "./publish_sheet";
import {
  type PublishedView,
  type PublishedViews,
  isUnavailable,
  linkToPreview,
  listOffers,
  switchView,
  usePublished,
} from "../designer/offers/published";

const PILLS = {on: "good", off: undefined, outdated: "warn", unavailable: "warn"};

type CardProps = {item: PublishedView; isForm: boolean; maySwitch: boolean; hasPreview: boolean};

function Links({item, isForm}: CardProps): JSX.Element {
  const words = t.publishing.links;
  const url = nodeAddress + item.path;
  return (
    <>
      <CopyField label={words.page} text={url} />
      {!isForm && <CopyField label={words.csv} text={`${url}?format=csv`} />}
      {!isForm && <CopyField label={words.json} text={`${url}?format=json`} />}
      {isLocalAddress(url) && <p class="under">{t.members.localLink}</p>}
    </>
  );
}

function CardButtons({item, isForm, maySwitch, hasPreview}: CardProps): JSX.Element {
  const words = t.publishing;
  const {collection, view, state} = item;
  return (
    <div class="buttons">
      {mayChangeColumns(collection) && (
        <Menu label={t.navigation.more} icon="dots">
          <Button onClick={() => (isForm ? showFormSheet : showColumnsOf)(collection, view)}>
            {isForm ? t.outsideForms.change : words.changeColumns}
          </Button>
          <Button onClick={() => (isForm ? showFormRemoval : showWithdrawal)(collection, view)}>
            {isForm ? t.outsideForms.remove : words.withdraw}
          </Button>
        </Menu>
      )}
      {state === "on" && (
        <a class="button" href={nodeAddress + item.path} target="_blank" rel="noopener">
          {words.openPage}
        </a>
      )}
      {maySwitch && state !== "off" && (
        <Button onClick={() => switchView(item, false).catch(reportFailure(words.switchOff))}>
          {state === "on" ? words.switchOff : words.leaveOff}
        </Button>
      )}
      {maySwitch && !hasPreview && !item.obstacle && (
        <Button class={state === "on" ? "" : "main"} href={linkToPreview(collection, view)}>
          {state === "on" ? words.preview : words.look}
        </Button>
      )}
    </div>
  );
}

function ViewFacts({
  item: {collection, view, columns, state, by},
}: {
  item: PublishedView;
}): JSX.Element {
  const words = t.publishing;
  const declared = savedViews.value.find((one) => one.table === collection && one.name === view);
  const rows: [string, JSX.Element | string | undefined][] = [
    [words.table, <a href={linkToList(collection)}>{labelOf(collection)}</a>],
  ];
  if (declared) rows.push([words.records, describeRule(collection, declared) || words.all]);
  rows.push([
    words.columns,
    formatList(
      columns
        .map((path) => findPathEnd(collection, path))
        .map(({label, isPrivate}) => (isPrivate ? words.privateColumn(label) : label)),
    ),
  ]);
  if (state === "on" && by) rows.push([words.by, nameMember(by)]);
  return <Facts rows={rows} />;
}

function ViewCard(props: CardProps): JSX.Element {
  const words = t.publishing;
  const {item, isForm, maySwitch} = props;
  const {state, obstacle} = item;
  const shownState = isUnavailable(item) ? "unavailable" : state;
  const name = showInvisible(labelOfView(item.view));
  return (
    <section class="shared" aria-label={name}>
      <header>
        <h2>
          <bdi>{name}</bdi>
        </h2>
        {isForm && <span class="pill">{t.outsideForms.form}</span>}
        <span class="pill" role="status" data-kind={PILLS[shownState]}>
          {words.states[shownState]}
        </span>
        <CardButtons {...props} />
      </header>
      {obstacle && (
        <Note kind="warn" title={(isForm ? t.outsideForms : words).cannotShow}>
          <NodeText text={obstacle} />
        </Note>
      )}
      {state !== "on" && !maySwitch && <Note kind="lock" title={words.whoSwitches} />}
      <ViewFacts item={item} />
      {state === "on" && <Links {...props} />}
    </section>
  );
}

function Views({all, args: [table, name]}: PageProps & {all: PublishedViews}): JSX.Element {
  const offers = listOffers(all);
  const chosen = offers.find(({collection, view}) => collection === table && view === name);
  if (offers.length === 0)
    return (
      <Empty icon="view" title={t.publishing.none}>
        {t.publishing.noneAdvice}
      </Empty>
    );
  return (
    <>
      {(chosen ? [chosen] : offers).map((item) => (
        <ViewCard
          key={item.path}
          item={item}
          isForm={all.forms.includes(item)}
          maySwitch={all.may_switch}
          hasPreview={!!chosen}
        />
      ))}
      {chosen &&
        all.may_switch &&
        !chosen.obstacle &&
        (all.forms.includes(chosen) ? <FormPreview item={chosen} /> : <Preview item={chosen} />)}
    </>
  );
}

const LoadedViews = ({args}: PageProps): JSX.Element => (
  <Loaded query={usePublished()}>{(all) => <Views all={all} args={args} />}</Loaded>
);

export const PublishedPage = ({args}: PageProps): JSX.Element => (
  <div class="sharing">
    <Heading
      title={t.navigation.published}
      under={t.publishing.introduction}
      back={args.length > 0 ? ["#published", t.publishing.showAll] : undefined}
    />
    {me.value ? <LoadedViews args={args} /> : <Note kind="lock" title={t.errors.signedOut} />}
  </div>
);
