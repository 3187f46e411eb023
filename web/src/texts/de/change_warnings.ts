// SPDX-License-Identifier: Apache-2.0
import type {ChangeWarningTexts} from "../en/change_warnings";

const texts: ChangeWarningTexts = {
  changeWarnings: {
    lower_finality_timeout: () => [
      "Stimmen Sie nur zu, wenn ein Zeuge dauerhaft verloren ist.",
      "Läuft er noch in einem abgetrennten Teil des Netzwerks, können beide Teile verschiedene " +
        "Blöcke endgültig machen. Nachweise späterer Daten brauchen auch einen neuen Startblock.",
    ],
    protocol_version: () => [
      "Dies ändert die Version des Protokolls.",
      "Es gibt kein Zurück. Knoten mit älterem Programm halten an, bis sie aktualisiert sind.",
    ],
    older_programs: (names) => [
      `Diese nutzen noch ein älteres Programm: ${names}.`,
      "Sie würden anhalten. Ihre Knoten sollten vor der Freigabe aktualisiert werden.",
    ],
    unseen_programs: (names) => [
      `Dieser Knoten sieht nicht, welches Programm diese nutzen: ${names}.`,
      "Er erreicht sie nicht. Fragen Sie dort nach.",
    ],
    too_few_programs: () => [
      "Ohne sie wird nach dem Wechsel nichts mehr endgültig.",
      "Dafür braucht es einen Miner und zwei Drittel der Zeugen.",
    ],
    miner_spacing: () => [
      "Änderungen werden nicht schneller endgültig.",
      "Ab drei Minern muss dafür der Parameter miner_spacing 1 sein.",
    ],
    checkpoint_interval: () => [
      "Der Abstand der Prüfpunkte bleibt.",
      "Er ist unveränderlich. Eine Änderung braucht daher mehr Blöcke als in einem neuen Netzwerk.",
    ],
    trails: () => [
      "Mit dem Wechsel beginnt der Audit-Trail.",
      "Er beginnt mit allen vorhandenen Einträgen. Prüfauszüge zeigen nur die Änderungen danach.",
    ],
    ended_approval: (name) => [
      `Die Zustimmung von ${name} zählt nicht mehr.`,
      "Der Schlüssel dieser Wallet wurde ersetzt. Eine neue Zustimmung ist möglich.",
    ],
    unsupported_protocol: () => [
      "Dieser Knoten unterstützt diese Version des Protokolls nicht.",
      "Er würde anhalten. Installieren Sie auf seinem Rechner zuerst ein neueres jotchain.",
    ],
    replaced_key: (name) => [
      `Der Schlüssel von ${name} wurde nach der Zustimmung ersetzt.`,
      "Sie zählt weiter, obwohl sie von einem Dieb stammen kann. Fragen Sie vorher nach.",
    ],
    possibly_replaced_key: (name) => [
      `Vielleicht hat ein alter Schlüssel von ${name} zugestimmt.`,
      "Dieser Knoten weiß es noch nicht. Ein Dieb könnte ihn gehabt haben. Fragen Sie nach.",
    ],
    proposer_alone: (name, day) => [
      `${name} kann dies ab dem ${day} allein anwenden.`,
      "Ein anderer Admin verhindert das, indem er vorher irgendetwas speichert.",
    ],
  },
};
export default texts;
