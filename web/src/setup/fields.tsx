// SPDX-License-Identifier: Apache-2.0
// The parts that both forms have.
import type {ComponentChildren as Children, JSX} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";
import {useState} from "preact/hooks";
import {Card, CardForm, Input} from "../account/card";
import {FieldError} from "../account/failures";
import {
  NameField,
  PassphraseFields,
  createWalletFile,
  readName,
  readPassphrase,
} from "../account/new_wallet";
import {OwnComputerChoice} from "../account/own_files";
import {makeEntrant} from "../account/own_session";
import type {Entrant} from "../account/session";
import {isOrganisationId} from "../members/common";
import {t} from "../texts";
import "../texts/en/setup";
import {isValidName} from "../texts/names";
import {Button, Facts, Note} from "../ui/basics";

export type Organisation = {id: string; name: string};
export type Person = Awaited<ReturnType<typeof createWalletFile>> &
  Entrant & {name: string; isOwn: boolean};
type ErrorProps = {error?: FieldError};

export function readLabel(data: FormData, field: string): string {
  const name = String(data.get(field)).trim();
  if (!isValidName(name)) throw new FieldError(field, t.setup.wrongName);
  return name;
}

const proposeId = (name: string): string =>
  name
    .toLowerCase()
    .replaceAll("ß", "ss")
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .replace(/[^a-z0-9]+/g, "_")
    .replace(/^[^a-z]+/, "")
    .slice(0, 64)
    .replace(/_$/, "");

/** The ID follows the name until the user changes it. */
export function OrganisationFields({error}: ErrorProps): JSX.Element {
  const proposed = useRef("");
  function follow({target}: Event): void {
    const {name, value, form} = target as HTMLInputElement;
    const id = form!.elements.namedItem("short_id") as HTMLInputElement;
    if (name === "organisation" && id.value === proposed.current)
      id.value = proposed.current = proposeId(value);
  }
  return (
    <fieldset onInput={follow}>
      <legend>{t.setup.organisation}</legend>
      <p class="hint field">{t.setup.organisationHint}</p>
      <Input name="organisation" label={t.organisations.name} error={error} />
      <Input
        name="short_id"
        label={t.organisations.id}
        hint={t.organisations.idHint}
        error={error}
      />
    </fieldset>
  );
}

export function readOrganisation(data: FormData): Organisation {
  const name = readLabel(data, "organisation");
  const id = String(data.get("short_id")).trim();
  if (!isOrganisationId(id)) throw new FieldError("short_id", t.organisations.wrongId);
  return {id, name};
}

export function PersonFields({error}: ErrorProps): JSX.Element {
  const [isOwn, setOwn] = useState(true);
  return (
    <fieldset>
      <legend>{t.account.yourWallet}</legend>
      <p class="hint field">{t.account.makeIntro}</p>
      <NameField error={error} />
      <PassphraseFields error={error} />
      <OwnComputerChoice isTicked={isOwn} onChange={setOwn} />
    </fieldset>
  );
}

export async function makePerson(data: FormData, keyBits: number): Promise<Person> {
  const [name, passphrase] = [readName(data), readPassphrase(data)];
  const [made, isOwn] = [await createWalletFile(name, passphrase, keyBits), data.has("own")];
  return {name, isOwn, ...made, ...(await makeEntrant({...made, passphrase}, isOwn))};
}

export type ConfirmProps = {
  person: Person;
  rows: [Children, Children][];
  warning: string;
  action: string;
  onSubmit: () => Promise<unknown>;
  onBack: () => void;
};

/** A browser can lose a download without notice, and nobody else has the rights of this wallet. */
const Confirm = ({person, rows, warning, onBack, ...form}: ConfirmProps): JSX.Element => (
  <Card title={t.setup.findFile}>
    <Facts rows={[...rows, [t.account.name, person.name], [t.account.file, person.fileName]]} />
    <Note kind="warn" title={warning}>
      {t.setup.checkDownloads}
    </Note>
    <Button icon="import" onClick={person.save}>
      {t.account.saveAgain}
    </Button>
    <CardForm {...form}>{() => null}</CardForm>
    <Button class="quiet" onClick={onBack}>
      {t.common.back}
    </Button>
  </Card>
);

/** Shows the confirmation, if there is one.  The hidden form keeps its entries for the way back. */
export function FormOrConfirm(props: {confirm?: ConfirmProps; children: Children}): JSX.Element {
  const {confirm, children} = props;
  useLayoutEffect(() => document.querySelector("main")?.focus(), [!confirm]);
  return (
    <>
      {confirm && <Confirm {...confirm} />}
      <div hidden={!!confirm}>{children}</div>
    </>
  );
}
