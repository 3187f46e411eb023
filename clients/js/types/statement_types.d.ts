import type { CollectionDescription } from "./collection_description.js";
import type { PrivateValue } from "./private_value.js";
import type { Json, Proven } from "./types.js";
/** The part statement.json.  The maker has chosen it, so show it with each result. */
export interface Scope {
    /** The number of the format. */
    statement: number;
    collections: string[];
    at: number;
    from: number;
    owner?: string;
    utc_offset: number;
    language: string;
    workbook?: string;
}
export interface Head {
    count: number;
    link: string;
}
export interface Label {
    iat: number;
    before?: string;
    after?: string;
    erasure?: true;
    key?: string;
}
export interface Entry {
    number: number;
    label: Label;
    body?: Record<string, any>;
    /** The disclosed values by their digests. */
    disclosures: Map<string, Json>;
}
/** `before` and `after` are the stored records, with a `PrivateValue` for each digest. */
export interface Change {
    /** The number of the entry in its trail. */
    number: number;
    time: number;
    height: number;
    transaction: string;
    key: string;
    wallet: string;
    proposer?: string;
    approvals?: string[];
    actions: {
        name: string;
        reason?: string | PrivateValue;
    }[];
    /** Only an erasure has it: the members whose earlier values it has removed. */
    erased?: string[];
    /** Each is absent if the record did not exist, and empty if it had no owner. */
    ownerBefore?: string;
    ownerAfter?: string;
    /** It is also undefined for a record that has come from another owner. */
    before: any;
    after: any;
}
/** `change` is the entry of the signer. */
export interface SignOff {
    name: string;
    change: Change;
    /** The members of the row whose values are not those of this entry. */
    uncovered: string[];
}
/** `record` has its current form, and a `PrivateValue` for each digest. */
export interface TableRow {
    key: string;
    record: any;
    signOffs: SignOff[];
    /** The empty columns that have, or may have, had a private value.  No table has `cleared`. */
    vacancies: Map<string, "erased" | "unknown" | "cleared">;
    /** It is older than a formula. */
    isOutdated: boolean;
    isForeign: boolean;
}
export type Fate = "erased" | "expired" | "withheld";
export interface NumberGap {
    /** The organisation and the year, as far as the keys have them. */
    range: string;
    first: number;
    last: number;
}
export interface Rows {
    rows: TableRow[];
    totals: Record<string, Total>;
}
export type Total = {
    sum: string;
    missing?: undefined;
} | {
    missing: number;
    sum?: undefined;
};
export interface Sighting {
    time: number;
    by: string;
}
export interface Table extends Rows {
    name: string;
    description: CollectionDescription;
    /** The entries of the whole trail, and whether none of them concerns the time and the owner. */
    entryCount: number;
    hasNoEntries: boolean;
    /** The records of others that name the owner.  Nothing proves that these are all, or current. */
    named: Rows;
    gaps: NumberGap[];
    /** By key and digest. */
    fates: Record<string, Record<string, Fate>>;
    privateValues: Record<Fate | "disclosed", number>;
    /** With an earlier statement: whether that has this collection, so that it was compared. */
    continues?: boolean;
    changes: Change[];
    /** Those of a later time or of another owner.  They explain missing values. */
    otherErasures: Change[];
    /** When an outsider first saw the last entry that concerns the time and the owner. */
    seen?: Sighting;
    /** When an outsider first saw that no further entry is covered. */
    sealed?: Sighting;
    /** Whether a trusted authority, or the quorum of the policy, is among those who have seen it. */
    hasStamp: boolean;
    hasQuorum: boolean;
}
export interface Author {
    id: string;
    name: string;
    organisation?: string;
    /** A node holds the key, or has held it up to this block. */
    held?: true;
    held_until?: number;
}
export interface RowsReport {
    rows: Record<string, Json>;
    totals: Record<string, Total>;
    signed: Record<string, string[]>;
    undisclosed: number;
    uncovered: Record<string, Record<string, string[]>>;
    erased: Record<string, string[]>;
    outdated: string[];
}
export interface CollectionReport extends RowsReport, Pick<Table, "gaps" | "fates" | "continues"> {
    named?: RowsReport;
    private_values: Table["privateValues"];
    changes: number;
    undisclosed_changes: number;
    seen?: number;
    sealed?: number;
    /** How many changes, and sign-offs of the rows, a node has signed for a person, if any. */
    held?: {
        changes: number;
        sign_offs: number;
    };
}
export interface StatementReport {
    format: number;
    /** A pin alone does not prove it. */
    network?: string;
    block: {
        height: number;
        iat: number;
        id: string;
    };
    at: number;
    from: number;
    owner?: string;
    begins: number;
    complete: number;
    files: number;
    missing_files: number;
    workbook?: "unchecked";
    collections: Record<string, CollectionReport>;
}
export interface StatementOptions {
    /** An earlier statement, which this one must continue. */
    earlier?: Blob;
    /** As for `checkVouchers`. */
    authorities?: string | Uint8Array;
    policy?: string | Uint8Array;
}
export interface Statement {
    report: StatementReport;
    scope: Scope;
    proven: Proven;
    /** The proof of the earlier statement. */
    earlier?: Proven;
    tables: Table[];
    contractChanges: Change[];
    walletChanges: Change[];
    /** Whether a time stamp does not count, because its authority is not trusted or not supported. */
    hasIgnoredStamps: boolean;
    /** The attached files by their SHA-256 hashes. */
    files: Map<string, {
        size: number;
        blob(): Promise<Blob>;
    }>;
    /** The shown wallets, in the order of their registration. */
    authors: Author[];
    /** Returns a wallet as it was in a block.  Names are not unique. */
    findAuthor(wallet: string, height: number): Author | undefined;
    /** Whether the organisation's node has signed the transactions of a wallet in a block. */
    wasKeyHeld(wallet: string, height: number): boolean;
}
