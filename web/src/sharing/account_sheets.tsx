// SPDX-License-Identifier: Apache-2.0
// The dialogs of service accounts.  An API key lives only as long as the dialog that shows it.
import {apiPath} from "jotchain/transport";
import type {JSX} from "preact";
import {RoleFields, readChosenRoles} from "../members/role_fields";
import {listDeclaredTables} from "../members/table_rights";
import {useLeaveWarning} from "../state/router";
import {nodeAddress, walletId} from "../state/session";
import {t} from "../texts";
import {writeToday} from "../texts/format";
import {showInvisible} from "../texts/names";
import {cleanText} from "../texts/unicode";
import {Note} from "../ui/basics";
import {Field} from "../ui/field";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {type Account, type AccountWithKey, type Accounts, addKey, createAccount} from "./accounts";
import {CopyField} from "./copy_field";
import {writeCurl} from "./curl";

const NAME_BYTES_MAX = 58;

function KeySheet({
  account: {name, key, key_id: id, roles},
}: {
  account: AccountWithKey;
}): JSX.Element {
  const words = t.accounts;
  useLeaveWarning(words.shownOnce);
  const tables = listDeclaredTables();
  const table = tables.find((one) => roles.includes(`reads_${one}`)) ?? tables.at(0);
  const url = nodeAddress + (table ? apiPath("tables", table) : apiPath("tables"));
  return (
    <Sheet title={`${words.key}: ${showInvisible(name)}`}>
      <div class="sharing roomy">
        <Note kind="warn" title={words.shownOnce}>
          {words.keepSecret}
        </Note>
        <CopyField label={words.key} text={key}>
          <p class="hint">{words.listedAs(id)}</p>
        </CopyField>
        <CopyField label={words.tryIt} text={writeCurl({url}, key)} />
        <p class="under">{words.moreRequests}</p>
      </div>
    </Sheet>
  );
}

/** The next user of this tab must not get the key. */
async function showKey(making: Promise<AccountWithKey>): Promise<void> {
  const manager = walletId.value;
  const account = await making;
  if (walletId.value === manager) showDialog(<KeySheet account={account} />);
}

const EndField = (): JSX.Element => (
  <Field label={t.accounts.lastDay} hint={t.accounts.lastDayHint}>
    {(control) => <input {...control} type="date" name="end" min={writeToday()} max="9998-12-31" />}
  </Field>
);

/** Returns the last second of the chosen day, in the user's time zone. */
function readEnd(form: HTMLFormElement): number | undefined {
  const {value, validity} = form.elements.namedItem("end") as HTMLInputElement;
  if (!validity.valid) throw new Error(t.accounts.badDay);
  return value ? Date.parse(`${value}T23:59:59`) / 1000 : undefined;
}

export function NewAccountSheet({all}: {all: Accounts}): JSX.Element {
  const words = t.accounts;
  async function submit(form: HTMLFormElement): Promise<void> {
    const name = cleanText(String(new FormData(form).get("name")));
    if (!name) throw new Error(words.noName);
    if (new TextEncoder().encode(name).length > NAME_BYTES_MAX) throw new Error(words.longName);
    if (all.accounts.some((one) => one.name === name)) throw new Error(words.usedName);
    await showKey(createAccount(name, readChosenRoles(form).toSorted(), readEnd(form)));
  }
  return (
    <Sheet title={words.add} action={words.create} onSubmit={submit}>
      <Field label={words.name} hint={words.nameHint}>
        {(control) => (
          <input {...control} name="name" maxLength={NAME_BYTES_MAX} autocomplete="off" />
        )}
      </Field>
      <RoleFields chosen={[]} offered={all.roles} />
      <EndField />
    </Sheet>
  );
}

export const NewKeySheet = ({account}: {account: Account}): JSX.Element => (
  <Sheet
    title={`${t.accounts.addKey}: ${showInvisible(account.name)}`}
    action={t.accounts.addKey}
    onSubmit={(form) => showKey(addKey(account, readEnd(form)))}
  >
    <EndField />
    <p>{t.accounts.twoKeys}</p>
  </Sheet>
);
