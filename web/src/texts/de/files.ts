// SPDX-License-Identifier: Apache-2.0
import type {FileTexts} from "../en/files";

const texts: FileTexts = {
  files: {
    choose: "Datei wählen",
    orDrop: "oder hier ablegen",
    replace: "Ersetzen",
    remove: (label) => `Datei für ${label} entfernen`,
    limit: (size, types) => `${types || "beliebige Datei"}, bis ${size}`,
    kinds: {image: "ein Bild", text: "ein Text", audio: "eine Tonaufnahme", video: "ein Video"},
    tooLarge: (name, size, limit) => `${name} hat ${size}, erlaubt sind aber nur ${limit}.`,
    wrongType: (name, types) => `${name} passt nicht. Erlaubt ist ${types}.`,
    empty: (name) => `${name} ist leer.`,
    onlyOne: "Wählen Sie nur eine Datei.",
    unreadable: "Die Datei wurde geändert oder ist nicht lesbar. Wählen Sie sie erneut.",
    noRoom:
      "Dieser Server hat keinen Platz für die Datei. Sagen Sie es der Person, die ihn betreibt.",
    sending: (name) => `${name} wird gesendet`,

    download: "Herunterladen",
    preview: "Vorschau",
    receiving: (name) => `${name} wird geladen`,
    noPreview: "Für diese Datei gibt es keine Vorschau. Laden Sie sie herunter, um sie zu öffnen.",
    shortened: "Das ist nur der Anfang. Laden Sie die Datei herunter, um den Rest zu lesen.",
    isChecked: "Der Inhalt stimmt mit dem Eintrag überein.",
    mismatch:
      "Der Inhalt weicht vom Eintrag ab und wird nicht gezeigt. Versuchen Sie einen anderen Server.",
    compare: "Mit Datei vergleichen",
    yourFile: "Ihre Datei",
    staysHere: "Sie bleibt auf Ihrem Rechner. Es zählt nur ihr Inhalt, nicht ihr Name.",
    isSame: (name) => `${name} ist die Datei dieses Eintrags.`,
    differs: (name) => `${name} ist nicht die Datei dieses Eintrags.`,
    notCompared: "Die angehängte Datei lässt sich nicht mit Ihrer vergleichen.",
    notHere: "Dieser Server hat die Datei nicht, und noch kein anderer hat sie gesendet.",
    erased: "Diese Datei wurde gelöscht.",
  },
};
export default texts;
