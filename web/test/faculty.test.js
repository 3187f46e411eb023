// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {addUpBallots} from "../src/faculty/count";
import {findStanding, listFailingActions} from "../src/faculty/standing";

test("a count keeps unknown letters apart from choices that never arrived", () => {
  const groups = [
    {value: "B", count: 4},
    {value: "Z", count: 1},
    {value: null, count: 3, lacking: 2},
  ];
  assert.deepEqual(addUpBallots(groups, ["A", "B"], 8), {
    counts: [0, 4],
    spoiled: 2,
    undelivered: 2,
  });
  assert.equal(addUpBallots(groups, ["A", "B"], 9), undefined);
  assert.equal(addUpBallots([], ["A", "B"], 1), undefined);
});

test("a student gets the button that can work", () => {
  const find = (offer, student) =>
    Object.values(
      findStanding(
        {key: "now", freeSeats: 1, waiting: 0, deadline: 10, ...offer},
        {isEnrolled: true, attempts: [], waits: false, ...student},
        10,
      ),
    ).join();
  const earlier = {isOpen: false, offer: "before"};
  assert.equal(find({}, {attempts: [earlier]}), "enrol_student");
  assert.equal(find({freeSeats: 0}), "join_waiting_list");
  assert.equal(find({waiting: 1}), "join_waiting_list");
  assert.equal(find({waiting: 100}), "full");
  assert.equal(find({deadline: 9}), "late");
  assert.equal(find({}, {attempts: [{...earlier, isOpen: true}]}), "ungraded");
  assert.equal(find({}, {attempts: [{...earlier, offer: "now"}]}), "enrolled");
  assert.equal(find({}, {attempts: [earlier, earlier, earlier]}), "noAttempt");
  const open = {attempts: [{isOpen: true, offer: "now"}]};
  assert.equal(find({}, open), "cancel_enrolment");
  assert.equal(find({deadline: 9}, open), "enrolled");
  assert.equal(find({}, {waits: true}), "leave_waiting_list");
  assert.equal(find({}, {isEnrolled: false}), "left");
});

test("a registrar gets no button that fails whatever she enters", () => {
  const listUsable = (hasTerm, offer) =>
    ["offer_with_deadline", "enrol_student", "join_waiting_list"]
      .filter((action) => !listFailingActions(hasTerm, offer).includes(action))
      .join();
  assert.equal(listUsable(false), "enrol_student");
  assert.equal(listUsable(true), "offer_with_deadline,enrol_student");
  assert.equal(listUsable(true, {freeSeats: Infinity, waiting: 0}), "enrol_student");
  assert.equal(listUsable(true, {freeSeats: 0, waiting: 0}), "join_waiting_list");
  assert.equal(listUsable(true, {freeSeats: 1, waiting: 2}), "enrol_student,join_waiting_list");
  assert.equal(listUsable(true, {freeSeats: 0, waiting: 100}), "");
});
