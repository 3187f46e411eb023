// SPDX-License-Identifier: Apache-2.0
import type {NotaryTexts} from "./texts_en";

const texts: NotaryTexts = {
  notary: {
    purpose:
      "Halten Sie fest, dass es Dateien heute gibt, und weisen Sie es später nach. " +
      "Die Dateien werden nicht hochgeladen.",
    record: "Dateien eintragen",
    drop: "Legen Sie Dateien hier ab",
    dropAdvice: "Bis zu 10.000 Dateien mit je bis zu 1 GiB. Sie bleiben auf diesem Computer.",
    chooseFiles: "Dateien wählen",
    chooseFolder: "Ordner wählen",
    needsRole: "Um Dateien einzutragen, melden Sie sich als Admin oder mit der Rolle notary an.",
    tooMany:
      "Das sind mehr als 10.000 Dateien. Wählen Sie weniger, oder verwenden Sie den " +
      "Befehl jotchain notarise.",
    tooLarge: (name) => `${name} ist größer als 1 GiB. Verwenden Sie dafür den Befehl jotchain.`,
    unreadable: (name) =>
      `${name} ist nicht lesbar. Es ist ein Ordner, oder es wurde seit der Auswahl geändert.`,
    reading: (done, all) => `Datei ${done} von ${all} wird gelesen…`,
    waiting: "Warten, bis der Eintrag endgültig ist…",
    change: "Dateien eingetragen",
    recorded: "Die Dateien sind eingetragen.",
    keep:
      "Speichern Sie den Nachweis, und bewahren Sie ihn mit einer unveränderten Kopie jeder " +
      "Datei auf. Nichts kann sie ersetzen.",
    save: "Nachweis speichern",
    unfinished: "Sie haben den Nachweis Ihrer letzten Dateien noch nicht gespeichert.",
    unfinishedAdvice: "Dieser Browser hat aufbewahrt, was dafür nötig ist.",
    finish: "Nachweis abrufen",
    discard: "Verwerfen",
    networkId: "Wer prüft, braucht die Datei, ihren Nachweis und diese ID des Netzwerks:",

    check: "Datei prüfen",
    dropFile: "Legen Sie die Datei hier ab",
    chooseFile: "Datei wählen",
    dropProof: "Legen Sie ihren Nachweis hier ab",
    chooseProof: "Nachweis wählen",
    verified: (file, time, who) => `${file} wurde am ${time} von ${who} eingetragen.`,
    staff: (name, organisation) => `${name} (${organisation})`,
    asOf: (time) => `So stand es am ${time} im Register.`,
    notIncluded: (file) => `${file} ist in diesem Nachweis nicht enthalten.`,
    notIncludedAdvice: "Die Datei wurde geändert, oder sie hat einen anderen Nachweis.",
    invalid: "Dieser Nachweis gilt nicht für dieses Netzwerk.",
    listsOthers: "Dieser Nachweis enthält auch die Hashwerte anderer Dateien.",
    extract: "Nachweis nur für diese Datei speichern",
  },
};

export default texts;
