// SPDX-License-Identifier: Apache-2.0
import type {StatementTexts} from "../en/statement";

const texts: StatementTexts = {
  statement: {
    button: "Prüfauszug",
    title: "Prüfauszug für ein Audit",
    about:
      "Eine Datei belegt alle Zeilen an einem Tag, ihre Summen und alle Änderungen. Sie " +
      "enthält eine Arbeitsmappe und die nicht privaten Werte aller früheren Einträge.",
    exportFirst: "Exportieren Sie zuerst Ihre Einträge.",
    exportAdvice:
      "Eine Datei erhält die Einträge, ihre privaten Werte und die Anhänge. Nach dem Austritt " +
      "kann sie nur noch erstellen, wer Ihren Server betreibt.",
    export: "Exportieren",
    at: "Zeilen am Ende des Tages",
    from: "Änderungen ab",
    daysHint: "Ohne diese Tage enthält er die jetzigen Zeilen und alle Änderungen.",
    lateBeginning: "Der Zeitraum beginnt nach seinem Ende.",
    collections: "Außerdem aufnehmen",
    tooManyTables: (limit) =>
      `Ein Prüfauszug kann ${limit} Tabellen haben. Erstellen Sie für die übrigen einen zweiten.`,
    owner: "Organisation",
    allOwners: "Alle Organisationen",
    ownerHint:
      "Datensätze anderer, die sie nennen, sind enthalten. Von den übrigen ist nur zu sehen, " +
      "wann sie geändert wurden.",
    private: "Private Werte aufnehmen",
    privateHint:
      "Wer die Datei erhält, kann die privaten Werte und Gründe darin lesen. Eine " +
      "spätere Löschung erreicht die Datei nicht.",
    files: "Anhänge aufnehmen",
    filesHint: "Für eine private Datei braucht es auch die privaten Werte.",
    make: "Prüfauszug erstellen",
    making: "Der Knoten erstellt den Prüfauszug.",
    saved: (name) => `${name} wurde gespeichert.`,
    complete: "Vollständig bis",
    incomplete: "Der Tag ist im Register noch nicht zu Ende. Spätere Änderungen können fehlen.",
    rows: "Zeilen",
    changes: "Änderungen",
    privateValues: "Private Werte",
    attachedFiles: "Anhänge",
    given: (given, withheld) => `${given} aufgenommen, ${withheld} zurückgehalten`,
    removedValues: "Nicht mehr vorhandene Werte",
    removed: (erased, expired) => `${erased} gelöscht, ${expired} abgelaufen`,
    howToCheck:
      "Senden Sie die Datei unverändert. Sie wird mit der Seite verify.html oder mit " +
      "jotchain verify geprüft. Diese ID des Netzwerks muss aus einer anderen Quelle kommen:",
  },
};

export default texts;
