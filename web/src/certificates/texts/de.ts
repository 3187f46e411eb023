// SPDX-License-Identifier: Apache-2.0
import type {CertifiedTexts, CommonTexts} from "./en";

/** Takes a neuter noun and its plural. */
export const makeCommon = (one: string, many: string): CommonTexts => ({
  certificate: one,
  states: {
    issued: "Gültig",
    outdated: "Veraltet",
    withdrawn: "Zurückgezogen",
    replaced: "Ersetzt",
    incomplete: "Unvollständig",
    rejected: "Ungültig",
    expired: "Abgelaufen",
  },
  rejected:
    `Die Website hat dieses ${one} nicht angenommen. Ziehen Sie es zurück und stellen ` +
    "Sie ein neues aus.",
  mayNotIssue: `Sie können keine ${many} ausstellen`,
  empty: `Noch keine ${many}`,
  all: "Alle",
  number: "Nummer",
  issued: "Ausgestellt",
  issuedBy: "Ausgestellt von",
  state: "Status",
  about: "Angaben",
  site: "Website",
  noSite: "Die Adresse der Website fehlt noch.",
  siteNeeded: `Jedes ${one} braucht sie.`,
  askForSite: (admins) => `Bitten Sie ${admins}, sie festzulegen.`,
  setSite: "Adresse festlegen",
  address: "Adresse",
  badAddress: "Schreiben Sie sie wie https://example.edu/certificates.",
  issuer: "Name der ausstellenden Stelle",
  noIssuer: "Der Name fehlt.",
  keepAddress: `Ausgestellte ${many} behalten die alte Adresse. Leiten Sie sie weiter.`,
  howToPublish:
    "Dieser Befehl schreibt die Website. Führen Sie ihn nach jeder Änderung beim Knoten aus.",
  publishedAt: (time: string) => `Letzte Aktualisierung der Website: ${time}.`,
  unpublished: "Noch nicht veröffentlicht",
  unmarked: "Rücknahme noch nicht veröffentlicht",
  published: "Prüfbar",
  marked: "Zeigt „Zurückgezogen“",
  new: `Neues ${one}`,
  issue: "Ausstellen",
  issuing: `Das ${one} wird ausgestellt.`,
  ready: "Ausgestellt.",
  readyInstead: "Ausgestellt. Das alte ist zurückgezogen.",
  unavailable: `Dieses ${one} kann nicht angezeigt werden`,
  missing: "Ein Teil fehlt. Bleibt das so, ziehen Sie es zurück und stellen Sie ein neues aus.",
  deleted: "Sein Inhalt wurde beim Zurückziehen entfernt.",
  withdraw: "Zurückziehen",
  withdrawTitle: `Dieses ${one} zurückziehen?`,
  withdrawEffect: "Nach der nächsten Aktualisierung rät die Website davon ab, es anzuerkennen.",
  irreversible:
    "Das lässt sich nicht rückgängig machen. Sie können jederzeit ein neues ausstellen.",
  endedBy: (state: string, name: string, day: string) => `${state} von ${name} am ${day}.`,
  stillGenuine: "Die Website zeigt es bis zur nächsten Aktualisierung noch als echt an.",
  notAccepted: "Wer es prüft, erfährt, dass es nicht gilt.",
  outdated: `Dieses ${one} ist veraltet.`,
  siteSaysSo: "Die Website zeigt das spätestens nach der nächsten Aktualisierung an.",
  replace: "Ersetzen",
  anyoneChecks: `Dieses ${one} lässt sich prüfen.`,
  scan: (address: string) => `Scannen Sie den Code. Er öffnet ${address}.`,
  codeLater: "Der Code erscheint hier nach dem Ausstellen.",
  addressHint: `Dort werden ${many} geprüft. Verwenden Sie Ihre eigene Website.`,
  distrust:
    "Das Ergebnis gilt nur, wenn die ausstellende Stelle die geöffnete Adresse auf ihrer " +
    "Website nennt.",
  changeSite: "Adresse, Name oder Logo ändern",
  signature: "Datum und Unterschrift",
  logo: "Logo",
  logoHint: "Ein Bild bis 5 MB. Es wird verkleinert und ist für alle sichtbar.",
  badLogo: "Diese Datei ist größer als 5 MB oder kein Bild. Wählen Sie PNG, JPEG oder SVG.",
  checked: (count: string) => `Geprüfte ${many}: ${count}`,
  noneOutdated: `Kein ${one} ist veraltet`,
  moreOutdated: "Ersetzen Sie diese, und prüfen Sie dann hier die übrigen.",
  openAll: "Zum Drucken öffnen",
  leftOut: (count: number) => `Ausgelassen, weil nicht gültig: ${count}.`,
  showNew: "Neues anzeigen",
  locked: `Diese ${many} enthalten private Werte`,
  search: "Nach Kennung oder Nummer suchen",
  handOver:
    "Drucken Sie es oder senden Sie den Link. Prüfbar ist es, sobald die Website " +
    "aktualisiert ist.",
  removeLogo: "Logo entfernen",
});

const texts: CertifiedTexts = {
  certified: {
    ...makeCommon("Zertifikat", "Zertifikate"),
    onlyStaff: "Jede Organisation hat ihre eigenen Zertifikate",
    signInAsStaff: "Melden Sie sich mit einem Wallet ihres Personals an.",
    askIssuer: "Wer Zertifikate ausstellen darf, kann sie festlegen.",
    howToIssue: (list) => `Öffnen Sie zum Ausstellen einen Eintrag unter ${list}.`,
    reveals: "Seine Datei enthält auch alle Angaben dieser Einträge, die nicht privat sind.",
    existing: "Dieser Eintrag hat schon ein gültiges Zertifikat.",
    show: "Anzeigen",
    link: "Link zum Weitergeben",
    linkHint: "Wer ihn hat, sieht das Zertifikat und kann es als Datei speichern.",
    changed: "Eine Angabe darauf hat sich geändert.",
    obstacles: {
      missing: "Sein Eintrag existiert nicht.",
      condition: "Sein Eintrag ist nicht in einem Zustand, der sich bescheinigen lässt.",
      hidden: "Es zeigt einen privaten Wert, der nicht für Sie ist oder hier noch fehlt.",
      fileKey:
        "Es würde den Schlüssel einer Datei verraten, die nicht privat ist. Ein Admin " +
        "muss das Register ändern.",
      expired: "Sein letzter Tag ist vorbei.",
      tooMany: "Es kann höchstens 120 Zeilen zeigen, und sein Eintrag hat mehr.",
      tooLarge: "Seine Einträge passen nicht in einen Nachweis. Ein Admin muss es kürzen.",
      foreign: "Sein Eintrag gehört einer anderen Organisation.",
    },
    ticked: {
      planned: "Neue Zertifikate",
      replaced: "Veraltet und jetzt zurückgezogen",
      valid: "Schon gültig",
      reveals: "Jede Datei enthält auch alle Angaben ihrer Einträge, die nicht privat sind.",
      choices: "Was die neuen Zertifikate zeigen",
      noChoice: "(leer)",
      refused: "Diese Einträge bekommen kein Zertifikat",
      done: (count) => `Ausgestellte Zertifikate: ${count}`,
      afterUpdate: "Prüfbar sind sie, sobald die Website aktualisiert ist.",
    },
    design: {
      permanent: "Ein Zertifikat lässt sich nicht mehr von seiner Tabelle entfernen.",
      changeable: "Sie können diese Angaben später ändern und einzelne Zertifikate zurückziehen.",
      title: "Titel",
      usualTitle: (record) => `Zertifikat für ${record}`,
      columns: "Was es zeigt",
      columnsHint:
        "Wer seinen QR-Code hat, sieht diese Spalten in der Reihenfolge Ihrer Auswahl. Abgeleitete Spalten kann es nicht zeigen.",
      privateColumn: (label) => `${label} (privat)`,
      validity: "Wann es gilt",
      signOff:
        "Eine Bedingung kann eine Abzeichnung verlangen. Ein Eintrag, der vor dieser Änderung abgezeichnet wurde, braucht sie eventuell erneut.",
      anyRecord:
        "Ohne Bedingung kann jeder Eintrag ein gültiges Zertifikat bekommen, auch ein abgelehnter.",
      onlyPublic:
        "Bedingungen und ein letzter Tag brauchen öffentliche Spalten. Machen Sie einen privaten Status öffentlich, bevor Sie ihn hier verwenden: Wählen Sie im Menü seiner Spalte „Typ ändern“ und dann eine öffentliche Auswahl.",
      until: "Letzter Tag",
      noEnd: "Es läuft nicht ab",
      issuers: "Wer es ausstellt und zurückzieht",
      needs: "Was es braucht",
      site: "Der QR-Code öffnet Ihre Website. Der Betreiber muss sie über HTTPS anbieten und regelmäßig mit dem Befehl „jotchain site“ aktualisieren.",
      addressLater: "Vor dem ersten Zertifikat werden Sie nach ihrer Adresse gefragt.",
      notWritten: (url) => `Die Website ${url} wurde noch nicht erzeugt.`,
      canIssue: (names) => `Eine Rolle zum Ausstellen haben: ${names}.`,
      nobodyIssues: "Niemand hat eine Rolle zum Ausstellen.",
      readers:
        "Wer eines ausstellt oder druckt, muss die Zertifikate und alle privaten Spalten der gezeigten Tabellen lesen dürfen.",
      nodePublishes: "Dieser Knoten darf die Website aktualisieren.",
      lacksPublisher: (wallet) =>
        `Das Wallet dieses Knotens, ${wallet}, braucht die Rolle „publisher“, um die Website zu aktualisieren.`,
      givePublisher:
        "Vergeben Sie sie unter „Personen und Knoten“, sobald die Tabelle ihr Zertifikat hat.",
      nodeReads: "Dieser Knoten kann die Werte lesen.",
      nodeLacks: (tables) => `Dieser Knoten kann die privaten Werte von ${tables} nicht lesen.`,
      openFiles: (columns) =>
        `Ein Eintrag mit einer Datei in ${columns} bekommt kein Zertifikat, weil sie nicht privat ist.`,
    },
    lacks: {
      undeclared: "Diese Tabelle hat kein Zertifikat.",
      none: "Es gibt kein Zertifikat.",
      outdated: "Das Zertifikat ist veraltet.",
      expired: "Das Zertifikat ist abgelaufen.",
      rejected: "Die Website hat das Zertifikat nicht angenommen.",
      hidden: "Das Zertifikat enthält einen privaten Wert, den Sie nicht lesen können.",
    },
    cannotIssue: "Dieses Zertifikat lässt sich nicht ausstellen.",
  },
};
export default texts;
