// SPDX-License-Identifier: Apache-2.0
const texts = {
  faculty: {
    seats: "Free seats",
    standings: {
      enrolled: "Enrolled",
      ungraded: "An earlier attempt is still open",
      left: "Not a student any more",
      noAttempt: "No attempt left",
      late: "The deadline has passed",
      full: "The waiting list is full",
    },
    noOffers: "No course is offered yet in this term.",
    notOffered: "This course does not run in this term.",
    youChose: (option: string): string => `You have voted: ${option}.`,
    youVoted: "You have voted confidentially.",
    youSigned: "You have signed the count.",
    outcomes: {
      accepted: "The motion is accepted.",
      rejected: "The motion is rejected.",
      "no majority": "Nobody is elected, because no candidate has the majority.",
      "no quorum": "Nothing is decided, because too few have voted.",
    },
    elected: (name: string): string => `${name} is elected.`,
    undelivered: "Never delivered",
    signsUndelivered: (count: string): string =>
      `Count the choices that were never delivered as spoiled: ${count}`,
    undeliveredAdvice:
      "This node has not received these choices. They can still arrive if the voter's node is off.",
    cannotCount: "You cannot read the ballots here, so you cannot sign their count.",
    secondTeller: "The vote is decided when a second teller has signed the same count.",
  },
};

export type FacultyTexts = typeof texts;
declare module "../texts" {
  interface TemplateTexts extends FacultyTexts {}
}
export default texts;
