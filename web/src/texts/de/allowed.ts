// SPDX-License-Identifier: Apache-2.0
import type {AllowedTexts} from "../en/allowed";

const texts: AllowedTexts = {
  allowed: {
    toRead: (admins) => `Um sie zu lesen, fragen Sie einen Admin: ${admins}.`,
    nodeLacks:
      "Dieser Server darf sie nicht lesen oder ist noch nicht auf dem neuesten Stand. Ein Admin kann es ihm unter „Personen und Rollen“ erlauben.",
    hiddenTitle: (collection) => `${collection}: Private Werte sind für Sie verborgen.`,
    onlyStaff: "Nur das Personal der Organisationen, für die sie bestimmt sind, kann sie lesen.",
    askManager: (managers) => `Die Leitung Ihrer Organisation kann es erlauben: ${managers}.`,
    notAccepted: "Ihre Organisation hat die Leserechte dieser Version noch nicht angenommen.",
    recordClosed: "Ihre Rollen öffnen diesen Eintrag nicht.",
    addedOutside: (key, others) =>
      others === 0
        ? `Der Eintrag ${key} ist gespeichert, aber Ihre Rollen öffnen ihn nicht.`
        : `${others + 1} Einträge, darunter ${key}, sind gespeichert, aber Ihre Rollen öffnen sie nicht.`,
    askToCorrect:
      "Solche Einträge fehlen in Ihrer Liste. Ist ein Wert falsch, fragen Sie jemanden, der alle sieht.",
    replacesHidden: "Der jetzige Wert ist für Sie verborgen, und eine Eingabe ersetzt ihn.",
    closedReason: "Der Grund ist privat. Ihre Rollen öffnen keine Gründe, auch nicht Ihre eigenen.",

    needsRole: (task, roles) => `${task} erfordert die Rolle ${roles}.`,
    askAdmin: (admins) => `Ein Admin kann sie Ihnen geben: ${admins}.`,
    using: (label) => `„${label}“`,
    changing: (label) => `Das Ändern von ${label}`,
    stepping: (label, from, to) => `Der Schritt von „${from}“ zu „${to}“ in ${label}`,
    otherState: "Jeder andere Zustand",
    restoring: "Das erneute Anlegen eines gelöschten Eintrags",
    nobodyChanges: (label) => `Keine Rolle darf ${label} ändern.`,
    nobodyRestores: "Keine Rolle darf diesen gelöschten Eintrag erneut anlegen.",

    setTo: (state) => `Auf „${state}“ setzen`,
    onlyBySteps: (label) => `${label} ändert sich nur durch Schritte.`,
    seeSteps: "Sie stehen auf der Seite des Eintrags.",
    noOwnSteps: "Ihre Rollen haben keinen davon.",
    allowAnyState:
      "Das Häkchen „Importiert und stellt wieder her“ auf der Seite Rechte erlaubt andere Zustände.",
    noStep: (label, from, to) => `${label} hat keinen Schritt von „${from}“ zu „${to}“.`,
    firstState: (label, state) => `Ein neuer Eintrag beginnt mit ${label} „${state}“.`,
    stepEffect: (label, state) => `${label} wird zu „${state}“.`,
    leftOut: (count) =>
      count === 1
        ? "Der Schritt passt nicht zu 1 markierten Eintrag. Er bleibt unverändert."
        : `Der Schritt passt nicht zu ${count} markierten Einträgen. Sie bleiben unverändert.`,
  },
};
export default texts;
