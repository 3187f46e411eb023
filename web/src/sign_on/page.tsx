// SPDX-License-Identifier: Apache-2.0
// The page #sign-on, on which a manager sets single sign-on up, and confirms what waits.
import type {VNode} from "preact";
import {useEffect} from "preact/hooks";
import {NameWarning, TerminalNote, mayManage, nameMember} from "../members/common";
import {useRecordChoice} from "../members/record_choice";
import {listRoles} from "../members/roles";
import {saveForWallet} from "../members/sheets";
import {findChange} from "../state/change_list";
import {notify} from "../state/events";
import {isManager, members, status, welcome} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/sign_on";
import {formatNumber} from "../texts/format";
import {showInvisible} from "../texts/names";
import {NodeText} from "../texts/node_text";
import {Button, Empty, Facts, Heading, Icon, NotFound, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {RecordBadge, listAdmins} from "../widgets/values";
import {type Item, type Overview, readOverview} from "./overview";

/** No event says that somebody has signed in. */
const POLL_MS = 3000;

type ItemProps = {item: Item};

const nameOwner = ({wallet, name}: Item): string =>
  members.value.has(wallet) ? nameMember(wallet) : showInvisible(name);
const titleOf = (item: Item): string => t.signOn.manage.titles[item.kind](nameOwner(item));
/** The person sees the code. */
const isRequest = ({kind}: Item): boolean => kind === "add" || kind === "take_over";

async function answer(step: "approve" | "decline", {code}: Item): Promise<void> {
  await client.request(`/v1/sign-on/${step}`, {body: {code}});
  notify([":sign-on", ":status"]);
}

function ItemFacts({item}: ItemProps): VNode {
  const changes = [
    [t.members.gets, item.give],
    [t.members.loses, item.take],
  ] as const;
  return (
    <>
      {item.same_name ? (
        <Note kind="warn" title={t.members.sameName}>
          {t.signOn.manage.sameName}
        </Note>
      ) : (
        item.kind === "add" && <NameWarning name={item.name} wallet={item.wallet} />
      )}
      {isRequest(item) && (
        <p class="big field">
          <code>{item.code}</code>
        </p>
      )}
      <Facts
        rows={[
          [t.members.name, <bdi>{nameOwner(item)}</bdi>],
          ...changes.flatMap(([label, roles]): [string, string][] =>
            roles?.length ? [[label, listRoles(roles)]] : [],
          ),
        ]}
      />
    </>
  );
}

function ConfirmSheet({item}: ItemProps): VNode {
  const record = useRecordChoice(item.record?.key, item.record?.collection);
  async function confirm(): Promise<unknown> {
    if (!item.actions) return answer("approve", item);
    // The manager decides about the record, and may need a reason that the node's action lacks.
    const others = item.record ? item.actions.slice(0, -1) : item.actions;
    const linking = await record.makeActions(item.wallet);
    return saveForWallet(item.wallet, [...others, ...linking], titleOf(item));
  }
  return (
    <Sheet
      title={titleOf(item)}
      action={t.organisations.confirm}
      onSubmit={confirm}
      isBlocked={record.isLoading || (item.kind === "record" && !record.chosen)}
    >
      <ItemFacts item={item} />
      {record.field}
      {isRequest(item) && <p class="after">{t.signOn.manage.compare}</p>}
      <p class="after">{t.signOn.manage.effects[item.kind]}</p>
    </Sheet>
  );
}

const DeclineSheet = ({item}: ItemProps): VNode => (
  <Sheet
    title={titleOf(item)}
    action={t.members.decline}
    isDangerous
    onSubmit={() => answer("decline", item)}
  >
    <ItemFacts item={item} />
    <p class="after">{t.signOn.manage.mayAskAgain}</p>
  </Sheet>
);

function WaitingItem({item}: ItemProps): VNode {
  const isSent = findChange("wallets", item.wallet)?.state.value === "waiting";
  return (
    <li>
      <Icon name={item.kind === "node" ? "network" : "person"} />
      <div>
        <strong>
          <bdi>{titleOf(item)}</bdi>
        </strong>
        {isRequest(item) && <p>{item.code}</p>}
      </div>
      {isSent ? (
        <RecordBadge collection="wallets" id={item.wallet} />
      ) : (
        <span class="buttons">
          <Button class="main" onClick={() => showDialog(<ConfirmSheet item={item} />)}>
            {t.organisations.confirm}…
          </Button>
          {(isRequest(item) || item.kind === "record") && (
            <Button onClick={() => showDialog(<DeclineSheet item={item} />)}>
              {t.members.decline}…
            </Button>
          )}
        </span>
      )}
    </li>
  );
}

function Details({overview}: {overview: Overview}): VNode {
  const {waiting, ungranted, organisation = ""} = overview;
  const words = t.signOn.manage;
  const state = Object.entries(words.states).find(([name]) => name === overview.state)?.[1];
  const toOrganisation = linkTo("organisations", organisation);
  const toGrants = <Button href={toOrganisation}>{t.home.look}</Button>;
  return (
    <>
      {state && <Note kind={overview.state === "ready" ? "good" : "warn"} title={state} />}
      {ungranted.length > 0 && (
        <Note kind="warn" title={words.ungranted(listRoles(ungranted))} buttons={toGrants}>
          {words.askAdmins(listAdmins())}
        </Note>
      )}
      <section>
        <h2>{t.home.attention}</h2>
        {waiting.length === 0 && <p class="under">{t.home.nothingToDo}</p>}
        <ul class="todo">
          {waiting.map((item) => (
            <WaitingItem key={item.kind + item.wallet} item={item} />
          ))}
        </ul>
      </section>
      <section>
        <Facts
          rows={[
            [words.provider, <bdi>{overview.label}</bdi>],
            [words.mode, words.modes[overview.mode]],
            [words.people, <a href={toOrganisation}>{formatNumber(overview.people)}</a>],
            [words.sessions, formatNumber(overview.sessions)],
            [
              words.links,
              overview.links.length === 0
                ? formatNumber(0)
                : overview.links.map(({name, wallet}) => (
                    <div>
                      <bdi>{showInvisible(name)}</bdi>: <bdi>{nameMember(wallet)}</bdi>
                    </div>
                  )),
            ],
          ]}
        />
      </section>
      {overview.problems.length > 0 && (
        <section>
          <h2>{words.forOperator}</h2>
          <ul class="sentences">
            {overview.problems.map((text) => (
              <li>
                <NodeText text={text} />
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

function Managed(): VNode {
  const query = useQuery([":sign-on", "wallets", "roles"], readOverview);
  useEffect(() => {
    const timer = setInterval(() => document.hidden || notify([":sign-on"]), POLL_MS);
    return () => clearInterval(timer);
  }, []);
  return <Loaded query={query}>{(overview) => <Details overview={overview} />}</Loaded>;
}

export function SignOnPage(): VNode {
  if (!welcome.value?.sign_on) return <NotFound />;
  const {organisation} = status.value;
  const words = t.signOn.manage;
  const refusal = organisation ? words.onlyManagers : words.states.no_organisation;
  return (
    <>
      <Heading
        title={t.navigation["sign-on"]}
        under={words.about}
        back={["#organisations", t.navigation.organisations]}
      />
      {mayManage(organisation) ? (
        <Managed />
      ) : isManager(organisation) ? (
        <TerminalNote />
      ) : (
        <Empty icon="lock" title={refusal} />
      )}
    </>
  );
}
