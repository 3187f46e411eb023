export declare const HASH_BYTES = 32;
export declare class Sha256 {
    #private;
    /** @param {Uint8Array} bytes @returns {this} */
    update(bytes: Uint8Array, start?: number, end?: number): this;
    /** Writes the hash to `target`, and begins a new one. @param {Uint8Array} [target] */
    finish(target?: Uint8Array, offset?: number): Uint8Array<ArrayBufferLike>;
}
