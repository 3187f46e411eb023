export type Records = {
    get(collection: string, key: string): any;
    listKeys(collection: string): string[];
};
export declare class ProvenContract {
    #private;
    /** In the shape of a whole contract.  Of one in parts, it has those of the proof. @type {any} */
    description: any;
    /** @param {Records} records @param {string} collection one that the contract owns */
    constructor(records: Records, collection: string);
    /**
     * Throws if the proof leaves out what the contract says about a collection.  A signer could
     * otherwise hide that a column is renamed or removed.
     * @param {string} collection
     */
    requireDescribed(collection: string): void;
}
