export declare const [LOG, WITNESS]: [number, number];
export type NoteKey = {
    name: string;
    kind: number;
    id: string;
    bytes: Uint8Array;
};
/** @typedef {{name: string, kind: number, id: string, bytes: Uint8Array}} NoteKey */
/** @param {string} text */
export declare const fromBase64: (text: string) => Uint8Array<ArrayBuffer>;
/**
 * Some witnesses publish their key with the type of a log, and cosign with it nevertheless.
 * @param {string} text @param {number} kind @returns {Promise<NoteKey | undefined>}
 */
export declare function readNoteKey(text: string, kind: number): Promise<NoteKey | undefined>;
/** @param {string} text */
export declare function readNote(text: string): {
    body: string;
    origin: string;
    size: number;
    root: string;
    signatures: {
        name: string;
        bytes: Uint8Array<ArrayBuffer>;
    }[];
};
/**
 * Returns the time of a witness, 0 for a log, or undefined if the key has not signed.
 * @param {ReturnType<typeof readNote>} note @param {NoteKey} key
 */
export declare function findSignature(note: ReturnType<typeof readNote>, key: NoteKey): Promise<number | undefined>;
