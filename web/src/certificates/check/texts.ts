// SPDX-License-Identifier: Apache-2.0
// The check page is one file, so it has its own texts and none of those of the application.
export interface Wording {
  issuer: string; day: string; lastDay: string; shown?: number; recorded?: number;
}
const verdict = (title: string, says: (wording: Wording) => string, advice: string) =>
  ({title, says, advice});

const en = {
  code: "en", locale: "en-GB", language: "English", yes: "Yes", no: "No",
  validUntil: "Valid until",
  counted: "Counts",
  title: "Check a certificate", checking: "Checking…", savedCopy: "A saved copy of the page",
  verdicts: {
    genuine: verdict("Genuine",
      ({issuer, day}) => `${issuer} issued this transcript of records on ${day}.`,
      "The paper must say exactly this. Compare the name with an identity card."),
    part: verdict("Genuine, partly shown",
      ({issuer, day, shown, recorded}) =>
        `${issuer} issued this certificate on ${day}. It shows ${shown} of ${recorded} grades.`,
      "The paper must say exactly this. Compare the name with an identity card. If you need " +
      "the other grades, ask the holder for the whole transcript."),
    outdated: verdict("Out of date",
      ({issuer, day}) => `${issuer} issued this certificate on ${day}, but the name or a grade ` +
        "has changed since.",
      "Do not rely on it. Ask the holder for a new one."),
    offline: verdict("Withdrawal not checked",
      ({issuer}) => `The register of ${issuer} contained this name and these grades.`,
      "This page is offline or a saved copy, so it cannot know whether the certificate was " +
      "withdrawn or corrected since. Check it again on the university’s website."),
    withdrawn: verdict("Withdrawn",
      ({issuer, day}) => `${issuer} withdrew this certificate on ${day}.`,
      "Do not accept it. Ask the holder for a new one."),
    unlisted: verdict("Not on the list",
      ({issuer}) => `${issuer} has not published this certificate.`,
      "Do not accept it. If it is new, check again after the next update of this website."),
    forged: verdict("Not genuine", ({issuer}) => `${issuer} did not sign this certificate.`,
      "Do not accept it. If you want to tell the issuer, take the phone number from its " +
      "website, not from the paper."),
    foreign: verdict("From another issuer",
      ({issuer}) =>
        `This certificate is not from ${issuer}. This page cannot tell if it is genuine.`,
      "Check it on the website of its issuer. Do not take the address from the certificate."),
    unreadable: verdict("Not a certificate", () => "This file or link is something else.",
      "Ask the holder for the file that ends in .jwt, or scan the code on the paper."),
    large: verdict("File too large", () => "This page reads files of up to 8 MiB.",
      "Ask the holder for the file that ends in .jwt, or scan the code on the paper."),
    paper: verdict("Scan the code on it", () => "This page cannot check a PDF or a photo.",
      "Open or print the file, and scan its QR code with the camera of your phone."),
    unreachable: verdict("Not checked", () => "This page cannot tell at present if it is valid.",
      "Check your connection, and scan the code again later, or ask the issuer."),
    expired: verdict("Expired",
      ({issuer, lastDay}) => `${issuer} issued this certificate. It was valid until ${lastDay}.`,
      "Do not rely on it. Ask the holder for a new one."),
  },
  recordVerdicts: {
    genuine: verdict("Genuine", ({issuer, day}) => `${issuer} issued this certificate on ${day}.`,
      "The paper must say exactly this."),
    outdated: verdict("Out of date",
      ({issuer}) => `${issuer} issued this certificate, but what it says has changed since, or ` +
        "no longer holds.",
      "Do not rely on it. Ask the holder for a new one."),
    offline: verdict("Withdrawal not checked",
      ({issuer}) => `The register of ${issuer} contained these values.`,
      "This page is offline or a saved copy, so it cannot know whether the certificate was " +
      "withdrawn or corrected since. Check it again on the issuer’s website."),
  },
  insecure: "This browser can only check certificates over https. Open this page with https://.",
  student: (id: string, department: string) => `Student ${id}, ${department}`,
  number: "No.", transcript: "Transcript of records", certificate: "Certificate",
  otherGrades: (count: number) => count === 1 ? "1 other grade" : `${count} other grades`,
  chosenRows: "Each row is in the register. This page cannot tell whether a row was left out or " +
    "has been added since. Any totals are computed from the rows shown.",
  notShown: "Not shown", howWeKnow: "How we know", network: "ID of the register:",
  signed: (name: string) => `${name} signed it, and was allowed to issue certificates.`,
  recorded: (block: number) => `The name and the grades are in the register, in block ${block}.`,
  issuedBy: (name: string, organisation?: string) =>
    `${name} issued it${organisation ? ` for ${organisation}` : ""}, as the register allowed.`,
  heldKey: (name: string) => `The organisation’s server has signed for ${name}.`,
  signedFile: (name: string) => `${name} signed its file, and was allowed to.`,
  recordedValues: (block: number) =>
    `The certificate, its values and its rules are in the register, in block ${block}.`,
  confirmed: "At least two thirds of the witnesses confirmed that block.",
  listed: "It is on the list of issued certificates, and is neither withdrawn nor out of date.",
  failures: {
    expired: "Its last day has passed, by the clock of this device.",
    outdated: "It is on the list of certificates that are out of date.",
    offline: "The lists of issued and withdrawn certificates cannot be read.",
    withdrawn: "It is on the list of withdrawn certificates.",
    unlisted: "It is not on the list of issued certificates.",
    forged: "Its signature or its content does not match the register.",
  },
  compare: (address: string) => `A forger can copy this page. Make sure that its address, ` +
    `${address}, is the one that the issuer names on its own website.`,
  compareCopy: "A forger can change a saved page. Use only a copy that you saved yourself.",
  scan: "Scan the code on the paper", another: "Check another one",
  drop: "Use the camera of your phone, or drop the certificate’s file here. The file stays on " +
    "your device.",
  choose: "Choose a file", saveFile: "Save as a file", savePicture: "Save as a picture",
  savePage: "Save this page for offline use",
};
export type Texts = typeof en;

const de: Texts = {
  code: "de", locale: "de-DE", language: "Deutsch", yes: "Ja", no: "Nein",
  validUntil: "Gültig bis",
  counted: "Zählt",
  title: "Zertifikat prüfen", checking: "Wird geprüft…", savedCopy: "Gespeicherte Kopie der Seite",
  verdicts: {
    genuine: verdict("Echt",
      ({issuer, day}) => `${issuer} hat diese Leistungsübersicht am ${day} ausgestellt.`,
      "Auf dem Papier muss genau dies stehen. Vergleichen Sie den Namen mit einem Ausweis."),
    part: verdict("Echt, ein Auszug",
      ({issuer, day, shown, recorded}) => `${issuer} hat dieses Zeugnis am ${day} ausgestellt. ` +
        `Es zeigt ${shown} von ${recorded} Noten.`,
      "Auf dem Papier muss genau dies stehen. Vergleichen Sie den Namen mit einem Ausweis. Wenn " +
      "Sie die übrigen Noten brauchen, bitten Sie um die ganze Leistungsübersicht."),
    outdated: verdict("Veraltet",
      ({issuer, day}) => `${issuer} hat dieses Zeugnis am ${day} ausgestellt, aber der Name ` +
        "oder eine Note hat sich seitdem geändert.",
      "Verlassen Sie sich nicht darauf. Bitten Sie um ein neues Zeugnis."),
    offline: verdict("Gültigkeit nicht geprüft",
      ({issuer}) => `Das Register von ${issuer} enthielt diesen Namen und diese Noten.`,
      "Diese Seite ist offline oder eine Kopie. Sie kann nicht wissen, ob das Zeugnis seitdem " +
      "zurückgezogen oder berichtigt wurde. Prüfen Sie es auf der Website der Hochschule."),
    withdrawn: verdict("Zurückgezogen",
      ({issuer, day}) => `${issuer} hat dieses Zertifikat am ${day} zurückgezogen.`,
      "Erkennen Sie es nicht an. Bitten Sie um ein neues Zertifikat."),
    unlisted: verdict("Nicht verzeichnet",
      ({issuer}) => `${issuer} hat dieses Zertifikat nicht veröffentlicht.`,
      "Erkennen Sie es nicht an. Falls es neu ist, prüfen Sie es nach der nächsten " +
      "Aktualisierung dieser Website noch einmal."),
    forged: verdict("Nicht echt", ({issuer}) => `${issuer} hat dieses Zertifikat nicht signiert.`,
      "Erkennen Sie es nicht an. Wenn Sie den Aussteller informieren möchten, nehmen Sie die " +
      "Telefonnummer von seiner Website, nicht vom Papier."),
    foreign: verdict("Von einem anderen Aussteller",
      ({issuer}) => `Dieses Zertifikat stammt nicht von ${issuer}. Ob es echt ist, bleibt offen.`,
      "Prüfen Sie es auf der Website des Ausstellers. Nehmen Sie die Adresse nicht vom Zertifikat."),
    unreadable: verdict("Kein Zertifikat", () => "Diese Datei oder dieser Link ist etwas anderes.",
      "Bitten Sie um die Datei mit der Endung .jwt, oder scannen Sie den Code auf dem Papier."),
    large: verdict("Datei zu groß", () => "Diese Seite liest Dateien bis 8 MiB.",
      "Bitten Sie um die Datei mit der Endung .jwt, oder scannen Sie den Code auf dem Papier."),
    paper: verdict("Scannen Sie den Code", () => "Diese Seite kann kein PDF und kein Foto prüfen.",
      "Öffnen oder drucken Sie die Datei, und scannen Sie den QR-Code darauf mit Ihrem Telefon."),
    unreachable: verdict("Nicht geprüft", () => "Diese Seite kann zurzeit nicht sagen, ob es gilt.",
      "Prüfen Sie Ihre Verbindung, und scannen Sie den Code später noch einmal."),
    expired: verdict("Abgelaufen",
      ({issuer, lastDay}) => `${issuer} hat dieses Zertifikat ausgestellt. Es galt bis ${lastDay}.`,
      "Verlassen Sie sich nicht darauf. Bitten Sie um ein neues Zertifikat."),
  },
  recordVerdicts: {
    genuine: verdict("Echt", ({issuer, day}) => `${issuer} hat dieses Zertifikat am ${day} ausgestellt.`,
      "Auf dem Papier muss genau dies stehen."),
    outdated: verdict("Veraltet",
      ({issuer}) => `${issuer} hat dieses Zertifikat ausgestellt, aber sein Inhalt hat sich ` +
        "seitdem geändert oder gilt nicht mehr.",
      "Verlassen Sie sich nicht darauf. Bitten Sie um ein neues Zertifikat."),
    offline: verdict("Gültigkeit nicht geprüft",
      ({issuer}) => `Das Register von ${issuer} enthielt diese Angaben.`,
      "Diese Seite ist offline oder eine Kopie. Sie kann nicht wissen, ob das Zertifikat seitdem " +
      "zurückgezogen oder berichtigt wurde. Prüfen Sie es auf der Website des Ausstellers."),
  },
  insecure: "Dieser Browser prüft Zertifikate nur über https. Öffnen Sie die Seite mit https://.",
  student: (id, department) => `Matrikelnummer ${id}, ${department}`,
  number: "Nr.", transcript: "Leistungsübersicht", certificate: "Zeugnis",
  otherGrades: (count) => count === 1 ? "1 weitere Note" : `${count} weitere Noten`,
  chosenRows: "Jede Zeile steht im Register. Ob eine Zeile weggelassen wurde oder seitdem " +
    "hinzukam, kann diese Seite nicht erkennen. Berechnete Werte beruhen auf den gezeigten Zeilen.",
  notShown: "Nicht gezeigt", howWeKnow: "Woher wir das wissen", network: "Kennung des Registers:",
  signed: (name) => `${name} hat es signiert und durfte Zeugnisse ausstellen.`,
  recorded: (block) => `Der Name und die Noten stehen im Register, in Block ${block}.`,
  issuedBy: (name, organisation) =>
    `${name} hat es${organisation ? ` für ${organisation}` : ""} ausgestellt und durfte das.`,
  heldKey: (name) => `Für ${name} hat der Server der Organisation signiert.`,
  signedFile: (name) => `${name} hat seine Datei signiert und durfte das.`,
  recordedValues: (block) =>
    `Das Zertifikat, seine Angaben und seine Regeln stehen im Register, in Block ${block}.`,
  confirmed: "Mindestens zwei Drittel der Zeugen haben diesen Block bestätigt.",
  listed: "Es ist als ausgestellt verzeichnet und weder zurückgezogen noch veraltet.",
  failures: {
    expired: "Sein letzter Tag ist nach der Uhr dieses Geräts vorbei.",
    outdated: "Es steht auf der Liste der veralteten Zertifikate.",
    offline: "Die Listen der ausgestellten und zurückgezogenen Zertifikate sind nicht erreichbar.",
    withdrawn: "Es steht auf der Liste der zurückgezogenen Zertifikate.",
    unlisted: "Es steht nicht auf der Liste der ausgestellten Zertifikate.",
    forged: "Seine Signatur oder sein Inhalt passt nicht zum Register.",
  },
  compare: (address) => "Fälscher können diese Seite kopieren. Prüfen Sie, ob die ausstellende " +
    `Stelle die Adresse ${address} auf ihrer eigenen Website nennt.`,
  compareCopy: "Fälscher können eine Kopie ändern. Verwenden Sie nur eine selbst gespeicherte.",
  scan: "Scannen Sie den Code auf dem Papier", another: "Ein weiteres Zertifikat prüfen",
  drop: "Nutzen Sie die Kamera Ihres Telefons, oder ziehen Sie die Datei des Zertifikats " +
    "hierher. Die Datei bleibt auf Ihrem Gerät.",
  choose: "Datei auswählen", saveFile: "Als Datei speichern", savePicture: "Als Bild speichern",
  savePage: "Seite für die Prüfung ohne Internet speichern",
};

export const LANGUAGES = [en, de];
