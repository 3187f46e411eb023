// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>

namespace published {

/// The fixed texts of a published view in one language.
struct Words {
    std::string_view code, other_code, other_language;
    std::string_view yes, no;
    std::string_view search, show_all, download;
    std::string_view entry, entries, no_entries;
    std::string_view page, of, previous, next;
    std::string_view not_found, bad_request, unavailable;
    /// Its arguments are the year, the month and the day as in `2027-04-08`, then `Apr` and `8`.
    std::string_view date;
    char decimal_mark;
};

inline constexpr Words kEnglish{
    .code = "en",
    .other_code = "de",
    .other_language = "Deutsch",
    .yes = "Yes",
    .no = "No",
    .search = "Search",
    .show_all = "Show all",
    .download = "Download",
    .entry = "entry",
    .entries = "entries",
    .no_entries = "No entries were found.",
    .page = "Page",
    .of = "of",
    .previous = "Previous",
    .next = "Next",
    .not_found = "Nothing is published at this address.",
    .bad_request = "The address has a mistake.",
    .unavailable = "This list is not available at present. Try again later.",
    .date = "{4} {3} {0}",
    .decimal_mark = '.',
};

inline constexpr Words kGerman{
    .code = "de",
    .other_code = "en",
    .other_language = "English",
    .yes = "Ja",
    .no = "Nein",
    .search = "Suchen",
    .show_all = "Alle zeigen",
    .download = "Herunterladen",
    .entry = "Eintrag",
    .entries = "Einträge",
    .no_entries = "Es wurden keine Einträge gefunden.",
    .page = "Seite",
    .of = "von",
    .previous = "Zurück",
    .next = "Weiter",
    .not_found = "Unter dieser Adresse ist nichts veröffentlicht.",
    .bad_request = "Die Adresse enthält einen Fehler.",
    .unavailable = "Diese Liste ist zurzeit nicht verfügbar. Versuchen Sie es später noch einmal.",
    .date = "{2}.{1}.{0}",
    .decimal_mark = ',',
};

inline const Words& choose_words(std::string_view language) {
    return language == kGerman.code ? kGerman : kEnglish;
}

}  // namespace published
