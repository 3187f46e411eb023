// SPDX-License-Identifier: Apache-2.0
import type {MemberTexts} from "../en/members";

const texts: MemberTexts = {
  protocolSwitch: {
    offer: "Dieses Netzwerk muss erst auf Protokollversion 4 umgestellt werden.",
    offerAdvice:
      "Bis dahin kann hier niemand Register entwerfen oder Vorlagen einrichten, und eine Person " +
      "hat höchstens 16 Rollen. Alle Einträge lassen sich weiter ändern.",
    nextStep: (command) => `Den nächsten Schritt macht ein Admin mit: ${command}`,
    prepare: "Umstellung vorbereiten",
    title: "Auf Protokollversion 4 umstellen",
    gains:
      "Mit Protokollversion 4 kann ein Register 60 Tabellen mit 1.000 Spalten haben, und eine " +
      "Person 320 Rollen. Alle Register, Einträge und Zertifikate bleiben, wie sie sind.",
    isPermanent: "Die Umstellung ist endgültig.",
    needsRelease:
      "Aktualisieren Sie zuerst alle Knoten. Ein älterer Knoten bleibt stehen, bis er " +
      "aktualisiert ist.",
    allReady: "Alle Miner und Zeugen sind bereit.",
    askOthers: "Hat das Netzwerk weitere Knoten, fragen Sie deren Betreiber.",
    confirm: "Endgültig umstellen",
    isProposed: "Die Umstellung auf Protokollversion 4 ist vorgeschlagen.",
    show: "Vorschlag anzeigen",
    isPlanned: "Die Umstellung auf Protokollversion 4 ist beschlossen.",
    appliesAt: (time, block) =>
      `Sie gilt ab ${time}, aber nicht vor Block ${block}. Dann können Register wachsen.`,
    appliesWith: (block) => `Sie gilt ab Block ${block}. Dann können Register wachsen.`,
  },
  members: {
    name: "Name",
    roles: "Rollen",
    mayRead: "Darf lesen",
    member: "Keine Rolle",
    readsPart: (table) => `${table} (teilweise)`,
    nothingPrivate: "Nichts Privates",
    reads: (collection) => `Liest „${collection}“`,
    you: "Sie",
    search: "Nach Name oder Rolle suchen",
    change: "Ändern",
    revoke: "Sperren",
    revoked: "Gesperrt",
    restore: "Entsperren",
    invite: "Jemanden einladen",
    invitation:
      "Senden Sie diesen Link oder zeigen Sie den Code. Über die Aufnahme entscheidet ein Admin.",
    localLink:
      "Diese Adresse funktioniert nur auf diesem Computer. Öffnen Sie diese Seite für " +
      "andere unter der Adresse, unter der sie den Server erreichen.",
    needsOwnKey:
      "Um Personen und Register zu verwalten, brauchen Sie einen eigenen Schlüssel. " +
      "Ihren verwahrt der Knoten Ihrer Organisation.",
    isHeld:
      "Diese Person meldet sich über den Anmeldedienst an, dessen Gruppen ihre Rollen " +
      "bestimmen. Um Leitung oder Admin zu werden, muss sie ihr Wallet erst unter Einstellungen " +
      "übernehmen.",
    needsFile:
      "Für Admin-Aufgaben melden Sie sich mit einer Wallet-Datei an oder nutzen die " +
      "Kommandozeile.",
    onlyAdmins: (admins) => `Nur Admins können das freigeben: ${admins}.`,
    asksToJoin: (name) => `„${name}“ möchte beitreten.`,
    asksForKey: (name) => `Jemand beantragt einen neuen Schlüssel für ${name}.`,
    compare:
      "Jeder kann diesen Namen angeben. Rufen Sie die Person an und vergleichen Sie den ganzen " +
      "Code:",
    sameCode: "Er stimmt überein",
    sameName: "Jemand anderes hat schon diesen Namen oder einen, der ähnlich aussieht.",
    newestOfName: "Neuestes Wallet mit diesem Namen.",
    olderOfName: "Älteres Wallet mit diesem Namen.",
    admittedOn: (time) => `Aufgenommen am ${time}.`,
    admittedBefore: (time) => `Aufgenommen vor dem ${time}.`,
    blankInName: "Der Name enthält Zeichen, die leer aussehen.",
    mixedName: "Der Name mischt Buchstaben verschiedener Alphabete.",
    fromStart: "Dieses Wallet gehört dem Netzwerk seit der Gründung an.",
    admittedBy: (name, time) => `${name} hat dieses Wallet am ${time} aufgenommen.`,
    keyReplacedBy: (name, time) => `${name} hat dessen Schlüssel am ${time} ersetzt.`,
    admit: "Aufnehmen",
    decline: "Ablehnen",
    declineAll: "Alle ablehnen",
    showAll: "Alle zeigen",
    requests: (count) => `${count} Anfragen warten.`,
    mayAskAgain: "Eine abgelehnte Anfrage kann erneut gestellt werden.",
    requestEnded: "Diese Anfrage ist beantwortet oder abgelaufen.",
    damagedLink:
      "Dieser Link ist beschädigt oder gilt für ein anderes Netzwerk. Bitten Sie um einen neuen.",
    everyday: "Alltägliche Rollen",
    badRole:
      "Verwenden Sie für eine Rolle bis zu 64 lateinische Buchstaben, Ziffern und Leerzeichen, am Anfang einen Buchstaben.",
    furtherRole: "Weitere Rolle",
    noRole: "Nichts ist ausgewählt. Die Person kann trotzdem alles lesen, was nicht privat ist.",
    opensBallots:
      "Die Person könnte sehen, wer wie gestimmt hat, auch während der Abstimmung. Das brauchen nur Server.",
    cannotRead: "Die Person könnte private Werte eintragen, aber weder sehen noch suchen.",
    tickReading: (names) => `Um das zu erlauben, wählen Sie unter „Darf lesen“: ${names}.`,
    important: "Wichtige Rollen",
    readsPrivate: "Die privaten Spalten dieser Tabellen.",
    serverStopsReading: "Niemand sähe dann auf diesem Server die privaten Werte dieser Tabellen:",
    serverRoles: "Rollen für Server",
    allTables: "Alle Tabellen",
    tickedTables: (count, all) => `${count} von ${all} Tabellen`,
    editors: {button_editor: "Schaltflächen-Redaktion", document_editor: "Vorlagen-Redaktion"},
    duties: {
      read: "sieht einen Teil",
      create: "legt an",
      update: "ändert",
      steps: "geht Schritte",
      delete: "löscht",
      erase: "löscht private Werte",
    },
    tableCount: (count) => `${count} Tabellen`,
    roleHints: {
      publisher: "Für den Server: aktualisiert die Website für Zertifikate",
      admin: "Verwaltet Personen, Rollen und Register",
      miner: "Für Knoten: schreibt Blöcke",
      witness: "Für Knoten: macht Blöcke endgültig",
    },
    othersApprove: (count) =>
      `${count} ${count === 1 ? "weiterer Admin muss" : "weitere Admins müssen"} zustimmen.`,
    nobodyAlone: (admins) =>
      `Danach kann ${admins === 2 ? "keiner der beiden Admins" : "kein Admin"} das Register allein ändern.`,
    nobodyAloneAdvice:
      "Jede neue Spalte, jede Ansicht und jedes Formular wartet, bis ein zweiter Admin zustimmt. " +
      "Das gilt auch, wenn Sie diese Rolle wieder entziehen.",
    takeAlone: "Entziehen können Sie es allein.",
    atOnce: "Es gilt sofort.",
    propose: "Vorschlagen",
    proposed: "Wartet auf Freigabe",
    lostKey: "Verlorenen Schlüssel ersetzen",
    replaceKey: "Schlüssel ersetzen",
    lostAdvice:
      "Senden Sie diesen Link. Die Person erstellt dort eine neue Datei und schickt Ihnen einen " +
      "Link.",
    revokeFirst: "Falls die alte Datei gestohlen sein könnte, sperren Sie das Wallet jetzt auch.",
    alsoRestored: "Dieses Wallet ist gesperrt und wird entsperrt.",

    oneAdmin: "Es gibt nur einen Admin. Daher gelten alle Vorschläge sofort.",
    majority: (needed, all) => `Vorschläge brauchen ${needed} der ${all} Admins.`,
    theft: "Wer Ihr Wallet stiehlt, kontrolliert alle Register.",
    inviteAdmins: "Laden Sie zwei weitere Admins ein. Dann brauchen Vorschläge zwei von Ihnen.",
    open: "Offen",
    ended: "Zuletzt beendet",
    nothingWaits: "Nichts wartet auf Freigabe.",
    proposedBy: (name, time) => `Vorgeschlagen von ${name}, ${time}`,
    count: (count, needed) => `${count} von ${needed} Freigaben`,
    look: "Ansehen",
    waits: "Wartet auf andere",
    ends: {applied: "Freigegeben", withdrawn: "Zurückgezogen", expired: "Abgelaufen"},
    results: {
      applied: "Die Admins haben das freigegeben.",
      withdrawn: "Das wurde zurückgezogen. Es wurde nichts geändert.",
      expired: "Zu wenige Admins haben rechtzeitig zugestimmt. Es wurde nichts geändert.",
    },
    approve: "Freigeben",
    withdraw: "Zurückziehen",
    missing: (count) => `${count} ${count === 1 ? "Freigabe fehlt" : "Freigaben fehlen"}.`,
    onlyYours: "Nur Ihre Freigabe fehlt.",
    withYours: "Mit ihr wird der Vorschlag wirksam.",
    youApproved: "Ihre Freigabe ist gezählt.",
    canApprove: (admins) => `${admins} kann es freigeben.`,
    impossible: "Das kann nicht mehr freigegeben werden.",
    whoApproved: "Wer zugestimmt hat",
    proposedIt: "Hat es vorgeschlagen",
    approved: "Hat zugestimmt",
    notYet: "Noch nicht",
    endsOn: (day) => `Es endet am ${day}, wenn zu wenige zustimmen.`,
    notHere: "Auf diesem Knoten ist keine Zustimmung möglich.",
    acknowledge: "Ich habe es gesehen",
    acknowledged: "Offene Vorschläge gesehen",
    content: "Was es ändert",
    what: "Was",
    now: "Jetzt",
    afterwards: "Danach",
    gets: "Erhält",
    loses: "Verliert",
    allRoles: "Alle Rollen",
    none: "Keine",
    code: "Code des neuen Schlüssels",
    walletId: "ID des Wallets:",
    newMember: "neue Person",
    everyMember: "Alle",
    schema: "Grenzen der Felder",
    sourceGone: "Der Quelltext ist nicht mehr hochgeladen.",
    changedTables: "Tabellen, die sich ändern",
    source: "Quelltext laut Vorschlag",
    exact: "Der genaue Text des Vorschlags",
    unchecked: "Ein Programm kann von seinem Quelltext abweichen.",
    checkProgram:
      "Diese Seite kann beide nicht vergleichen. Starten Sie vor der Freigabe diesen Befehl.",
    unknownAction:
      "Diese Seite kann den Vorschlag nicht beschreiben. Nutzen Sie die Kommandozeile.",
    andMore: (title, count) => `${title} und ${count} weitere`,
    titles: {
      admit: (name) => `„${name}“ aufnehmen`,
      setRoles: (name) => `Rechte von ${name} ändern`,
      revoke: (name) => `${name} sperren`,
      restore: (name) => `${name} entsperren`,
      setKey: (name) => `Schlüssel von ${name} ersetzen`,
      registerFunction: (name) => `Funktion ${name} registrieren`,
      retireFunction: (name) => `Funktion ${name} stilllegen`,
      setParams: "Regeln des Netzwerks ändern",
    },
    effects: {
      compare: "Vergleichen Sie den Code selbst mit der Person.",
      revoke:
        "Dieses Wallet kann nichts mehr speichern und keine privaten Werte lesen. Seine " +
        "Änderungen bleiben, und die Sperre lässt sich aufheben.",
      restore: "Wer den Schlüssel dieses Wallets hat, kann wieder mit dessen Rollen signieren.",
      setKey:
        "Wer den neuen Schlüssel hat, handelt unter diesem Namen mit allen Rollen. Der alte gilt " +
        "nicht mehr. Vergleichen Sie den Code selbst mit der Person.",
      registerFunction: "Das Programm kann jeden Eintrag dieser Tabellen ändern und löschen.",
      retireFunction: "Niemand kann sie mehr nutzen. Ihre Einträge bleiben.",
      setParams: (blocks, time) =>
        `Das gilt ${time && `${time} und mindestens `}${blocks} Blöcke nach der letzten ` +
        `Freigabe. Schon geplante Regeln gelten dann ab demselben Block.`,
    },
    roleEffects: {
      admin: "Ein Admin nimmt Personen auf und zählt bei jeder Freigabe.",
      miner: "Ein Miner schreibt Blöcke und kann Änderungen verzögern.",
      witness: "Nichts wird endgültig, wenn nicht zwei Drittel der Witnesses abstimmen.",
      reads: "Wer lesen darf, sieht die privaten Werte aller Einträge, auch früherer Jahre.",
    },
    functionParts: {
      version: "Version",
      roles: "Wer sie nutzen darf",
      collections: "Tabellen",
      publicFields: "Nicht private Felder",
      privateFields: "Private Felder",
      gas: "Gas-Grenze",
      cells: "Speicherzellen",
      image: "Fingerabdruck des Programms",
    },
    parameters: {
      block_bytes_max: "Höchstzahl der Bytes je Block",
      block_entries_max: "Höchstzahl der Einträge je Block",
      block_gas_max: "Gas-Grenze eines Blocks",
      cells_max: "Höchstzahl der Speicherzellen je Funktion",
      difficulty_min: "Geringste Schwierigkeit des Minings",
      finality_timeout_blocks: "Blöcke, bis stumme Witnesses ersetzbar sind",
      future_seconds_max: "Erlaubter Vorlauf eines Blocks vor der Uhr",
      gap_max: "Längste Pause, die die Schwierigkeit senkt",
      half_life_seconds: "Halbwertszeit der Schwierigkeit",
      interval_seconds: "Zeit für einen vollen Block",
      key_bits_max: "Höchstzahl der Bits je Schlüssel",
      miner_spacing: "Abstand der Blöcke eines Miners",
      private_keep_seconds: "Ein ersetzter privater Wert wird gelöscht nach",
      protocol_version: "Version des Protokolls",
      record_bytes_max: "Höchstzahl der Bytes je Eintrag",
      tx_gas_max: "Gas-Grenze einer Transaktion",
    },
  },
};
export default texts;
