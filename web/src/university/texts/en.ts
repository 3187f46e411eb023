// SPDX-License-Identifier: Apache-2.0
// The English texts of the university.  `makeTemplate` adds them to those of the application.
import type {CampusTexts} from "./en_pages";

const texts = {
  university: {
    labels: {
      born: "Date of birth",
      proposals: "Votes",
      votes: "Votes cast",
      nfts: "Tokens",
      change_student_id: "Change student ID",
      "certificates.shows": "Name and grades",
      set_nft_picture: "Add the picture of a token",
      generate_nft: "Make a token",
      transfer_nft: "Transfer a token",
      vote_proposal: "Vote",
    } as Record<string, string>,
    add: {students: "Add a student", courses: "Add a course", nfts: "Make a token"},
    student: (id: string) => `Student ${id}`,
    importList: "Import a table",
    importOrAdd: "Import your table, or add the first one by hand.",
    enterGrades: "Enter grades",
    enrol: "Enrol",
    oldContract: "The contract for students and courses needs an upgrade",
    oldContractAdvice: "An admin runs “jotchain contract upgrade”.",
    addCourses: "Add your courses",
    addStudents: "Register your students",
    missingGrades: (count: number) => `${count} ${count === 1 ? "grade is" : "grades are"} missing`,
    missingAdvice: "The table of courses shows where.",
    openVotes: (count: number) => `${count} ${count === 1 ? "vote is" : "votes are"} open`,
    notVoted: "You have not voted yet.",
    vote: "Vote",
    erasureWarnings: {
      certificates:
        "Withdrawing a certificate cannot be undone. The website still shows it as genuine " +
        "until its next update.",
    },
    did: {
      register_student: "registered a student",
      update_student: "corrected a student",
      add_course: "added a course",
      update_course: "corrected a course",
      enrol_student: "enrolled a student",
      cancel_enrolment: "cancelled an enrolment",
      change_student_id: "corrected the ID of a student",
      issue_grade: "entered a grade",
      issue_certificate: "issued a certificate",
      vote_proposal: "voted",
      generate_nft: "made a token",
    },
    guide: {
      cancel: [
        "Undo an enrolment",
        "Open the student or the course.",
        "Choose Cancel enrolment in its row.",
        "Confirm. The place is free, and a grade is deleted.",
      ],
      changeId: [
        "Correct a mistyped ID",
        "Open the student and choose Change ID.",
        "Type the right ID and save. Courses and grades move with it.",
        "If the student is registered twice, cancel the wrong enrolments instead.",
      ],
      grade: [
        "Grade a class",
        "Open the course and choose Enter grades.",
        "Type each grade and press Enter, or paste a column.",
        "Save.",
      ],
      certify: [
        "Issue a certificate",
        "Open the student and choose Certificate.",
        "Tick the grades, then issue and print it.",
        "Others can check it after the next update of the website.",
      ],
    },
  },
};
export default texts;

export type UniversityTexts = typeof texts & CampusTexts;

declare module "../../texts" {
  interface TemplateTexts extends UniversityTexts {}
}
