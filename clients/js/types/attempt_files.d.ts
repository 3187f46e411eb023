/** @type {AttemptStore} */
export const attemptFiles: AttemptStore;
import type { AttemptStore } from "./types.js";
