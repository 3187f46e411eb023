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
    cannotIssue: "Dieses Zertifikat lässt sich nicht ausstellen.",
  },
};
export default texts;
