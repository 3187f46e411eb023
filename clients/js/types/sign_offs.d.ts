/**
 * @param {unknown} entry the description of a collection, which can be any JSON
 * @returns {{name: string, meaning: string, locks: boolean}[]}
 */
export declare function listSignOffs(entry: unknown): {
    name: string;
    meaning: string;
    locks: boolean;
}[];
/** Whether a sign-off covers this member. @param {unknown} entry @param {string} name */
export declare const isSignedMember: (entry: unknown, name: string) => boolean;
