// SPDX-License-Identifier: Apache-2.0
import type {InboxTexts} from "./en_inbox";

const texts: InboxTexts = {
  inbox: {
    purpose:
      "Außenstehende haben diese Einsendungen über ein Formular geschickt. Ins Register kommt nur, was Sie annehmen.",
    allTables: "Alle Einsendungen",
    search: "Posteingang durchsuchen",
    empty: "Keine Einsendung wartet auf Sie",
    noMatch: "Keine Einsendung passt",
    whoSees:
      "Sie sehen eine Einsendung, wenn Sie ihren Datensatz anlegen und alle ihre Spalten lesen dürfen.",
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
    claimed: "Diese Einsendung ist angenommen, und ihr Datensatz wird gespeichert.",
    gone: "Diese Einsendung liegt nicht in Ihrem Posteingang.",
    whyGone: "Sie wurde angenommen oder abgelehnt, ist verfallen, oder Sie dürfen sie nicht sehen.",
    cannotAdd: "Sie können in dieser Tabelle nichts anlegen und die Einsendung daher nur ablehnen.",
    notInTerminal:
      "Ein Terminal kann keine Einsendung annehmen. Melden Sie sich mit Wallet-Datei, Passkey oder Single Sign-on an.",
    unplaced:
      "Die Tabelle wurde geändert, und diese Angaben passen nicht mehr. Sie werden nur gespeichert, wenn Sie sie selbst eintragen.",
    lookAlikes: "Ähnliche Datensätze",
    noLookAlikes: "Unter den Datensätzen, die Sie lesen dürfen, wurde keiner gefunden.",
    similarIn: (columns) => `passt zu ${columns}`,
    public: (columns) => `Wird öffentlich: ${columns}.`,
    publicEffect: "Alle Teilnehmenden können das lesen, und niemand kann es löschen.",
    published: (columns) => `Kann veröffentlicht werden: ${columns}.`,
    viewIsOn: (view) => `Alle können das lesen, sobald es in der Ansicht „${view}“ erscheint.`,
    viewIsOff: (view) => `Die Ansicht „${view}“ zeigt das allen, sobald sie eingeschaltet wird.`,
  },
};

export default texts;
