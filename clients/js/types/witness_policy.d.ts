import type { NoteKey } from "./signed_note.js";
export declare class WitnessPolicy {
    #private;
    /** @type {NoteKey[]} */
    logs: NoteKey[];
    /** @type {Map<string, NoteKey>} */
    witnesses: Map<string, NoteKey>;
    /** @param {string} text */
    static read(text: string): Promise<WitnessPolicy>;
    /** Returns the time from which the quorum was met. @param {Map<string, number>} signedAt */
    quorumTime(signedAt: Map<string, number>): number | undefined;
}
