// SPDX-License-Identifier: Apache-2.0
#include "statements/findings.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace statements {

namespace {

using Sentences = std::vector<std::pair<std::string, std::string>>;

template <class... Values>
std::string say(const Wording& words, const char* english, const char* german,
                const Values&... values) {
    return fmt::format(fmt::runtime(words.choose(english, german)), values...);
}

void describe_times(const Findings& findings, const Wording& words, Sentences& out) {
    const auto& subject = findings.subject;
    const auto& proven = findings.proven;
    auto complete = findings.find_complete() == subject.at
                        ? words.write_time(subject.at)
                        : say(words, "block {} of {}", "Block {} von {}", proven.height.value,
                              words.write_time(proven.time));
    if (proven.time < subject.at)
        complete += say(words, ". Later changes up to {} may be missing.",
                        ". Spätere Änderungen bis {} können fehlen.", words.write_time(subject.at));
    out.emplace_back(words.choose("complete up to", "vollständig bis"), std::move(complete));
    auto from = words.write_time(std::max(subject.from, proven.begins));
    if (subject.from <= proven.begins)
        from += words.choose(". The trails began then, so no earlier change is known.",
                             ". Damals begann die Aufzeichnung; frühere sind nicht bekannt.");
    out.emplace_back(words.choose("changes from", "Änderungen ab"), std::move(from));
}

std::string describe_size(const CollectionFindings& found, const Subject& subject,
                          const Wording& words) {
    auto text = say(words, "{}. Rows: {}. Changes: {}. Erasures: {}.",
                    "{}. Zeilen: {}. Änderungen: {}. Löschungen privater Werte: {}.", found.name,
                    found.rows, found.changes, found.erasures);
    if (found.entries == 0)
        return text + words.choose(" It has never had an entry, so check its name.",
                                   " Es hatte nie einen Eintrag; prüfen Sie den Namen.");
    if (!found.is_for_owner) return text;
    if (found.named_rows > 0)
        return text + say(words, " These are the records of {}.",
                          " Das sind die Datensätze von {}.", subject.owner.value());
    text += say(words, " The records of other owners than {} are left out.",
                " Datensätze anderer Eigentümer als {} sind ausgelassen.", subject.owner.value());
    if (found.names_owner) return text;
    return text + words.choose(" No entry names this owner, so check its id.",
                               " Kein Eintrag nennt diesen Eigentümer; prüfen Sie die ID.");
}

std::string write_gaps(const std::vector<NumberGap>& gaps, const Wording& words) {
    constexpr std::size_t kListedMax = 100;
    std::vector<std::string> texts;
    for (const auto& [range, first, last] : gaps) {
        if (texts.size() == kListedMax) {
            texts.push_back(say(words, "and {} more", "und {} weitere", gaps.size() - kListedMax));
            break;
        }
        auto& text = texts.emplace_back(std::to_string(first));
        if (last > first) text += say(words, " to {}", " bis {}", last);
        if (!range.empty()) text += " (" + range + ')';
    }
    return fmt::format("{}", fmt::join(texts, ", "));
}

void describe_cautions(const CollectionFindings& found, const Wording& words, Sentences& out) {
    const auto* heading = words.choose("  note", "  Hinweis");
    const auto note = [&](std::int64_t count, const char* english, const char* german) {
        if (count > 0) out.emplace_back(heading, say(words, english, german, count));
    };
    note(found.partial_sign_offs, "Sign-offs whose rows also show values that were not signed: {}",
         "Abzeichnungen, deren Zeilen auch nicht abgezeichnete Werte zeigen: {}");
    note(found.erased_cells, "Cells of the rows that are marked as erased: {}",
         "Zellen der Zeilen, die als gelöscht markiert sind: {}");
    note(found.outdated_rows, "Rows that are older than a formula: {}",
         "Zeilen, die älter als eine Formel sind: {}");
    note(found.derived_columns,
         "Derived columns, which an export has but no statement: {}. Statements and sign-offs "
         "cover only their inputs.",
         "Abgeleitete Spalten, die ein Export enthält, aber kein Nachweis: {}. Nachweise und "
         "Abzeichnungen umfassen nur ihre Eingabewerte.");
    note(found.named_rows,
         "Records of others that name this owner: {}. They are genuine, but only a statement for "
         "all owners proves that none is missing or was changed later.",
         "Datensätze anderer, die diesen Eigentümer nennen: {}. Sie sind echt, aber nur ein "
         "Nachweis "
         "für alle Eigentümer beweist, dass keiner fehlt oder später geändert wurde.");
    for (const auto& [is_restore, began, ended] : found.incidents)
        out.emplace_back(
            is_restore ? words.choose("  restore", "  Wiederherstellung")
                       : words.choose("  failure", "  Ausfall"),
            say(words, "from {} to {}", "von {} bis {}", words.write_time(began),
                words.write_time(ended)) +
                (is_restore ? words.choose(". Changes of this period may be lost.",
                                           ". Änderungen dieses Zeitraums können verloren sein.")
                            : ""));
    if (!found.gaps.empty())
        out.emplace_back(heading, words.choose("Running numbers that no entry has: ",
                                               "Laufende Nummern ohne Eintrag: ") +
                                      write_gaps(found.gaps, words));
}

void describe_collection(const CollectionFindings& found, const Subject& subject,
                         const Wording& words, Sentences& out) {
    out.emplace_back(words.choose("collection", "Verzeichnis"),
                     describe_size(found, subject, words));
    if (found.withheld > 0)
        out.emplace_back(
            words.choose("  withheld", "  zurückgehalten"),
            say(words, "{} of {} entries, which are of a later time or of other owners",
                "{} von {} Einträgen, die später sind oder andere Eigentümer betreffen",
                found.withheld, found.entries));
    for (const auto& total : found.totals)
        out.emplace_back(words.choose("  total", "  Summe"),
                         guard_phrase(total.column) + ": " +
                             (total.missing == 0
                                  ? total.sum
                                  : say(words, "unknown. Missing cells: {}",
                                        "unbekannt. Fehlende Zellen: {}", total.missing)));
    for (const auto& [name, count] : found.signed_rows)
        out.emplace_back(words.choose("  sign-off", "  Abzeichnung"),
                         say(words, "{}: {} of {} rows", "{}: {} von {} Zeilen", guard_phrase(name),
                             count, found.rows));
    // The workbooks of existing statements have the second wording, and must still match.
    const std::string author =
        found.has_service_author
            ? words.choose("a service account or a person", "ein Dienstkonto oder eine Person")
            : words.choose("the person", "die Person");
    if (found.held_changes + found.held_sign_offs > 0)
        out.emplace_back(
            words.choose("  held keys", "  verwahrte Schlüssel"),
            say(words,
                "The organisation's node has signed for {2} in {0} of the changes, and in {1} "
                "of the sign-offs of the rows.",
                "Bei {0} der Änderungen und bei {1} der Abzeichnungen der Zeilen hat der Knoten "
                "der Organisation für {2} signiert.",
                found.held_changes, found.held_sign_offs, author));
    describe_cautions(found, words, out);
    if (found.disclosed == 0 && found.lacking.empty()) return;
    auto lacking = found.lacking;
    out.emplace_back(words.choose("  private values", "  private Werte"),
                     say(words, "{} shown, {} withheld, {} erased, {} expired",
                         "{} gezeigt, {} zurückgehalten, {} gelöscht, {} abgelaufen",
                         found.disclosed, lacking[Fate::Kind::withheld],
                         lacking[Fate::Kind::erased], lacking[Fate::Kind::expired]));
}

}  // namespace

base::Time Findings::find_complete() const {
    return std::min(subject.at, base::Time{proven.time.seconds - 1});
}

Sentences Findings::describe(const Wording& words) const {
    Sentences out;
    describe_times(*this, words, out);
    for (const auto& found : collections) describe_collection(found, subject, words, out);
    if (files + missing_files > 0)
        out.emplace_back(words.choose("attached files", "Anhänge"),
                         say(words, "{} included, {} withheld", "{} beigefügt, {} zurückgehalten",
                             files, missing_files));
    out.emplace_back(words.choose("proven in", "bewiesen in"),
                     say(words, "block {} of {}", "Block {} vom {}", proven.height.value,
                         words.write_time(proven.time)));
    return out;
}

}  // namespace statements
