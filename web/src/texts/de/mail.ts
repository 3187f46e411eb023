// SPDX-License-Identifier: Apache-2.0
import type {MailTexts} from "../en/mail";

const texts: MailTexts = {
  mail: {
    title: "Tägliche E-Mail",
    about:
      "Wenn Einträge auf Sie warten, kann dieser Server Sie einmal am Tag per E-Mail " +
      "erinnern. Die E-Mail enthält nur Anzahlen und Links.",
    noViews: "Noch meldet keine Ansicht dieses Registers Aufgaben. Vorerst kommt keine E-Mail.",
    address: "E-Mail-Adresse",
    addressHint: "Sie bleibt auf diesem Server und wird nicht ins Register geschrieben.",
    sendCode: "Code senden",
    wrongAddress: "Geben Sie eine Adresse wie anna@example.org ein, ohne Umlaute.",
    limit:
      "Der Server hat heute zu viele Codes gesendet, oder seine Liste ist voll. Versuchen " +
      "Sie es morgen wieder.",
    almostDone: "Bestätigen Sie, dass die Adresse Ihnen gehört.",
    code: "Code aus der E-Mail",
    codeHint: (address) => `Er ist an ${address} unterwegs und gilt eine Stunde lang.`,
    confirm: "Bestätigen",
    wrongCode: "Dieser Code ist falsch. Vergleichen Sie ihn mit der neuesten E-Mail.",
    oldCode: "Dieser Code gilt nicht mehr. Beginnen Sie neu, um einen neuen zu erhalten.",
    startAgain: "Neu beginnen",
    subscribed: (address) =>
      `An jedem Tag, an dem Einträge auf Sie warten, geht eine E-Mail an ${address}.`,
    useLanguage: "Auf Deutsch senden",
    end: "Tägliche E-Mail abbestellen",
    failing: "Dieser Server kann zurzeit keine E-Mail senden.",
    tellOperator: "Er versucht es weiter. Hält das an, sagen Sie es der Person, die ihn betreibt.",
    refused: "Der Mailserver hat die letzte E-Mail an Sie nicht angenommen.",
    checkAddress:
      "Prüfen Sie die Adresse. Stimmt sie, sagen Sie es der Person, die diesen " +
      "Server betreibt.",
    otherOrganisation:
      "Dieser Server sendet E-Mails nur an seine eigene Organisation. Bestellen " +
      "Sie sie an einem Server der Ihren.",
    off: "Dieser Server sendet keine E-Mails.",
    howToSetUp: "Anleitung zum Einrichten",
    summary: (subscribers, sent) => `${subscribers} bestellt, ${sent} seit dem Start gesendet`,
    fails: "Gestört",
    guide: [
      "Sehen, was auf Sie wartet",
      "Die Startseite zeigt es unter „Zu erledigen“.",
      "Das Menü und der Titel des Tabs zeigen die Anzahl.",
    ],
    guideStep: "In den Einstellungen können Sie eine tägliche E-Mail bestellen.",
  },
};

export default texts;
