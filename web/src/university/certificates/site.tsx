// SPDX-License-Identifier: Apache-2.0
// The website on which anyone checks certificates.
import {isSiteUrl} from "jotchain/credential";
import type {CertificateSite} from "jotchain/types";
import {useState} from "preact/hooks";
import {Field} from "../../forms/field";
import {save} from "../../state/changes";
import {mayCall, network} from "../../state/network";
import {useQuery} from "../../state/query";
import {readRecord} from "../../state/records";
import {t} from "../../texts";
import "../texts/en_pages";
import {formatTime} from "../../texts/format";
import {cleanText} from "../../texts/unicode";
import {Button, Copyable, Note} from "../../ui/basics";
import {Sheet, showDialog} from "../../ui/sheet";
import {RecordBadge, listAdmins} from "../../ui/values";

export const SITE = "certificate_site";
export const readSite = () => readRecord<CertificateSite>(SITE, "site");

function SiteSheet({site}: {site?: CertificateSite}) {
  const texts = t.certificates;
  const [errors, setErrors] = useState({url: "", name: ""});
  function submit(form: HTMLFormElement) {
    const [url, name] =
      ["url", "name"].map((field) => cleanText(`${new FormData(form).get(field)}`));
    setErrors({url: isSiteUrl(url) ? "" : texts.badAddress, name: name ? "" : texts.noIssuer});
    if (!isSiteUrl(url) || !name) return false;
    return save({action: "set_certificate_site", url, name},
      {title: texts.site, link: "#certificates", records: [{collection: SITE, key: "site"}]});
  }
  return <Sheet title={texts.site} action={t.common.save} onSubmit={submit}>
    {site && <Note kind="warn" title={texts.keepAddress}/>}
    <Field label={texts.address} hint={texts.addressHint} error={errors.url}>{(control) =>
      <input {...control} name="url" type="url" maxLength={200} defaultValue={site?.url}/>}
    </Field>
    <Field label={texts.issuer} error={errors.name}>{(control) =>
      <input {...control} name="name" maxLength={200} defaultValue={(site ?? network.value).name}/>}
    </Field>
  </Sheet>;
}

const SetButton = ({site}: {site?: CertificateSite}) => !mayCall("set_certificate_site") ? null
  : <Button onClick={() => showDialog(<SiteSheet site={site}/>)}>{t.certificates.setSite}</Button>;

export const NoSiteNote = () =>
  <Note kind="warn" title={t.certificates.noSite} buttons={<SetButton/>}>
    {t.certificates.siteNeeded}{" "}
    {!mayCall("set_certificate_site") && t.certificates.askForSite(listAdmins())}
  </Note>;

export function SiteSection() {
  const {data: row} = useQuery([SITE], readSite);
  if (row === undefined) return null;
  if (row === null) return <section><NoSiteNote/></section>;
  const {url, name, published} = row.value;
  return <section>
    <h2>{t.certificates.site} <RecordBadge collection={SITE} id="site" height={row.height}/></h2>
    <p><bdi>{name}</bdi> · <bdi>{url}</bdi></p>
    <p class="hint">
      {published && `${t.certificates.publishedAt(formatTime(published.time))} `}
      {t.certificates.howToPublish}
    </p>
    <Copyable text="jotchain site certificates"/>
    <SetButton site={row.value}/>
  </section>;
}
