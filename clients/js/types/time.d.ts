/** @param {number} seconds @param {AbortSignal} [signal] */
export function sleep(seconds: number, signal?: AbortSignal | undefined): Promise<void>;
/** Tokens are valid from this long ago, because the clock of a miner may be behind ours. */
export const CLOCK_TOLERANCE_SECONDS: 300;
export function nowSeconds(): number;
export function backoffSeconds(failures: number): number;
/** Runs tasks one after the other, even if some of them fail. */
export class TaskQueue {
    /** @template T @param {() => Promise<T>} task */
    run<T>(task: () => Promise<T>): Promise<T>;
    #private;
}
