import type { AttemptStore } from "./types.js";
/** @type {AttemptStore} */
export declare const attemptFiles: AttemptStore;
