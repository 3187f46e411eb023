// SPDX-License-Identifier: Apache-2.0
import {WrongPassphraseError} from "jotchain";
import type {VNode} from "preact";
import {t} from "../texts";
import "../texts/en/account";
import {Button} from "../ui/basics";
import {CardForm, Input} from "./card";
import {Cover} from "./cover";
import {FieldError} from "./failures";
import {signOut} from "./session";

type Props = {name: string; hasPasskey: boolean; unlock: (passphrase: string) => Promise<void>};

export function LockScreen({name, hasPasskey, unlock}: Props): VNode {
  const submit = (data: FormData): Promise<void> =>
    unlock(String(data.get("passphrase") ?? "")).catch((error: unknown) => {
      if (hasPasskey) throw new Error(t.account.passkeyFails);
      throw error instanceof WrongPassphraseError
        ? new FieldError("passphrase", t.account.wrongPassphrase)
        : error;
    });
  return (
    <Cover title={t.account.locked}>
      <p>{t.account.workIsKept}</p>
      <CardForm action={t.account.continueAs(name)} onSubmit={submit}>
        {(error) =>
          !hasPasskey && (
            <Input
              name="passphrase"
              type="password"
              autocomplete="current-password"
              label={t.account.passphrase}
              error={error}
            />
          )
        }
      </CardForm>
      <div class="buttons">
        <Button icon="lock" onClick={signOut}>
          {t.account.signOut}
        </Button>
      </div>
    </Cover>
  );
}
