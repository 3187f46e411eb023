// SPDX-License-Identifier: Apache-2.0
// Decides when the session of a tab begins, locks and ends.  It touches neither the page nor the
// browser's storage: session.ts and own_session.tsx report the events, and perform the effects.

export type State =
  | "signedOut"
  /** Only this tab has the key, or the token of a terminal. */
  | "single"
  /** All tabs share a session of single sign-on, whose clock sign_on_session.tsx keeps. */
  | "signOn"
  /** All tabs of a person's own computer share the key. */
  | "open"
  /** No tab has that key, and the page keeps its forms behind a dialog. */
  | "locked";

/** What a tab of an own computer finds in the browser's storage, if that needs an action. */
export type Finding =
  /** The session is no longer stored, or belongs to another key. */
  | "removed"
  /** No tab was used for the chosen time, or the last unlocking is too old. */
  | "expired"
  | "lockedElsewhere"
  | "unlockedElsewhere";

export type SessionEvent =
  | Finding
  | "signedIn"
  | "signedOn"
  /** The stored copy of the key now serves all tabs. */
  | "shared"
  | "unlocked"
  | "used"
  /** This tab was not used for the chosen time. */
  | "idle"
  | "storageChanged"
  | "signOut"
  /** The user has signed out of the same wallet in another tab. */
  | "signedOutElsewhere"
  /** The user wants to open another wallet in this tab. */
  | "setApart"
  /** The browser no longer has the file or the passkey that would unlock the page. */
  | "fileRemoved"
  /** The node has revoked the token, the wallet or its key, or another session has begun. */
  | "ended";

export type TabEffects = Record<"tellOtherTabs" | "logOut" | "logOutIdle", () => void>;
export type OwnEffects = Record<
  | "check"
  | "noteUse"
  | "lockTab"
  | "lockAllTabs"
  | "openCopy"
  | "uncover"
  | "endTab"
  | "endAllTabs",
  () => void
>;
type Effect = keyof TabEffects | keyof OwnEffects;
/** An event without an entry changes nothing. */
type Transitions = Partial<Record<SessionEvent, [State, ...Effect[]]>>;

const OWN_ENDINGS: Transitions = {
  signOut: ["signedOut", "tellOtherTabs", "endAllTabs", "logOut"],
  signedOutElsewhere: ["signedOut", "endAllTabs", "logOut"],
  fileRemoved: ["signedOut", "endAllTabs", "logOut"],
  ended: ["signedOut", "endAllTabs"],
  removed: ["signedOut", "endTab", "logOut"],
  setApart: ["signedOut", "endTab", "logOut"],
};

const TRANSITIONS: Record<State, Transitions> = {
  signedOut: {signedIn: ["single"], signedOn: ["signOn"]},
  single: {
    shared: ["open"],
    idle: ["signedOut", "logOutIdle"],
    signOut: ["signedOut", "tellOtherTabs", "logOut"],
    signedOutElsewhere: ["signedOut", "logOut"],
    ended: ["signedOut"],
  },
  signOn: {signOut: ["signedOut", "logOut"], ended: ["signedOut"]},
  open: {
    ...OWN_ENDINGS,
    used: ["open", "check", "noteUse"],
    idle: ["open", "check"],
    storageChanged: ["open", "check"],
    expired: ["locked", "lockAllTabs", "lockTab"],
    lockedElsewhere: ["locked", "lockTab"],
    unlockedElsewhere: ["open", "openCopy"],
  },
  locked: {
    ...OWN_ENDINGS,
    used: ["locked", "check"],
    idle: ["locked", "check"],
    storageChanged: ["locked", "check"],
    expired: ["locked", "lockAllTabs"],
    unlockedElsewhere: ["locked", "openCopy"],
    unlocked: ["open", "uncover"],
  },
};

export class SessionMachine {
  #state: State = "signedOut";
  #effects: TabEffects & Partial<OwnEffects>;

  constructor(private readonly tab: TabEffects) {
    this.#effects = tab;
  }

  get state(): State {
    return this.#state;
  }

  /** An effect can report a further event.  If that changes the state, the later ones are dropped. */
  handle(event: SessionEvent): void {
    const [next, ...effects] = TRANSITIONS[this.#state][event] ?? [this.#state];
    this.#state = next;
    for (const name of effects) if (this.#state === next) this.#effects[name]!();
  }

  /** Follows the sign-in on a person's own computer. */
  share(own: OwnEffects): void {
    this.#effects = {...this.tab, ...own};
    this.handle("shared");
  }
}
