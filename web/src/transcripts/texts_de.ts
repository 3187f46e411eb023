// SPDX-License-Identifier: Apache-2.0
import {makeCommon} from "../certificates/texts/de";
import type {TranscriptTexts} from "./texts_en";

const texts: TranscriptTexts = {
  transcripts: {
    ...makeCommon("Zeugnis", "Zeugnisse"),
    title: "Zeugnisse",
    transcript: "Leistungsübersicht",
    locked: "Zeugnisse zeigen Namen und Noten",
    howToIssue: "Öffnen Sie zum Ausstellen eine Person unter Studierende.",
    search: "Nach Name, Matrikelnummer oder Nummer suchen",
    none: "Keine",
    handOver: "Drucken Sie es. Prüfbar ist es, sobald die Website aktualisiert ist.",
    what: "Was",
    addressHint: "Dort werden Zeugnisse geprüft. Verwenden Sie die Website der Hochschule.",
    whichGrades: "Welche Noten?",
    onlyThese: "Wer das Zeugnis prüft, sieht nur diese.",
    nothing: "Noch nichts zu bescheinigen",
    needsGrade: "Ein Zeugnis braucht einen Namen und mindestens eine Note.",
    notFinal: (what) =>
      `Die letzte Änderung an ${what} ist noch nicht endgültig. Bitte warten Sie.`,
    gradeIn: (course) => `der Note in ${course}`,
    studentRecord: "den Daten der Person",
    siteAddress: "der Adresse der Website",
    otherSource: "Ihren Rollen, der Website oder dieser Person",
    corrected: (what: string, then: string, now: string) =>
      `${what} wurde von ${then} zu ${now} korrigiert.`,
    erased: (what: string) => `${what} wurde gelöscht, oder die Korrektur fehlt hier noch.`,
    student: (id: string) => `Matrikelnummer ${id}`,
    course: "Kurs",
    grade: "Note",
    distrust:
      "Das Ergebnis gilt nur, wenn die Hochschule die geöffnete Adresse auf ihrer Website nennt.",
  },
};
export default texts;
