// SPDX-License-Identifier: Apache-2.0
import type {InboxTexts} from "../en/inbox";

const texts: InboxTexts = {
  knownFaults: {
    title: (register) => `Das Register ${register} hat bekannte Fehler`,
    advice: "Eine neue Version behebt sie. Ihre Spalten und Einträge bleiben.",
    change: "Register ändern",
    ofFunction: "Eine Funktion hat einen bekannten Fehler",
    runUpgrade: "Ein Admin behebt ihn mit „jotchain contract upgrade“.",
  },
  missingHistory: {
    title: (tables) => `Für ${tables} wird kein Verlauf aufbewahrt`,
    loss: "Ersetzte und gelöschte private Werte gehen nach einer Woche verloren.",
    effect: "Mit einem Verlauf bleiben sie, bis jemand sie endgültig löscht.",
    decide: "Entscheiden",
    of: (table) => `Verlauf von ${table}`,
    later: "Später entscheiden",
    keep_history: "Frühere Werte aufbewahren",
    decline_history: "Kein Verlauf nötig",
  },
  upgrade: {
    title: (register) => `Das Register ${register} lässt sich aktualisieren`,
    advice: "Seine Vorlage hat eine neue Version. Ihre Einträge und Ergänzungen bleiben.",
    start: "Aktualisieren",
    onlyNode: (tables) => `Nur der Server erhält die Rolle, die alles in ${tables} liest.`,
    otherNodes:
      "Geben Sie sie auch jedem weiteren Knoten, an dem gearbeitet wird, aber keiner Person.",
  },
  inbox: {
    purpose:
      "Außenstehende haben diese Einsendungen über ein Formular geschickt. Ins Register kommt nur, was Sie annehmen.",
    allTables: "Alle Einsendungen",
    search: "Posteingang durchsuchen",
    empty: "Keine Einsendung wartet auf Sie",
    noMatch: "Keine Einsendung passt",
    whoSees:
      "Sie sehen eine Einsendung, wenn Sie ihren Eintrag anlegen und alle ihre Spalten lesen dürfen.",
    waiting: (count) => `${count} im Posteingang.`,
    full: "Der Posteingang ist voll, daher nimmt das Formular nichts mehr an.",
    makeSpace: "Nehmen Sie Einsendungen an, oder lehnen Sie sie ab.",
    number: "Nummer",
    answers: "Angaben",
    form: "Formular",
    received: "Eingegangen",
    expires: "Verfällt",
    period: (received, expires) =>
      `Sie ist am ${received} eingegangen und verfällt am ${expires}. Wer sie geschickt hat, ist ungeprüft.`,
    tickAll: (count) => `Alle ${count} auswählen`,
    accept: "Annehmen",
    acceptTitle: (number) => `Einsendung ${number} annehmen`,
    reject: "Ablehnen",
    rejectTitle: (count, shown) =>
      `${shown} ${count === 1 ? "Einsendung" : "Einsendungen"} ablehnen`,
    rejectEffect:
      "Eine abgelehnte Einsendung wird endgültig gelöscht. Wer sie geschickt hat, erhält keine Nachricht.",
    notRejected: (count) => `Nicht abgelehnt, weil schon jemand entschieden hat: ${count}.`,
    claimed: "Diese Einsendung wurde schon angenommen. Sie verlässt bald den Posteingang.",
    notSaved: "Ihr Eintrag wurde nicht gespeichert.",
    acceptedFirst: "Jemand hat diese Einsendung vor Ihnen angenommen.",
    unavailable: "Der Posteingang kann gerade nicht angezeigt werden.",
    behind:
      "Dieser Knoten ist noch nicht auf dem neuesten Stand. Wartende Einsendungen erscheinen, sobald er sich mit einem anderen abgeglichen hat.",
    notIncluded:
      "Einsendungen aus Formularen, die noch im Posteingang warten, sind nicht enthalten.",
    eraseByRejecting: "Um eine zu löschen, lehnen Sie sie auf dem Knoten ab, der sie erhalten hat.",
    gone: "Diese Einsendung liegt nicht in Ihrem Posteingang.",
    whyGone: "Sie wurde angenommen oder abgelehnt, ist verfallen, oder Sie dürfen sie nicht sehen.",
    cannotAdd: "Sie können in dieser Tabelle nichts anlegen und die Einsendung daher nur ablehnen.",
    tableGone: "Die Tabelle ist stillgelegt. Sie können die Einsendung daher nur ablehnen.",
    withheld: "Sie dürfen die Antworten nicht lesen und die Einsendung daher nur ablehnen.",
    notInTerminal:
      "Ein Terminal kann keine Einsendung annehmen. Melden Sie sich mit Wallet-Datei, Passkey oder Single Sign-on an.",
    unplaced:
      "Die Tabelle wurde geändert, und diese Angaben passen nicht mehr. Sie werden nur gespeichert, wenn Sie sie selbst eintragen.",
    lookAlikes: "Ähnliche Einträge",
    noLookAlikes: "Unter den Einträgen, die Sie lesen dürfen, wurde keiner gefunden.",
    use: "Verwenden",
    declared: "Diese Erklärung wurde beim Absenden angekreuzt:",
    fileIncomplete: "Die Datei ist nicht vollständig angekommen. Versuchen Sie es noch einmal.",
    acceptAs: "Was wird aus der Einsendung?",
    ways: {
      add: (own) => `${own} neu anlegen`,
      addBoth: (own, linked) => `${own} und ${linked} neu anlegen`,
      use: (own, linked) => `${own} neu anlegen, ${linked} ist schon vorhanden`,
      correct: (table) => `Nur korrigieren: ${table}`,
    },
    newRecord: (table) => `${table} (neu)`,
    pickRecord: "Wählen Sie den vorhandenen Eintrag aus den Vorschlägen.",
    tickToTake:
      "Kreuzen Sie die Angaben an, die dieser Eintrag erhält. Die übrigen werden mit der Einsendung gelöscht.",
    noDifferences: "Dieser Eintrag hat alle diese Angaben schon.",
    cannotTake: "(Diese Spalte können Sie nicht ändern.)",
    notTaken: (table) =>
      `Die Angaben unter „${table}“ werden nicht gespeichert, sondern mit der Einsendung gelöscht.`,
    nothingTicked:
      "Kreuzen Sie mindestens eine Angabe an. Gibt es nichts zu korrigieren, lehnen Sie die Einsendung ab.",
    tryAgain:
      "Jemand anderes hat gerade einen Eintrag gespeichert. Wählen Sie noch einmal „Annehmen“.",
    waitsSince: (received) => `Sie wartet seit dem ${received}.`,
    outcomes: {
      accepted: (received, day) => `Eingegangen am ${received}, angenommen am ${day}.`,
      rejected: (received, day) => `Eingegangen am ${received}, abgelehnt am ${day}.`,
      expired: (received, day) => `Eingegangen am ${received}, verfallen am ${day}.`,
    },
    similarIn: (columns) => `passt zu ${columns}`,
    public: (columns) => `Nicht privat: ${columns}.`,
    published: (columns) => `Kann veröffentlicht werden: ${columns}.`,
    viewIsOn: (view) => `Alle können das lesen, sobald es in der Ansicht „${view}“ erscheint.`,
    viewIsOff: (view) => `Die Ansicht „${view}“ zeigt das allen, sobald sie eingeschaltet wird.`,
  },
};

export default texts;
