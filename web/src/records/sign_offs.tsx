// SPDX-License-Identifier: Apache-2.0
// Shows the sign-offs of a record, and gives one.
import type {RegisterSignOff} from "jotchain/api";
import {findDigests} from "jotchain/disclosures";
import {WrongPassphraseError} from "jotchain/errors";
import type {Row, Signature} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect} from "preact/hooks";
import {describeFailure} from "../forms/refusals";
import {revisionOf} from "../forms/revisions";
import type {Column} from "../registers/columns";
import {listDerivedLabels} from "../registers/derived";
import {findColumn} from "../registers/served_columns";
import type {Titles} from "../registers/titles";
import {formatInstant} from "../registers/types/instant";
import {save} from "../state/changes";
import {describeCollection, memberOf, textOf} from "../state/descriptions";
import {me} from "../state/network";
import {linkToRecord} from "../state/router";
import {client, isInTerminal, reopeners} from "../state/session";
import {t} from "../texts";
import "../texts/en/register";
import {formatList, labelOf, showDirections} from "../texts/format";
import {formatDateIn} from "../texts/locale_spelling";
import {Button, Facts, Icon, Note} from "../ui/basics";
import {Field} from "../ui/field";
import {showDialog} from "../widgets/dialog";
import {SignedByNode} from "../widgets/held_keys";
import {Sheet} from "../widgets/sheet";
import {Affiliation} from "../widgets/values";
import {type TitledRecord, openActionOn} from "./action_sheets";
import {ColumnFacts} from "./column_facts";
import {type Signatures, describeUncovered, findSignature} from "./findings";
import {type Offer, listGivenSignOffs, nameRecord} from "./offers";

type Shown = {record: TitledRecord; columns: Column[]; value: unknown; titles?: Titles};

const nameSigner = ({name}: Signature): string => showDirections(name);

/** Throws unless the user has just proved again who they are.  A terminal asks by itself. */
async function confirmSigner(passphrase: string): Promise<void> {
  if (isInTerminal()) return;
  const {open, Prompt} = reopeners.get(client.signer!)!;
  await open(passphrase).catch((error: unknown) => {
    if (Prompt) throw error;
    throw new Error(
      error instanceof WrongPassphraseError ? t.signs.wrongPassphrase : t.signs.notConfirmed,
    );
  });
}

function Confirmation(): VNode {
  const reopener = client.signer && reopeners.get(client.signer);
  if (reopener?.Prompt) return <reopener.Prompt />;
  if (!reopener?.needsPassphrase)
    return <p class="after">{reopener ? t.signs.withPasskey : t.signs.inTerminal}</p>;
  return (
    <div class="after">
      <Field label={t.signs.passphrase} hint={t.signs.passphraseHint}>
        {(control) => (
          <input {...control} name="passphrase" type="password" autocomplete="off" required />
        )}
      </Field>
    </div>
  );
}

/** The action names the revision that the sheet shows, so it fails for any other content. */
function SignSheet({offer, sign, ...shown}: Shown & {offer: Offer; sign: RegisterSignOff}): VNode {
  const {record, value} = shown;
  const {collection, key, title} = record;
  const isSigned = ({name}: Column): boolean =>
    !["automatic", "initial", "sign_off"].includes(findColumn(collection, name)?.origin ?? "");
  const hidden = shown.columns.filter(
    (column) => isSigned(column) && findDigests(memberOf(value, column.name)).length > 0,
  );
  async function submit(form: HTMLFormElement): Promise<void> {
    await confirmSigner(textOf(new FormData(form).get("passphrase")));
    const action = {
      action: offer.called.name,
      ...nameRecord(offer, record),
      revision: revisionOf(value),
    };
    await save(
      action,
      {
        title: `${labelOf(offer.called.name)}: ${title}`,
        link: linkToRecord(collection, key),
        records: [{collection, key}],
      },
      [offer.called],
    ).catch((error: unknown) => Promise.reject(new Error(describeFailure(error))));
  }
  // The dialog has focused its last field, but the signer must begin with the first value.
  useLayoutEffect(() => document.querySelector("dialog .body")?.scrollTo(0, 0), []);
  const derived = formatList(listDerivedLabels(collection));
  const signer = (
    <>
      <bdi>{me.value?.name}</bdi>
      <Affiliation id={me.value?.organisation} />
    </>
  );
  return (
    <Sheet title={t.signs.signTitle(title)} action={t.signs.sign} onSubmit={submit}>
      <Facts
        class="members signer"
        rows={[
          [t.signs.meaning, <bdi>{sign.meaning}</bdi>],
          [t.signs.signer, signer],
        ]}
      />
      <h3>{t.signs.whatIsSigned}</h3>
      <ColumnFacts collection={collection} {...shown} shows={isSigned} />
      {hidden.length > 0 && (
        <Note kind="warn" title={t.signs.unreadable(formatList(hidden.map(({label}) => label)))} />
      )}
      {derived && <p class="under after">{t.formula.notSigned(derived)}</p>}
      <p class="under after">{sign.locks ? t.signs.willLock : t.signs.endsWithChange}</p>
      <Confirmation />
    </Sheet>
  );
}

type StateProps = {claim: unknown; signature?: Signature};

/** The time is that of the block, because a contract can write any other. */
function State({claim, signature}: StateProps): VNode {
  if (!signature) return <p>{claim ? t.signs.notCounted : t.signs.notSigned}</p>;
  return (
    <p>
      {t.signs.signedBy}{" "}
      <b>
        <bdi>{nameSigner(signature)}</bdi>
      </b>
      <Affiliation id={signature.organisation} />
      <SignedByNode held={signature.held} />
      <br />
      {formatInstant(signature.iat)}
    </p>
  );
}

export function SignOffs(props: Shown & {signatures?: Signatures; offers: Offer[]}): VNode | null {
  const {signatures, offers, ...shown} = props;
  const {sign_offs: signs} = describeCollection(shown.record.collection);
  const open = (offer: Offer, sign: RegisterSignOff): void =>
    offer.verb === "sign"
      ? showDialog(<SignSheet {...shown} offer={offer} sign={sign} />)
      : openActionOn(offer, shown.record);
  return signs.length === 0 ? null : (
    <section>
      <h2>{t.signs.title}</h2>
      <ul class="todo signs">
        {signs.map((sign) => {
          const [claim, signature] = [
            memberOf(shown.value, sign.name),
            findSignature(signatures, sign.name),
          ];
          return (
            <li key={sign.name} data-signed={!!signature}>
              <Icon name={signature ? "check" : claim ? "warn" : "paper"} />
              <div>
                <strong>
                  <bdi>{textOf(memberOf(claim, "meaning")) || sign.meaning}</bdi>
                </strong>
                <State claim={claim} signature={signature} />
                {!!signature?.uncovered.length && (
                  <p>{describeUncovered(shown.record.collection, signature)}</p>
                )}
              </div>
              {offers
                .filter((offer) => offer.sign === sign.name && !offer.refusal)
                .map((offer) => (
                  <Button class="unprinted" label={offer.label} onClick={() => open(offer, sign)}>
                    {offer.verb === "sign" ? t.signs.sign : t.signs.withdraw}
                  </Button>
                ))}
            </li>
          );
        })}
      </ul>
    </section>
  );
}

export function LockNote({collection, value}: {collection: string; value: unknown}): VNode | null {
  const locking = listGivenSignOffs(collection, value).filter(({locks}) => locks);
  return locking.length === 0 ? null : (
    <Note kind="lock" title={t.signs.isLocked(formatList(locking.map(({meaning}) => meaning)))}>
      <span class="unprinted">{t.signs.withdrawFirst}</span>
    </Note>
  );
}

type CellProps = {name: string; row: Row<unknown>};

export function SignOffCell({name, row}: CellProps): VNode | null {
  const signature = findSignature(row.sign_offs, name);
  if (!signature)
    return memberOf(row.value, name) ? <span class="under">{t.signs.invalid}</span> : null;
  const day = new Date(signature.iat * 1000).toLocaleDateString("sv"); // YYYY-MM-DD
  return (
    <span class="signed" title={formatInstant(signature.iat)}>
      <Icon name="check" />
      <bdi>{nameSigner(signature)}</bdi>, {formatDateIn(t.locale, day)}
      <SignedByNode held={signature.held} />
    </span>
  );
}
