// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {setImmediate} from "node:timers/promises";
import {Steps} from "../src/records/undo_stacks";

function makeSteps(...titles) {
  const steps = new Steps();
  for (const title of titles) steps.add(title, [{key: "A"}, {key: "B"}]);
  return steps;
}

const titlesOf = (stack) => stack.value.map(({title}) => title);
const describe = ({undo, redo}) => ({undo: titlesOf(undo), redo: titlesOf(redo)});
const saveAll = async ({writes}) => ({made: writes, failed: []});

test("undo takes the newest step, and redo the one that was undone last", async () => {
  const steps = makeSteps("edit", "paste");
  await Promise.all([steps.reverse("undo", saveAll), steps.reverse("undo", saveAll)]);
  assert.deepEqual(describe(steps), {undo: [], redo: ["paste", "edit"]});
  await steps.reverse("redo", saveAll);
  assert.deepEqual(describe(steps), {undo: ["edit"], redo: ["paste"]});
});

test("an empty stack saves nothing", async () => {
  await makeSteps().reverse("undo", assert.fail);
  await makeSteps("edit").reverse("redo", assert.fail);
});

test("a new step ends redo, unless it has written nothing", async () => {
  const steps = makeSteps("edit");
  await steps.reverse("undo", saveAll);
  steps.add("refused", []);
  assert.deepEqual(describe(steps), {undo: [], redo: ["edit"]});
  steps.add("paste", [{key: "A"}]);
  assert.deepEqual(describe(steps), {undo: ["paste"], redo: []});
});

test("a step stays if the user cancels or the node does not answer", async () => {
  const steps = makeSteps("edit");
  await steps.reverse("undo", async () => undefined);
  await assert.rejects(
    steps.reverse("undo", () => Promise.reject(new Error("offline"))),
    /offline/,
  );
  assert.deepEqual(describe(steps), {undo: ["edit"], redo: []});
  await steps.reverse("undo", saveAll);
  assert.deepEqual(describe(steps), {undo: [], redo: ["edit"]});
});

test("an undo that fails, wholly or partly, can be repeated for the rest", async () => {
  const steps = makeSteps("paste");
  await steps.reverse("undo", async ({writes}) => ({made: [], failed: writes}));
  assert.deepEqual(describe(steps), {undo: ["paste"], redo: []});
  await steps.reverse("undo", async ({writes: [a, b]}) => ({made: [a], failed: [b]}));
  assert.deepEqual(steps.undo.value, [{title: "paste", writes: [{key: "B"}]}]);
  await steps.reverse("undo", saveAll);
  assert.deepEqual(describe(steps), {undo: [], redo: ["paste", "paste"]});
});

test("the rest of a step can be skipped, even if a new step has followed it", async () => {
  const steps = makeSteps("edit", "paste");
  const paste = steps.undo.value.at(-1);
  await steps.reverse("undo", async ({writes: [a, b]}) => ({made: [a], failed: [b]}));
  steps.add("fill", [{key: "B"}]);
  steps.skip("undo", paste);
  assert.deepEqual(titlesOf(steps.undo), ["edit", "fill"]);
});

test("redo has only the writes that the undo has made", async () => {
  const steps = makeSteps("paste");
  const writes = [{key: "B", isDeleted: true}];
  await steps.reverse("undo", async () => ({made: writes, failed: []}));
  assert.deepEqual(steps.redo.value, [{title: "paste", writes}]);
});

test("undo waits for a step that is still being saved", async () => {
  const steps = makeSteps("edit");
  void steps.turns.run(async () => {
    await setImmediate();
    steps.add("paste", [{key: "A"}]);
  });
  await steps.reverse("undo", saveAll);
  assert.deepEqual(describe(steps), {undo: ["edit"], redo: ["paste"]});
});

test("the last 100 steps are kept", () => {
  const titles = Array.from({length: 101}, (_, number) => `edit ${number}`);
  assert.deepEqual(titlesOf(makeSteps(...titles).undo), titles.slice(1));
});

test("a later write of a colleague prevents an undo", () => {
  assert.ok(makeSteps().isUnchanged("A", 2, 2));
  assert.ok(!makeSteps().isUnchanged("A", 2, 3));
});

test("later writes that the user has undone do not prevent an undo", () => {
  const steps = makeSteps();
  steps.markEqual("A", 2, 4);
  steps.markEqual("A", 4, 6);
  assert.deepEqual(
    [3, 4, 5, 6, 7].filter((now) => steps.isUnchanged("A", 2, now)),
    [4, 6],
  );
  assert.ok(!steps.isUnchanged("B", 2, 4));
});
