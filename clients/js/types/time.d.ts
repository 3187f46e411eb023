/** Tokens are valid from this long ago, because the clock of a miner may be behind ours. */
export declare const CLOCK_TOLERANCE_SECONDS = 300;
export declare const nowSeconds: () => number;
/** @param {number} seconds @param {AbortSignal} [signal] */
export declare function sleep(seconds: number, signal?: AbortSignal): Promise<void>;
/** The pause is random, so that clients do not all return at once. @param {number} failures */
export declare const backoffSeconds: (failures: number) => number;
/** Runs tasks one after the other, even if some of them fail. */
export declare class TaskQueue {
    #private;
    /** @template T @param {() => Promise<T>} task */
    run<T>(task: () => Promise<T>): Promise<T>;
}
