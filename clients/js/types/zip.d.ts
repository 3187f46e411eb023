/** @param {string} name */
export declare const quotePartName: (name: string) => string;
export declare class ZipPart {
    #private;
    name: string;
    size: number;
    offset: number;
    /** Where the next part or the directory begins. */
    limit: number;
    /** @param {Blob} file @param {DataView} entry of the central directory */
    constructor(file: Blob, entry: DataView);
    /**
     * Passes the bytes to `take`, piece by piece.  The size and the CRC are checked at the end.
     * @param {(piece: Uint8Array) => void} take
     */
    stream(take: (piece: Uint8Array) => void): Promise<void>;
    blob(): Promise<Blob>;
    bytes(): Promise<Uint8Array<ArrayBuffer>>;
}
/** Returns the parts by their names. @param {Blob} file @returns {Promise<Map<string, ZipPart>>} */
export declare function readZip(file: Blob): Promise<Map<string, ZipPart>>;
