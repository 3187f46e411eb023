// SPDX-License-Identifier: Apache-2.0
// The styles that the first page does not need.
let loading: Promise<unknown> | undefined;

/** If the sheet does not arrive, a page appears without it, and the next page asks again. */
export const loadPageStyles = (): Promise<unknown> =>
  (loading ??= new Promise((resolve) => {
    const link = Object.assign(document.createElement("link"), {
      rel: "stylesheet",
      href: "app/pages.css",
      onload: resolve,
    });
    link.addEventListener("error", () => {
      link.remove();
      resolve((loading = undefined));
    });
    document.head.append(link);
  }));
