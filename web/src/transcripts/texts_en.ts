// SPDX-License-Identifier: Apache-2.0
import {common} from "../certificates/texts/en";

const texts = {
  transcripts: {
    ...common,
    title: "Certificates",
    transcript: "Transcript of records",
    locked: "Certificates show names and grades",
    howToIssue: "To issue one, open a student.",
    search: "Search by name, student ID or number",
    none: "None",
    handOver: "Print it. It can be checked after the website’s next update.",
    what: "What",
    addressHint: "Anyone can check certificates there. Use the university’s own website.",
    whichGrades: "Which grades?",
    onlyThese: "Anyone who checks the certificate sees only these.",
    nothing: "Nothing to certify yet",
    needsGrade: "A certificate needs a name and at least one grade.",
    notFinal: (what: string) =>
      `The last change to ${what} is not final yet. You can issue the certificate when it is.`,
    gradeIn: (course: string) => `the grade in ${course}`,
    studentRecord: "the student’s record",
    siteAddress: "the address of the website",
    otherSource: "your roles, the website or this student",
    corrected: (what: string, then: string, now: string) =>
      `${what} was corrected from ${then} to ${now}.`,
    erased: (what: string) => `${what} was deleted, or its correction has not arrived.`,
    student: (id: string) => `Student ID ${id}`,
    course: "Course",
    grade: "Grade",
    distrust: "Trust the result only if the university’s own website names the address that opens.",
  },
};
export default texts;

export type TranscriptTexts = typeof texts;

declare module "../texts" {
  interface TemplateTexts extends TranscriptTexts {}
}
