// SPDX-License-Identifier: Apache-2.0
import type {DocumentTexts} from "./texts_en";

const texts: DocumentTexts = {
  documents: {
    template: {
      purpose:
        "Briefe, Bescheide und Rechnungen. Zum Drucken öffnen Sie einen Eintrag oder markieren Zeilen und wählen „Dokumente“.",
      notSetUp: "Dokumente sind noch nicht eingerichtet",
      setUpAdvice: "Ein Admin tut das einmal. Kein Register ändert sich dadurch.",
      addContract: "Dokumente einrichten",
      needsApproval: "Dokumente sind eingerichtet, sobald die anderen Admins zugestimmt haben.",
      needsRole: (role) =>
        `Um Vorlagen zu schreiben, brauchen Sie die Rolle ${role}. Ein Admin oder Ihre Leitung vergibt sie auf dieser Seite.`,
      editors: "Wer schreiben darf",
      one: "Vorlage",
      none: "Diese Tabelle hat noch keine Vorlagen",
      add: "Neue Vorlage",
      nameTaken: "Eine Vorlage mit diesem Namen gibt es schon. Geben Sie einen anderen ein.",
      leave: "Diese Vorlage ist nicht gespeichert. Seite verlassen?",
      conflict: "Jemand hat diese Vorlage inzwischen geändert.",
    },
    wordings: "Vorlagen",
    edit: "Bearbeiten",
    adopt: "Für meine Organisation kopieren",
    history: "Verlauf",
    isPublic: "Eine Vorlage ist nicht privat.",
    isPublicAdvice:
      "Tippen Sie keine persönlichen Daten. Fügen Sie ein Feld ein; sein Wert wird hier nicht gespeichert.",
    name: "Name der Vorlage",
    locale: "Sprache des Dokuments",
    parts: {letterhead: "Briefkopf", addressee: "Anschrift", wording: "Text"},
    field: "Feld",
    optionalField: "Optionales Feld",
    ifAny: (label) => `${label} (falls vorhanden)`,
    specials: {today: "Heutiges Datum", logo: "Logo", qr: "QR-Code des Zertifikats"},
    bold: "Fett",
    heading: "Überschrift",
    table: "Tabelle",
    linkedRows: "Verknüpfte Zeilen",
    columns: (max) => `Bis zu ${max} Spalten, in der Reihenfolge Ihrer Auswahl`,
    tableMayBeEmpty: "Die Tabelle darf leere Zellen oder keine Zeilen haben",
    insert: "Einfügen",
    sample: "Anderen Eintrag zeigen",
    missingHere: "Bei diesem Eintrag fehlt:",
    setLogo: "Logo ändern",
    logo: "Logo",
    logoHint: "Ein Bild bis 5 MB, das nicht privat ist. Das Feld „Logo“ zeigt es.",
    badLogo: "Wählen Sie eine PNG-, JPEG- oder SVG-Datei mit höchstens 5 MB.",
    removeLogo: "Logo entfernen",
    needsName: (max) => `Geben Sie einen Namen mit bis zu ${max} Zeichen ein.`,
    needsText: "Geben Sie einen Text ein.",
    saveCopy: "Als Kopie speichern",
    conflictAdvice:
      "Speichern Sie Ihre Fassung unter neuem Namen als Kopie, oder ersetzen Sie die andere. Sie bleibt im Verlauf.",
    replace: "Durch meine ersetzen",
    faults: {
      unreadable:
        "Diese Vorlage ist ungültig. Stellen Sie im Verlauf eine frühere Fassung wieder her.",
      tooLong:
        "Diese Vorlage ist zu lang. Der Text kann 300 Zeilen und etwa 10.000 lateinische Buchstaben haben, Briefkopf und Anschrift je 1.000.",
      tooManyFields:
        "Eine Vorlage kann bis zu 100 Felder und 4 Tabellen haben. Entfernen Sie einige.",
      misplacedTable:
        "Eine Tabelle kann nur im Text stehen. Entfernen Sie sie aus Briefkopf oder Anschrift.",
    },
    incomplete: (count) =>
      count === 1 ? "Bei 1 Eintrag fehlt ein Wert." : `Bei ${count} Einträgen fehlen Werte.`,
    printIncomplete: "Auch diese drucken, mit einer Linie für jeden fehlenden Wert",
    print: (count) => (count === 1 ? "1 Dokument drucken" : `${count} Dokumente drucken`),
    onlyAdded: "Diese Briefe nennen nur die Zeilen, die die Schaltfläche soeben hinzugefügt hat.",
    printAdvice:
      "Für eine Datei wählen Sie „Als PDF speichern“. Behalten Sie A4, Maßstab und Ränder bei. Öffnen Sie in Firefox „Weitere Einstellungen“, und schalten Sie „Kopf- und Fußzeilen drucken“ aus.",
    changesWait:
      "Einige Ihrer Änderungen sind noch nicht gespeichert und fehlen in den Dokumenten.",
    tooMany: (max) =>
      `Sie können bis zu ${max} Dokumente auf einmal drucken. Markieren Sie weniger Zeilen.`,
    tooManyRows: (max) =>
      `Diese Einträge haben mehr als ${max} verknüpfte Zeilen. Markieren Sie weniger.`,
    tooManyPictures: (max) =>
      `Die Bilder dieser Einträge haben mehr als ${max}. Markieren Sie weniger.`,
    causes: {
      empty: "leer",
      withheld: "für Sie verborgen",
      erased: "gelöscht",
      not_delivered: "noch nicht auf diesem Knoten",
      removed: "die Spalte wurde entfernt",
      deleted: "der Eintrag wurde gelöscht",
      no_logo: "noch kein Bild gewählt",
      no_picture: "kein PNG-, JPEG- oder WebP-Bild",
      large_picture: "größer als 10 MB",
      overflow: "zu lang für das Fenster eines Umschlags",
    },
  },
};

export default texts;
