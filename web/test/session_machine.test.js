// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {SessionMachine} from "../src/account/session_machine";

const EVENTS =
  `signedIn signedOn shared unlocked used idle storageChanged signOut signedOutElsewhere
  setApart fileRemoved ended removed expired lockedElsewhere unlockedElsewhere`.split(/\s+/);
const OWN_EFFECTS = "check noteUse lockTab lockAllTabs openCopy uncover endTab endAllTabs".split(
  " ",
);

/** `reactions` has the event that an effect reports. */
function start(state, reactions = {}) {
  const performed = [];
  const record = (names) =>
    Object.fromEntries(
      names.map((name) => [
        name,
        () => performed.push(name) && name in reactions && machine.handle(reactions[name]),
      ]),
    );
  const machine = new SessionMachine(record(["tellOtherTabs", "logOut", "logOutIdle"]));
  if (state !== "signedOut") machine.handle(state === "signOn" ? "signedOn" : "signedIn");
  if (state === "open" || state === "locked") machine.share(record(OWN_EFFECTS));
  if (state === "locked") machine.handle("lockedElsewhere");
  assert.equal(machine.state, state);
  performed.length = 0;
  return (event) => {
    machine.handle(event);
    return [machine.state, ...performed.splice(0)].join(" ");
  };
}

const OWN_ENDINGS = {
  signOut: "signedOut tellOtherTabs endAllTabs logOut",
  signedOutElsewhere: "signedOut endAllTabs logOut",
  fileRemoved: "signedOut endAllTabs logOut",
  ended: "signedOut endAllTabs",
  removed: "signedOut endTab logOut",
  setApart: "signedOut endTab logOut",
};
const EXPECTED = {
  signedOut: {signedIn: "single", signedOn: "signOn"},
  single: {
    shared: "open",
    idle: "signedOut logOutIdle",
    signOut: "signedOut tellOtherTabs logOut",
    signedOutElsewhere: "signedOut logOut",
    ended: "signedOut",
  },
  signOn: {signOut: "signedOut logOut", ended: "signedOut"},
  open: {
    ...OWN_ENDINGS,
    used: "open check noteUse",
    idle: "open check",
    storageChanged: "open check",
    expired: "locked lockAllTabs lockTab",
    lockedElsewhere: "locked lockTab",
    unlockedElsewhere: "open openCopy",
  },
  locked: {
    ...OWN_ENDINGS,
    used: "locked check",
    idle: "locked check",
    storageChanged: "locked check",
    expired: "locked lockAllTabs",
    unlockedElsewhere: "locked openCopy",
    unlocked: "open uncover",
  },
};

for (const [state, expected] of Object.entries(EXPECTED))
  test(`each event in the state ${state}`, () => {
    for (const event of EVENTS) assert.equal(start(state)(event), expected[event] ?? state, event);
  });

test("the key that wakes the computer does not prolong a session that has expired", () => {
  assert.equal(start("open", {check: "expired"})("used"), "locked check lockAllTabs lockTab");
});

test("a tab whose storage was cleared without an event ends when it is used or idle", () => {
  for (const state of ["open", "locked"])
    for (const event of ["used", "idle"])
      assert.equal(start(state, {check: "removed"})(event), "signedOut check endTab logOut");
});

test("the end of the login does not end the session of other tabs after one is set apart", () => {
  assert.equal(start("open", {logOut: "ended"})("setApart"), "signedOut endTab logOut");
});

test("the next person on the computer does not get the session of the last one", () => {
  const handle = start("locked");
  handle("signOut");
  assert.equal(handle("signedIn"), "single");
  assert.equal(handle("idle"), "signedOut logOutIdle");
});
