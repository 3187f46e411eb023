// SPDX-License-Identifier: Apache-2.0
import type {FacultyTexts} from "./texts_en";

const texts: FacultyTexts = {
  faculty: {
    seats: "Freie Plätze",
    standings: {
      enrolled: "Angemeldet",
      ungraded: "Ein früherer Versuch ist noch offen",
      left: "Nicht mehr immatrikuliert",
      noAttempt: "Kein Versuch mehr frei",
      late: "Die Frist ist abgelaufen",
      full: "Die Warteliste ist voll",
    },
    noOffers: "In diesem Semester wird noch kein Kurs angeboten.",
    notOffered: "Dieser Kurs findet in diesem Semester nicht statt.",
    youChose: (option) => `Sie haben abgestimmt: ${option}.`,
    youVoted: "Sie haben vertraulich abgestimmt.",
    youSigned: "Sie haben die Auszählung unterschrieben.",
    outcomes: {
      accepted: "Der Antrag ist angenommen.",
      rejected: "Der Antrag ist abgelehnt.",
      "no majority": "Niemand ist gewählt, weil kein Vorschlag die Mehrheit hat.",
      "no quorum": "Nichts ist entschieden, weil zu wenige abgestimmt haben.",
    },
    elected: (name) => `${name} ist gewählt.`,
    undelivered: "Nie angekommen",
    signsUndelivered: (count) => `Die nie angekommenen Stimmen als ungültig zählen: ${count}`,
    undeliveredAdvice:
      "Dieser Knoten hat diese Stimmen nicht erhalten. Sie können noch ankommen, wenn der Knoten der Abstimmenden aus ist.",
    cannotCount:
      "Sie können die Stimmen hier nicht lesen und ihre Auszählung daher nicht unterschreiben.",
    secondTeller: "Die Auszählung gilt, wenn eine zweite Person dieselbe unterschrieben hat.",
  },
};

export default texts;
