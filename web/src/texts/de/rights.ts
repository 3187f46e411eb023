// SPDX-License-Identifier: Apache-2.0
import type {RightTexts} from "../en/rights";

const texts: RightTexts = {
  rights: {
    introduction:
      "Wer was sehen und ändern darf. Die Rechte aller Rollen einer Person gelten zusammen.",
    noTables: "Es gibt noch kein Register, dessen Rechte sich hier festlegen lassen.",
    noSecret: "Rechte verbergen nur private Spalten.",
    noSecretAdvice:
      "Dazu gehören Schlüssel, Verweise, Einträge, die eine Liste auslässt, und diese Regeln.",
    shownFor: "Rechte anzeigen für",
    allRoles: "Alle Rollen",
    matrix: "Rollen und Tabellen",
    role: "Rolle",
    everyone: "Alle",
    nobody: "Noch niemand",
    fullReaders: "Wer alles sieht",
    change: "Ändern",
    newRole: "Neue Rolle",
    roleName: "Name der Rolle",
    roleExample: "Zum Beispiel: kasse",
    takenRole: "Die Namen admin, miner, witness und reads … sind vergeben.",
    firstTable: "Tabelle für ihre ersten Rechte",
    chooseRights: "Rechte wählen",
    ofRole: (role, table) => `Rechte von ${role} in ${table}`,
    sees: "Sieht",
    seesAlso: "Sieht außerdem",
    everyoneSees: (columns) =>
      `Diese Spalten sind nicht privat, kein Recht kann sie verbergen: ${columns}.`,
    allPrivate: "Alle privaten Spalten",
    allColumns: "Alle Spalten",
    alsoLater: "auch künftige",
    inAllRecords: "Ohne Bedingung gilt das für alle Einträge.",
    conditionIsPublic:
      "Nur in Einträgen, die alle Bedingungen erfüllen. Was Sie in eine Bedingung eintragen, ist dauerhaft und nicht privat, nennen Sie also keine Person.",
    addReading: "Regel für andere Einträge hinzufügen",
    changes: "Ändert",
    onlyBySteps: (columns) => `Nur Schritte ändern ${columns}.`,
    setsAll: (columns) =>
      `In einem neuen Eintrag kann diese Rolle alle Spalten ausfüllen, auch ${columns}.`,
    changesUnseen: (columns) => `Diese Rolle ändert ${columns}, ohne zu sehen, was dort steht.`,
    changesUnseenAdvice:
      "Wer diese Werte nicht durch eine andere Rolle sieht, überschreibt sie ungelesen.",
    limit: {
      heading: "In welchen Einträgen",
      tick: "Änderungen und Schritte nur in Einträgen, die die Bedingungen oben erfüllen",
      without:
        "Ohne dieses Häkchen kann die Rolle alle Einträge ändern, auch solche, die sie nicht sieht.",
      inSource: "Der Quelltext des Registers legt diese Bedingungen fest. Sie bleiben bestehen.",
      makePublic: (column) => `${column} nicht mehr privat halten`,
      publicMeans:
        "Ihre jetzigen und alle späteren Werte sind dann nicht privat. Die anderen Spalten bleiben, wie sie sind.",
      staysPrivate: (column) =>
        `Dafür darf die Bedingung keine privaten Spalten verwenden, und ${column} muss privat bleiben. Wählen Sie eine andere Spalte.`,
      oneRule:
        "Das geht nur mit einer einzigen Regel mit Bedingungen. Legen Sie für jede Regel eine Rolle an.",
      notWholeRecords: "Die Bedingungen oben begrenzen diese Rechte nicht.",
    },
    wholeRecords: "Ganze Einträge",
    roleSelfGrant: (columns) =>
      `Durch Ändern von ${columns} könnte sich diese Rolle jeden Eintrag öffnen. Nehmen Sie ihr dieses Recht, oder wählen Sie eine andere Bedingung.`,
    readsInSource: "Diese Leserechte lassen sich nur im Quelltext ändern.",
    selfGrant: (name, table) => `${name} kann sich selbst weitere Einträge in ${table} öffnen.`,
    selfGrantAdvice: (columns) =>
      `Eine Rolle sieht Einträge je nach ${columns}, und eine andere darf das ändern. Entziehen Sie eine dieser Rollen.`,
    nodeLacks: (tables) => `Der Server darf ${tables} nicht lesen.`,
    nodeLacksAdvice:
      "Diese Rechte zeigen hier also keine privaten Werte. Ein Admin oder die Leitung kann dem Server das Lesen erlauben.",
    holders: (role, names) => `Die Rolle ${role} haben bereits: ${names}.`,
    receivers: (role, names) => `Diese Änderung vergibt die Rolle ${role} an ${names}.`,
    noHolders: (role) => `Noch niemand hat die Rolle ${role}.`,
    lines: {
      sees: (columns) => `Sieht ${columns}`,
      seesAll: "Sieht alle Spalten",
      changes: (columns) => `Ändert ${columns}`,
      changesAll: "Ändert alle Spalten",
      changesAllBut: (columns) => `Ändert alles außer ${columns}`,
      create: "Legt Einträge an",
      createsAny: (column) => `Importiert und stellt wieder her (${column} beliebig)`,
      delete: "Löscht Einträge",
      erase: "Löscht private Werte",
      signs: (meaning) => `Zeichnet als „${meaning}“ ab`,
      action: (name) => `Führt „${name}“ aus`,
      withoutHistory: (right) => `${right} (keine früheren Werte)`,
      searchOpens: (table) =>
        `Wer in ${table} Einträge anlegen oder ändern kann, kann dieser Rolle Einträge öffnen`,
      inAllRecords: "in allen Einträgen",
      where: (right, condition) => `${right}, wenn gilt: ${condition}`,
    },
    step: {
      heading: "Schritte eines Status",
      inTable: (table) => `Schritte in ${table}`,
      of: (column) => `Schritte von ${column}`,
      column: "Spalte mit dem Status",
      next: "Weiter",
      mustBePublic: (column) => `${column} darf dafür nicht mehr privat sein.`,
      publicMeans:
        "Ihre jetzigen und alle späteren Werte sind dann nicht privat. Die anderen Spalten bleiben, wie sie sind.",
      needsChoices:
        "Die Spalte ist ein Text. Sie erhält zuerst eine Auswahl aus ihren jetzigen Werten.",
      meaning: (column) =>
        `Jeder Schritt ist eine Schaltfläche an den passenden Einträgen. Niemand kann dann einen anderen Wert in ${column} eintippen oder importieren.`,
      first: "Neue Einträge beginnen als",
      newRole: "Neue Rolle, falls nötig",
      number: (number) => `Schritt ${number}`,
      remove: (number) => `Schritt ${number} entfernen`,
      add: "Schritt hinzufügen",
      from: "Von",
      to: "Nach",
      label: "Text der Schaltfläche",
      roles: "Wer ihn ausführen darf:",
      reason: "Braucht eine Begründung",
      incomplete: "Jeder Schritt braucht beide Zustände und eine Rolle.",
      repeated: "Zwei Schritte haben dieselben Zustände. Entfernen Sie einen.",
    },
    people: {
      title: (role) => `Personen mit der Rolle ${role}`,
      heading: "Personen",
      organisations: "Organisationen, die sie ihrem Personal geben dürfen",
      byAdmin: "Das entscheidet ein Admin.",
      byManager: "Das entscheidet die Leitung der Organisation.",
      notGranted: "Zuerst muss die Organisation die Rolle erhalten.",
      isFull: (count) => `Hat ${count} Rollen, mehr sind nicht möglich. Entziehen Sie zuerst eine.`,
      approval:
        "Vergibt ein Admin eine Rolle, die private Werte öffnet, müssen weitere Admins zustimmen.",
    },
    acceptance: {
      waits: (register, version) =>
        `Die Leserechte von ${register} (Version ${version}) warten auf die Leitung.`,
      isAccepted: (register, version) =>
        `Die Leserechte von ${register} (Version ${version}) sind angenommen.`,
      meaning:
        "Danach öffnen sie dem Personal auf diesem Knoten die privaten Werte der Organisation, wie unten gezeigt. Jede neue Version braucht das erneut.",
      by: (name) => `${name} hat sie für diesen Knoten angenommen.`,
      accept: "Annehmen",
      withdraw: "Zurückziehen",
    },
    person: {
      access: {
        all: "Sieht alles",
        part: "Sieht, was nicht privat ist",
        none: "Sieht nur, was nicht privat ist",
      },
      obstacles: {
        node_lacks_role: "Der Server darf die privaten Werte dieser Tabelle nicht lesen.",
        not_accepted:
          "Die Werte der Organisation bleiben verschlossen, bis die Leitung die Leserechte annimmt.",
        other_organisation:
          "Dieser Knoten öffnet die Werte seiner Organisation nur dem eigenen Personal.",
        unconfirmed:
          "Diese Rechte beruhen auf einer Ernennung, die die Organisation nicht bestätigt hat.",
      },
      show: "Zeigen, was diese Person sieht",
      hidden: "Nur wer in dieser Tabelle alles sieht, kann sie aus Sicht dieser Person ansehen.",
      noRecords: "Die Liste dieser Person ist leer.",
    },
  },
};

export default texts;
