// SPDX-License-Identifier: Apache-2.0
import type {SignOnTexts} from "../en/sign_on";

const NOT_READY = (): string =>
  "Single Sign-on funktioniert auf diesem Knoten zurzeit nicht. Sagen Sie es Ihrer Leitung.";

const texts: SignOnTexts = {
  signOn: {
    provider: "Ihr Anmeldedienst",
    with: (provider) => `Mit ${provider} anmelden`,
    waiting: {
      block: "Ihr Wallet wird vorbereitet.",
      manager:
        "Die Leitung Ihrer Organisation muss das bestätigen. Nennen Sie ihr diesen Code, " +
        "persönlich oder am Telefon.",
    },
    continues: "Diese Seite macht von selbst weiter.",
    stopWaiting: "Anmeldung abbrechen",
    providerSays: (provider, text) =>
      `${provider} hat die Anmeldung abgelehnt und meldet: „${text}“`,
    refused: {
      state: () =>
        "Diese Anmeldung ist abgelaufen oder wurde nicht in diesem Tab begonnen. " +
        "Versuchen Sie es erneut.",
      origin: () =>
        "Unter dieser Adresse funktioniert Single Sign-on nicht. Öffnen Sie die " +
        "übliche Adresse Ihres Knotens.",
      provider: (provider) =>
        `Der Knoten hat die Antwort von ${provider} nicht angenommen. Wenn ` +
        "das wieder passiert, sagen Sie es dem Betreiber. Der Grund steht im Log des Knotens.",
      no_record: (provider) =>
        `${provider} nennt Ihren Eintrag nicht. Lassen Sie dort Ihre Nummer eintragen.`,
      no_role: (provider) =>
        `Ihr Konto ist in keiner Gruppe, die Zugang hat. Fragen Sie die Admins von ${provider}.`,
      revoked: () => "Ihr Wallet wurde gesperrt. Fragen Sie die Leitung Ihrer Organisation.",
      own_key: () =>
        "Sie verwahren den Schlüssel Ihres Wallets selbst. Melden Sie sich mit seiner Datei an.",
      privileged: () =>
        "Ihr Wallet ist Leitung, Admin, Miner oder Zeuge, und das verlangt einen " +
        "eigenen Schlüssel. Bitten Sie Ihre Leitung, dieses Recht zurückzunehmen.",
      other_account: () => "Das war das Konto einer anderen Person. Verwenden Sie Ihr eigenes.",
      not_fresh: (provider) =>
        `${provider} hat keine neue Anmeldung bestätigt. Wenn das wieder ` +
        "passiert, sagen Sie es dem Betreiber des Knotens.",
      has_wallet: () => "Dieses Konto hat schon ein Wallet.",
    },
    ended: {
      unknown: () => "Ihre Anmeldung ist beendet.",
      expired: () => "Ihre Anmeldung ist abgelaufen.",
      provider: (provider) =>
        `${provider} hat Ihre Anmeldung beendet. Wenn Sie sich nicht ` +
        "wieder anmelden können, ist Ihr Konto vielleicht deaktiviert.",
    },
    unavailable: {
      provider: (provider) =>
        `${provider} ist zurzeit nicht erreichbar. Wallet-Dateien funktionieren weiterhin.`,
      ledger: () => "Der Knoten kann zurzeit keine Wallets aufnehmen oder ändern.",
      full: () => "Zu viele Personen melden sich gerade an. Versuchen Sie es später erneut.",
      needs_manager: () => "Die Leitung muss Single Sign-on erst fertig einrichten.",
      no_backup: () =>
        "Dieser Knoten braucht eine Sicherung, bevor er neue Personen aufnimmt. " +
        "Sagen Sie es seinem Betreiber.",
      second_node: () =>
        "Ein anderer Knoten Ihrer Organisation bietet Single Sign-on. Verwenden Sie diesen.",
      suspended: () => "Ihre Organisation ist gesperrt.",
      no_organisation: NOT_READY,
      old_protocol: NOT_READY,
      no_wallet: NOT_READY,
      files: NOT_READY,
    },

    interrupted: "Ihre Arbeit ist unterbrochen",
    keptUntilSignIn: "Dieser Tab behält Ihre Eingaben. Melden Sie sich erneut an, um fortzufahren.",
    keptMeanwhile: "Dieser Tab behält Ihre Eingaben und macht von selbst weiter.",
    willAsk: (provider) => `${provider} bittet Sie in einem neuen Fenster um eine Anmeldung.`,
    inWindow: (provider) => `Fahren Sie im Fenster von ${provider} fort.`,
    blocked: "Ihr Browser hat das Fenster blockiert.",
    openWindow: "Fenster öffnen",
    closeWindow: "Sie können dieses Fenster schließen und im anderen fortfahren.",
    copyAddress: "Kopieren Sie die Adresse dieser Seite in das Terminal.",

    yourKey: "Ihr Schlüssel",
    isOwn: "Sie verwahren Ihren Schlüssel selbst. Niemand sonst kann in Ihrem Namen signieren.",
    isHeld: (organisation, provider) =>
      `Der Knoten von ${organisation} verwahrt Ihren Schlüssel ` +
      `und signiert für Sie. Auch sein Betreiber und die Admins von ${provider} könnten in Ihrem ` +
      "Namen signieren. Um Personen oder Register zu verwalten, brauchen Sie einen eigenen " +
      "Schlüssel.",
    takeOver: {
      title: "Wallet selbst übernehmen",
      effects: (provider) => [
        "Sie erhalten eine Wallet-Datei, und nur Sie können dann in Ihrem Namen signieren.",
        "Sie behalten Ihren Namen, Ihre Rollen und Ihren Verlauf.",
        `Sie melden sich dann mit der Datei an und nicht mehr mit ${provider}. Ihre Gruppen ` +
          "ändern Ihre Rollen nicht mehr.",
        "Niemand kann das rückgängig machen oder eine verlorene Datei ersetzen.",
      ],
      tellCode: "Nennen Sie Ihrer Leitung diesen Code, persönlich oder am Telefon:",
      next: (file) =>
        "Sobald die Leitung ihn bestätigt hat, werden Sie abgemeldet. Melden Sie " +
        `sich dann mit ${file} an.`,
    },
    link: {
      title: "Konto verknüpfen",
      about: (provider) =>
        `Verknüpfen Sie Ihr Konto bei ${provider} mit diesem Wallet, damit es ` +
        "kein zweites erhält. Sie melden sich weiterhin mit Ihrer Wallet-Datei an.",
      action: "Verknüpfen",
      done: "Ihr Konto ist mit diesem Wallet verknüpft.",
    },

    manage: {
      about:
        "Mitarbeitende melden sich mit ihrem vorhandenen Konto an. Dieser Knoten verwahrt " +
        "ihre Schlüssel.",
      onlyManagers: "Diese Seite ist für die Leitung der Organisation dieses Knotens",
      states: {
        ready: "Mitarbeitende können sich anmelden.",
        needs_manager:
          "Neue Personen können sich erst anmelden, wenn dieser Knoten die " +
          "Mitarbeitenden verwalten darf.",
        no_backup:
          "Neue Personen können sich erst anmelden, wenn eine Sicherung dieses Knotens " +
          "außerhalb seines Rechners liegt.",
        second_node: "Ein anderer Knoten Ihrer Organisation bietet schon Single Sign-on.",
        suspended: "Ihre Organisation ist gesperrt.",
        no_organisation: "Single Sign-on braucht einen Knoten, der zu einer Organisation gehört.",
        old_protocol: "Single Sign-on braucht Version 3 des Protokolls.",
        no_wallet: "Dieser Knoten läuft ohne sein Wallet. Single Sign-on braucht es.",
        files: "Dieser Knoten kann seine Dateien für Single Sign-on nicht lesen.",
      },
      ungranted: (roles) =>
        `Gruppen führen zu Rollen, die Ihre Organisation nicht vergeben darf: ${roles}.`,
      askAdmins: (admins) => `Niemand erhält sie, bis die Admins sie gewähren: ${admins}.`,
      titles: {
        node: () => "Diesen Knoten die Mitarbeitenden verwalten lassen",
        add: (name) => `${name} aufnehmen`,
        roles: (name) => `Rollen von ${name} ändern`,
        restore: (name) => `${name} wieder zulassen`,
        revoke: (name) => `Ungenutztes Wallet von ${name} sperren`,
        take_over: (name) => `${name} einen eigenen Schlüssel geben`,
        record: (name) => `${name} den eigenen Eintrag zuordnen`,
      },
      effects: {
        record:
          "Laut Anmeldedienst gehört dieser Eintrag dieser Person. Der Knoten trägt das " +
          "Wallet nicht selbst ein, zum Beispiel weil der Eintrag ein anderes hat.",
        node:
          "Ein eigenes Wallet dieses Knotens wird Teil der Leitung. Es nimmt Personen auf " +
          "und gibt ihnen die Rollen ihrer Gruppen. Wer den Knoten beherrscht, kann dann als " +
          "Leitung handeln. Um das zu beenden, sperren Sie dieses Wallet.",
        add: "Diese Person erhält ein Wallet, dessen Schlüssel der Knoten verwahrt.",
        roles: "Die Gruppen dieser Person haben sich geändert, oder deren Rollen.",
        restore: "Das Wallet war lange ungenutzt, und diese Person hat sich wieder angemeldet.",
        revoke: "Diese Person hat sich lange nicht angemeldet. Sie kann um Rückkehr bitten.",
        take_over:
          "Der Anmeldedienst kann den Zugang dieser Person dann nicht mehr beenden und " +
          "ihre Rollen nicht mehr ändern. Wenn sie geht, müssen Sie das Wallet selbst sperren. " +
          "Niemand kann das rückgängig machen.",
      },
      compare: "Bestätigen Sie nur, wenn die Person Ihnen diesen Code genannt hat.",
      sameName:
        "Wenn es dieselbe Person ist, lehnen Sie ab. Sie kann ihr Konto unter " +
        "Einstellungen verknüpfen.",
      mayAskAgain: "Die Person kann erneut anfragen.",
      provider: "Anmeldedienst",
      mode: "Neue Personen und Rollen",
      modes: {automatic: "Der Knoten übernimmt sie", confirm: "Die Leitung bestätigt sie einzeln"},
      people: "Personen",
      sessions: "Sitzungen",
      links: "Verknüpfte Konten",
      forOperator: "Für den Betreiber des Knotens",
    },
  },
};
export default texts;
