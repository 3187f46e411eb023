// SPDX-License-Identifier: Apache-2.0
// A token with its checks, decoded and as it was signed.
import type {ComponentChildren as Children} from "preact";
import {describeError} from "../state/errors";
import {useQuery} from "../state/query";
import {t} from "../texts";
import "../texts/en/network";
import {CopyButton, Note} from "../ui/basics";
import {type Check, type Result, checkSignature, decode} from "./checks";

function CheckLine({check}: {check: Check}) {
  const {data} = useQuery<Result>([], () =>
    check().catch((error) => ({text: `${t.network.notVerified} ${describeError(error)}`})));
  if (!data) return <li aria-busy="true">{t.network.verifying}</li>;
  return <li data-state={data.isValid === undefined ? "open" : data.isValid ? "yes" : "no"}>
    <span>{data.text} <code>{data.subject}</code></span>
  </li>;
}

/** Shows a text that may be long.  The keyboard can scroll it. */
const Listing = (props: {title: string; class: string; text: string; children?: Children}) => <>
  <p class="between under">{props.title}{props.children}</p>
  <pre class={props.class} tabIndex={0} role="group" aria-label={props.title}>{props.text}</pre>
</>;

export const Json = ({title, value}: {title: string; value: unknown}) =>
  <Listing title={title} class="json" text={JSON.stringify(value, null, 2)}/>;

const looksLikeToken = (value: unknown): value is string =>
  typeof value === "string" && /^eyJ[\w-]+\.[\w-]+\.[\w-]+$/.test(value);

/** The signature is always checked, after the other `checks`. */
export function Token({token, checks = []}: {token: string; checks?: Check[]}) {
  const decoded = decode(token);
  if (!decoded) return <Note kind="bad" title={t.network.unreadable}/>;
  const {header, payload} = decoded;
  const actions = Array.isArray(payload.actions) ? payload.actions : [];
  return <>
    <div class="token">
      <ul class="proofs checks">
        {[...checks, () => checkSignature(token)].map((check) => <CheckLine check={check}/>)}
      </ul>
      <details>
        <summary>{t.network.showToken}</summary>
        <Json title={t.network.header} value={header}/>
        <Json title={t.network.payload} value={payload}/>
        <Listing title={t.network.raw} class="raw" text={token}><CopyButton text={token}/></Listing>
      </details>
    </div>
    {actions.map((action) => looksLikeToken(action?.token) && <div class="inner-token">
      <h3>{t.network.innerToken(JSON.stringify(action.action))}</h3>
      <Token token={action.token}/>
    </div>)}
  </>;
}
