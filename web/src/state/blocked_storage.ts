// SPDX-License-Identifier: Apache-2.0
// The page needs the browser's storage, for example so that an import saves no row twice.  A browser
// that blocks it throws at each access, and index.html then names that cause.  A module that reads
// the storage while it loads must import this one, or session.ts.
try {
  void localStorage.length;
} catch (error) {
  document.getElementById("app")!.replaceWith(document.querySelector("template")!.content);
  throw error;
}

export {};
