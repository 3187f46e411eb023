import type { ClientOptions, RequestOptions } from "./types.js";
/** A URL removes the parts "." and "..", even if they are encoded. @param {string} part */
export declare const fitsInPath: (part: string) => boolean;
/** Returns the path of an endpoint.  A part can contain slashes. @param {string[]} parts */
export declare function apiPath(...parts: string[]): string;
/** The source of a large contract would be most of the answer. @param {string} name */
export declare const functionPath: (name: string) => string;
/** @param {string} text */
export declare function parseAnswer(text: string): any;
/** Sends requests to one origin.  It follows no redirects, so credentials stay there. */
export declare class Transport {
    #private;
    /** @readonly */
    readonly origin: string;
    /** @param {string} url @param {ClientOptions} options */
    constructor(url: string, options: ClientOptions);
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
}
