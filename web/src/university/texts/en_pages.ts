// SPDX-License-Identifier: Apache-2.0
// English texts that the first page does not load.  A module that needs them imports this one.
import {common} from "../../certificates/texts/en";
import en from "../../texts/en";

const texts = {
  campus: {
    added: (name: string) => `Added ${name}`,
    noCourses: "No courses yet",
    gradedBy: "Graded by",
    coursesAndGrades: "Courses and grades",
    seatsTaken: "Seats taken",
    share: (count: string, total: string) => `${count} of ${total}`,
    gradesMissing: "Grades missing",
    none: "None",
    classList: "Class list",
    nobodyEnrolled: "Nobody is enrolled in this course yet",
    enrolStudents: "Enrol students",
    enrolInCourses: "Enrol in courses",
    isEnrolled: "already enrolled",
    chooseOne: "Tick at least one line.",
    searchForMore: (count: number) => `Search to find the other ${count}.`,
    enrolled: (count: number) => `Entered ${count} ${count === 1 ? "enrolment" : "enrolments"}`,
    notEnrolled: (names: string) => `Not enrolled: ${names}.`,
    enrolment: "Enrolment",
    cancelEnrolment: "Cancel enrolment",
    cancelEffect: (student: string, course: string) =>
      `Student ${student} leaves the course ${course}, and the place becomes free.`,
    cancelGrade: "This also deletes the grade.",
    certificatesChange: "Certificates that show it become out of date.",
    cancelled: (student: string, course: string) => `Removed ${student} from ${course}`,
    correctId: "Change ID",
    newId: "Right ID",
    idIsPublic: "Both IDs stay in the history.",
    changeIdEffect: (name: string, id: string) =>
      `${name} keeps all courses and grades. The ID ${id} becomes free.`,
    changedId: (id: string, newId: string) => `Changed the ID ${id} to ${newId}`,
    partlyMoved: (id: string, newId: string) =>
      `The ID is now ${newId}, but some courses still list ${id}. Move them under All actions.`,
    noGrade: "None yet",
    gradesSoFar: "Grades so far",
    gradeOf: (name: string) => `Grade of ${name}`,
    missing: (count: number) => `${count} missing`,
    all: (count: number) => `All ${count}`,
    faster: "Tips",
    fasterAdvice:
      "Enter goes to the next student. You can also paste a column from a " +
      "spreadsheet. First sort both tables by ID, and check that they have the same students.",
    severalColumns: "Nothing was pasted. Copy only the column with the grades.",
    tooManyLines: (lines: number, rows: number) =>
      `Nothing was pasted. You copied ${lines} lines, and the table has only ${rows} from here on.`,
    notSaved: "Not saved",
    didYouMean: (grade: string) => `Did you mean ${grade}?`,
    unusualGrade: "This is unlike the other grades. You can still save it.",
    unsaved: (count: number) =>
      `${count} ${count === 1 ? "grade is" : "grades are"} not saved yet.`,
    leave: "Leave anyway?",
    discard: "Discard",
    graded: (count: number, course: string) =>
      `Entered ${count} ${count === 1 ? "grade" : "grades"} in ${course}`,
    gradedMeanwhile: (name: string) => `${name} saved another grade meanwhile:`,
    keepTheirs: "Keep that grade",
    useMine: "Use mine",
    votesAdvice: "One person, one vote. A vote is not private, and cannot be taken back.",
    propose: "Propose something",
    openVote: "Propose and vote for it",
    voteFor: "Vote for it",
    youVoted: "You voted",
    voters: (count: string, total: string) => `${count} of ${total} participants`,
    closed: "Closed",
    closeVote: "Close the vote",
    closeAdvice: "Nobody can vote afterwards, and it cannot be opened again.",
    addPicture: "Add a picture",
    pictureStays: "A token keeps its picture, even if you transfer it.",
  },

  certificates: {
    ...common,
    transcript: "Transcript of records",
    students: (count: number) => `${count} students`,
    issuedTo: (names: string) => `Issued to ${names}.`,
    outdatedCount: (count: number) =>
      `${count} ${count === 1 ? "certificate is" : "certificates are"} out of date.`,
    locked: "Certificates show names and grades",
    howToIssue: "To issue one, open a student.",
    search: "Search by name, student ID or number",
    none: "None",
    what: "What",
    addressHint: "Anyone can check certificates there. Use the university’s own website.",
    othersSee: "What others see",
    codeLeads: "The code leads to a page on the university’s own website.",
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
    transcripts: "New transcripts",
    oneEach: "Each selected student who has grades gets one.",
    issueRest: "Issue the rest",
    progress: (count: number, total: number) => `${count} of ${total} issued`,
    stop: "Stop",
    leave: "Not all transcripts are issued yet. Leave anyway?",
    handOver: "Print it, or send the file. It can be checked after the website’s next update.",
    saveFile: "Save as a file",
    savePicture: "Save as a picture",
    corrected: (what: string, then: string, now: string) =>
      `${what} was corrected from ${then} to ${now}.`,
    erased: (what: string) => `${what} was deleted, or its correction has not arrived.`,
    student: (id: string) => `Student ID ${id}`,
    course: "Course",
    grade: "Grade",
    distrust: "Trust the result only if the university’s own website names the address that opens.",
  },
};
Object.assign(en, texts);

export type CampusTexts = typeof texts;
