// SPDX-License-Identifier: Apache-2.0
// The website on which anyone checks certificates.
import type {CertificateSite} from "jotchain/types";
import * as shared from "../../certificates/site";
import {network} from "../../state/network";
import {readRecord} from "../../state/records";
import {t} from "../../texts";
import "../texts/en_pages";
import {listAdmins} from "../../widgets/values";

export const SITE = "certificate_site";
export const readSite = () => readRecord<CertificateSite>(SITE, "site");

export const findPlace = (): shared.SitePlace => ({
  sites: SITE, logos: "certificate_logo", key: "site", page: "#certificates",
  actions: {setSite: "set_certificate_site", setLogo: "set_certificate_logo"},
  usualName: network.value.name, advice: t.certificates.askForSite(listAdmins()),
  texts: t.certificates,
});

export const NoSiteNote = () => <shared.NoSiteNote place={findPlace()}/>;
export const SiteSection = () => <shared.SiteSection place={findPlace()}/>;
