/** Returns the path of an endpoint.  A part can contain slashes. @param {string[]} parts */
export function apiPath(...parts: string[]): string;
/** @param {string} text */
export function parseAnswer(text: string): any;
export function fitsInPath(part: string): boolean;
export function functionPath(name: string): string;
/** Sends requests to one origin.  It follows no redirects, so credentials stay there. */
export class Transport {
    /** @param {string} url @param {ClientOptions} options */
    constructor(url: string, options: ClientOptions);
    /** @readonly */
    readonly origin: string;
    /**
     * Returns the document.  Repeats the request while the node is busy.
     * @param {string} path @param {RequestOptions} options
     */
    request(path: string, options?: RequestOptions): Promise<any>;
    /**
     * Sends a request once, and yields the text of the answer as it arrives.
     * @param {string} path @param {RequestOptions} options
     */
    stream(path: string, options: RequestOptions): AsyncGenerator<string, void, unknown>;
    #private;
}
import type { RequestOptions } from "./types.js";
import type { ClientOptions } from "./types.js";
