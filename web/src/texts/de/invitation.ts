// SPDX-License-Identifier: Apache-2.0
import type {InvitationTexts} from "../en/invitation";

const texts: InvitationTexts = {
  invitation: {
    send:
      "Senden Sie diesen Link. Damit legt ein Befehl die Leitung der Organisation und ihren " +
      "Knoten an.",
    noPeers:
      "Knoten auf anderen Computern erreichen diesen nicht. Starten Sie ihn mit " +
      "--listen 0.0.0.0.",
    withoutNode: "Eine Organisation ohne eigenen Knoten",
    title: "Ihre Organisation ist eingeladen",
    run: "Führen Sie diesen Befehl auf Ihrem Server aus. Ersetzen Sie NAME durch seinen Hostnamen.",
    next:
      "Er gibt einen Link zu einem Formular aus. Dort benennen Sie Ihre Organisation und " +
      "legen Ihr Wallet an. Danach nennen Sie der Person, die Sie eingeladen hat, einen Code.",
    addServer: "Server hinzufügen",
    serverNext:
      "Er gibt einen Link zu einer Seite mit einem Code aus. Die Leitung Ihrer Organisation " +
      "vergleicht den Code hier und kreuzt an, was der Server lesen darf.",
    serverOf: (id) => `Dieser Server wird zur Organisation „${id}“ gehören.`,
    serverName: "Name dieses Servers",
    tellManager: (id, url) =>
      `Nennen Sie diesen Code der Leitung von „${id}“. Sie findet die Anfrage unter ${url}:`,
    serverContinues: "Sie können diese Seite schließen. Der Server startet nach der Aufnahme.",
    serverDeclined:
      "Sprechen Sie mit der Leitung Ihrer Organisation. Danach können Sie erneut anfragen.",
    trial: "Zum Ausprobieren auf Ihrem Computer lassen Sie sudo und --domain NAME weg.",
    manual: "Handbuch lesen",

    join: (network) => `„${network}“ beitreten`,
    onlyManager: "Sie werden Ihre Organisation allein leiten.",
    problem: "Mit dem einladenden Knoten gibt es ein Problem. Dieser Knoten versucht es weiter.",
    declined:
      "Sprechen Sie mit der Person, die Sie eingeladen hat. Vielleicht ist der Name oder " +
      "das Kürzel vergeben. Danach können Sie erneut anfragen.",
    noNews:
      "Diese Seite erhält gerade keine Auskunft. Auf dem Server sagt „jotchain status“, ob " +
      "die Anfrage noch wartet.",
    starting:
      "Ihr Knoten startet. Dauert das lange, nennt „jotchain status“ auf dem Server " +
      "den Grund.",
    ready: "Ihr Knoten ist bereit",

    asks: (person, name) =>
      `„${person}“ möchte mit der neuen Organisation „${name}“ und ihrem Knoten beitreten.`,
    review: "Prüfen",
    takenName: "Eine Organisation hat diesen Namen schon.",
    askAgain: "Lehnen Sie die Anfrage ab, und bitten Sie um eine neue.",
    node: "Ihr Knoten",
    promote: "Zum Miner und Zeugen machen",
    safe: "Das Netzwerk arbeitet weiter, wenn ein Knoten ausfällt.",
    early:
      "Noch nicht empfohlen: Das Netzwerk könnte stillstehen, sobald dieser Knoten ausfällt. " +
      "Die Startseite bietet es an, wenn drei Knoten laufen.",
    admit: "Gleicher Code: aufnehmen",
  },

  upkeep: {
    cutOff:
      "Das Netzwerk weist diesen Knoten ab. Sie sehen alte Einträge, und Änderungen werden " +
      "nicht gespeichert. Ist Ihre Organisation ausgetreten oder gesperrt, kann ihr Betreiber " +
      "noch ihre eigenen Werte exportieren. Fragen Sie sonst einen Admin.",
    stalled: "Neue Änderungen können noch rückgängig werden.",
    stalledAdvice:
      "Dieser Knoten erreicht zu wenige der anderen. Sie können weiterarbeiten. Sehen Sie aber " +
      "unter „Ihre Änderungen“ nach, wenn diese Meldung verschwunden ist.",
    works: "Der Knoten meldet kein Problem.",
    hasAdvice: "Der Knoten hat Hinweise für die Person, die ihn betreibt.",
    connected: (count: number) =>
      `Mit ${count} ${count === 1 ? "anderem" : "anderen"} Knoten verbunden`,
    members: (count) => `${count} Teilnehmer`,
  },
  survival: {
    title: "Wenn ein Knoten verloren geht",
    backedUp: "Die Sicherungen würden diesen Knoten zurückbringen.",
    backedUpDetails:
      "Jede Änderung ist binnen einer Minute dort. Verwahren Sie das Wiederherstellungsblatt gut.",
    yes: (name) => `Das Netzwerk würde den Verlust von „${name}“ überstehen.`,
    no: (name) => `Das Netzwerk hängt vom Knoten „${name}“ ab.`,
    gaps: {
      mining: "Ohne ihn ließe sich nichts speichern.",
      finality: "Ohne ihn würde keine Änderung endgültig.",
      values: "Manche privaten Werte liegen nur dort.",
      files: "Manche Dateien liegen nur dort.",
      admins: "Die Admins brauchen sein Wallet für ihre Zustimmungen.",
    },
    twoWitnesses: "Mit zwei Zeugen wird nichts endgültig, solange einer ausfällt.",
    missed: (names) => `Kein Kontakt zu ${names}`,
    silent: (names) => `Keine Stimmen von ${names}`,
    missedAdvice: "Änderungen brauchen die Stimmen der Zeugen. Lassen Sie den Knoten prüfen.",
    missedLast: "Der nächste Ausfall kann das Netzwerk anhalten. Lassen Sie den Knoten prüfen.",
    next: "Nächster Schritt:",
    steps: {
      start: (names) =>
        `Warten Sie auf ${names}. Ein Miner oder Zeuge muss mit --mine laufen und mit dem ` +
        "Netzwerk verbunden sein.",
      invite: () =>
        "Laden Sie eine Organisation mit eigenem Knoten ein. Das Netzwerk braucht drei.",
      promote: (names) => `Beteiligen Sie ${names} an der Arbeit des ersten Knotens.`,
      connect: (names) =>
        `Andere Knoten erreichen einander nur über ${names}. Lassen Sie die HTTPS-Adresse eines ` +
        "weiteren Knotens für die anderen erreichbar machen.",
      grant: (names) =>
        `Erlauben Sie der Organisation von ${names}, die privaten Werte zu lesen, ` +
        "damit ihr Knoten sie aufbewahren kann.",
      read: (names) => `Lassen Sie ${names} die privaten Werte lesen und aufbewahren.`,
      backup: () =>
        "Sichern Sie diesen Knoten. Andere Knoten bewahren die privaten Werte Ihrer " +
        "Organisation verschlüsselt auf, und nur sein Schlüssel öffnet sie.",
      files: () =>
        "Lassen Sie einen weiteren Knoten die Dateien aufbewahren. Er braucht " +
        "--keep-files all und ein ausreichendes --file-quota.",
      admins: (names) =>
        `Sorgen Sie für drei Admins${names && `, zum Beispiel mit ${names}`}. ` +
        "Vorschläge brauchen dann zwei, und ein verlorenes Wallet schadet nicht.",
      manager: () =>
        "Nehmen Sie eine zweite Person in die Leitung auf. Verliert die einzige ihr Wallet, kann " +
        "niemand Ihre Beschäftigten ändern, bis die Admins eine neue Leitung ernannt haben.",
      alone: () =>
        "Starten Sie diesen Knoten ohne --alone. Wird er abgetrennt, erzeugt er sonst " +
        "Blöcke, die die anderen ersetzen.",
    },
    opensToNode: (node) => `Alle, die ${node} betreiben, könnten dann lesen:`,
    opensToOrganisation: (name) =>
      `${name} und alle Beschäftigten, die die Leitung dort bestimmt, könnten dann lesen:`,
    give: (roles) => `Rollen geben: ${roles}`,
    byAdmin: "Das kann ein Admin tun.",
    byManager: (name) => `Das kann die Leitung von ${name} tun.`,
    ownNode: (node, name) =>
      `Wenn ${name} diesen Knoten betreibt, nehmen Sie „${node}“ auf. Der ` +
      "Knoten kann dann Ihre privaten Werte lesen. Haben Sie noch keine Rollen, erhalten Sie " +
      "die Ihrer Organisation.",
    addNode: "Diesen Knoten in Ihre Organisation aufnehmen",
  },
};
export default texts;
