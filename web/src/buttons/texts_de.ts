// SPDX-License-Identifier: Apache-2.0
import {formatNumber} from "../texts/format";
import type {ButtonTexts} from "./texts_en";

const records = (count: number): string =>
  count === 1 ? "1 Eintrag" : `${formatNumber(count)} Einträge`;

const texts: ButtonTexts = {
  buttons: {
    template: {
      purpose:
        "Eine Schaltfläche erledigt Routinearbeit, etwa eine Verlängerung. Sie erscheint bei jedem Eintrag und für markierte Zeilen.",
      notSetUp: "Schaltflächen sind noch nicht eingerichtet",
      setUpAdvice: "Ein Admin tut das einmal. Kein Register ändert sich dadurch.",
      addContract: "Schaltflächen einrichten",
      needsApproval: "Schaltflächen sind eingerichtet, sobald die anderen Admins zugestimmt haben.",
      needsRole: (role) =>
        `Um Schaltflächen anzulegen, brauchen Sie die Rolle ${role}. Ein Admin oder Ihre Leitung vergibt sie auf dieser Seite.`,
      editors: "Wer anlegen darf",
      one: "Schaltfläche",
      none: "Diese Tabelle hat noch keine Schaltflächen",
      add: "Neue Schaltfläche",
      nameTaken: "Eine Schaltfläche mit diesem Namen gibt es schon. Geben Sie einen anderen ein.",
      leave: "Diese Schaltfläche ist nicht gespeichert. Seite verlassen?",
      conflict: "Jemand hat diese Schaltfläche inzwischen geändert.",
    },
    isPublic: "Eine Schaltfläche ist nicht privat, auch kein Text und keine Zahl ihrer Formeln.",
    isPublicAdvice:
      "Tippen Sie keine persönlichen Daten. Eine private Spalte kann nur eine private Spalte füllen.",
    name: "Name der Schaltfläche",
    condition: {
      title: "Sie gilt für",
      view: "Ansicht",
      allRecords: "Alle Einträge",
      removedView: "Eine Ansicht, die entfernt wurde",
      addFilter: "Filter hinzufügen",
      isLost:
        "Die Bedingung dieser Schaltfläche verwendet eine Ansicht oder Spalte, die entfernt wurde oder für Sie verborgen ist. Sie läuft erst wieder, wenn die Bedingung bearbeitet ist.",
      dropLost: "Diesen Filter entfernen",
      isPrivate: (label) =>
        `Die Bedingung ist nicht privat und darf deshalb keinen privaten Text aus ${label} nennen. Entfernen Sie diesen Filter.`,
      unmet: "Er erfüllt die Bedingung der Schaltfläche nicht.",
      undecided:
        "Ob er die Bedingung erfüllt, ist unbekannt, weil ein Wert verborgen ist oder fehlt.",
    },
    recent: {
      every: "Wie oft sie zu einem Eintrag etwas anlegen darf",
      periods: {year: "Etwa einmal im Jahr", month: "Etwa einmal im Monat", day: "Einmal am Tag"},
      title: (count) => `Ausgelassen, weil sie ihre Zeilen schon haben: ${records(count)}`,
      ranOn: (day) => `Er hat eine Zeile dieser Schaltfläche vom ${day}.`,
      tickAll: "Alle markieren",
      include: "Die markierten Einträge einbeziehen",
    },
    onlyAdded: "Der Brief nennt nur die Zeilen, die dieser Durchlauf hinzufügt",
    newest: "Bisher zuletzt:",
    savedOn: "gespeichert am",
    changes: "Änderungen am Eintrag",
    setColumn: "Spalte setzen",
    empties: "leer",
    remove: (label) => `Entfernen: ${label}`,
    addRecord: "Verknüpften Eintrag hinzufügen",
    newRecord: (singular) => `Neu: ${singular}`,
    removeRecord: "Diesen Eintrag nicht hinzufügen",
    typedKey: (label) =>
      `${label} setzt die Reihe der meisten Einträge fort, wenn Sie keine Formel angeben.`,
    certificate: "Zertifikat neu ausstellen",
    letter: "Brief öffnen",
    noLetter: "Keinen",
    otherWording: "Eine Vorlage, die gelöscht ist oder einer anderen Stelle gehört",
    formulaAdvice:
      'Jede Formel sieht den Eintrag so, wie er vor der Änderung ist. Setzen Sie einen Text in "Anführungszeichen".',
    correctFormulas: "Korrigieren Sie die markierten Formeln.",
    lacks: (singular, label) => `Der neue Eintrag (${singular}) braucht eine Formel für ${label}.`,
    faults: {
      unreadable:
        "Diese Schaltfläche ist ungültig. Stellen Sie im Verlauf eine frühere Fassung wieder her.",
      tooLong:
        "Diese Schaltfläche ist zu groß. Sie kann 64 Formeln mit zusammen etwa 7.000 Zeichen haben und 8 Einträge hinzufügen.",
      noChange:
        "Eine Schaltfläche muss eine Spalte setzen oder einen verknüpften Eintrag hinzufügen.",
    },
    refusals: {
      private_input:
        "Diese Spalte ist nicht privat. Ihre Formel darf keine private Spalte verwenden.",
      formula_type: "Das Ergebnis dieser Formel passt nicht zur Spalte.",
      formula_stale:
        "Diese Formel verwendet eine Spalte, die entfernt wurde oder jetzt einen anderen Typ hat. Schreiben Sie sie neu.",
      no_column: "Diese Spalte wurde entfernt, oder keine Formel kann sie füllen.",
    },
    mustBeEdited: (place, fault) =>
      `Diese Schaltfläche muss erst bearbeitet werden. ${place}: ${fault}`,
    notAllowed: "Sie dürfen die Änderungen dieser Schaltfläche nicht vornehmen.",
    phases: {
      planning: "Die Änderungen werden berechnet und geprüft…",
      saving: "Die Änderungen werden gespeichert…",
      issuing: "Die Zertifikate werden ausgestellt…",
    },
    willChange: (count) => `Änderungen für ${records(count)}`,
    leftOut: (count) => `Ausgelassen: ${records(count)}`,
    alreadyDone: (count) =>
      `Der unterbrochene Durchlauf hat ${records(count)} schon geändert und tut das nicht noch einmal.`,
    agreeToKeys: (keys) => `Mit ${keys} fortsetzen`,
    guessedKeys:
      "Die IDs scheinen ein Datum zu enthalten oder haben kein gemeinsames Muster. Ist diese falsch, legen Sie den ersten Eintrag selbst an.",
    exposes: (from, to, readers) =>
      `„${from}“ geht in „${to}“ ein, was auch andere lesen: ${readers}.`,
    readers: {
      view: (name) => `alle, sobald die Ansicht „${name}“ veröffentlicht ist`,
      organisations: "andere Organisationen",
      certificate: (table) => `wer ein Zertifikat aus „${table}“ erhält`,
      role: (role) => `die Rolle ${role}`,
    },
    confirmReaders:
      "Ein privater Wert würde für weitere Personen lesbar. Wenn Sie das wollen, speichern Sie noch einmal.",
    overtaken:
      "Er wurde seit Beginn dieses Durchlaufs anders geändert. Sehen Sie ihn an. Nach dem Ende dieses Durchlaufs können Sie die Schaltfläche erneut drücken.",
    registerChanged:
      "Nichts wurde gespeichert, weil das Register geändert wurde. Brechen Sie ab, und drücken Sie die Schaltfläche erneut.",
    changedWhileRead: "Jemand hat ihn soeben geändert. Versuchen Sie es noch einmal.",
    thenCertificates:
      "Danach erhält jeder geänderte Eintrag ein neues Zertifikat, wenn seines nicht mehr gilt.",
    thenLetters: (wording) => `Danach öffnet sich der Brief „${wording}“.`,
    noCertificates: "Es werden keine Zertifikate ausgestellt.",
    noWording:
      "Kein Brief öffnet sich, weil seine Vorlage gelöscht ist oder einer anderen Stelle gehört.",
    interrupted: "Der Durchlauf ist nicht beendet. Gespeichertes bleibt, und der Rest steht unten.",
    changed: (count) => `Geändert: ${records(count)}.`,
    openLetters: "Briefe öffnen",
    unfinished: (name, count) =>
      `Der Durchlauf von „${name}“ für ${records(count)} ist nicht beendet.`,
    unfinishedAdvice:
      "Wenn Sie fortsetzen, wird keiner doppelt geändert. Mit dem Beenden entfällt dieser Schutz.",
    continuesAll:
      "Ein unterbrochener Durchlauf enthält einige dieser Einträge und wird deshalb ganz fortgesetzt.",
    continue: "Fortsetzen",
    end: "Durchlauf beenden",
  },
};

export default texts;
