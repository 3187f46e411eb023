// SPDX-License-Identifier: Apache-2.0
// The options of this library, and its names for the documents of the API (docs/HTTP.md).
import type * as Api from "../types/api.js";
import type {Client} from "./client.js";

/** Makes optional members of a document certain. */
export type With<T, Names extends keyof T> = T & Required<Pick<T, Names>>;

export type Json = Api.Json;
export type Action = {action: string; [argument: string]: unknown};
export type PublicKey = {e: string; kty: string; n: string};
/** A private value as it is on the ledger. */
export type Sealed = [{"...": string}];
export type RecordName = Api.RecordKey;

// ---- requests ----

export interface ClientOptions {
  /** The id of the network for which wallets sign.  By default, the client asks the node. */
  network?: string;
  /** How long the node may be silent during a request.  The default is 30. */
  timeoutSeconds?: number;
  /** How long a request is repeated after 429 and 503, and a read after 502.  The default is 60. */
  retrySeconds?: number;
  fetch?: (url: string, options: RequestInit) => Promise<Response>;
  /** Is called after each sign-in and renewal, and with null when the session ends. */
  onLogin?: (login: Login | null) => void;
}
export interface Abortable { signal?: AbortSignal }
export interface RequestOptions extends Abortable {
  /** A list repeats its parameter.  Undefined values are left out. */
  query?: Record<string, unknown>;
  /** Sends the query in the body of a POST, because proxies log URLs. */
  hidesQuery?: boolean;
  /** Makes the request a POST.  A string is a token, bytes are a file, and an object is JSON. */
  body?: string | object;
  headers?: Record<string, string>;
  /** Reads the answer in place of the parser for JSON. */
  read?: (pieces: AsyncIterable<Uint8Array>) => Promise<unknown>;
  /** Counts only if the client has none of its own. */
  fetch?: ClientOptions["fetch"];
  token?: string;
  timeoutSeconds?: number;
  retrySeconds?: number;
}
export type Failure = With<Api.Failure, "version">;
export type Problem = With<Partial<Api.Problem>, "status"> & {failure?: Failure};

export type Welcome = Api.Welcome;

// ---- signing ----

export type Login = Omit<Api.AccessToken, "token_type">;
/** Acts for a user.  `Wallet` has the key itself, and the other signers ask a command or a node. */
export interface Signer {
  /** Is false if the signer cannot submit actions of the protocol. */
  readonly hasKey: boolean;
  /** Is true if the user must confirm each transaction.  All other signers are `TokenSigner`s. */
  readonly asksUser?: boolean;
  /** Returns a new access token at each call. */
  logIn(client: Client): Promise<Login>;
  /** Ends the signer's own session at the node.  Until then, a refused token is renewed once. */
  logOut?(client: Client): Promise<void>;
  submit(client: Client, actions: Action[], options?: SubmitOptions): Promise<Accepted>;
  signToken(typ: string, payload: object): Promise<string>;
}
/** The actions are sealed. */
export interface UnsignedTransaction { actions: Action[]; seq: number; mark?: string }
/** If a node holds the key, `token` is a ticket that only this node can open. */
export interface SignedTransaction { id: string; exp: number; token: string }
/** Signs without asking its user: a `Wallet`, or a `SignOnSigner` that is signed in. */
export interface TokenSigner {
  readonly keyId: string; readonly jwk: PublicKey;
  signText(input: string): Promise<string>;
  signToken(typ: string, payload: object): Promise<string>;
  signTransactions(client: Client, all: UnsignedTransaction[]): Promise<SignedTransaction[]>;
}
export interface SignOnAttempt { url: string; state: string; secret: string }
/** `query` is that of the address to which the provider has returned. */
export interface SignOnReturn { attempt: SignOnAttempt; query: string }
/** It has either `wallet` or `waiting`.  A manager compares the code. */
export interface SignOnSession {
  session: string; wallet?: string; waiting?: "block" | "manager"; code?: string;
}
export interface SubmitOptions extends Abortable {
  /** Proposes the actions as a change if more than one admin must approve them. */
  orPropose?: boolean;
  /** Nothing is signed if an action calls one of these, and it has another version by now. */
  functions?: {name: string; version: number}[];
  /** Signs even if an earlier version of a function kept an argument within the organisation. */
  acceptNewReaders?: boolean;
  /** A generated update empties the public columns that it does not name. */
  exact?: boolean;
  /** Not for a terminal: the codes of the doubts that the caller has answered, or true for all. */
  force?: boolean | string[];
  /** Not for a terminal: the number of the transaction.  By default, the client asks the node. */
  seq?: number;
  /** Not for a terminal: the `mark` of the entry of the inbox that the actions accept. */
  mark?: string;
  /** Not for a terminal: gets each id.  The transaction is sent when this has succeeded. */
  onSigned?: (id: string) => unknown;
  /** Not for a terminal: if a call with this key was accepted, returns its transaction. */
  idempotencyKey?: string;
  /** Remembers what was signed for a key.  In Node.js, the default is a directory. */
  attemptStore?: AttemptStore;
}
export interface AttemptStore {
  read(name: string): Promise<string | undefined>;
  /** Returns true when the text is stored durably, and false if the name exists.  Is atomic. */
  create(name: string, text: string): Promise<boolean>;
}
export interface Accepted {
  id: string; warning?: string; private?: "saved" | "only_here"; proposed?: true;
  /** Sends the same token again, which is always safe.  A terminal does not offer this. */
  resend?: () => Promise<Accepted>;
}

// ---- files ----

/** `key` decrypts a private file, and any file of a closed network. */
export type FileDetails = {name: string; type: string; sha256: string; key?: string};
export type PublicFile = {"@file": string; size: number} & FileDetails;
/** The secret of an erased file is `[]`. */
export type PrivateFile = {"@file": string; size: number; secret: FileDetails | Sealed | [] | null};
export type StoredFile = PublicFile | PrivateFile;
/** A type can be a pattern such as `image/*`.  Without types, all are allowed. */
export interface FileLimits { bytesMax: number; types: string[]; isPrivate: boolean }
export interface UploadOptions extends Abortable {
  /** The action that will take the file.  It decides the limits, and whether the file is private. */
  action?: string;
  /** The path in that action, without the indexes of lists, such as `record.report`. */
  argument?: string;
  /** The organisations that the action will have in "@readers". */
  readers?: string[];
  /** Only without `action`. */
  private?: boolean;
  /** The defaults are those of a `File`. */
  name?: string; type?: string;
  /** Only in a browser: gets the number of bytes that were sent. */
  onProgress?: (bytes: number) => void;
}
export interface DownloadOptions extends Abortable {
  /** How long the node may take to fetch a file that it lacks.  The default is 600. */
  retrySeconds?: number;
  onProgress?: (bytes: number) => void;
}

// ---- transactions ----

export type Receipt = Omit<Api.Receipt, "status" | "events"> &
  {status: 0 | 1 | 2 | 3; events: (Api.ContractEvent & {data: Json})[]};
export type Transaction = Pick<Api.Transaction, "id" | "status" | "final"> &
  Partial<Omit<Api.MinedTransaction, "status"> & Omit<Api.LostTransaction, "status">> &
  {token: string; receipt?: Receipt; failure?: Failure};
export interface FollowOptions extends Abortable {
  /** The default is "final".  "block" waits for a block that is not only on this node. */
  until?: "block" | "final";
  /** The default is 600. */
  timeoutSeconds?: number;
  onChange?: (transaction: Transaction) => void;
}
export type TransactionSummary = Api.TransactionSummary;
/** A reason to think that a valid transaction is a mistake. */
export type Doubt = Api.Doubt;
export type Outcome = Api.ActionResult;
export type DryRun = Outcome & Pick<Api.DryRun, "height" | "results" | "doubts"> &
  {events: Receipt["events"]; failure?: Partial<Failure>; needs_approval?: boolean};

// ---- records and functions ----

export interface ReadOptions extends Abortable {
  /** Reveals private values.  The wallet needs the role `reads_COLLECTION`.  By default, a search
   * and totals use those that it may read. */
  private?: boolean;
  /** Keeps `[]` for an emptied or erased private value, as the ledger has it, in place of null. */
  raw?: boolean;
}
export interface RecordOptions extends ReadOptions {
  /** Returns the current form, as lists do, instead of what is stored.  Needs the read model. */
  current?: boolean;
}
/** Dates and decimals are strings. */
export type FilterValue = string | number | boolean;
/** A value that the member must have, or conditions that it must all meet. */
export type Filter = FilterValue | {
  eq?: FilterValue; ne?: FilterValue; lt?: FilterValue; le?: FilterValue; gt?: FilterValue;
  ge?: FilterValue; in?: FilterValue[]; empty?: boolean | "or_missing"; refers?: string;
};
export interface PageOptions extends Abortable { limit?: number; after?: string; stale?: boolean }
export interface ListOptions extends ReadOptions, PageOptions {
  offset?: number; sort?: string; q?: string; key?: string[];
  /** A height, a day such as 2027-03-31, or a time such as 2027-03-31T12:00:00Z. */
  at?: number | string;
  /** The time zone of that day, in minutes east of UTC.  The default is that of the contract. */
  utc_offset?: number;
  where?: Record<string, Filter>;
  /** The name of a view of the contract. */
  view?: string;
  /** The reader's day for views and derived columns, as YYYY-MM-DD.  The default is that of the contract. */
  today?: string;
  /** Lets `q` also search the titles of the records that a record refers to. */
  titles?: boolean;
  /** Lets titles and derived columns use private values of other collections, as `private` does. */
  linked?: boolean;
  /** Selects the records whose last write is older than a formula of their collection. */
  outdated?: boolean;
  /** Says for each record which of its sign-offs hold. */
  sign_offs?: boolean;
  /** Gives each record its CellStates. */
  emptied?: boolean;
  /** Keeps the records about which a filter cannot decide. */
  with_undecided?: boolean;
}
export interface TotalsOptions extends ListOptions {
  /** Prevents IncompleteError.  `lacking` and `undecided` then count what is left out. */
  partial?: boolean;
  /** MEMBER, or `month:MEMBER` or `year:MEMBER` for a date, or for a time in `utc_offset`. */
  group?: string;
  /** A zone such as Europe/Berlin, with its summer time.  It replaces `utc_offset`. */
  time_zone?: string;
  /** Members that are numbers, dates or times. */
  of?: string[];
}
/** `sum`, `min` and `max` have the form of the member.  Dates and times have no sum and no mean. */
export type MemberTotals = Api.TotalsOfMember;
export type GroupTotals = Api.TotalsOfGroup;
export type Totals = Api.Totals;
export type PrivateItem = Partial<Api.PrivateValue & Api.MissingValue>;
export type Page =
  Pick<Api.RecordList, "height" | "final" | "next" | "as_of" | "outdated" | "today"> &
  Pick<Api.RecordList, "undecided" | "undecided_erased"> & {
  /** By digest, the organisations that a private value is for. */
  readers?: Record<string, string[]>;
  /** Says for the digest of each value that is still sealed why it is missing. */
  private?: Record<string, PrivateItem>;
};
/** A sign-off that holds.  The values of the `uncovered` members were not signed. */
export type Signature = Api.SignOffs[string];
/** What has become of a private value.  A reason has no `member`. */
export type Fate = Api.Fate;
/** Why a derived column has no result. */
export type DerivedMark = Extract<Api.DerivedCell, object>;
/** With the option `emptied`, the node tells the erased cells of a record from the empty ones. */
export type CellStates = Api.CellStates;
export type Row<T> = Omit<Api.ListedRecord, "value" | "derived"> & {
  value: T;
  /** The node computes these for each reader, and no proof covers them.  An empty one is null. */
  derived?: Record<string, FilterValue | null | DerivedMark>;
};
export type Version<T> = Omit<Api.RecordVersion, "value"> & {value?: T};
/** With `held`, the organisation's node has signed for the person. */
export type Author = Api.Author;
/** A private reason that the caller cannot read is sealed. */
export type WritingAction = Api.WritingActions[number];
export interface HistoryOptions extends ReadOptions, PageOptions { emptied?: boolean }
export interface ChangeLogOptions extends HistoryOptions {
  /** Days such as 2027-03-31, or times such as 2027-03-31T12:00:00Z.  Both are included. */
  from?: string; until?: string; utc_offset?: number;
  collection?: string[]; wallet?: string; organisation?: string; action?: string;
}
export type LoggedChange = Api.LoggedChange;
export type ChangeLogPage = Page & Omit<Api.ChangeLog, "private" | "disclosures">;
export type Collection = Api.Collection;
export interface Schema {
  type?: "array" | "boolean" | "integer" | "object" | "string";
  properties?: Record<string, Schema>; required?: string[]; items?: Schema;
  minItems?: number; maxItems?: number; minLength?: number; maxLength?: number;
  minimum?: number; maximum?: number; enum?: Json[]; const?: Json;
  title?: string; description?: string;
  /** `date`, `decimal:N`, `text`, `key` or `ref:COLLECTION` */
  format?: string;
}
export type LedgerFunction =
  Omit<Api.FunctionSummary, "params" | "examples" | "id" | "height" | "gas_max"> &
  {params: Schema; examples: Record<string, Json>[]};
export type Member = Omit<Api.Wallet, "jwk"> & {jwk: PublicKey};

// ---- contracts and organisations ----

/** The rules check only `owned` and `shared`.  The other members can be missing or wrong. */
export interface CollectionDescription {
  owned?: true; shared?: true; private?: "readers" | "owner"; schema?: Schema; members?: string[];
  description?: string;
}
export type Contract = Omit<Api.RegisteredContract, "collections" | "description"> &
  {collections: Record<string, CollectionDescription>; description?: {compiler?: number}};
export type Appointment = Api.Appointment;
export type Organisation = Api.Organisation;
/** The posts are for `staff.add`, `organisation.create` and `organisation.appoint`. */
export interface Invitation { organisation: string; post: "staff" | "first_manager" | "manager" }
export type Staff = Api.StaffMember;

// ---- what needs attention ----

export interface Person { wallet: string; name: string }
export type JoinRequest = Omit<Api.JoinRequest, "received" | "expires">;
export type OpenTransaction = Person & Pick<Api.Attention["waiting" | "refused"][number],
  "id" | "status" | "seq" | "action" | "actions">;
export type OpenChange = Api.OpenChange & {proposer: Person; approvals: Person[]; waiting_for: Person[]};
/** What the action with the index `action` changes.  `verified`: the source gives its functions. */
export type ContractChange = Api.ContractReview;
/** A sentence of the node.  `text` is English; `code` and `values` are for a translation. */
export type CodedText = Api.CodedText;
export type ChangeWarning = Api.ChangeWarning;
/** A view that calls for attention, and the number of its records. */
export type WaitingView = Api.WaitingView;
export type Attention = Pick<Api.Attention, "height" | "other_results"> & {
  truncated?: boolean; changes: OpenChange[];
  waiting: (OpenTransaction & Pick<Api.WaitingTransaction, "expires">)[];
  refused: (OpenTransaction &
    Pick<Api.RefusedTransaction,
      "reason" | "since" | "height" | "code" | "needs_check" | "records">)[];
  /** These are statements of the node.  Show an admin the result of `readJoinRequest`. */
  join_requests: JoinRequest[];
};

// ---- events ----

export type LedgerEvent = {position: string} & (
  | {type: "block"} & Api.BlockEvent
  | {type: "final"} & Api.BlockReference
  | {type: "record"} & Api.RecordEvent
  | {type: "transaction"} & Api.TransactionEvent
  | {type: "status"} & Api.StatusSummary
  | {type: "reorg"} & Api.ReorgEvent
  | {type: "reset" | "attention"});
export type ConnectionState = "connecting" | "open" | "reconnecting" | "closed";
export interface EventOptions extends Abortable {
  blocks?: boolean; finality?: boolean; attention?: boolean; status?: boolean;
  changed?: string | string[]; refers?: string | string[];
  record?: string | string[]; collection?: string | string[]; wallet?: string | string[];
  /** The `position` of the last event that the program has handled. */
  after?: string;
  onState?: (state: ConnectionState) => void;
  /** Gets the position of each event before it is yielded, and also that of each heartbeat. */
  onPosition?: (position: string) => void;
}

/** A change of a record in a final block.  A deleted record has no `value`. */
export type FinalChange = Api.FinalChange;
export interface ChangeOptions extends Abortable {
  /** The `id` of a change, a height, or "now".  By default, all changes are read. */
  after?: string | number;
  collection?: string | string[]; action?: string | string[];
  /** Waits for further changes, also while the node is down. */
  follow?: boolean;
}

// ---- proofs ----

export type BlockName = Api.BlockReference;
/** What a verifier knows.  `network.json` has this form. */
export type Trust = {network: string; pin?: BlockName} | {network?: string; pin: BlockName};
export interface ProofOptions {
  /** Each has the form COLLECTION/KEY. */
  records?: string[];
  transaction?: string;
  at?: number;
  start?: number;
  /** The private members of the records that the proof shows. */
  disclose?: string[];
}
export interface Proven {
  /** The block that the facts are about, and its time. */
  height: number; time: number;
  /** The heights of the trusted block and of the final block. */
  start: number; final: number;
  /** A record without `value` does not exist. */
  records?: (RecordName & {value?: Json})[];
  receipt?: Receipt;
}
export interface Block extends BlockName {
  iat: number; entries: {count: number; root: string};
  history_root: string; ledger_root: string; receipts_root: string; state_root: string;
}
export interface RecordProof extends RecordName {
  value?: unknown; leaf?: {key_hash: string; value_hash: string};
}
export interface Finality {
  checkpoint_interval: number; restarts: number; voters: string[]; witnesses: string[];
  witnesses_changed: number;
}
export interface Step {
  finality: Finality; signatures: Record<string, string>; source: BlockName; target: BlockName;
}
export interface Proof {
  iss: string; jwk: PublicKey; network: string;
  start: {block: string; finality: Finality; path: string[]};
  steps?: Step[]; keys?: PublicKey[]; final?: string; history?: {block: string; path: string[]};
  records?: (RecordProof & {path: string[]; shared: number})[];
  receipt?: {index: number; line: Receipt; path: string[]; entry?: string; entry_path: string[]};
  vouchers?: {stamp?: string; block?: string; checkpoint?: string; path?: string[]}[];
}

// ---- certificates (docs/CERTIFICATES.md) ----

/** The record `certificate_site/site`. */
export interface CertificateSite {
  url: string; name: string; pins: BlockName[];
  published?: {height: number; time: number; by: string; left_out: string[]};
}
/** A record of `certificates`.  A withdrawal replaces its private values by `[]`. */
export interface CertificateRecord {
  id: string; student: string; courses: string[]; transcript: boolean; proven: number;
  kid: string; sha256: string; parts: number; replaces?: string; replaced_by?: string;
  state: "incomplete" | "issued" | "withdrawn";
  issued_at: number; issued_by: string; withdrawn_at?: number; withdrawn_by?: string;
  shows: {name: string; grades: string[]} | Sealed | [];
  file: string | Sealed | []; key: string | Sealed | []; credential: (string | Sealed)[];
}
export interface CertificateRequest {
  student: string;
  /** By default, the certificate shows all grades of the student. */
  courses?: string[];
  /** The id of a certificate that is withdrawn when the new one is complete. */
  replaces?: string;
}
/** What a certificate says.  The paper must show exactly this. */
export interface CertificateFacts {
  /** The signer states these.  `gradesRecorded` includes the grades that are not shown. */
  id: string; time: number; gradesRecorded: number;
  /** All other members come from the final records after this block. */
  height: number;
  site: {url: string; name: string};
  signer: {name: string; jwk: PublicKey; held?: true};
  student: {id: string; name: string; department: string};
  grades: {course: string; name: string; grade: string}[];
}
/** `input` is the text to sign: the header and the payload of the credential. */
export interface CertificateDraft { facts: CertificateFacts; input: string; replaces?: string }
export interface SignedCertificate {
  id: string; facts: CertificateFacts; credential: string; link: string;
  /** Submit each of these, in this order.  Only a long credential needs more than one. */
  transactions: Action[][];
}
/** Without `course`, it is about the name.  `now` is missing if it was erased or not delivered. */
export interface Correction { course?: string; then: string; now?: string }
/** A certificate that a contract declares.  `issued`, `sites` and `logos` are collections. */
export interface CertificateKind {
  contract: unknown; collection: string; title: string; isOwned: boolean;
  members: string[]; where: unknown[]; until?: string; roles: string[];
  /** The column `until` is private or derived, so the issuer states the last day. */
  isStated?: boolean;
  rows?: Omit<LinkedRows, "keys"> & {by: string; where: unknown[]};
  issued: string; sites: string; logos: string;
  actions: Record<"issue" | "withdraw" | "setSite" | "setLogo" | "setPins" | "publish", string>;
}
export interface ShownMember {
  collection: string; name: string; schema: unknown; via?: ShownMember;
}
/** The linked rows of a certificate.  `formulas` has its derived columns, as a text of JSON. */
export interface LinkedRows {
  collection: string; keys: string[]; members: string[]; formulas: string;
  /** Each of these `members` is shown only if the one before it has no value. */
  fallbacks?: string[];
}
/** Says which values a declared certificate shows. */
export interface ShownSelection { record: string; members: string[]; rows?: LinkedRows }
/** A record of COLLECTION_certificates.  A withdrawal replaces its private values by `[]`. */
export interface IssuedRecord extends ShownSelection {
  expires?: string; index: number; owner?: string;
  link: string | Sealed | []; shows: string | Sealed | [];
  state: "issued" | "withdrawn";
  issued_at: number; issued_by: string; withdrawn_at?: number; withdrawn_by?: string;
}
/** What a declared certificate would show now.  `shows` is the hash of `values`. */
export interface CertifiedContent extends ShownSelection {
  values: Record<string, Json>; shows: string; owner?: string;
  obstacle?: "missing" | "condition" | "hidden" | "fileKey" | "expired" | "tooMany" | "tooLarge"
    | "lostEnd";
  derived?: RecordFacts["derived"];
  /** The last day that a new certificate would have. */
  expires?: string;
  /** It is there if the issuer states the last day, and the user can read its column. */
  statedEnd?: "none" | "ahead" | "passed" | "lost";
}
/** What a declared certificate says, according to the final records after the block `height`. */
export interface RecordFacts extends ShownSelection {
  id: string; kind: CertificateKind;
  /** The results of its formulas, if it has linked rows. */
  derived?: Record<string, string | number>;
  values: Record<string, Json>; time: number; expires?: string; height: number;
  site: {url: string; name: string}; organisation?: {id: string; name: string};
  /** A node holds the key of the issuer in the block of the proof. */
  isIssuerHeld?: boolean;
  issuedBy: string; signer: {name: string; jwk: PublicKey; held?: true};
}
export interface CertificateTrust { network: string; pins: BlockName[] }
/** The file `site.json` of a website, and access to its other files. */
export interface PublishedSite extends CertificateTrust {
  name: string; url: string; logo?: string; organisation?: string;
  /** Returns undefined if the file does not exist, and throws if the site does not answer. */
  read(path: string): Promise<string | undefined>;
}
export interface Check {
  verdict: "genuine" | "part" | "outdated" | "offline" | "withdrawn" | "unlisted" | "forged" |
    "foreign" | "unreadable" | "unreachable" | "expired";
  /** Only the first four verdicts have facts. */
  facts?: CertificateFacts;
  /** A declared certificate has this instead, unless its link is out of date. */
  record?: RecordFacts;
  withdrawnAt?: number;
  /** The credential to which a link leads. */
  credential?: string;
}

export type {
  Statement, StatementOptions, StatementReport, Table as StatementTable, Change as StatementChange,
} from "./statement_types.js";
