// SPDX-License-Identifier: Apache-2.0

const WORK_MS = 20;

/** Unlike a timer, a message is not delayed in a hidden tab. */
export const yieldToBrowser = () => new Promise<void>((resolve) => {
  const {port1, port2} = new MessageChannel();
  port1.onmessage = () => resolve(port1.close());
  port2.postMessage(null);
});

/** Yields the items, and lets the browser draw and handle input between them. */
export async function* paced<T>(items: Iterable<T>) {
  let began = performance.now();
  for (const item of items) {
    yield item;
    if (performance.now() - began < WORK_MS) continue;
    await yieldToBrowser();
    began = performance.now();
  }
}
