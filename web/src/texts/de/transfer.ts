// SPDX-License-Identifier: Apache-2.0
import type {TransferTexts} from "../en/transfer";
import {formatNumber} from "../format";

const files = (number: number): string =>
  `${formatNumber(number)} ${number === 1 ? "Datei" : "Dateien"}`;

const texts: TransferTexts = {
  clipboard: {
    paste: "Einfügen",
    pasted: (list) => `In ${list} einfügen`,
    isRunning: "Wird eingefügt…",
    preview: "Vor dem Einfügen prüfen",
    tooLarge: (rows, characters) =>
      `Ein Bereich darf ${rows} Zeilen und ${characters} Zeichen ` +
      "haben. Nutzen Sie für mehr den Import oder den Export.",
    notCopied:
      "Das Lesen der Zeilen hat zu lange gedauert, und nichts wurde kopiert. Versuchen Sie " +
      "es erneut, oder exportieren Sie sie.",
    notAllowed:
      "Hier können Sie nichts einfügen. Ihre Rollen oder das Register erlauben das nicht.",
    inTerminal: "Melden Sie sich zum Einfügen mit Ihrer Wallet-Datei an.",
    noColumns: "Keine dieser Spalten nimmt eingefügte Werte an.",
    tooWide: (number) =>
      "Der Bereich ist zu breit. Seine " +
      `${number === 1 ? "letzte Spalte wird" : `letzten ${number} Spalten werden`} ausgelassen.`,
    hasHeader: "Die erste Zeile enthält die Spaltennamen. Kopieren Sie den Bereich ohne sie.",
    ragged:
      "Die Zeilen haben verschieden viele Zellen. Prüfen Sie, ob jeder Wert in seiner Spalte steht.",
    readOnly: (labels) =>
      `Diese Spalten nehmen keine eingefügten Werte an und werden ausgelassen: ${labels}.`,
    otherKeys: (labels) =>
      `${labels} lässt sich nicht ändern. Jede Zeile gilt für den Eintrag, ` +
      "den sie nennt, und nicht für die Zeile, auf der Sie sie eingefügt haben.",
    exists: "Einige Zeilen haben den Schlüssel eines vorhandenen Eintrags und gelten für diesen.",
    stays: (labels) => `Eine leere Zelle entfernt den Wert von ${labels} nicht.`,
    alsoChanges: (labels) => `Das ändert auch ${labels}.`,
  },

  restore: {
    restore: "Wiederherstellen",
    restoreRevision: (revision) => `Version ${revision} wiederherstellen`,
    title: (what) => `${what} wiederherstellen?`,
    done: (what) => `Wiederhergestellt: ${what}`,
    reason: (revision) => `Stellt Version ${revision} wieder her`,
    effect: (revision, time) =>
      `Der Eintrag erhält seine Werte aus Version ${revision} (${time}). ` +
      "Das ist eine neue Änderung in Ihrem Namen, und der Verlauf behält alle anderen.",
    now: "Jetzt",
    afterwards: "Danach",
    nothing: "Es gibt nichts wiederherzustellen.",
    lost: "Das lässt sich nicht wiederherstellen:",
    isErased: (label) => `${label} wurde endgültig gelöscht.`,
    isUnreadable: (label) =>
      `Sie können ${label} nicht lesen, oder der Wert wird nicht mehr aufbewahrt.`,
    stays: (label) => `${label} behält den jetzigen Wert.`,
    isReset: (label, value) =>
      `${label} beginnt wie in einem neuen Eintrag.${value && ` Der Wert war „${value}“.`}`,
    hadOtherType: (label, value) =>
      `${label} hatte damals einen anderen Typ.${value && ` Der Wert war „${value}“.`}`,
    isRemoved: (label, value) =>
      `${label} gehört nicht mehr zum Register.${value && ` Der Wert war „${value}“.`}`,
    signOff: (meaning) => `Die Abzeichnung „${meaning}“ muss erneut gegeben werden.`,
    notAllowed: "Ihre Rollen erlauben es nicht, diesen Eintrag wiederherzustellen.",
    exists: "Diesen Eintrag gibt es wieder.",
    notFound: "Dieser Server hat diese Version nicht.",
    wereErased: "Private Werte sind nicht mehr aufbewahrt.",

    deletedRecords: "Gelöschte Einträge",
    noneDeleted: "Es wurde kein Eintrag gelöscht.",
    deletedAdvice:
      "Öffnen Sie einen Eintrag, um seine letzten Werte zu sehen und ihn " + "wiederherzustellen.",
    searchShown: "In diesen Einträgen suchen",
  },

  batches: {
    tooMany: (max) =>
      `Das geht für höchstens ${max} Einträge auf einmal. Filtern Sie die Tabelle, ` +
      "und wiederholen Sie es für den Rest.",
    reading: "Die Einträge werden gelesen",
    checking: (done, all) => `${done} von ${all} Einträgen geprüft`,
    saving: (done, all) => `${done} von ${all} Einträgen gespeichert`,
    waits: "Das Speichern wartet und geht von selbst weiter.",
    noProgress: "Das Speichern hat zehn Minuten gewartet. Die Seite Netzwerk nennt den Grund.",
    lost: "Nicht alle Zeilen wurden bestätigt.",
    unconfirmed: "Er wurde gesendet und wird vielleicht noch gespeichert. Sehen Sie zuerst nach.",
    leaveRunning: "Noch sind nicht alle Einträge gespeichert. Trotzdem verlassen?",
    stopAdvice: "Lassen Sie diesen Tab offen. „Abbrechen“ hält an, und das Erledigte bleibt.",
    changedMeanwhile: "Jemand hat die Tabelle währenddessen geändert. Versuchen Sie es erneut.",
    allGroups: "Alle Gruppen",
    stopped: "Sie haben vor diesem Eintrag abgebrochen.",
    hidden: {
      title: (number) =>
        `Die Tabelle zeigt ${formatNumber(number)} markierte ${number === 1 ? "Zeile" : "Zeilen"} gerade nicht an.`,
      more: (number) => `und ${number} weitere`,
      include: (number) => `Diese ${number === 1 ? "Zeile" : "Zeilen"} einbeziehen`,
      goOn: (number) => `Weiter mit ${formatNumber(number)} ${number === 1 ? "Zeile" : "Zeilen"}`,
    },
  },

  folder: {
    attach: "Ordner anhängen",
    drop: "Legen Sie hier einen Ordner ab",
    advice:
      "Jede Datei kommt zu dem Eintrag, den ihr Name nennt, etwa mit einer Nummer oder einer " +
      "Person. Sie sehen zuerst die Zuordnung.",
    choose: "Ordner wählen",
    chooseFiles: "Dateien wählen",
    empty: "Der Ordner enthält keine Dateien.",
    tooMany: (max) =>
      `Höchstens ${max} Dateien lassen sich auf einmal anhängen. Wählen Sie einen kleineren Ordner.`,
    matchWith: "Dateinamen vergleichen mit",
    fits: (label, number) => `${label} (${files(number)})`,
    attachAs: "Anhängen als",
    file: "Datei",
    record: "Eintrag",
    lists: {
      new: "anzuhängen",
      replaces: "als Ersatz",
      missed: "ausgelassen",
      attached: "angehängt",
    },
    replaces: (name) => `ersetzt ${name || "eine Datei, die Sie nicht lesen können"}`,
    replace: (number) => `Auch ${files(number)} ersetzen`,
    without: (number) =>
      `${formatNumber(number)} ${
        number === 1 ? "Eintrag dieser Tabelle bleibt" : "Einträge dieser Tabelle bleiben"
      } ohne Datei.`,
    noRecord: "Kein Eintrag passt zu diesem Namen.",
    severalRecords: "Mehrere Einträge passen zu diesem Namen.",
    severalFiles: "Mehrere Dateien passen zu diesem Eintrag, er nimmt aber nur eine.",
    notComparable:
      "Der Eintrag hat eine Datei dieser Größe, die Sie nicht lesen können. Es kann " +
      "dieselbe sein.",
    start: (number) => `${files(number)} anhängen`,
    progress: (done, all) => `${done} von ${all} Dateien`,
    keepOpen:
      "Lassen Sie diesen Tab offen. Wählen Sie nach einer Unterbrechung denselben Ordner " +
      "erneut. Keine Datei wird doppelt angehängt.",
    done: (number) => `${files(number)} ${number === 1 ? "wurde" : "wurden"} angehängt.`,
    saved: (records) => `Dateien angehängt: ${records}`,
  },

  transferGuide: {
    paste: [
      "Aus einer Tabelle einfügen",
      "Kopieren Sie die Zellen in Excel oder LibreOffice.",
      "Gehen Sie zur ersten Zelle, für neue Einträge zur leeren letzten Zeile, und drücken Sie Strg+V.",
      "Ist etwas zweifelhaft, sehen Sie es zuerst. Strg+Z macht das ganze Einfügen rückgängig.",
    ],
    restore: [
      "Eintrag wiederherstellen",
      "Öffnen Sie den Eintrag. Einen gelöschten finden Sie unter Mehr, Gelöschte Einträge.",
      "Wählen Sie Wiederherstellen, auch bei einer früheren Version im Verlauf.",
      "Lesen Sie, was nicht zurückkommt, und bestätigen Sie.",
    ],
    folder: [
      "Ordner mit Dateien anhängen",
      "Benennen Sie jede Datei nach ihrem Eintrag, etwa seiner Nummer.",
      "Legen Sie den Ordner auf der Tabelle ab, oder wählen Sie Mehr, Ordner anhängen.",
      "Prüfen Sie die Zuordnung und bestätigen Sie. Wählen Sie nach einem Abbruch den Ordner erneut.",
    ],
  },
};
export default texts;
