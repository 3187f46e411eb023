// SPDX-License-Identifier: Apache-2.0
// The section of the settings in which a person asks the node for the daily mail.
import type {MailSubscription} from "jotchain/api";
import {ApiError} from "jotchain/errors";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {savedViews} from "../state/descriptions";
import {describeError} from "../state/errors";
import {notify} from "../state/events";
import {useQuery} from "../state/query";
import {client} from "../state/session";
import {language, t} from "../texts";
import "../texts/en/mail";
import {Button, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {CardForm, Input} from "./card";
import {FieldError} from "./failures";

/** The node sends the code after it has answered, and may learn only then that it cannot. */
const SENDING_MS = 5000;

/** `messages` has the texts for the statuses of errors that belong to the field. */
async function post(
  step: string,
  body: object,
  field = "",
  messages: Record<number, string> = {},
): Promise<void> {
  try {
    await client.request(`/v1/mail/${step}`, {body});
  } catch (error) {
    const message = error instanceof ApiError && messages[error.status];
    throw message ? new FieldError(field, message) : error;
  }
  notify([":mail"]);
}

async function subscribe(address: unknown): Promise<void> {
  await post("subscribe", {address, language: language.value}, "address", {
    400: t.mail.wrongAddress,
    409: t.mail.limit,
  });
  setTimeout(notify, SENDING_MS, [":mail"]);
}

const confirmCode = (code: unknown): Promise<void> =>
  post("confirm", {code}, "code", {400: t.mail.wrongCode, 409: t.mail.oldCode});

const AddressForm = (): VNode => (
  <>
    <p>{t.mail.about}</p>
    {!savedViews.value.some(({attention}) => attention) && <p class="under">{t.mail.noViews}</p>}
    <CardForm action={t.mail.sendCode} onSubmit={(data) => subscribe(data.get("address"))}>
      {(error) => (
        <Input
          name="address"
          type="email"
          autocomplete="email"
          error={error}
          label={t.mail.address}
          hint={t.mail.addressHint}
        />
      )}
    </CardForm>
  </>
);

const CodeForm = ({address}: {address: string}): VNode => (
  <CardForm action={t.mail.confirm} onSubmit={(data) => confirmCode(data.get("code"))}>
    {(error) => (
      <Input
        name="code"
        autocomplete="one-time-code"
        error={error}
        label={t.mail.code}
        hint={t.mail.codeHint(address)}
      />
    )}
  </CardForm>
);

function Details({own}: {own: MailSubscription}): VNode {
  const [failure, setFailure] = useState("");
  const run = (work: Promise<void>): Promise<void> =>
    work.then(
      () => setFailure(""),
      (error) => setFailure(describeError(error)),
    );
  const {service, address, unconfirmed} = own;
  const isOffered = service === "on" || service === "failing";
  return (
    <>
      {failure && <Note kind="bad" title={failure} />}
      {service === "failing" && (
        <Note kind="warn" title={t.mail.failing}>
          {t.mail.tellOperator}
        </Note>
      )}
      {own.refused && (
        <Note kind="warn" title={t.mail.refused}>
          {t.mail.checkAddress}
        </Note>
      )}
      <div role="status">
        {service === "off" && (
          <p class="under">
            {t.mail.off}{" "}
            <a href="docs/MAIL.md" target="_blank">
              {t.mail.howToSetUp}
            </a>
          </p>
        )}
        {service === "other_organisation" && <p class="under">{t.mail.otherOrganisation}</p>}
        {isOffered && address && <p>{t.mail.subscribed(address)}</p>}
        {isOffered && unconfirmed && <p>{t.mail.almostDone}</p>}
      </div>
      {isOffered &&
        (unconfirmed ? <CodeForm address={unconfirmed} /> : !address && <AddressForm />)}
      {(address || unconfirmed) && (
        <div class="buttons">
          {isOffered && address && own.language !== language.value && (
            <Button onClick={() => run(subscribe(address))}>{t.mail.useLanguage}</Button>
          )}
          <Button onClick={() => run(post("unsubscribe", {}))}>
            {address ? t.mail.end : t.mail.startAgain}
          </Button>
        </div>
      )}
    </>
  );
}

export function DailyMail(): VNode {
  const query = useQuery<MailSubscription>([":mail"], (signal) =>
    client.request("/v1/mail", {signal}),
  );
  return (
    <section>
      <h2>{t.mail.title}</h2>
      <div class="daily-mail">
        <Loaded query={query}>{(own) => <Details own={own} />}</Loaded>
      </div>
    </section>
  );
}
