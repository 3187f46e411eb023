// SPDX-License-Identifier: Apache-2.0
// #service-accounts
import type {ApiKey} from "jotchain/api";
import type {JSX} from "preact";
import {useEffect} from "preact/hooks";
import {TerminalNote, mayManage} from "../members/common";
import {OrganisationOffer, findManagedHere} from "../members/organisation_offer";
import {describeDuties, describeReading} from "../members/roles";
import {DecisionSheet} from "../members/sheets";
import {StaffSheet} from "../members/staff_sheets";
import {reportFailure} from "../records/failure";
import {notify} from "../state/events";
import {members} from "../state/network";
import {t} from "../texts";
import {formatDay, formatTime} from "../texts/format";
import {showInvisible} from "../texts/names";
import {NodeText} from "../texts/node_text";
import {Button, Empty, Facts, Heading, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {NewAccountSheet, NewKeySheet} from "./account_sheets";
import {
  ACCOUNTS_TOPIC,
  type Account,
  type Accounts,
  admitAccount,
  confirmKeys,
  needsConfirmation,
  removeAccount,
  revokeKey,
  useAccounts,
} from "./accounts";

const KEYS_MAX = 2;
/** No event says that a key was used. */
const REFRESH_MS = 15_000;

type AccountProps = {account: Account};

const askFirst = (
  label: string,
  subject: string,
  text: string,
  run: () => Promise<unknown>,
): void =>
  showDialog(
    <DecisionSheet
      title={`${label}: ${subject}`}
      label={label}
      text={text}
      isDangerous
      onSubmit={run}
    />,
  );

function KeyRow({account, apiKey}: AccountProps & {apiKey: ApiKey}): JSX.Element {
  const words = t.accounts;
  const {id, created, expires, last_used: lastUse, state} = apiKey;
  const revoke = (): void =>
    askFirst(words.revoke, id, words.revokeEffect, () => revokeKey(account, apiKey));
  return (
    <tr>
      <th scope="row">
        <code>{id}</code>{" "}
        {state !== "active" && (
          <span class="pill" data-kind="warn">
            {words.keyStates[state]}
          </span>
        )}
      </th>
      <td class="wide">{formatTime(created)}</td>
      <td>{expires ? formatDay(expires - 1) : words.noEnd}</td>
      <td>{lastUse ? formatTime(lastUse) : words.noUse}</td>
      <td>
        <Button label={`${words.revoke}: ${id}`} onClick={revoke}>
          {words.revoke}
        </Button>
      </td>
    </tr>
  );
}

function KeyTable({account}: AccountProps): JSX.Element {
  const words = t.accounts;
  if (account.keys.length === 0) return <p class="under">{words.noKeys}</p>;
  return (
    <table>
      <thead>
        <tr>
          <th>{words.keyId}</th>
          <th class="wide">{words.created}</th>
          <th>{words.lastDay}</th>
          <th>{words.lastUse}</th>
          <td />
        </tr>
      </thead>
      <tbody>
        {account.keys.map((one) => (
          <KeyRow key={one.id} account={account} apiKey={one} />
        ))}
      </tbody>
    </table>
  );
}

/** Says why the keys of an account do not work. */
function Obstacles({account}: AccountProps): JSX.Element {
  const words = t.accounts;
  const {state} = account;
  const offer = (label: string, run: (one: Account) => Promise<unknown>): JSX.Element => (
    <Button class="main" onClick={() => run(account).catch(reportFailure(label))}>
      {label}
    </Button>
  );
  return (
    <>
      {state !== "active" && (
        <Note
          kind="warn"
          title={words.states[state]}
          buttons={state === "waiting" && offer(words.finish, admitAccount)}
        />
      )}
      {needsConfirmation(account) && (
        <Note kind="warn" title={words.restored} buttons={offer(words.confirm, confirmKeys)}>
          {words.restoredAdvice}
        </Note>
      )}
    </>
  );
}

function AccountCard({account}: AccountProps): JSX.Element {
  const words = t.accounts;
  const name = showInvisible(account.name);
  const member = members.value.get(account.wallet);
  const remove = (): void =>
    askFirst(words.remove, name, words.removeEffect, () => removeAccount(account));
  return (
    <section class="shared" aria-label={name}>
      <header>
        <h2>
          <bdi>{name}</bdi>
        </h2>
        {mayManage(findManagedHere()) && (
          <div class="buttons">
            {account.keys.length < KEYS_MAX && (
              <Button onClick={() => showDialog(<NewKeySheet account={account} />)}>
                {words.addKey}
              </Button>
            )}
            {member && !member.revoked && (
              <Button onClick={() => showDialog(<StaffSheet member={member} />)}>
                {words.changeRoles}
              </Button>
            )}
            <Button class="danger" onClick={remove}>
              {words.remove}
            </Button>
          </div>
        )}
      </header>
      <Obstacles account={account} />
      <Facts
        rows={[
          [t.members.roles, describeDuties(account.roles)],
          [t.members.mayRead, describeReading(account.roles)],
        ]}
      />
      <KeyTable account={account} />
    </section>
  );
}

const AccountList = ({all: {problem, accounts}}: {all: Accounts}): JSX.Element => (
  <>
    {problem && (
      <Note kind="warn" title={t.accounts.unavailable}>
        <NodeText text={problem} />
      </Note>
    )}
    {accounts.map((one) => (
      <AccountCard key={one.wallet} account={one} />
    ))}
    {accounts.length === 0 && (
      <Empty icon="token" title={t.accounts.none}>
        {t.accounts.noneAdvice}
      </Empty>
    )}
  </>
);

function ManagedAccounts(): JSX.Element {
  const query = useAccounts();
  const all = query.data;
  useEffect(() => {
    const timer = setInterval(() => document.hidden || notify([ACCOUNTS_TOPIC]), REFRESH_MS);
    return () => clearInterval(timer);
  }, []);
  return (
    <div class="sharing">
      <Heading title={t.navigation["service-accounts"]} under={t.accounts.introduction}>
        {all?.may_manage && mayManage(findManagedHere()) && (
          <Button
            class="main"
            icon="plus"
            onClick={() => showDialog(<NewAccountSheet all={all} />)}
          >
            {t.accounts.add}
          </Button>
        )}
      </Heading>
      <TerminalNote />
      <Loaded query={query}>{(data) => <AccountList all={data} />}</Loaded>
    </div>
  );
}

export function AccountsPage(): JSX.Element {
  if (findManagedHere()) return <ManagedAccounts />;
  return (
    <>
      <Heading title={t.navigation["service-accounts"]} under={t.accounts.introduction} />
      <OrganisationOffer />
    </>
  );
}
