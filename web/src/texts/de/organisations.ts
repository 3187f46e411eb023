// SPDX-License-Identifier: Apache-2.0
// German texts about closed networks, organisations and contracts.  de.ts includes them.
import type {Texts} from "../index";
import type {OrganisationTexts} from "../en/organisations";

const texts: OrganisationTexts & Pick<Texts, "staff"> = {
  offer: {
    title: "Dienstkonten brauchen eine einmalige Vorbereitung.",
    about: (name) =>
      `Dabei wird „${name}“ als Organisation der Dienstkonten eingetragen, mit Ihnen als ` +
      "Leitung. Alle Personen und dieser Server behalten ihre Rollen.",
    permanent:
      "Das lässt sich nicht rückgängig machen. Andere Admins können danach weder Ihr Wallet " +
      "sperren noch seinen Schlüssel ersetzen.",
    withOthers:
      "Ihre eigenen Rollen können Sie dann selbst an Dienstkonten vergeben. Für Personen " +
      "brauchen diese Rollen die Freigabe der Admins.",
    accept: "Dienstkonten vorbereiten",
    obstacles: {
      old_protocol: "Dienstkonten brauchen Protokollversion 3. Ein Admin wechselt dorthin mit:",
      no_node_wallet: "Dieser Knoten hat kein registriertes Wallet. Verwenden Sie einen anderen.",
      node_is_staff: "Dienstkonten legt die Leitung der Organisation dieses Knotens an.",
      not_admin: "Bitten Sie einen Admin um ein Dienstkonto.",
      is_staff: "Bitten Sie die Leitung Ihrer Organisation um ein Dienstkonto.",
      shares_wallet:
        "Überlassen Sie die Vorbereitung einem anderen Admin. Dieser Knoten läuft mit Ihrem " +
        "Wallet, sodass die anderen sonst seine Sicherungen und sein Leseprotokoll verlören.",
      restricted_values:
        "Dieses Register hält private Werte innerhalb jeder Organisation. Legen Sie Ihre zuerst " +
        "unter „Organisationen“ an, und nehmen Sie diesen Knoten auf.",
    },
  },
  staff: {
    notForYou: (organisations) => `nur für ${organisations}`,
    otherNode: "Dieser Knoten gehört nicht Ihrer Organisation. Melden Sie sich an Ihrem an.",
    needsConfirmation:
      "Die bisherige Leitung oder der Betreiber des Knotens muss die Einsetzung bestätigen.",
    did: {
      "contract.register": "hat ein Register angelegt oder geändert",
      "contract.retire": "hat einen Vertrag stillgelegt",
      "organisation.accept": "hat die Leitung übernommen",
      "organisation.appoint": "hat eine Leitung eingesetzt",
      "organisation.cancel": "hat eine Einsetzung abgelehnt",
      "organisation.confirm": "hat eine Einsetzung bestätigt",
      "organisation.create": "hat eine Organisation aufgenommen",
      "organisation.grant": "hat die Rollen einer Organisation geändert",
      "organisation.leave": "hat den Austritt der Organisation erklärt",
      "organisation.resume": "hat eine Organisation entsperrt",
      "organisation.suspend": "hat eine Organisation gesperrt",
      "staff.add": "hat jemanden in die Organisation aufgenommen",
      "staff.restore": "hat jemanden entsperrt",
      "staff.revoke": "hat jemanden gesperrt",
      "staff.set_manager": "hat die Leitung geändert",
      "staff.set_roles": "hat Rollen in der Organisation geändert",
    },
  },

  closed: {
    onlyMembers:
      "Nur Teilnehmer können dieses Netzwerk lesen. Melden Sie sich an, oder treten Sie bei.",
    askToJoin: "Um Aufnahme bitten",
    notAdmitted:
      "Dieses Wallet ist nicht aufgenommen oder gesperrt. Wenn es neu ist, bitten Sie um " +
      "Aufnahme. Sonst fragen Sie die Person, die Sie aufgenommen hat.",
    hasAsked: "Wenn Sie schon ein Wallet erstellt haben, melden Sie sich damit an.",
    anAdmin: "einem Admin",
    askForLink:
      "Bitten Sie einen Admin um den Link, mit dem Sie Ihren Schlüssel ersetzen. Hat eine " +
      "Leitung Sie aufgenommen, bitten Sie stattdessen diese um ein neues Wallet.",
    noNews:
      "Diese Seite erfährt nicht, ob eine Anfrage abgelehnt wurde. Fragen Sie nach, " +
      "wenn es lange dauert.",
    forgotten: "Ihr Wallet ist wieder verschlossen. Ob Sie aufgenommen sind, zeigt die Anmeldung.",
    wrongClock:
      "Die Uhr dieses Computers weicht von der des Servers ab. Stimmt Ihre Uhr, sagen Sie es dem Betreuer des Servers.",
    question: "Wer darf die Einträge lesen?",
    closed: "Nur Teilnehmer (empfohlen)",
    closedHint: "Ein geschlossenes Netzwerk. Andere erhalten nur verschlüsselte Dateien.",
    open: "Alle, die den Link haben",
    openHint: "Ein offenes Netzwerk. Nur private Werte sind verborgen.",
    permanent: "Das lässt sich später nicht ändern.",
  },

  organisations: {
    one: "Organisation",
    needsNode: "Private Werte brauchen einen Knoten Ihrer Organisation. Dieser ist keiner.",
    needsNodeAdvice:
      "Melden Sie sich auf dem Server Ihrer Organisation an, oder fügen Sie einen hinzu.",
    about:
      "Jede Organisation verwaltet ihr Personal selbst, mit den Rollen, die ihr die Admins " +
      "gewährt haben.",
    none: "Es gibt noch keine Organisationen",
    needsVersion: "Organisationen brauchen Version 2 des Protokolls.",
    managers: "Leitung",
    manager: "Leitung",
    staff: "Personal",
    grants: "Gewährte Rollen",
    suspended: "Gesperrt",
    isSuspended: "Diese Organisation ist gesperrt oder ausgetreten.",

    invite: "Organisation einladen",
    id: "Kürzel",
    idHint: "Kleinbuchstaben, Ziffern und _, etwa labor_nord. Alle Teilnehmer sehen es dauerhaft.",
    wrongId:
      "Beginnen Sie mit einem Kleinbuchstaben. Erlaubt sind bis zu 64 Zeichen: a–z, 0–9 und _.",
    takenId: "Eine Organisation hat dieses Kürzel schon.",
    invitation:
      "Senden Sie diesen Link an ihre erste Leitung. Danach nehmen Sie die Organisation auf.",
    staffInvitation:
      "Senden Sie diesen Link oder zeigen Sie den Code. Über die Aufnahme entscheidet die Leitung.",
    invited: {
      staff: (name) => `Sie sind eingeladen, der Organisation „${name}“ beizutreten.`,
      first_manager: (id) =>
        `Sie sind als erste Leitung der neuen Organisation „${id}“ eingeladen.`,
      manager: (name) => `Die Admins möchten Sie als Leitung von „${name}“ einsetzen.`,
    },
    damagedLink: "Diese Einladung ist beschädigt. Bitten Sie um eine neue.",
    adopt: (name) => `${name} beitreten`,
    adoptAdvice:
      "Ihr Wallet gehört dann dauerhaft zu dieser Organisation. Ihre Leitung " +
      "entscheidet über Ihre Rollen und kann das Wallet sperren.",
    isStaff: (name) => `Ihr Wallet gehört zu ${name}`,
    inviter: "der einladenden Person",
    maySendLink:
      "Diese Person findet Ihre Anfrage unter „Personen und Rollen“ oder mit diesem Link.",
    revoked: (day) =>
      `Seit dem ${day} ist Ihr Wallet oder Ihre Organisation gesperrt. Fragen Sie Ihre Leitung.`,
    lostKey:
      "Beim Personal einer Organisation lässt sich der Schlüssel nicht ersetzen. Die " +
      "Leitung sperrt das Wallet und nimmt ein neues auf. Die Einträge bleiben der Organisation.",

    asks: {
      staff: (name, organisation) => `„${name}“ möchte ${organisation} beitreten.`,
      first_manager: (name, id) =>
        `„${name}“ möchte als erste Leitung der neuen Organisation „${id}“ beitreten.`,
      manager: (name, organisation) =>
        `„${name}“ möchte als Leitung von ${organisation} eingesetzt werden.`,
    },
    forOthers: "Anfragen für ihr Personal beantwortet die Leitung, alle anderen ein Admin.",
    isRegistered:
      "Dieses Wallet ist schon aufgenommen. Es tritt der Organisation dauerhaft bei und " +
      "behält seine Rollen als Admin, Miner oder Zeuge.",
    name: "Name der Organisation",
    wrongName: "Der Name der Organisation braucht 1 bis 64 Zeichen.",
    grantsHint: "Ihre Leitung kann diese Rollen an das Personal vergeben.",
    commonValues: "Darf die privaten Werte lesen, die alle Organisationen teilen",
    commonHint: "Ihre eigenen Werte darf eine Organisation immer lesen.",
    changeGrants: "Gewährte Rollen ändern",
    suspend: "Sperren",
    resume: "Entsperren",
    leave: "Netzwerk verlassen",
    appoint: "Leitung einsetzen",
    appointAdvice: "Senden Sie diesen Link an die neue Leitung. Die Anfrage erscheint dann hier.",
    managerHint: "Nimmt Personal auf, vergibt Rollen und sperrt Wallets",
    ownRoles: (name) => `Alle anderen Rollen vergibt die Leitung von ${name}.`,
    holdsNetworkRoles: (names) => `Diese sind Admins, Miner oder Zeugen: ${names}.`,
    losesNetworkRoles: "Sie verlieren diese Rollen mit demselben Vorschlag.",
    adminsFirst: "Die Admins müssen diese Rollen zuerst entziehen.",
    needsFile:
      "Für Aufgaben der Leitung melden Sie sich mit einer Wallet-Datei an oder " +
      "nutzen die Kommandozeile.",

    copies: "Kopien der eigenen Werte der Organisation",
    copyStates: {
      second_node: "Ein weiterer Knoten, der sie lesen darf, hat sie auch.",
      backup:
        "Es gibt eine verschlüsselte Kopie. Um sie zurückzuholen, brauchen Sie eine " +
        "Sicherung dieses Knotens.",
      once: "Einige gibt es nur auf diesem Knoten.",
    },

    appointed: (name) => `Die Admins haben ${name} als Leitung eingesetzt.`,
    unconfirmed:
      "Das ist nicht bestätigt. Bis dahin geben die Knoten der Organisation ihre " +
      "privaten Werte weder dieser Person noch jemandem, den sie aufnimmt.",
    hasUnconfirmed: "Unbestätigte Leitung",
    confirmedBy: (names) => `Es ist nur für diese Knoten bestätigt: ${names}.`,
    byOperator:
      "Hat niemand sonst in der Leitung einen Schlüssel, führt der Betreiber eines " +
      "Knotens diesen Befehl aus:",
    confirm: "Bestätigen",
    confirmAdvice:
      "Diese Person kann dann alle privaten Werte der Organisation lesen. " +
      "Bestätigen Sie nur jemanden, den Sie kennen. " +
      "Lehnen Sie sonst ab, oder sperren Sie das Wallet.",
    waiting: (time) =>
      `Ab ${time} kann diese Person die Leitung übernehmen und die bisherige ` +
      "absetzen. Bis dahin kann die bisherige Leitung das ablehnen oder bestätigen.",
    mayTakeOffice:
      "Diese Person kann die Leitung jetzt übernehmen. Bis dahin kann die " +
      "bisherige Leitung das ablehnen.",
    reject: "Ablehnen",
    takeOffice: "Leitung übernehmen",
    leaveNetworkRoles: "Sie verlieren diese Rollen. Jede davon müssen auch andere haben.",
    hasLeft:
      "Diese Organisation ist ausgetreten, deshalb muss ihre Leitung zustimmen. Bitten " +
      "Sie um die Ausgabe dieses Befehls.",
    managerToken: "Token der Leitung",

    titles: {
      create: (name) => `Die Organisation „${name}“ aufnehmen`,
      guard: (roles) => `Zustimmung verlangen, um ${roles} zu vergeben`,
      grant: (name) => `Ändern, welche Rollen ${name} vergeben darf`,
      suspend: (name) => `${name} sperren`,
      resume: (name) => `${name} entsperren`,
      appoint: (person, name) => `„${person}“ als Leitung von ${name} einsetzen`,
      confirm: (person) => `${person} als Leitung bestätigen`,
      reject: (person) => `${person} als Leitung ablehnen`,
      takeOffice: (name) => `Die Leitung von ${name} übernehmen`,
      leave: (name) => `Mit ${name} aus dem Netzwerk austreten`,
    },
    effects: {
      create: "Die Organisation nimmt ihr Personal ohne Admin auf und vergibt ihre Rollen selbst.",
      getsEarlier:
        "Die Organisation erhält alle nicht privaten Werte, auch frühere und gelöschte, und kann sie behalten.",
      guard: (name) =>
        `Ein Admin allein kann eine solche Rolle dann nicht mehr vergeben, und ${name} auch nicht.`,
      grant: "Eine Rolle, die die Organisation verliert, gilt für ihr Personal nicht mehr.",
      suspend:
        "Ihr Personal kann sich nicht mehr anmelden und nichts speichern. Ihre Einträge " +
        "bleiben.",
      resume: "Ihr Personal kann sich wieder anmelden und seine Rollen nutzen.",
      appoint:
        "Tun Sie das nur, wenn die ganze Leitung ihre Schlüssel verloren hat. Die neue " +
        "Leitung erhält private Werte erst, wenn die Organisation die Einsetzung bestätigt hat.",
      wait: "Die neue Leitung kann nach 7 Tagen beginnen, wenn die bisherige nicht ablehnt.",
      reject:
        "Diese Person übernimmt die Leitung nicht. Die Admins können erneut jemanden " +
        "einsetzen.",
      leave:
        "Sie und Ihr ganzes Personal können sich nicht mehr anmelden und nichts speichern. " +
        "Ihre Einträge bleiben. Für eine Rückkehr brauchen Sie die Admins.",
    },
  },

  contracts: {
    register: (name, version) => `Den Vertrag ${name} in Version ${version} registrieren`,
    retire: (name) => `Den Vertrag ${name} stilllegen`,
    registerEffect:
      "Alle seine Funktionen wechseln zugleich. Sie können jeden Eintrag seiner " +
      "Tabellen ändern und löschen.",
    retireEffect: "Niemand kann seine Funktionen mehr nutzen. Seine Einträge bleiben.",
    verified: "Der Quelltext stimmt überein.",
    changedCode: "Geänderter Code",
    changedCodeAdvice:
      "Zeilen mit + sind neu, Zeilen mit - entfallen. Sie können ändern, wer was darf. Wenn Sie " +
      "sie nicht verstehen, fragen Sie vor der Zustimmung einen Entwickler Ihres Vertrauens.",
    moreCode: "Hier passen nicht alle Änderungen hin.",
    moreCodeAdvice: "Vergleichen Sie vor der Zustimmung den ganzen Quelltext mit dem bisherigen.",
    verifiedAdvice: "Dieser Knoten hat ihn übersetzt und die vorgeschlagenen Funktionen erhalten.",
    warnings: {
      contract_unverified: "Dieser Knoten hat nicht bestätigt, dass der Quelltext übereinstimmt.",
      contract_incomplete: "Ein Teil des Vertrags fehlt.",
      contract_breaks_records:
        "Stimmen Sie nicht zu: Das könnte vorhandene Einträge unbrauchbar machen.",
      contract_takeover: "Das betrifft Funktionen außerhalb des Vertrags.",
      stops_network: "Das Netzwerk bliebe stehen.",
      contract_faults: "Dieser Vertrag hat bekannte Fehler.",
      contract_roles: "Prüfen Sie, wer diese Rolle hat.",
      contract_readers: "Bisher private Angaben können mehr Leser bekommen.",
      appointment: "Das setzt eine Leitung von außen ein.",
    },
  },

  readers: {
    title: "Wer die privaten Werte lesen kann",
    only: (names) => `Die privaten Werte, die Sie hier eingeben, sind nur für ${names} lesbar.`,
    namedIn: (label) => `die Organisation in „${label}“`,
    earlierStay: "Wer einen früheren Wert lesen konnte, behält ihn.",
    formerKeep: (names) =>
      `Für ${names} bleiben die privaten Werte von vor dieser Änderung lesbar.`,
    needsValue: (label) =>
      "Der Kreis der Lesenden ändert sich, daher werden die privaten Werte " +
      `neu gespeichert. „${label}“ können Sie nicht lesen. Geben Sie den Wert neu ein, oder ` +
      "leeren Sie ihn.",
    also: "Auch diese Organisationen dürfen sie lesen. Das lässt sich nicht zurücknehmen.",
    limit: (count) => `Sie können höchstens ${count} wählen.`,
    common:
      "Die privaten Werte sind nicht auf Ihre Organisation beschränkt. Jeder Teilnehmer mit " +
      "Leserecht für diese Tabelle kann sie lesen.",
    notStaff: "Nur das Personal einer Organisation kann das nutzen.",
    otherNode: "Dieser Knoten sähe private Werte, die nicht für seine Organisation bestimmt sind.",
    otherNodeAdvice: (name) => `Melden Sie sich an einem Knoten von ${name} an.`,
    changed: "Der Kreis der Lesenden hat sich geändert.",
    noLongerOwn: (version, fields) =>
      `In Version ${version} dieser Funktion waren diese Felder nur für Ihre Organisation: ` +
      `${fields}.`,
    accept: "Andere dürfen lesen, was ich hier eingebe.",
    notAccepted: "Es wurde nichts gesendet. Stimmen Sie zuerst dem neuen Kreis der Lesenden zu.",
    nowPublic: (version, fields) =>
      `Diese Felder waren in Version ${version} dieser Funktion privat und sind es nicht mehr: ` +
      `${fields}.`,
    stored: (names) => `Die privaten Werte dieses Eintrags sind nur für ${names} bestimmt.`,
    belongsTo: (name) => `Dieser Eintrag gehört ${name}.`,
  },
};
export default texts;
