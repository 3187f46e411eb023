// SPDX-License-Identifier: Apache-2.0
// Shows the code of a request, and signs in when the request is accepted.
import {listJoinRequests} from "jotchain";
import {isTemporary} from "jotchain/errors";
import type {JoinRequest} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import {useEffect} from "preact/hooks";
import {SharedLink, findOwner} from "../members/common";
import {notify} from "../state/events";
import {isOutside} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/account";
import {Button, Note} from "../ui/basics";
import {listAdmins} from "../widgets/values";
import {Card, Footer} from "./card";
import {explainFailure} from "./failures";
import {applicant, trySignIn} from "./session";

type RequestProps = {request: JoinRequest; isLost?: boolean};
type Progress = {state: "open" | "admitted" | "declined"; failure?: string};

const POLL_MS = 3000;

/** Signs in when the network knows the key, unless the page has forgotten the key by then. */
async function checkRequest({request, isLost}: RequestProps): Promise<Progress> {
  const {wallet: keyId, code} = request;
  // A request leaves the list when it is admitted, so the list must be read first.
  const isOpen = isLost || (await listJoinRequests(client)).some((one) => one.code === code);
  if (!(await findOwner(keyId))) return {state: isOpen ? "open" : "declined"};
  if (applicant.value?.wallet.keyId === keyId) await applicant.value.enter(trySignIn);
  return {state: "admitted"};
}

/** Only a login shows a visitor of a closed network that the request was accepted. */
async function checkFromOutside({request}: RequestProps): Promise<Progress> {
  if (applicant.value?.wallet.keyId !== request.wallet)
    return {state: "open", failure: t.closed.forgotten};
  try {
    return {state: (await applicant.value.enter(trySignIn)) ? "admitted" : "open"};
  } catch (error) {
    return {state: "open", failure: isTemporary(error) ? undefined : await explainFailure(error)};
  }
}

const nameDecider = ({organisation}: JoinRequest) =>
  organisation ? t.organisations.inviter : listAdmins() || t.closed.anAdmin;

export function RequestCode({request, isLost, children}: RequestProps & {children: Children}) {
  const link = isLost
    ? linkTo("members", "key", request.token)
    : linkTo("members", "join", request.wallet);
  const advice = request.organisation ? t.organisations.maySendLink : t.account.maySendLink;
  return (
    <Card title={t.account.almost}>
      <p role="alert">{t.account.tellCode(nameDecider(request))}</p>
      <p class="big">
        <code>{request.code}</code>
      </p>
      <SharedLink link={link}>{isLost ? t.account.mustSendLink : advice}</SharedLink>
      {children}
    </Card>
  );
}

export function WaitForAdmin({saveFile, ...props}: RequestProps & {saveFile?: () => void}) {
  const {state, failure} =
    useQuery(["wallets", ":attention", ":admission"], () =>
      isOutside.value ? checkFromOutside(props) : checkRequest(props),
    ).data ?? {};
  useEffect(() => {
    const timer = setInterval(() => isOutside.value && notify([":admission"]), POLL_MS);
    return () => clearInterval(timer);
  }, []);
  if (state === "admitted" || state === "declined")
    return (
      <Card title={t.account[state]}>
        <p role="alert">
          {state === "admitted" ? t.account.signInNow : t.account.ask(nameDecider(props.request))}
        </p>
        <Footer />
      </Card>
    );
  return (
    <RequestCode {...props}>
      {failure ? (
        <>
          <Note kind="warn" title={failure} />
          <Footer />
        </>
      ) : (
        <p class="under">
          {t.account.continues} {isOutside.value && t.closed.noNews}
        </p>
      )}
      {saveFile && (
        <Button icon="import" onClick={saveFile}>
          {t.account.saveAgain}
        </Button>
      )}
    </RequestCode>
  );
}
