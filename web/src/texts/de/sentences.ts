// SPDX-License-Identifier: Apache-2.0
// The node's sentences about a contract.  Search the C++ for a code to find its English text.
import type {NodeSentences} from "../coded_text";

const texts: NodeSentences = {
  "ability.read": "$1 lesen",
  "ability.read_all": "alle privaten Spalten lesen",
  "ability.update": "$1 ändern",
  "ability.update_all": "alle Spalten außer denen mit Schritten ändern",
  "ability.step": "$1 von $2 auf $3 setzen",
  "ability.create": "Einträge mit beliebigem Wert in $1 anlegen",

  "doubt.number_jump":
    "Die nächste Nummer wäre $1. Nach $2 sind alle weiteren unwiderruflich höher.",
  "doubt.look_alike": "$1 sieht aus wie $2 in $3, gilt aber als anderer Wert.",
  "doubt.mistyped_address": "Der neue Wert von $1 kann keine E-Mail-Adresse sein.",
  "doubt.erases_reasons":
    "Die Löschung entfernt auch die privaten Gründe aller früheren Änderungen von $1, auch die " +
    "anderer Spalten.",
  "doubt.revealing_reason":
    "Der Grund ist nie privat und enthält ein Wort aus $1 von $2, das diese Änderung " +
    "entfernt.",
  "doubt.values_unerased":
    "Die Tabelle $1 hat noch private Werte, die nach ihrer Stilllegung niemand löschen könnte.",
  "doubt.values_unconverted":
    "Diese Version beendet eine Typänderung in $1. Die nicht umgewandelten Zellen von $2 werden " +
    "leer. Es sind $3.",

  "action.retired": "Die Aktion $1 wird stillgelegt.",
  "action.new": "Die Aktion $1 ist neu. Sie ist für $2 und verwendet $3.",
  "action.callers": "Die Aktion $1 ist für $2 statt für $3.",
  "action.collections": "Die Aktion $1 verwendet $2 statt $3.",
  "action.cannot_use": "Die Aktion $1 von $2 kann $3 nicht mehr verwenden.",
  "action.cannot_change": "Die Aktion $1 von $2 kann $3 nicht mehr ändern.",
  "action.condition_removed": "Die Aktion $1 hat nicht mehr die Bedingung `$2`.",
  "action.condition_new": "Die Aktion $1 hat die Bedingung `$2`.",
  "action.condition_changed": "Die Aktion $1 hat die Bedingung `$2` statt `$3`.",
  "action.reason": "Die Aktion $1 braucht einen Grund.",
  "action.no_reason": "Die Aktion $1 braucht keinen Grund mehr.",
  "action.own_key": "Die Aktion $1 braucht einen eigenen Schlüssel.",
  "action.no_own_key": "Die Aktion $1 braucht keinen eigenen Schlüssel mehr.",
  "action.any_owner": "Die Aktion $1 kann die Einträge aller Organisationen ändern.",
  "action.not_any_owner":
    "Die Aktion $1 kann die Einträge anderer Organisationen nicht mehr ändern.",
  "action.party_added":
    "Mit der Aktion $1 kann die Organisation in $2 den Eintrag einer anderen ändern.",
  "action.party_removed":
    "Mit der Aktion $1 kann die Organisation in $2 keinen Eintrag mehr ändern.",
  "action.reader_added": "Die Aktion $1 teilt ihre privaten Werte mit der Organisation in $2.",
  "action.reader_removed":
    "Die Aktion $1 teilt ihre privaten Werte nicht mehr mit der Organisation in $2.",

  "audience.owner": "privat, für die eigene Organisation und die von ihr genannten",
  "audience.role": "privat, für alle Lesenden der Tabelle",
  "audience.everyone": "nicht privat",

  "callers.or": "oder $1",
  "callers.roles": "Wallets mit der Rolle $1",
  "callers.all": "jedes Wallet",

  "certificate.new": "Das Zertifikat für $1 ist neu. Es zeigt der Person, die es erhält: $2.",
  "certificate.title": "Das Zertifikat für $1 heißt $2.",
  "certificate.shows": "Das Zertifikat für $1 zeigt $2. Die ausgestellten behalten ihre Angaben.",
  "certificate.while":
    "Das Zertifikat für $1 hat ein anderes `while`, das auch für die ausgestellten gilt.",
  "certificate.until":
    "Das Zertifikat für $1 hat ein anderes `until`. Die ausgestellten behalten ihren letzten " +
    "Tag.",
  "certificate.stated":
    "Ein Zertifikat für $1 endet am Tag in $2, der nach dem Ausstellen nicht privat ist. Eines, das " +
    "ohne letzten Tag ausgestellt wurde, ist nach diesem Tag veraltet.",
  "certificate.rows": "Neue Zertifikate für $1 zeigen verknüpfte Zeilen aus $2 mit $3.",
  "certificate.rows_ended":
    "Das Zertifikat für $1 zeigt keine Zeilen aus $2 mehr. Die mit solchen Zeilen " +
    "ausgestellten veralten.",
  "certificate.rows_missing":
    "Dem Zertifikat für $1 fehlen die verknüpften Zeilen, welche die ausgestellten noch " +
    "zeigen. Behalten Sie sein `show … by …`.",
  "certificate.rows_where":
    "Das Zertifikat für $1 hat eine andere Bedingung für seine Zeilen, die auch für die " +
    "ausgestellten gilt.",
  "certificate.formulas":
    "Das Zertifikat für $1 hat andere Formeln. Die ausgestellten behalten ihre.",
  "certificate.missing":
    "Das Zertifikat für $1 fehlt, niemand könnte also die ausgestellten zurückziehen oder " +
    "veröffentlichen. Behalten Sie es, notfalls mit einer Rolle, die niemand hat.",

  "choice.added": "$1 erhält die Auswahl $2.",
  "choice.removed": "$1 verliert die Auswahl $2.",
  "choice.order": "$1 zeigt die Auswahl in anderer Reihenfolge.",
  "choice.retired": "$1 bietet $2 nicht mehr an. Einträge mit diesem Wert behalten ihn.",
  "choice.restored": "$1 bietet $2 wieder an.",

  "collection.removed":
    "Die Tabelle $1 wird nicht mehr verwendet. Ihre Einträge bleiben, aber keine spätere Version " +
    "kann sie verwenden.",
  "collection.reader_added": "Neue private Werte von $1 sind auch für die Organisation in $2.",
  "collection.reader_removed":
    "Neue private Werte von $1 müssen nicht für die Organisation in $2 sein.",
  "collection.closed":
    "Die Tabelle $1 wird geschlossen, um ihre privaten Werte zu löschen und sie stillzulegen. Niemand kann Einträge anlegen oder ändern.",
  "collection.reopened": "Die Tabelle $1 ist wieder offen.",
  "collection.check_added":
    "Die Tabelle $1 prüft jetzt `$2`. Ein Eintrag, der das nicht erfüllt, muss bei seiner " +
    "nächsten Änderung korrigiert werden.",
  "collection.check_removed": "Die Tabelle $1 prüft `$2` nicht mehr.",
  "collection.new": "Der Vertrag erhält die Tabelle $1.",
  "collection.owned": "In der Tabelle $1 gehört jeder Eintrag einer Organisation.",
  "collection.not_owned":
    "Die Einträge der Tabelle $1 sind nicht mehr vor anderen Organisationen geschützt.",
  "collection.shared": "Andere Verträge können die Tabelle $1 lesen.",
  "collection.not_shared": "Andere Verträge können die Tabelle $1 nicht mehr lesen.",
  "collection.key":
    "Die Tabelle $1 hat den Schlüssel ($2). Erzeugte Aktionen finden nur die Einträge, die " +
    "darunter gespeichert sind.",
  "collection.description": "Die Beschreibung der Tabelle $1 ändert sich.",

  "contract.retired": "Den Vertrag $1 mit seinen Aktionen $2 stilllegen. Seine Einträge bleiben.",
  "contract.version_too_low": "Das Netzwerk hat Version $1 von $2, diese muss also höher sein.",
  "contract.owns": "Dem Vertrag $1 gehört die $2.",
  "contract.new": "Den Vertrag $1 in Version $2 registrieren.",
  "contract.replaces": "Den Vertrag $1 in Version $2 registrieren, die Version $3 ersetzt.",
  "contract.labels": "Die Beschriftungen ändern sich.",
  "contract.time_zone": "Uhrzeiten werden in der Zeitzone $1 eingegeben und angezeigt.",
  "contract.no_time_zone": "Der Vertrag nennt keine Zeitzone mehr.",
  "contract.utc_offset": "Der Tag des Vertrags richtet sich nach UTC$1 statt nach UTC$2.",

  "correction.any_owner":
    "In Zeile $1 darf die Rolle $2 statt $3 die Einträge aller Organisationen ändern. Die Admins " +
    "müssen zustimmen, wer diese Rolle erhält.",
  "correction.erase": "Nur Admins dürfen die privaten Werte von $1 löschen.",
  "correction.prices":
    "Das Löschen eines Preises braucht einen Grund, nach einem Verkauf auch das Ja des Käufers.",
  "reasons.expire":
    "Die verlangten Gründe von $1 werden nach einer Woche gelöscht, weil kein Verlauf bleibt.",
  "source.warning": "Zeile $1 des Quelltexts: $2.",
  "correction.renamed":
    "Die Spalte $1 von $2 wird umbenannt, weil Bedingungen sie mit dem eingebauten Wert " +
    "verwechseln.",
  "correction.tests_caller":
    "Ein Recht, das sie mit einer anderen Spalte vergleicht, prüft jetzt, wer die Änderung " +
    "macht, und nicht mehr diese Spalte.",
  "correction.template": "Ein Fehler der Vorlage in Zeile $1 wird korrigiert.",
  "correction.template_left":
    "Zeile $1 hat einen Fehler der Vorlage, der sich hier nur von Hand korrigieren lässt.",
  "correction.needs_developer":
    "Zeile $1 des Quelltexts lässt sich nur von Hand korrigieren („$2“).",

  "formula.removed": "$1 wird nicht mehr berechnet. Die Einträge behalten die letzten Werte.",
  "derived.new":
    "$1 wird beim Lesen als `$2` berechnet und nicht gespeichert. Prüfauszüge und Abzeichnungen umfassen nur die Eingabewerte.",
  "derived.removed": "$1 wird nicht mehr beim Lesen berechnet.",
  "derived.decimals": "$1 wird auf $2 Nachkommastellen gerundet.",
  "formula.changed": "$1 wird als `$2` statt als `$3` berechnet.",
  "formula.new": "$1 wird als `$2` berechnet.",
  "formula.replaces_values": "Das ersetzt die gespeicherten Werte.",
  "formula.outdated": "Die Einträge von $1 sind veraltet, bis sie neu berechnet werden.",
  "formula.needs_sign_offs":
    "Ein Eintrag, dessen Werte sich dabei ändern, muss neu abgezeichnet werden.",

  "function.cannot_use": "Die einzelne Funktion $1 kann $2 nicht mehr verwenden.",
  "function.cannot_change": "Die einzelne Funktion $1 kann $2 nicht mehr ändern.",

  "history.not_erasable": "Keine Aktion kann dann die früheren privaten Werte von $1 löschen.",
  "history.ended": "Die Tabelle $1 bewahrt frühere private Werte und Dateien nicht mehr auf.",
  "history.kept": "Die Tabelle $1 bewahrt frühere private Werte und Dateien $2 auf.",
  "history.existing_stay": "Die vorhandenen bleiben $1 erhalten.",
  "history.erase_first":
    "Falls eine frühere Version private Werte von $1 aufbewahrt hat, kann keine Aktion sie mehr " +
    "löschen. Löschen Sie sie vorher.",
  "history.needs_erase":
    "Die Tabelle $1 bewahrt frühere private Werte auf, und niemand könnte sie löschen. Behalten " +
    "Sie die Tabelle und ihr Recht `erase`.",

  "member.removed": "$1 entfällt.",
  "member.stays_in_history":
    "Ihre privaten Werte bleiben im Verlauf und lassen sich weiterhin löschen.",
  "member.erase_first":
    "Die Einträge behalten die privaten Werte bis zu ihrer nächsten Änderung. Löschen Sie sie " +
    "vorher.",
  "member.new": "$1 ist neu und $2.",
  "member.type": "$1 erhält einen anderen Typ oder andere Grenzen.",
  "member.length_max": "$1 fasst bis zu $2 Zeichen statt $3.",
  "member.length_min": "$1 braucht mindestens $2 Zeichen statt $3.",
  "member.number_max": "$1 erlaubt Zahlen bis $2 statt bis $3.",
  "member.number_min": "$1 erlaubt Zahlen ab $2 statt ab $3.",
  "member.required": "$1 wird zur Pflichtangabe.",
  "member.optional": "$1 wird freiwillig.",
  "member.audience_changed": "$1 wird $2. Bisher: $3.",
  "member.renamed": "$1 heißt künftig $2.",
  "member.default_removed": "$1 hat nicht mehr die Vorgabe $2.",
  "member.default_new": "$1 hat die Vorgabe $2, auch in gespeicherten Einträgen ohne Wert.",
  "member.default_changed":
    "$1 hat die Vorgabe $2 statt $3, auch in gespeicherten Einträgen ohne Wert.",
  "member.default_for_new":
    "$1 hat in neuen Einträgen die Vorgabe $2. Gespeicherte Einträge bleiben, wie sie sind.",
  "member.restored": "$1 kann wieder neue Werte erhalten.",
  "member.replaced": "$1 wird durch $2 ersetzt und erhält keine neuen Werte.",
  "member.unique": "$1 ist eindeutig.",
  "member.not_unique": "$1 ist nicht mehr eindeutig.",
  "member.initial": "$1 lässt sich beim Anlegen und Korrigieren nicht setzen.",
  "member.not_initial": "$1 lässt sich jetzt beim Anlegen und Korrigieren setzen.",
  "member.audience": "$1 ist $2.",

  "number.removed": "Die Tabelle $1 vergibt keine laufenden Nummern mehr.",
  "number.office": "Neue Einträge erhalten in $1 eine Nummer der Form $2.",
  "number.changed":
    "Neue Einträge von $1 erhalten Nummern der Form $2. Die vorhandenen behalten ihre Nummern.",

  "object.contract": "Vertrag $1",
  "object.action": "Aktion $1",
  "object.no_collection": "keine Tabelle",
  "object.collection": "Tabelle $1",

  "period.until_erased": "bis zu ihrer Löschung",
  "period.year": "$1 Jahr lang",
  "period.years": "$1 Jahre lang",

  "program.changed": "Das Programm der Aktion $1 ändert sich.",
  "program.limits": "Die Grenzen oder die Texte der Aktion $1 ändern sich.",

  "review.pending":
    "Dieser Knoten hat den Vertrag $1 noch nicht geprüft. Versuchen Sie es noch einmal.",
  "review.incomplete":
    "Ein Teil des Vertrags $1 ist nicht mehr hochgeladen. Wer den Vorschlag gemacht hat, muss " +
    "ihn zurückziehen und den Vertrag neu registrieren.",
  "review.verified": "Der Knoten hat den Quelltext übersetzt und genau diesen Vertrag erhalten.",
  "review.breaks_records":
    "Stimmen Sie nicht zu: Der Vertrag $1 könnte vorhandene Einträge unbrauchbar machen, sodass " +
    "keine Aktion sie mehr lesen, korrigieren oder löschen kann. $2",
  "review.takeover":
    "Der Vertrag $1 übernimmt Namen oder Tabellen, die andere Funktionen verwendet haben. Er " +
    "wandelt deren Einträge nicht um.",
  "review.new_readers": "Neue Werte können mehr Lesende haben als bisher die privaten.",

  "rights.added": "In der Tabelle $1 gilt für $2 dieses Recht: $3.",
  "rights.removed": "In der Tabelle $1 entfällt für $2 dieses Recht: $3.",
  "rights.condition": "Es betrifft Einträge mit `$1`.",
  "rights.without_history": "Dieses Recht öffnet keine früheren Werte.",
  "rights.reason": "Dieses Recht verlangt einen Grund.",
  "rights.own_key": "Dieses Recht verlangt einen eigenen Schlüssel.",
  "rights.first_state": "In der Tabelle $1 ändert sich $2 nur durch Schritte und beginnt mit $3.",
  "rights.no_steps": "In der Tabelle $1 hat $2 keine Schritte mehr.",
  "rights.sets_all":
    "In der Tabelle $1 können $2 alle Spalten eines neuen Eintrags ausfüllen, auch solche, die sie danach nicht ändern dürfen.",
  "rights.labels": "Die Beschriftungen der Schritte von $1 ändern sich.",

  "role.reads": "Mit der Rolle $1 kann ein Wallet private Werte lesen, auch schon vorhandene.",
  "role.no_holders": "Kein Wallet hat sie.",
  "role.holders": "Diese Wallets haben sie schon: $1.",
  "role.any_owner": "Mit der Rolle $1 kann ein Wallet die Einträge aller Organisationen ändern.",
  "role.managers": "Die Leitung von $1 kann sie ohne Zustimmung vergeben.",
  "role.unguarded": "Ein Admin allein kann sie auch nach Annahme dieses Vorschlags vergeben.",

  "sign_off.removed": "Die Abzeichnung $1 von $2 entfällt, auch in abgezeichneten Einträgen.",
  "sign_off.new": "Die Abzeichnung $1 von $2 ist neu und bedeutet $3.",
  "sign_off.meaning":
    "Die Abzeichnung $1 von $2 bedeutet $3. Abgezeichnete Einträge behalten ihre Bedeutung.",
  "sign_off.refuses_authors": "Wer einen Eintrag geschrieben hat, kann $1 von $2 nicht abzeichnen.",
  "sign_off.refuses_new_authors":
    "Wer künftig einen Eintrag schreibt, kann $1 von $2 nicht abzeichnen.",
  "sign_off.allows_authors":
    "Auch wer einen Eintrag geschrieben hat, kann jetzt $1 von $2 abzeichnen.",
  "sign_off.locks": "Die Abzeichnung $1 von $2 sperrt einen Eintrag.",
  "sign_off.unlocks": "Die Abzeichnung $1 von $2 sperrt einen Eintrag nicht mehr.",

  "subject.each_value": "Jeder Wert von $1",
  "subject.member": "Die Spalte $1 von $2",
  "subject.argument": "Das Argument $1 von $2",

  "takeover.from_retired": "Er übernimmt die $1 vom stillgelegten Vertrag $2.",
  "takeover.function": "Er übernimmt die einzelne Funktion $1.",
  "takeover.collection": "Er übernimmt die Tabelle $1 mit ihren Einträgen.",

  "form.new":
    "Das Formular $1 ist neu: Alle können ohne Anmeldung $2 für $3 einsenden. Die Leitung muss es für einen Knoten einschalten, und jede Einsendung wird angenommen oder abgelehnt.",
  "form.changed": "Das Formular $1 fragt jetzt nach $2 von $3.",
  "form.office": "Das Formular $1 nennt als Stelle $2.",
  "form.declaration": "Das Formular $1 verlangt die Erklärung $2.",
  "form.no_office": "Das Formular $1 nennt jetzt die Organisation seines Knotens.",
  "form.no_declaration": "Das Formular $1 verlangt keine Erklärung mehr.",
  "form.introduction": "Die Einleitung des Formulars $1 lautet $2.",
  "form.no_introduction": "Das Formular $1 hat keine Einleitung mehr.",
  "form.removed": "Das Formular $1 entfällt.",
  "view.removed": "Die Ansicht $1 entfällt.",
  "view.new": "Die Ansicht $1 ist neu.",
  "view.changed": "Die Ansicht $1 ändert sich.",
  "view.published":
    "Die Ansicht $1 kann veröffentlicht werden: Alle können dann ohne Anmeldung $2 in $3 lesen. Die Leitung muss sie für einen Knoten einschalten.",
  "view.all_records": "allen Einträgen von $1",
  "view.some_records": "den Einträgen von $1 mit `$2`",
  "view.published_private": "Das veröffentlicht die privaten Spalten $1 von $2.",
  "view.unpublished": "Die Ansicht $1 kann nicht mehr veröffentlicht werden.",
  "form.switched_off":
    "Diese Version schaltet das Formular $1 aus, bis die Leitung es wieder einschaltet.",
  "view.switched_off":
    "Diese Version schaltet die veröffentlichte Ansicht $1 aus, bis die Leitung sie wieder einschaltet.",
  "button.loses_column":
    "Die Spalte $1 von $2 steht in diesen Schaltflächen: $3. Sie laufen erst wieder, wenn Sie sie bearbeiten.",
  "button.loses_choice":
    "Die Spalte $1 von $2 bietet $3 nicht mehr an. Diese Schaltflächen verwenden den Wert: $4.",
  "button.loses_view":
    "Die Ansicht $1 ist die Bedingung dieser Schaltflächen: $2. Sie laufen erst wieder, wenn Sie sie bearbeiten.",
  "wording.loses_column":
    "Die Spalte $1 von $2 steht in diesen Vorlagen: $3. Deren Dokumente haben eine Lücke, bis Sie das Feld entfernen.",
  "view.order": "Die Reihenfolge der Ansichten ändert sich.",
};
export default texts;
