// SPDX-License-Identifier: Apache-2.0
import type {CertificateSite, Row} from "jotchain/types";
import {readRecord} from "../state/records";
import type {CommonTexts} from "./texts/en";

/** Where the ledger has a site.  `sites`, `logos` and `issued` are collections.  The first two have `key`. */
export type SitePlace = {
  sites: string;
  logos: string;
  issued: string;
  key: string;
  /** The collections that its writer reads. */
  sources: string[];
  actions: {setSite: string; setLogo: string; publish: string};
  /** The address of the page that shows the site. */
  page: string;
  usualName: string;
  /** Says who can set the site, to a user who cannot. */
  advice: string;
  texts: CommonTexts;
};

export const readSiteAt = ({sites, key}: SitePlace): Promise<Row<CertificateSite> | null> =>
  readRecord<CertificateSite>(sites, key);
