// SPDX-License-Identifier: Apache-2.0
// The switch with which the node serves the check page itself.
import type {CheckPage} from "jotchain/api";
import type {CertificateSite} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {save} from "../state/changes";
import {mayCall} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords} from "../state/records";
import {cleanText} from "../texts/unicode";
import {Button, Note} from "../ui/basics";
import {Field} from "../ui/field";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {giveNodeRoles, listMissingRoles, switchCheckPage} from "./check_page";
import type {SitePlace} from "./site_place";

export type CheckProps = {place: SitePlace; site?: CertificateSite; page: CheckPage};

export const isServed = ({site, page}: Omit<CheckProps, "place">): boolean =>
  !!site && site.url === page.address;

function SwitchOnSheet({place, site, page, address}: CheckProps & {address: string}): VNode {
  const {texts, actions, sites, key} = place;
  const [error, setError] = useState("");
  async function submit(form: HTMLFormElement): Promise<boolean> {
    const name = site?.name ?? cleanText(`${new FormData(form).get("name")}`);
    setError(name ? "" : texts.noIssuer);
    if (!name) return false;
    await giveNodeRoles(place);
    if (site?.url !== address) {
      const description = {
        title: texts.site,
        link: place.page,
        records: [{collection: sites, key}],
      };
      await (
        await save({action: actions.setSite, url: address, name}, description)
      ).waitUntilSaved();
    }
    await switchCheckPage(address);
    return true;
  }
  return (
    <Sheet title={texts.own.title} action={texts.own.switchOn} onSubmit={submit}>
      {page.state === "restored" && (
        <Note kind="warn" title={texts.own.restored}>
          {texts.own.repeatWithdrawals}
        </Note>
      )}
      {address === page.own_address || address === page.address ? (
        <p>
          {texts.own.explain(address)} {texts.own.reveals}
        </p>
      ) : (
        <Note kind="warn" title={texts.own.keepsAddress(address)}>
          {texts.own.redirect(address, page.own_address!)}
        </Note>
      )}
      {!site && (
        <Field label={texts.issuer} error={error}>
          {(control) => (
            <input {...control} name="name" maxLength={200} defaultValue={place.usualName} />
          )}
        </Field>
      )}
    </Sheet>
  );
}

const SwitchOffSheet = ({place: {texts}}: {place: SitePlace}): VNode => (
  <Sheet
    title={texts.own.title}
    action={texts.own.switchOff}
    isDangerous
    onSubmit={() => switchCheckPage()}
  >
    <Note kind="warn" title={texts.own.offEffect} />
  </Sheet>
);

/** Printed codes keep their address, and the node serves only one. */
export function SwitchButtons(props: CheckProps): VNode | null {
  const {place, site, page} = props;
  const hasIssued = useQuery([place.issued], async (signal) => {
    const {records} = await listRecords(place.issued, {limit: 1, private: false, signal});
    return records.length > 0;
  }).data;
  const address = site && hasIssued ? site.url : (page.address ?? page.own_address);
  if (!page.may_switch || !page.own_address || !address || hasIssued === undefined) return null;
  // The node may be serving another kind of certificate.
  if (address !== (page.address ?? address) && !page.problem) return null;
  if (address !== site?.url && !mayCall(place.actions.setSite)) return null;
  const {own} = place.texts;
  const switchOn = (): void => showDialog(<SwitchOnSheet {...props} address={address} />);
  return (
    <>
      {(!isServed(props) || listMissingRoles(place).length > 0) && (
        <Button class="main" onClick={switchOn}>
          {isServed(props) ? own.giveRoles : own.offer}
        </Button>
      )}
      {isServed(props) && (
        <Button onClick={() => showDialog(<SwitchOffSheet place={place} />)}>
          {own.switchOff}
        </Button>
      )}
    </>
  );
}

/** Requires: the node serves the site. */
export function CheckPageState({place, page}: CheckProps): VNode {
  const {texts} = place;
  const {problem, state, test_link: link, address = "", own_address: own = ""} = page;
  if (problem)
    return (
      <Note kind="bad" title={texts.own.cannotTell}>
        {listMissingRoles(place).length > 0 ? (
          texts.own.lacksRoles
        ) : (
          <span lang="en">{problem}</span>
        )}
      </Note>
    );
  if (state === "on") return <Note kind="good" title={texts.own.isCurrent} />;
  const test = link && (
    <a class="button" href={link} target="_blank" rel="noreferrer">
      {texts.own.test}
    </a>
  );
  return (
    <Note kind="warn" title={texts.own.untested} buttons={test}>
      {texts.own.redirect(address, own)}
    </Note>
  );
}
