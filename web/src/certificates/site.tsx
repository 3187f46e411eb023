// SPDX-License-Identifier: Apache-2.0
// The website on which anyone checks certificates, and the name and logo of their issuer.
import {isSiteUrl} from "jotchain/credential";
import type {Action, CertificateSite} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {save} from "../state/changes";
import {memberOf} from "../state/descriptions";
import {collections, mayCall} from "../state/network";
import {useQuery} from "../state/query";
import {readRecord} from "../state/records";
import {t} from "../texts";
import {formatTime} from "../texts/format";
import {cleanText} from "../texts/unicode";
import {Button, Copyable, Note} from "../ui/basics";
import {Field} from "../ui/field";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {RecordBadge} from "../widgets/values";
import {switchCheckPage, useCheckPage} from "./check_page";
import {CheckPageState, SwitchButtons, isServed} from "./check_switch";
import {isLogo, shrinkLogo} from "./logo";
import {type SitePlace, readSiteAt} from "./site_place";
import type {CommonTexts} from "./texts/en";

type SiteProps = {place: SitePlace; site?: CertificateSite};

export function useLogo({logos, key}: SitePlace): string {
  // A network from before logos lacks their collection.
  const exists = collections.value.includes(logos);
  const {data} = useQuery([logos], async () => (exists ? readRecord(logos, key) : null), [
    key,
    exists,
  ]);
  const logo = memberOf(data?.value, "logo");
  return isLogo(logo) ? logo : "";
}

type LogoProps = {
  texts: Pick<CommonTexts, "logo" | "logoHint" | "badLogo" | "removeLogo">;
  logo: string;
  onChange: (logo: string) => void;
};

export function LogoField({texts, logo, onChange}: LogoProps): VNode {
  const [error, setError] = useState("");
  function choose(file?: File): void {
    setError("");
    if (file) shrinkLogo(file).then(onChange, () => setError(texts.badLogo));
  }
  return (
    <>
      <Field label={texts.logo} hint={texts.logoHint} error={error}>
        {(control) => (
          <input
            {...control}
            type="file"
            accept="image/*"
            onChange={(event) => choose(event.currentTarget.files?.[0])}
          />
        )}
      </Field>
      {logo && (
        <div class="buttons">
          <img class="logo" src={logo} alt={texts.logo} />
          <Button onClick={() => onChange("")}>{texts.removeLogo}</Button>
        </div>
      )}
    </>
  );
}

function SiteSheet({place, site}: SiteProps): VNode {
  const {texts, actions, sites, key} = place;
  const [errors, setErrors] = useState({url: "", name: ""});
  const storedLogo = useLogo(place);
  const [logo, setLogo] = useState<string>();
  const page = useCheckPage().data;
  async function submit(form: HTMLFormElement): Promise<boolean> {
    const [url, name] = ["url", "name"].map((field) =>
      cleanText(`${new FormData(form).get(field)}`),
    );
    setErrors({url: isSiteUrl(url) ? "" : texts.badAddress, name: name ? "" : texts.noIssuer});
    if (!isSiteUrl(url) || !name) return false;
    const changes: Action[] = [{action: actions.setSite, url, name}];
    if (logo !== undefined) changes.push({action: actions.setLogo, logo});
    const moves = page?.may_switch && isServed({site, page}) && url !== site?.url;
    const change = await save(changes, {
      title: texts.site,
      link: place.page,
      records: [{collection: sites, key}],
    });
    if (moves && (await change.waitUntilSaved())) await switchCheckPage(url);
    return true;
  }
  return (
    <Sheet title={texts.site} action={t.common.save} onSubmit={submit}>
      {site && <Note kind="warn" title={texts.keepAddress} />}
      <Field label={texts.address} hint={texts.addressHint} error={errors.url}>
        {(control) => (
          <input {...control} name="url" type="url" maxLength={200} defaultValue={site?.url} />
        )}
      </Field>
      <Field label={texts.issuer} error={errors.name}>
        {(control) => (
          <input
            {...control}
            name="name"
            maxLength={200}
            defaultValue={site?.name ?? place.usualName}
          />
        )}
      </Field>
      {mayCall(actions.setLogo) && (
        <LogoField texts={texts} logo={logo ?? storedLogo} onChange={setLogo} />
      )}
    </Sheet>
  );
}

const SetButton = ({place, site}: SiteProps): VNode | null =>
  !mayCall(place.actions.setSite) ? null : (
    <Button onClick={() => showDialog(<SiteSheet place={place} site={site} />)}>
      {site ? place.texts.changeSite : place.texts.setSite}
    </Button>
  );

export function NoSiteNote({place}: SiteProps): VNode {
  const page = useCheckPage().data;
  const buttons = (
    <>
      {page && <SwitchButtons place={place} page={page} />}
      <SetButton place={place} />
    </>
  );
  return (
    <Note kind="warn" title={place.texts.noSite} buttons={buttons}>
      {place.texts.siteNeeded} {!mayCall(place.actions.setSite) && place.advice}
    </Note>
  );
}

export function SiteSection({place}: SiteProps): VNode | null {
  const {texts, sites, key} = place;
  const {data: row} = useQuery([sites], () => readSiteAt(place), [key]);
  const logo = useLogo(place);
  const page = useCheckPage().data;
  if (row === undefined) return null;
  if (row === null)
    return (
      <section>
        <NoSiteNote place={place} />
      </section>
    );
  const {url, name, published} = row.value;
  return (
    <section>
      <h2>
        {texts.site} <RecordBadge collection={sites} id={key} height={row.height} />
      </h2>
      {logo && <img class="logo" src={logo} alt={texts.logo} />}
      <p>
        <bdi>{name}</bdi> · <bdi>{url}</bdi>
      </p>
      {page && isServed({site: row.value, page}) ? (
        <div class="after">
          <CheckPageState place={place} site={row.value} page={page} />
        </div>
      ) : (
        <>
          <p class="hint">
            {published && `${texts.publishedAt(formatTime(published.time))} `}
            {texts.howToPublish}
          </p>
          <Copyable text="jotchain site certificates" />
        </>
      )}
      <div class="buttons after">
        {page && <SwitchButtons place={place} site={row.value} page={page} />}
        <SetButton place={place} site={row.value} />
      </div>
    </section>
  );
}
