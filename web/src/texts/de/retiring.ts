// SPDX-License-Identifier: Apache-2.0
import type {RetiringTexts} from "../en/retiring";

const texts: RetiringTexts = {
  erasing: {
    withLinked: "Mit allen verknüpften Einträgen löschen",
    task: "Das Löschen privater Werte",
    records: (count, shown) => `${shown} ${count === 1 ? "Eintrag" : "Einträge"}`,
    ticked: (count, shown) =>
      `${shown} ${count === 1 ? "markierten Eintrag" : "markierten Einträgen"}`,
    more: (count) => `${count} weitere`,
    searching: "Die Seite sucht alle Einträge, die darauf verweisen. Noch wird nichts gelöscht.",
    nothingLeft: "Es sind keine privaten Werte mehr zu löschen.",
    doubtful: (count) => `Unten nicht markiert, weil sie auch andere betreffen können: ${count}.`,
    orphans: {
      title: "Hierauf verweisen danach nur noch gelöschte Einträge",
      advice: "Sie behalten ihre privaten Werte, wenn Sie sie nicht ankreuzen.",
      stay: "Ihre privaten Werte bleiben.",
      all: (count) => `Auch alle ${count} löschen`,
      kept: "Hierauf verweisen danach nur noch gelöschte Einträge, aber Sie können sie nicht löschen",
    },
    repeat: "Starten Sie dieselbe Löschung erneut, um sie abzuschließen. Sie erfasst nur den Rest.",
  },
  withholding: {
    open: "Weglassen…",
    title: "In Export und Ausdruck weglassen",
    advice:
      "Kreuzen Sie an, was die Person nicht erhalten darf, etwa den Namen anderer. Nichts wird gelöscht.",
    reasons: "Mit einer Spalte entfallen auch die Gründe für die Änderungen ihrer Tabelle.",
    apply: "Angekreuztes weglassen",
    columns: (table) => `Spalten von ${table}`,
    records: (table) => `Einträge von ${table}`,
    note: "Einige Daten werden zurückgehalten.",
    withheldRecords: (table, count) => `Zurückgehaltene Einträge von ${table}: ${count}.`,
    withheldColumns: (table, labels) =>
      `Zurückgehalten in ${table}: ${labels} sowie die Gründe für Änderungen.`,
  },
  retiring: {
    table: "Tabelle stilllegen",
    register: "Register stilllegen",
    title: (names) => `${names} stilllegen`,
    resume: "Stilllegung fortsetzen",
    confirm: "Löschen und stilllegen",
    reopen: "Stattdessen wieder öffnen",
    isClosed: "Diese Tabelle wird stillgelegt, daher kann niemand Einträge anlegen oder ändern.",
    isRetired: "Diese Tabelle ist stillgelegt.",
    isRetiredRegister: "Dieses Register ist stillgelegt.",
    steps:
      "Jede Tabelle wird zuerst für Eingaben geschlossen. Dann werden ihre privaten Werte gelöscht, und sie verschwindet mit ihren Ansichten aus dem Menü. Nach einer Unterbrechung können Sie oder andere über der Tabelle fortfahren.",
    twoApprovals: "Die anderen Admins stimmen zweimal zu: bevor etwas gelöscht wird, und am Ende.",
    adminFinishes: "Wenn alle privaten Werte gelöscht sind, schließt ein Admin die Stilllegung ab.",
    comeBack: "Bleibt nach der Zustimmung ein Schritt übrig, fahren Sie über der Tabelle fort.",
    waitsFor: "Die Stilllegung endet erst, wenn die Werte dieser Einträge gelöscht sind:",
    offersEnd: (titles) => `Diese veröffentlichten Ansichten und Formulare enden: ${titles}.`,
    entriesWait: (count, shown) =>
      `${shown} ${count === 1 ? "Einsendung wartet" : "Einsendungen warten"} noch im Posteingang.`,
    rejectEntries:
      "Die Stilllegung löscht die Angaben einer Einsendung nicht. Lehnen Sie sie dazu ab:",
    whatGoes: "Was gelöscht wird",
    valuesGo: (day) =>
      `Alle privaten Werte, Dateien und Begründungen werden gelöscht, auch die von gelöschten Einträgen, früheren Fassungen und entfernten Spalten. Am ${day} werden sie entfernt.`,
    whatStays: "Was dauerhaft gespeichert bleibt",
    publicStay: (table, columns) => `Die nicht privaten Werte von ${table}: ${columns}`,
    othersStay: [
      "Frühere Werte und Begründungen, die nicht privat waren",
      "Die Namen von Tabellen, Spalten, Auswahlwerten und Ansichten",
      "Wer wann welchen Eintrag geändert hat",
    ],
    isFinal: "Ich weiß, dass sich die Löschung nicht rückgängig machen lässt.",
    referredTo: (table) =>
      `${table} verweist auf diese Tabelle. Legen Sie zuerst ${table} still oder entfernen Sie dort die Spalte, oder legen Sie das ganze Register still.`,
    usedByActions: (names) =>
      `Diese Aktionen eines anderen Registers brauchen die Tabelle: ${names}.`,
    noErase: (table) =>
      `${table} hat private Werte, die dieser Dialog nicht löschen kann. Ziehen Sie die Einträge zuerst zurück, oder löschen Sie sie.`,
    done: "Die Stilllegung ist abgeschlossen.",
    again: "Sie können dieselben Namen wieder verwenden. Eine neue Tabelle beginnt leer.",
    roles: {
      unused: (roles) => `Diese Rollen wurden nur für stillgelegte Tabellen gebraucht: ${roles}.`,
      take: "Rollen entziehen",
      advice:
        "Die angekreuzten Rollen werden allen entzogen, die sie haben. Behalten Sie eine, nach der ein Programm noch fragt.",
      byOthers: (names) =>
        `Die Rollen von ${names} können Sie nicht ändern. Für Mitarbeitende tut das die Leitung, für alle anderen ein Admin.`,
      approval: "Bevor eine Organisation eine Rolle verliert, müssen weitere Admins zustimmen.",
    },
  },
};

export default texts;
