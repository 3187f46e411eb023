// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>

#include "published/words.hpp"

namespace published {

/// The fixed texts of a form in one language.
struct FormWords {
    const Words* common = nullptr;
    std::string_view optional, send, retention, received, keep_number, not_sent, declaration;
    // These say why an entry was not saved.
    std::string_view has_mistakes, outdated, absent, unavailable;
    std::string_view full, too_many, too_large, empty, unreadable;
    // These are shown beside a field.
    std::string_view missing, bad_characters, too_short, too_long, too_many_bytes, bad_choice;
    std::string_view bad_integer, bad_decimal, minimum, maximum, bad_date, bad_time;
    std::string_view skipped_time, early_year, bad_email;
    std::string_view missing_file, bad_file, large_file, not_declared;
    // These are about the files of a refused entry.
    std::string_view choose_files_again, too_many_files, large_files, busy_with_files;
};

inline constexpr FormWords kEnglishForm{
    .common = &kEnglish,
    .optional = "optional",
    .send = "Send",
    .retention = "Your entry waits for the staff for at most {} days, and is then deleted. If they "
                 "accept it, your answers become a record in their register.",
    .received = "Your entry was received.",
    .keep_number = "Keep this number, and give it if you ask about your entry.",
    .not_sent = "No new entry was saved.",
    .declaration = "Declaration",
    .has_mistakes = "Correct these answers, and send the form again.",
    .outdated = "The page was out of date. If you have no number for this entry yet, check your "
                "answers and send the form again.",
    .absent = "No form is open at this address. If you have no number for this entry yet, copy "
              "your answers, or try again later.",
    .unavailable = "This form takes no entries at present. Try again later.",
    .full = "Too many entries are waiting for the staff. Try again later.",
    .too_many = "Too many entries have come from your network. Try again in a few minutes.",
    .too_large = "Your answers are too long in total. Shorten the longest one.",
    .empty = "Fill in at least one field.",
    .unreadable = "The request is not an answer to a form. Open the form, and fill it in there.",
    .missing = "Fill in this field.",
    .bad_characters = "This text has characters that cannot be stored. Type it again.",
    .too_short = "Enter at least {} characters.",
    .too_long = "Enter at most {} characters. This text has {}.",
    .too_many_bytes = "Enter a shorter text.",
    .bad_choice = "Choose an answer from the list.",
    .bad_integer = "Enter a whole number, without separators.",
    .bad_decimal = "Enter a number such as 2.5, without thousands separators. The limit of decimal "
                   "places is {}.",
    .minimum = "The minimum is {}.",
    .maximum = "The maximum is {}.",
    .bad_date = "Enter a date that exists, such as 2027-03-31.",
    .bad_time = "Enter a date and a time, such as 2027-03-31 09:30.",
    .skipped_time = "This time does not exist, because the clocks are put forward on that day.",
    .early_year = "This year is before 1000. Enter all its four digits, such as 1985.",
    .bad_email = "Enter one e-mail address, such as ada@example.org.",
    .missing_file = "Choose a file.",
    .bad_file = "This file is not of a type that is named here. Choose another one.",
    .large_file = "This file is too large. Choose a smaller one.",
    .not_declared = "Tick this box to send the form.",
    .choose_files_again = "Choose your files again, because the browser does not keep them.",
    .too_many_files = "The office takes no further files at present. Try again tomorrow, or send "
                      "the form without files.",
    .large_files = "A file is larger than 10 MB. Go back, and choose a smaller one.",
    .busy_with_files = "Too many files are arriving just now. Go back, and send the form again in "
                       "a minute.",
};

inline constexpr FormWords kGermanForm{
    .common = &kGerman,
    .optional = "freiwillig",
    .send = "Absenden",
    .retention = "Ihre Einsendung wartet höchstens {} Tage auf die Bearbeitung und wird dann "
                 "gelöscht. Wird sie angenommen, kommen Ihre Angaben in das Register.",
    .received = "Ihre Einsendung ist eingegangen.",
    .keep_number = "Bewahren Sie diese Nummer auf und nennen Sie sie bei Rückfragen.",
    .not_sent = "Es wurde keine neue Einsendung gespeichert.",
    .declaration = "Erklärung",
    .has_mistakes = "Korrigieren Sie diese Angaben und senden Sie das Formular noch einmal ab.",
    .outdated = "Die Seite war veraltet. Wenn Sie für diese Einsendung noch keine Nummer haben, "
                "prüfen Sie Ihre Angaben und senden Sie das Formular noch einmal ab.",
    .absent = "Unter dieser Adresse ist kein Formular geöffnet. Wenn Sie noch keine Nummer haben, "
              "kopieren Sie Ihre Angaben oder versuchen Sie es später noch einmal.",
    .unavailable = "Dieses Formular nimmt zurzeit nichts an. Versuchen Sie es später noch einmal.",
    .full =
        "Zu viele Einsendungen warten auf die Bearbeitung. Versuchen Sie es später noch einmal.",
    .too_many = "Aus Ihrem Netz kamen zu viele Einsendungen. Versuchen Sie es in einigen Minuten "
                "noch einmal.",
    .too_large = "Ihre Angaben sind insgesamt zu lang. Kürzen Sie die längste.",
    .empty = "Füllen Sie mindestens ein Feld aus.",
    .unreadable = "Die Anfrage ist keine Antwort auf ein Formular. Öffnen Sie das Formular und "
                  "füllen Sie es dort aus.",
    .missing = "Füllen Sie dieses Feld aus.",
    .bad_characters =
        "Dieser Text enthält Zeichen, die sich nicht speichern lassen. Tippen Sie ihn neu.",
    .too_short = "Geben Sie mindestens {} Zeichen ein.",
    .too_long = "Geben Sie höchstens {} Zeichen ein. Dieser Text hat {}.",
    .too_many_bytes = "Geben Sie einen kürzeren Text ein.",
    .bad_choice = "Wählen Sie eine Antwort aus der Liste.",
    .bad_integer = "Geben Sie eine ganze Zahl ohne Trennzeichen ein.",
    .bad_decimal = "Geben Sie eine Zahl wie 2,5 ohne Tausenderpunkte ein. Die Zahl der "
                   "Nachkommastellen ist auf {} begrenzt.",
    .minimum = "Der kleinste Wert ist {}.",
    .maximum = "Der größte Wert ist {}.",
    .bad_date = "Geben Sie ein gültiges Datum ein, etwa 31.03.2027.",
    .bad_time = "Geben Sie Datum und Uhrzeit ein, etwa 2027-03-31 09:30.",
    .skipped_time = "Diese Uhrzeit gibt es nicht, weil die Uhren an dem Tag vorgestellt werden.",
    .early_year = "Dieses Jahr liegt vor 1000. Geben Sie alle vier Ziffern ein, etwa 1985.",
    .bad_email = "Geben Sie eine E-Mail-Adresse ein, etwa ada@example.org.",
    .missing_file = "Wählen Sie eine Datei aus.",
    .bad_file = "Diese Datei hat keinen der hier genannten Typen. Wählen Sie eine andere.",
    .large_file = "Diese Datei ist zu groß. Wählen Sie eine kleinere.",
    .not_declared = "Setzen Sie hier ein Häkchen, um das Formular abzusenden.",
    .choose_files_again = "Wählen Sie Ihre Dateien erneut aus, denn der Browser behält sie nicht.",
    .too_many_files = "Zurzeit werden keine weiteren Dateien angenommen. Versuchen Sie es morgen "
                      "noch einmal oder senden Sie das Formular ohne Dateien ab.",
    .large_files =
        "Eine Datei ist größer als 10 MB. Gehen Sie zurück und wählen Sie eine kleinere.",
    .busy_with_files = "Gerade kommen zu viele Dateien an. Gehen Sie zurück und senden Sie das "
                       "Formular in einer Minute noch einmal ab.",
};

inline const FormWords& choose_form_words(std::string_view language) {
    return language == kGerman.code ? kGermanForm : kEnglishForm;
}

}  // namespace published
