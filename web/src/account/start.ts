// SPDX-License-Identifier: Apache-2.0
// Resumes a stored session, and tells the session what happens in the browser.
import {route} from "../state/router";
import {terminalToken, walletId} from "../state/session";
import {watchIdleTime} from "./idle";
import {OWN_SESSION_KEY, SIGN_ON_KEY, applicant, noteAddress, notice, session} from "./session";

/** Uses the link of `jotchain login --browser`, and removes its code from the address. */
function signInWithCode(code: string): void {
  location.replace("#sign-in");
  import("./terminal_session").then(
    (one) => one.signInWithCode(code),
    () => (notice.value = "ended"),
  );
}

function showSignInAfterSessions(): void {
  let wasSignedIn = false;
  walletId.subscribe((wallet) => {
    if (wasSignedIn && !wallet) {
      notice.value = "ended";
      location.replace("#sign-in");
    }
    wasSignedIn = !!wallet;
  });
}

function watchUse(): void {
  let showWarning: (() => void) | undefined;
  function warn(): void {
    if (!["single", "signOn"].includes(session.state)) return;
    // The next call shows a warning that has to be loaded, because a key can arrive meanwhile.
    if (showWarning) return showWarning();
    import("./idle_warning").then(
      (one) => (showWarning = one.showIdleWarning),
      () => {},
    );
  }
  function noteIdle(): void {
    applicant.value = undefined;
    session.handle("idle");
  }
  watchIdleTime(noteIdle, () => session.handle("used"), warn);
}

/** Call this once, before the first request. */
export async function startSessions(): Promise<void> {
  const token = terminalToken.read();
  if (token)
    await import("./terminal_session").then((one) => one.resumeTerminal(token)).catch(() => {});
  else if (localStorage[SIGN_ON_KEY] || location.search.includes("state="))
    await import("./sign_on_session").then(
      ({startSignOn}) => startSignOn(),
      () => {},
    );
  else if (localStorage[OWN_SESSION_KEY])
    await import("./own_session").then(
      (one) => one.resumeOwnSession(),
      () => {},
    );
  showSignInAfterSessions();
  watchUse();
  addEventListener("storage", () => session.handle("storageChanged"));
}

/** Call this once, when the network is loaded. */
export const watchAddress = (): unknown =>
  route.subscribe(([page, ...args]) => {
    if (page === "login") signInWithCode(args[0] ?? "");
    noteAddress(page, args);
  });
