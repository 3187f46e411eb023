// SPDX-License-Identifier: Apache-2.0
// The node's sentences about a contract.  node_text.tsx explains the placeholders.
import type {NodeSentences} from "./node_text";

const subjects = {
  "The member {} of {}": "Die Spalte $1 von $2",
  "The argument {} of {}": "Das Argument $1 von $2",
  "Each value of {}": "Jeder Wert von $1",
  public: "öffentlich",
  "private, for all readers of its collection": "privat, für alle Lesenden der Sammlung",
  "private, for its owner and the organisations that it names":
    "privat, für die eigene Organisation und die von ihr genannten",
  "every wallet": "jedes Wallet",
  "wallets with the role {*}": "Wallets mit der Rolle $1",
  "{} or {*}": "$1 oder $2",
  "no collection": "keine Sammlung",
  "the contract {}": "Vertrag $1",
  "the action {}": "Aktion $1",
  "the collection {}": "Sammlung $1",
  "single function {}": "einzelne Funktion $1",
  "action {} of {}": "Aktion $1 von $2",
  "until they are erased": "bis zu ihrer Löschung",
  "for {} year": "$1 Jahr lang",
  "for {} years": "$1 Jahre lang",
};

const contracts = {
  "Register the contract {} version {}.": "Den Vertrag $1 in Version $2 registrieren.",
  "Register the contract {} version {}, which replaces version {}.":
    "Den Vertrag $1 in Version $2 registrieren, die Version $3 ersetzt.",
  "Retire the contract {} with its actions {…}.":
    "Den Vertrag $1 mit seinen Aktionen $2 stilllegen.",
  "Its records stay.": "Seine Einträge bleiben.",
  "The node has compiled the source, and got exactly this contract.":
    "Der Knoten hat den Quelltext übersetzt und genau diesen Vertrag erhalten.",
  "The network has version {} of {*}, so this one must be higher.":
    "Das Netzwerk hat Version $1 von $2, diese muss also höher sein.",
  "It takes over {*} from the retired contract {}.":
    "Er übernimmt die $1 vom stillgelegten Vertrag $2.",
  "It takes over the single function {}.": "Er übernimmt die einzelne Funktion $1.",
  "It takes over the collection {} with its records.":
    "Er übernimmt die Sammlung $1 mit ihren Einträgen.",
  "The contract {} owns {*}.": "Dem Vertrag $1 gehört die $2.",
  "The {*} can no longer use {}.": "Die $1 kann $2 nicht mehr verwenden.",
  "The {*} can no longer change {}.": "Die $1 kann $2 nicht mehr ändern.",
  "The day of the contract follows UTC{} instead of UTC{}.":
    "Der Tag des Vertrags richtet sich nach UTC$1 statt nach UTC$2.",
  "The view {…} is removed.": "Die Ansicht $1 entfällt.",
  "The view {…} is new.": "Die Ansicht $1 ist neu.",
  "The view {…} changes.": "Die Ansicht $1 ändert sich.",
  "The order of the views changes.": "Die Reihenfolge der Ansichten ändert sich.",
  "The labels change.": "Die Beschriftungen ändern sich.",
};

const actions = {
  "The action {} lets the organisation in {} change the record of another owner.":
    "Mit der Aktion $1 kann die Organisation in $2 den Eintrag einer anderen ändern.",
  "The action {} no longer lets the organisation in {} change a record.":
    "Mit der Aktion $1 kann die Organisation in $2 keinen Eintrag mehr ändern.",
  "The action {} shares its private values with the organisation in {}.":
    "Die Aktion $1 teilt ihre privaten Werte mit der Organisation in $2.",
  "The action {} no longer shares its private values with the organisation in {}.":
    "Die Aktion $1 teilt ihre privaten Werte nicht mehr mit der Organisation in $2.",
  "The action {} is retired.": "Die Aktion $1 wird stillgelegt.",
  "The action {} is new.": "Die Aktion $1 ist neu.",
  "It is for {*}, and uses {*}.": "Sie ist für $1 und verwendet $2.",
  "The action {} is for {*} instead of {*}.": "Die Aktion $1 ist für $2 statt für $3.",
  "The action {} uses {*} instead of {*}.": "Die Aktion $1 verwendet $2 statt $3.",
  "The program of the action {} changes.": "Das Programm der Aktion $1 ändert sich.",
  "The limits or the texts of the action {} change.":
    "Die Grenzen oder die Texte der Aktion $1 ändern sich.",
  "The action {} no longer has the condition `{…}`.":
    "Die Aktion $1 hat nicht mehr die Bedingung `$2`.",
  "The action {} has the condition `{…}` instead of `{…}`.":
    "Die Aktion $1 hat die Bedingung `$2` statt `$3`.",
  "The action {} has the condition `{…}`.": "Die Aktion $1 hat die Bedingung `$2`.",
  "The action {} needs an own key.": "Die Aktion $1 braucht einen eigenen Schlüssel.",
  "The action {} no longer needs an own key.":
    "Die Aktion $1 braucht keinen eigenen Schlüssel mehr.",
  "The action {} needs a reason.": "Die Aktion $1 braucht einen Grund.",
  "The action {} no longer needs a reason.": "Die Aktion $1 braucht keinen Grund mehr.",
  "The action {} can change the records of all organisations.":
    "Die Aktion $1 kann die Einträge aller Organisationen ändern.",
  "The action {} can no longer change the records of other organisations.":
    "Die Aktion $1 kann die Einträge anderer Organisationen nicht mehr ändern.",
};

const collections = {
  "The records of {} are outdated until they are recomputed.":
    "Die Einträge von $1 sind veraltet, bis sie neu berechnet werden.",
  "A record whose values change then needs new sign-offs.":
    "Ein Eintrag, dessen Werte sich dabei ändern, muss neu abgezeichnet werden.",
  "The collection {} no longer gives running numbers.":
    "Die Sammlung $1 vergibt keine laufenden Nummern mehr.",
  "New records of {} get numbers of the form {…}.":
    "Neue Einträge von $1 erhalten Nummern der Form $2.",
  "Stored ones keep theirs.": "Die vorhandenen behalten ihre Nummern.",
  "New private values of {} are also for the organisation in {}.":
    "Neue private Werte von $1 sind auch für die Organisation in $2.",
  "New private values of {} need not be for the organisation in {}.":
    "Neue private Werte von $1 müssen nicht für die Organisation in $2 sein.",
  "The contract gets the collection {}.": "Der Vertrag erhält die Sammlung $1.",
  "The collection {} is no longer used.": "Die Sammlung $1 wird nicht mehr verwendet.",
  "Its records stay, but no later version can use them.":
    "Ihre Einträge bleiben, aber keine spätere Version kann sie verwenden.",
  "The collection {} is owned: each record belongs to an organisation.":
    "In der Sammlung $1 gehört jeder Eintrag einer Organisation.",
  "The collection {} is no longer owned: its records are not protected from other organisations.":
    "Die Einträge der Sammlung $1 sind nicht mehr vor anderen Organisationen geschützt.",
  "The collection {} is shared: other contracts can read it.":
    "Andere Verträge können die Sammlung $1 lesen.",
  "The collection {} is no longer shared.":
    "Andere Verträge können die Sammlung $1 nicht mehr lesen.",
  "The collection {} no longer checks `{…}`.": "Die Sammlung $1 prüft `$2` nicht mehr.",
  "The collection {} now checks `{…}`.": "Die Sammlung $1 prüft jetzt `$2`.",
  "A stored record that fails this must be corrected with its next change.":
    "Ein Eintrag, der das nicht erfüllt, muss bei seiner nächsten Änderung korrigiert werden.",
  "The collection {} has the key ({…}).": "Die Sammlung $1 hat den Schlüssel ($2).",
  "Generated actions find only the records that are stored under it.":
    "Erzeugte Aktionen finden nur die Einträge, die darunter gespeichert sind.",
  "The description of the collection {} changes.": "Die Beschreibung der Sammlung $1 ändert sich.",
};

const audit = {
  "The collection {} keeps earlier private values and files {*}.":
    "Die Sammlung $1 bewahrt frühere private Werte und Dateien $2 auf.",
  "The collection {} no longer keeps earlier private values and files.":
    "Die Sammlung $1 bewahrt frühere private Werte und Dateien nicht mehr auf.",
  "Those that exist already stay {*}.": "Die vorhandenen bleiben $1 erhalten.",
  "Its private values stay in the history, and can still be erased.":
    "Ihre privaten Werte bleiben im Verlauf und lassen sich weiterhin löschen.",
  "If an earlier version has kept private values of {}, no action can erase them any more.":
    "Falls eine frühere Version private Werte von $1 aufbewahrt hat, kann keine Aktion sie mehr " +
    "löschen.",
  "The collection {} keeps earlier private values, and nobody could erase them.":
    "Die Sammlung $1 bewahrt frühere private Werte auf, und niemand könnte sie löschen.",
  "Keep it, and its right `erase`.": "Behalten Sie die Sammlung und ihr Recht `erase`.",
  "No action can then erase the earlier private values of {}.":
    "Keine Aktion kann dann die früheren privaten Werte von $1 löschen.",
  "The sign-off {} of {} is new, and means {…}.":
    "Die Abzeichnung $1 von $2 ist neu und bedeutet $3.",
  "The sign-off {} of {} is removed, also from signed records.":
    "Die Abzeichnung $1 von $2 entfällt, auch in abgezeichneten Einträgen.",
  "The sign-off {} of {} means {…}.": "Die Abzeichnung $1 von $2 bedeutet $3.",
  "Signed records keep their meaning.": "Abgezeichnete Einträge behalten ihre Bedeutung.",
  "The sign-off {} of {} refuses the authors of a record.":
    "Wer einen Eintrag geschrieben hat, kann $1 von $2 nicht abzeichnen.",
  "The sign-off {} of {} refuses those who write a record from now on.":
    "Wer künftig einen Eintrag schreibt, kann $1 von $2 nicht abzeichnen.",
  "The sign-off {} of {} no longer refuses the authors of a record.":
    "Auch wer einen Eintrag geschrieben hat, kann jetzt $1 von $2 abzeichnen.",
  "The sign-off {} of {} locks a record.": "Die Abzeichnung $1 von $2 sperrt einen Eintrag.",
  "The sign-off {} of {} no longer locks a record.":
    "Die Abzeichnung $1 von $2 sperrt einen Eintrag nicht mehr.",
};

const certificates = {
  "The certificate of {} is new.": "Die Bescheinigung für $1 ist neu.",
  "It shows {…} to its holder.": "Sie zeigt der Person, die sie erhält: $1.",
  "The certificate of {} is called {…}.": "Die Bescheinigung für $1 heißt $2.",
  "The certificate of {} shows {…}.": "Die Bescheinigung für $1 zeigt $2.",
  "Those that are issued keep their members.": "Die ausgestellten behalten ihre Angaben.",
  "The certificate of {} has another `while`, which also applies to those that are issued.":
    "Die Bescheinigung für $1 hat ein anderes `while`, das auch für die ausgestellten gilt.",
  "The certificate of {} has another `until`.": "Die Bescheinigung für $1 hat ein anderes `until`.",
  "Those that are issued keep their last day.": "Die ausgestellten behalten ihren letzten Tag.",
  "The certificate of {} is missing, so nobody could withdraw or publish those that are issued.":
    "Die Bescheinigung für $1 fehlt, niemand könnte also die ausgestellten zurückziehen oder " +
    "veröffentlichen.",
  "Keep it, if only with a role that nobody has.":
    "Behalten Sie sie, notfalls mit einer Rolle, die niemand hat.",
};

const members = {
  "{*} is computed as `{…}` instead of `{…}`.": "$1 wird als `$2` statt als `$3` berechnet.",
  "{*} is computed as `{…}`.": "$1 wird als `$2` berechnet.",
  "That replaces its stored values.": "Das ersetzt die gespeicherten Werte.",
  "{*} is no longer computed.": "$1 wird nicht mehr berechnet.",
  "Records keep its last values.": "Die Einträge behalten die letzten Werte.",
  "{*} is replaced by {}, and gets no new values.":
    "$1 wird durch $2 ersetzt und erhält keine neuen Werte.",
  "{*} can get new values again.": "$1 kann wieder neue Werte erhalten.",
  "{*} has the default {…} instead of {…}, also in stored records that lack it.":
    "$1 hat die Vorgabe $2 statt $3, auch in gespeicherten Einträgen ohne Wert.",
  "{*} has the default {…}, also in stored records that lack it.":
    "$1 hat die Vorgabe $2, auch in gespeicherten Einträgen ohne Wert.",
  "{*} no longer has the default {…}.": "$1 hat nicht mehr die Vorgabe $2.",
  "{*} is removed.": "$1 entfällt.",
  "Records keep its private values until their next change.":
    "Die Einträge behalten die privaten Werte bis zu ihrer nächsten Änderung.",
  "Erase them first.": "Löschen Sie sie vorher.",
  "{*} is new, and {*}.": "$1 ist neu und $2.",
  "{*} changes its type or its limits.": "$1 erhält einen anderen Typ oder andere Grenzen.",
  "{*} becomes required.": "$1 wird zur Pflichtangabe.",
  "{*} becomes optional.": "$1 wird freiwillig.",
  "{*} becomes {*}.": "$1 wird $2.",
  "It was {*}.": "Bisher: $1.",
  "{*} is renamed to {}.": "$1 heißt künftig $2.",
  "{*} is unique.": "$1 ist eindeutig.",
  "{*} is no longer unique.": "$1 ist nicht mehr eindeutig.",
  "{*} is not set by callers of create and update.":
    "$1 lässt sich beim Anlegen und Korrigieren nicht setzen.",
  "{*} can now be set by callers of create and update.":
    "$1 lässt sich jetzt beim Anlegen und Korrigieren setzen.",
  "{*} is public.": "$1 ist öffentlich.",
  "{*} is private, for all readers of its collection.":
    "$1 ist privat, für alle Lesenden der Sammlung.",
  "{*} is private, for its owner and the organisations that it names.":
    "$1 ist privat, für die eigene Organisation und die von ihr genannten.",
};

const corrections = {
  "In line {}, the role {} instead of {*} may change the records of all organisations.":
    "In Zeile $1 darf die Rolle $2 statt $3 die Einträge aller Organisationen ändern.",
  "The admins must approve who gets this role.":
    "Die Admins müssen zustimmen, wer diese Rolle erhält.",
  "Only admins may erase the private values of {}.":
    "Nur Admins dürfen die privaten Werte von $1 löschen.",
  "The column {} of {} is renamed, because conditions could not tell it from the built-in value.":
    "Die Spalte $1 von $2 wird umbenannt, weil Bedingungen sie mit dem eingebauten Wert " +
    "verwechseln.",
  "A right that compares it with another column now tests who makes the change, and no longer this column.":
    "Ein Recht, das sie mit einer anderen Spalte vergleicht, prüft jetzt, wer die Änderung macht, " +
    "und nicht mehr diese Spalte.",
  "Only a developer can correct line {} of the source, where {…}.":
    "Zeile $1 des Quelltexts lässt sich nur von Hand korrigieren („$2“).",
};

const warnings = {
  "The contract {} takes names or collections that other functions have used.":
    "Der Vertrag $1 übernimmt Namen oder Sammlungen, die andere Funktionen verwendet haben.",
  "It does not convert their records.": "Er wandelt deren Einträge nicht um.",
  "New values may get more readers than private values have had.":
    "Neue Werte können mehr Lesende haben als bisher die privaten.",
  "This node has not examined the contract {} yet.":
    "Dieser Knoten hat den Vertrag $1 noch nicht geprüft.",
  "Try again.": "Versuchen Sie es noch einmal.",
  "A part of the contract {} is no longer uploaded.":
    "Ein Teil des Vertrags $1 ist nicht mehr hochgeladen.",
  "Its proposer must withdraw this change, and register the contract again.":
    "Wer die Änderung vorgeschlagen hat, muss sie zurückziehen und den Vertrag neu registrieren.",
  "The role {} lets a wallet change the records of all organisations.":
    "Mit der Rolle $1 kann ein Wallet die Einträge aller Organisationen ändern.",
  "No wallet has it.": "Kein Wallet hat sie.",
  "These wallets have it already: {…}.": "Diese Wallets haben sie schon: $1.",
  "The managers of {…} can give it without approval.":
    "Die Leitung von $1 kann sie ohne Zustimmung vergeben.",
  "One admin alone can still give it after this change.":
    "Ein Admin allein kann sie auch nach dieser Änderung vergeben.",
};

const texts: NodeSentences = {
  parts: subjects,
  whole: {
    ...contracts,
    ...actions,
    ...collections,
    ...certificates,
    ...corrections,
    ...warnings,
    ...audit,
    ...members,
  },
};
export default texts;
