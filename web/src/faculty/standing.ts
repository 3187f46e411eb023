// SPDX-License-Identifier: Apache-2.0
// Says which buttons a student or a registrar gets for an offer.  The contract has the last word.

/** `freeSeats` is infinite without a capacity, and `deadline` without one. */
export type Offer = {key: string; freeSeats: number; waiting: number; deadline: number};
export type Student = {
  isEnrolled: boolean;
  /** Her attempts in the course of the offer, each with the key of its offer. */
  attempts: {isOpen: boolean; offer: string}[];
  waits: boolean;
};
export type Obstacle = "enrolled" | "ungraded" | "left" | "noAttempt" | "late" | "full";
type Action = "enrol_student" | "cancel_enrolment" | "join_waiting_list" | "leave_waiting_list";
export type Standing = {action: Action} | {obstacle: Obstacle};

const ATTEMPTS_MAX = 3;
const WAITING_MAX = 100;

const hasFreeSeat = (offer: Offer): boolean => offer.freeSeats > 0 && offer.waiting === 0;
const takesWaiters = (offer: Offer): boolean => !hasFreeSeat(offer) && offer.waiting < WAITING_MAX;

export function findStanding(offer: Offer, student: Student, now: number): Standing {
  const own = student.attempts.findLast((one) => one.offer === offer.key);
  if (own?.isOpen && now <= offer.deadline) return {action: "cancel_enrolment"};
  if (own) return {obstacle: "enrolled"};
  if (student.waits) return {action: "leave_waiting_list"};
  if (student.attempts.some((one) => one.isOpen)) return {obstacle: "ungraded"};
  if (!student.isEnrolled) return {obstacle: "left"};
  if (student.attempts.length >= ATTEMPTS_MAX) return {obstacle: "noAttempt"};
  if (now > offer.deadline) return {obstacle: "late"};
  if (hasFreeSeat(offer)) return {action: "enrol_student"};
  return takesWaiters(offer) ? {action: "join_waiting_list"} : {obstacle: "full"};
}

/**
 * Returns the actions on a course that fail whatever a registrar enters.  A dry run cannot tell,
 * because they need further arguments.
 */
export const listFailingActions = (hasTerm: boolean, offer?: Offer): string[] => [
  ...(!hasTerm || offer ? ["offer_course", "offer_with_deadline"] : []),
  ...(offer && offer.freeSeats <= 0 ? ["enrol_student"] : []),
  ...(offer && takesWaiters(offer) ? [] : ["join_waiting_list"]),
];
