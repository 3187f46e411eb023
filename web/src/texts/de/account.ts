// SPDX-License-Identifier: Apache-2.0
import type {AccountTexts} from "../en/account";

const texts: AccountTexts = {
  account: {
    openWallet: "Öffnen Sie Ihr Wallet",
    file: "Wallet-Datei",
    passphrase: "Passphrase",
    ownComputer: "Dies ist mein eigener Computer: angemeldet bleiben",
    locked: "Die Seite ist gesperrt",
    workIsKept: "Ihre Eingaben sind noch da.",
    signsOutAllTabs:
      "Das Abmelden beendet alle Tabs, samt dem, was Sie dort nicht gespeichert haben.",
    otherWallet: "In diesem Tab ein anderes Wallet öffnen",
    idleSoon:
      "In einer Minute werden Sie abgemeldet, und Ungespeichertes geht verloren. " +
      "Drücken Sie eine Taste, um zu bleiben.",
    remembered: "Auf diesem Computer gemerkt",
    otherFile: "Andere Datei",
    staysHere: "Ihr Wallet verlässt diesen Computer nie.",
    haveNone: "Ich habe kein Wallet",
    lost: "Wallet verloren",
    signedInAs: (name) => `Angemeldet als ${name}`,
    toOffice: "Zur Startseite",
    signOut: "Abmelden",
    chooseFile: "Wählen Sie Ihre Wallet-Datei.",
    wrongPassphrase:
      "Diese Passphrase öffnet das Wallet nicht. Wenn Sie sie vergessen haben, wählen Sie auf der " +
      "Anmeldeseite „Wallet verloren“.",
    noWallet: "Diese Datei ist kein Wallet.",
    tooLarge: "Diese Datei ist kein Wallet. Ein Wallet hat höchstens 64 KiB.",
    inHsm:
      "Diese Datei enthält keinen Schlüssel. Starten Sie für ein HSM „jotchain login --browser“.",
    replaced: "Dieser Schlüssel wurde ersetzt. Öffnen Sie Ihre neuere Wallet-Datei.",
    revoked: (day, admins) => `Ihr Wallet wurde am ${day} gesperrt. Fragen Sie ${admins}.`,
    wrongClock: (minutes, isFast) =>
      `Die Uhr dieses Computers geht gegenüber dem Server ${minutes} Minuten ` +
      `${isFast ? "vor" : "nach"}. Stimmt Ihre Uhr, sagen Sie es dem Betreuer des Servers.`,
    usePasskey: "Künftig einen Passkey verwenden, ohne Datei und Passphrase",
    safariForgets: "Safari vergisst ihn nach einer Woche ohne Besuch. Behalten Sie also die Datei.",
    continueAs: (name) => `Weiter als ${name}`,
    orFile: "Oder öffnen Sie eine Wallet-Datei:",
    passkeyFails:
      "Der Passkey hat das Wallet nicht entsperrt. Versuchen Sie es erneut, oder " +
      "öffnen Sie Ihre Wallet-Datei. Dabei können Sie einen neuen Passkey erstellen.",
    yourPasskey: "Ihr Passkey",
    makingPasskey: "Bestätigen Sie die Anfrage Ihres Browsers, und lassen Sie diese Seite offen.",
    passkeyReady: "Ihr Passkey ist bereit.",
    noPasskey: "Es wurde kein Passkey erstellt",
    obstacles: {
      address:
        "Ein Passkey ist hier nicht möglich, weil diese Seite eine IP-Adresse und keinen " +
        "Namen hat.",
      certificate:
        "Ein Passkey ist hier nicht möglich, weil der Browser dem Zertifikat dieser " +
        "Seite nicht vertraut.",
      browser: "Dieser Browser kann kein Wallet mit einem Passkey aufbewahren.",
      device:
        "Die Passkeys dieses Geräts können kein Wallet verschlüsseln. Ihnen fehlt die " +
        "Erweiterung „prf“.",
      cancelled:
        "Die Anfrage wurde abgebrochen, hat zu lange gedauert oder ist auf diesem " +
        "Computer nicht erlaubt.",
      tooMany:
        "Dieser Browser kann keine weiteren Wallets aufbewahren. Entfernen Sie eines " +
        "unter Einstellungen.",
    },
    tryAgain: "Erneut versuchen",
    onlyPassphrase:
      "Sie sind angemeldet. Dieser Computer kann sich stattdessen Ihre " +
      "verschlüsselte Datei merken und fragt dann nur nach der Passphrase.",
    rememberInstead: "Verschlüsselte Datei merken",
    passkeys: "Wallets mit Passkey",
    keepFile: "Bewahren Sie auch die Wallet-Datei auf. Diese Kopie hat nur dieser Browser.",
    forgetWallet: "Aus diesem Browser entfernen",
    onlyAdmin: {
      title: "Sie sind der einzige Admin",
      advice:
        "Niemand könnte Ihre Wallet-Datei oder deren Passphrase ersetzen. Machen Sie eine weitere " +
        "Person zum Admin, oder bewahren Sie eine Kopie von beidem sicher auf.",
      addAdmin: "Zweiten Admin wählen",
      hasCopy: "Ich habe eine solche Kopie",
      lost:
        "Wenn Sie der einzige Admin sind, kann niemand Ihren Schlüssel ersetzen. Suchen Sie die " +
        "Datei in Ihren Downloads oder auf einem Computer, der sie sich gemerkt hat. Ohne sie " +
        "können die anderen weiterarbeiten, und wer den Server betreut, kann die Einträge für ein " +
        "neues Netzwerk exportieren.",
    },
    notices: {
      idle: "Sie wurden abgemeldet, weil die Anwendung eine Weile nicht benutzt wurde.",
      ended: "Ihre Sitzung ist beendet. Melden Sie sich erneut an.",
      linkUsed: "Dieser Link ist abgelaufen oder schon benutzt. Starten Sie den Befehl erneut.",
      signOutFirst: "Um diesen Link zu nutzen, melden Sie sich ab und öffnen Sie ihn erneut.",
    },

    welcome: "Willkommen",
    about: "Mehrere Büros führen dieses Register gemeinsam. Keines kann es allein ändern.",
    join: "Beitreten",
    joinHint: "Jemand hat Sie eingeladen.",
    create: "Ein Netzwerk anlegen",
    usedLink: "Dieser Link wurde benutzt, und das Netzwerk besteht",
    createHint: "Sie beginnen und laden die anderen ein.",
    createIntro: "Ein neues Netzwerk braucht einen eigenen Server. Starten Sie dort diesen Befehl:",
    createNext: "Er öffnet eine Seite, auf der Sie das Netzwerk benennen und Ihr Wallet erstellen.",
    make: "Erstellen Sie Ihr Wallet",
    makeIntro: "Es signiert, was Sie tun. Es ist eine Datei, die eine Passphrase schützt.",
    lostIntro: "Bitten Sie die Admins, eine neue Wallet-Datei anzunehmen. Name und Rollen bleiben.",
    notAdmitted: "Noch hat kein Admin dieses Wallet aufgenommen.",
    replacesLost: "Diese Datei ersetzt eine verlorene",
    name: "Ihr Name",
    nameHint: "Er ist nicht privat und lässt sich später nicht ändern.",
    wrongName: "Ihr Name braucht 1 bis 64 Zeichen.",
    chooseName: "Wählen Sie Ihren Namen.",
    passphraseHint: "Nehmen Sie mindestens vier Wörter, die Sie sich merken können.",
    again: "Passphrase wiederholen",
    shortPassphrase: (min) => `Die Passphrase braucht mindestens ${min} Zeichen.`,
    otherPassphrase: "Die beiden Passphrasen sind verschieden.",
    noRestore: "Niemand kann es wiederherstellen.",
    keepCopy: "Bewahren Sie eine Kopie der Datei auf, und die Passphrase an einem anderen Ort.",
    makeAndSave: "Erstellen und Datei speichern",
    askAdmins: "Admins fragen",
    almost: "Fast geschafft",
    tellCode: (admins) => `Nennen Sie ${admins} diesen Code, persönlich oder am Telefon:`,
    maySendLink: "Admins finden Ihre Anfrage unter „Personen und Rollen“ oder mit diesem Link.",
    mustSendLink: "Senden Sie auch diesen Link. Er enthält Ihre Anfrage und nichts Geheimes.",
    continues:
      "Es geht von selbst weiter. Sie können sich auch später mit der neuen Datei anmelden.",
    saveAgain: "Datei erneut speichern",
    admitted: "Ihre Anfrage wurde angenommen",
    signInNow: "Sie können sich jetzt mit Ihrer Wallet-Datei anmelden.",
    declined: "Ihre Anfrage wurde abgelehnt oder ist abgelaufen",
    ask: (admins) =>
      `Sprechen Sie mit ${admins}. Für eine neue Anfrage melden Sie sich mit Ihrer Datei an.`,

    furtherSites: "Weitere Standorte",
    furtherSitesAdvice:
      "Andere Stellen können dieses Register mit Ihnen führen, jede auf eigenem Server.",
    showSites: "Zeigen, wie",
    yourWallet: "Ihr Wallet",
    saveCopy: "Kopie speichern",
    forget: "Datei vergessen",
    appearance: "Darstellung",
    themes: {system: "Wie das System", light: "Hell", dark: "Dunkel"},
    language: "Sprache",
    idle: "Ohne Nutzung sperren oder abmelden nach",
    idleTimes: {15: "15 Minuten", 60: "1 Stunde", 240: "4 Stunden"},
  },
};
export default texts;
