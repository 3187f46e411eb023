// SPDX-License-Identifier: Apache-2.0
import type {Texts} from ".";
import accountTexts from "./de/account";
import allowedTexts from "./de/allowed";
import attentionTexts from "./de/attention";
import auditTexts from "./de/audit";
import backupTexts from "./de/backups";
import changeWarningTexts from "./de/change_warnings";
import columnTexts from "./de/columns";
import guideTexts from "./de/guide";
import importTexts from "./de/import";
import inboxTexts from "./de/inbox";
import incidentTexts from "./de/incidents";
import designerTexts from "./de/designer";
import fileTexts from "./de/files";
import formTexts from "./de/forms";
import gridTexts from "./de/grid";
import invitationTexts from "./de/invitation";
import lostTexts from "./de/lost";
import mailTexts from "./de/mail";
import memberTexts from "./de/members";
import networkTexts from "./de/network";
import organisationTexts from "./de/organisations";
import ownRecordTexts from "./de/own_record";
import registerTexts from "./de/register";
import retiringTexts from "./de/retiring";
import nodeSentences from "./de/sentences";
import rightTexts from "./de/rights";
import setupTexts from "./de/setup";
import sharingTexts from "./de/sharing";
import signOnTexts from "./de/sign_on";
import statementTexts from "./de/statement";
import transferTexts from "./de/transfer";

const texts: Texts = {
  ...accountTexts,
  ...allowedTexts,
  ...attentionTexts,
  ...auditTexts,
  ...backupTexts,
  ...columnTexts,
  ...retiringTexts,
  ...inboxTexts,
  ...incidentTexts,
  ...designerTexts,
  ...fileTexts,
  ...formTexts,
  ...gridTexts,
  ...invitationTexts,
  ...ownRecordTexts,
  ...mailTexts,
  ...memberTexts,
  ...organisationTexts,
  ...importTexts,
  ...setupTexts,
  ...changeWarningTexts,
  ...guideTexts,
  ...lostTexts,
  ...networkTexts,
  ...registerTexts,
  ...rightTexts,
  ...sharingTexts,
  ...signOnTexts,
  ...statementTexts,
  ...transferTexts,
  nodeSentences,
  locale: "de",
  labels: {
    id: "ID", name: "Name", description: "Beschreibung", by: "Von", state: "Status",
    owner: "Organisation", witness: "Zeuge", reason: "Grund", continue_at: "Fortsetzen mit",
  },
  verbs: {
    create: (thing) => `${thing} anlegen`,
    update: (thing) => `${thing} korrigieren`,
    delete: (thing) => `${thing} löschen`,
    erase: (thing) => `${thing}: private Werte löschen`,
    skip: (list) => `${list}: Nummern überspringen`,
    recompute: (thing) => `${thing} neu berechnen`,
    sign: (thing) => `${thing} abzeichnen`,
    unsign: (thing) => `${thing}: Abzeichnung zurücknehmen`,
  },

  common: {
    inSentence: (label) => label,
    entryIn: (table) => `Eintrag in „${table}“`,
    somebody: "Jemand",
    server: "Server",
    save: "Speichern",
    cancel: "Abbrechen",
    close: "Schließen",
    back: "Zurück",
    copy: "Kopieren",
    copied: "Kopiert",
    search: "Suchen",
    print: "Drucken",
    export: "Exportieren",
    exportWorkbook: "Für Excel exportieren",
    open: "Öffnen",
    yes: "Ja",
    no: "Nein",
    loading: "Wird geladen",
    retry: "Erneut versuchen",
    reload: "Neu laden",
    signIn: "Anmelden",
    qrCode: "QR-Code",
    nothingFound: "Nichts gefunden",
    nothingChanged: "Es wurde nichts geändert.",
    saveAgain: "Korrigieren Sie das, oder bestätigen Sie noch einmal, um es trotzdem zu speichern.",
    escapeAgain: "Ihre Eingaben sind nicht gespeichert. Ein weiteres Escape verwirft sie.",
    leave: "Ihre Eingaben sind nicht gespeichert. Seite verlassen?",
    notFound: "Diese Seite gibt es nicht",
    checkAddress: "Vielleicht ist die Adresse falsch geschrieben.",
  },

  navigation: {
    main: "Hauptmenü",
    shortcuts: "Schnellzugriff",
    skip: "Zum Inhalt springen",
    more: "Mehr",
    home: "Start",
    records: "Register",
    rights: "Rechte",
    "service-accounts": "Dienstkonten",
    inbox: "Posteingang",
    published: "Veröffentlichungen",
    work: "Arbeit",
    others: "Sonstige Seiten",
    moreTables: "Weitere Tabellen",
    import: "Import",
    functions: "Alle Aktionen",
    members: "Personen und Rollen",
    organisations: "Organisationen",
    approvals: "Freigaben",
    network: "Netzwerk",
    design: "Neues Register",
    documents: "Dokumente",
    buttons: "Schaltflächen",
    notarise: "Dateien nachweisen",
    "change-log": "Änderungsprotokoll",
    reads: "Leseprotokoll",
    "as-of": "Stichtag",
    guide: "Anleitung",
    documentation: "Dokumentation (Englisch)",
    settings: "Einstellungen",
    "sign-on": "Single Sign-on",
  },

  errors: {
    noAnswer: "Der Server antwortet nicht.",
    missingScript: "Diese Seite konnte nicht geladen werden. Laden Sie sie neu, wenn der Server " +
      "wieder antwortet.",
    tooMuchWork: "Diese Änderung ist zu groß für einen Schritt. Ändern Sie weniger auf einmal, " +
      "oder fragen Sie einen Admin.",
    busy: "Der Server ist ausgelastet. Versuchen Sie es gleich noch einmal.",
    signedOut: "Sie sind nicht angemeldet.",
    functionReplaced: "Das Register hat sich geändert. Öffnen Sie das Formular erneut.",
    insecure: "Dieser Browser kann nur über https signieren. Fragen Sie den Betreiber des Servers.",
    futureBlock: "Der letzte Block dieses Knotens liegt in der Zukunft. Er kann daher nichts " +
      "speichern. Bitten Sie die Person, die ihn betreibt, seine Uhr und seinen Status zu prüfen.",
    token_expired: "Die Uhr des Servers oder dieses Computers geht falsch, oder die Änderung hat einen Tag gewartet.",
    token_not_yet_valid: "Die Uhr des Servers geht nach, oder die dieses Computers geht vor.",
    unknown_action: "Das ist nicht mehr möglich.",
    missing_role: "Dafür fehlt Ihnen die Rolle. Ein Admin kann sie Ihnen geben.",
    values_unerased: "Die Tabelle hat noch private Werte. Setzen Sie dort die Stilllegung fort.",
    stops_network: "Das Netzwerk bliebe stehen. Starten Sie zuerst die fehlenden Miner und Zeugen, " +
      "oder entziehen Sie einem Zeugen die Rolle, solange sein Knoten noch läuft.",
    seq_used: "Ihr Wallet hat gerade anderswo gespeichert. Versuchen Sie es erneut.",
  },

  states: {
    waiting: "Wartet",
    saved: "Wird gespeichert …",
    alone: "Gespeichert, noch ohne Kopie",
    final: "Gespeichert",
    refused: "Abgelehnt",
  },

  changes: {
    title: "Ihre Änderungen",
    allFinal: "Alle Änderungen sind gespeichert",
    needLook: "Prüfen Sie Ihre Änderungen",
    inTerminal: "Bestätigen Sie es im Terminal.",
    offline: (time) => `Der Server antwortet seit ${time} nicht.`,
    offlineAdvice: "Was Sie speichern, bleibt in diesem Tab und wird später gesendet.",
    unsent: "Einige Änderungen sind nicht gesendet. Melden Sie sich dazu wieder an.",
    cannotSave: "Zurzeit kann nichts gespeichert werden.",
    noMiner: (names) => `Kein Knoten, der Änderungen schreibt, ist erreichbar: ${names}. ` +
      "Sagen Sie es der Person, die ihn betreibt. Ihre Änderungen warten.",
    disk: "Die Festplatte des Servers ist voll. Sagen Sie es der Person, die ihn betreibt.",
    clock: "Der Server war lange aus, oder seine Uhr geht falsch. Sagen Sie es der Person, die " +
      "ihn betreibt.",
  },

  private: {
    hidden: "verborgen",
    deleted: "gelöscht",
    erased: "gelöscht",
    notDelivered: (by) => `von ${by} noch nicht geliefert`,
    erasedView: "Ansicht ohne Namen",
    notSearched: (count) => `Einträge mit verborgenen oder fehlenden Werten, die nicht durchsucht wurden: ${count}.`,
  },

  home: {
    atLeast: (count) => `mindestens ${count}`,
    search: "Alles durchsuchen",
    searchHint: "Name, ID, Person, Seite…",
    searchAdvice: "Prüfen Sie die Schreibweise oder suchen Sie nach einer ID.",
    slash: "Neben Strg K öffnet auch die Taste / diese Suche",
    results: "Treffer",
    pages: "Seiten",
    visitorAdvice: "Sie können lesen, was nicht privat ist.",
    tables: "Tabellen",
    attention: "Zu erledigen",
    nothingToDo: "Nichts wartet auf Sie.",
    look: "Ansehen",
    requests: (count: number) =>
      `${count} ${count === 1 ? "Person möchte" : "Personen möchten"} beitreten`,
    answer: "Antworten",
    noRegister: "Es gibt noch kein Register",
    design: "Mit einer Tabelle beginnen",
    designAdvice: "Aus jedem Blatt wird eine Tabelle mit Formularen. Die Zeilen werden importiert.",
    askForRegister: (admins) => `Ein Admin kann eines aus einer Tabelle anlegen: ${admins}.`,
    activity: "Letzte Änderungen",
    didWith: {
      create: (collection) => `hat in „${collection}“ einen Eintrag angelegt`,
      update: (collection) => `hat in „${collection}“ einen Eintrag korrigiert`,
      delete: (collection) => `hat in „${collection}“ einen Eintrag gelöscht`,
      erase: (collection) => `hat in „${collection}“ private Werte gelöscht`,
      sign: (collection) => `hat in „${collection}“ einen Eintrag abgezeichnet`,
      unsign: (collection) => `hat in „${collection}“ eine Abzeichnung zurückgenommen`,
      recompute: (collection) => `hat in „${collection}“ einen Eintrag neu berechnet`,
    },
    used: (label: string) => `hat „${label}“ verwendet`,
    tried: (label: string) => `hat „${label}“ versucht`,
    andMore: (count: number) =>
      `und ${count} weitere ${count === 1 ? "Änderung" : "Änderungen"} gespeichert`,
    did: {
      register_wallet: "hat eine Person aufgenommen",
      register_function: "hat eine Funktion registriert",
      set_roles: "hat die Rollen einer Person geändert",
      revoke_wallet: "hat eine Person gesperrt",
      restore_wallet: "hat eine Person entsperrt",
      set_key: "hat den Schlüssel einer Person ersetzt",
      propose_change: "hat einen Vorschlag gemacht",
      approve_change: "hat einem Vorschlag zugestimmt",
    },
  },
};
export default texts;
