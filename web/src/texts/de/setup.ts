// SPDX-License-Identifier: Apache-2.0
import type {SetupTexts} from "../en/setup";

const texts: SetupTexts = {
  setup: {
    title: "jotchain einrichten",
    oldLink: "Dieser Link gilt nicht mehr. Führen Sie den Befehl für einen neuen erneut aus.",
    needsLink:
      "Öffnen Sie zuerst den Link, den „jotchain setup“ ausgegeben hat. Jeder Start " +
      "erzeugt einen neuen Link.",
    name: "Name des Netzwerks",
    wrongName: "Der Name braucht 1 bis 64 Zeichen.",
    template: "Womit beginnt es?",
    organisation: "Ihre Organisation",
    organisationHint: "Sie verwalten sie, und dieser Server gehört zu ihr.",
    next: "Weiter",
    findFile: "Haben Sie die Datei?",
    onlyAdmin: "Sie werden der einzige Admin sein.",
    checkDownloads:
      "Suchen Sie die Datei in Ihren Downloads. Ohne sie kann niemand andere aufnehmen.",
    create: "Netzwerk anlegen",
    ended: "Dieser Link gilt nicht mehr. Lesen Sie die Meldungen von „jotchain setup“.",
    created: "Ihr Netzwerk ist bereit",
    signIn:
      "Melden Sie sich mit Ihrer Datei in Ihrem Büro an. " +
      "Die Adresse steht auch im Terminal. Wenn Sie es schließen, stoppt der Server, außer " +
      "mit --detach.",
    certificate:
      "Wenn der Server sein Zertifikat selbst erzeugt hat, warnen Browser beim ersten " +
      "Besuch. Das Dokument „HTTPS“ erklärt, wie Sie es prüfen oder ersetzen.",
    isLocal: "Andere Computer erreichen diesen Server nicht.",
    isLocalAdvice:
      "Stoppen Sie ihn, und starten Sie ihn mit dem Befehl aus dem Terminal und " +
      "diesen Optionen: --api 0.0.0.0 --listen 0.0.0.0",
  },
};
export default texts;
