/**
 * @param {unknown} entry the description of a collection, which can be any JSON
 * @returns {{name: string, meaning: string, locks: boolean}[]}
 */
export function listSignOffs(entry: unknown): {
    name: string;
    meaning: string;
    locks: boolean;
}[];
export function isSignedMember(entry: unknown, name: string): boolean;
