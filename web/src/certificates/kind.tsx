// SPDX-License-Identifier: Apache-2.0
// What the pages need to know about a kind of certificate.  A contract can declare certificates of
// its records, and the template university has transcripts.
import type {Row} from "jotchain/types";
import type {ComponentChildren as Children, VNode} from "preact";
import type {SitePlace} from "./site_place";
import type {CommonTexts} from "./texts/en";

export type Status = keyof CommonTexts["states"];

/** The record of a certificate, with what lists show about it. */
export type Listed = {
  state: string;
  status: Status;
  /** It is valid, but the present formulas give other results for its rows. */
  isSuperseded?: boolean;
  /** The key of the certified record, and its name for people. */
  record: string;
  holder: string;
  subject?: string;
  issued_by: string;
  issued_at: number;
  withdrawn_by?: string;
  withdrawn_at?: number;
  replaces?: string;
  replaced_by?: string;
};

export type Opened = Row<Listed> & {
  title: string;
  /** Whether the website knows the last change. */
  isOnSite: boolean;
  /** A certificate that does not verify has no paper.  `fault` can say why. */
  paper?: VNode;
  fault?: string;
  /** Says what has changed if it is out of date, and offers to replace it. */
  correction?: VNode;
  /** It appears only beside a paper. */
  aside?: Children;
};

/** `R` is the type of the stored records. */
export type Kind<R = unknown> = {
  place: SitePlace;
  title: string;
  howToIssue: string;
  /** The collections of the certificates and of the certified records. */
  issued: string;
  certified: string;
  /** The collections that the pages read. */
  topics: string[];
  /** Returns a collection in which the user may not read a value that the pages need. */
  findHidden(): string | undefined;
  /** The user only fetches their own certificates. */
  isForHolder?: boolean;
  /** Whether each organisation has its own certificates, and the user's organisation if so. */
  isOwned?: boolean;
  owner?: string;
  /** The name of the action. */
  withdraw: string;
  /** The titles of the first columns, and the members by which the node sorts. */
  labels: {holder: string; subject?: string};
  sorts: {holder?: string; issued: string};
  /** `addStatus` needs no private values in its rows. */
  hasPublicStatus?: boolean;
  addStatus(rows: Row<R>[]): Promise<Row<Listed>[]>;
  /** Leaves out the certificates that do not exist. */
  open(ids: string[], signal: AbortSignal): Promise<Opened[]>;
};

export const linkWithin = ({page}: SitePlace, ...parts: string[]): string =>
  [page, ...parts.map(encodeURIComponent)].join("/");

const TONES: Partial<Record<Status, string>> = {
  issued: "good",
  outdated: "warn",
  rejected: "warn",
  incomplete: "warn",
};

export const StatusPill = ({status, texts}: {status: Status; texts: CommonTexts}): VNode => (
  <span class="pill" data-kind={TONES[status]}>
    {texts.states[status]}
  </span>
);
