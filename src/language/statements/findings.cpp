// SPDX-License-Identifier: Apache-2.0
#include "statements/findings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "contract/disclosure.hpp"

namespace statements {

using base::Json;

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
    text += say(words, " The records of other owners than {} are left out.",
                " Datensätze anderer Eigentümer als {} sind ausgelassen.", subject.owner.value());
    if (found.names_owner) return text;
    return text + words.choose(" No entry names this owner, so check its id.",
                               " Kein Eintrag nennt diesen Eigentümer; prüfen Sie die ID.");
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
                         guard_phrase(total.member) + ": " +
                             (total.missing == 0
                                  ? total.sum
                                  : say(words, "unknown. Missing cells: {}",
                                        "unbekannt. Fehlende Zellen: {}", total.missing)));
    for (const auto& [name, count] : found.signed_rows)
        out.emplace_back(words.choose("  sign-off", "  Abzeichnung"),
                         say(words, "{}: {} of {} rows", "{}: {} von {} Zeilen", guard_phrase(name),
                             count, found.rows));
    if (found.held_changes + found.held_sign_offs > 0)
        out.emplace_back(
            words.choose("  held keys", "  verwahrte Schlüssel"),
            say(words,
                "The organisation's node has signed for the person in {} of the changes, and in {} "
                "of the sign-offs of the rows.",
                "Bei {} der Änderungen und bei {} der Abzeichnungen der Zeilen hat der Knoten der "
                "Organisation für die Person signiert.",
                found.held_changes, found.held_sign_offs));
    if (found.disclosed == 0 && found.lacking.empty()) return;
    auto lacking = found.lacking;
    out.emplace_back(words.choose("  private values", "  private Werte"),
                     say(words, "{} shown, {} withheld, {} erased, {} expired",
                         "{} gezeigt, {} zurückgehalten, {} gelöscht, {} abgelaufen",
                         found.disclosed, lacking[Fate::Kind::withheld],
                         lacking[Fate::Kind::erased], lacking[Fate::Kind::expired]));
}

/// Requires: the names are distinct.
Json make_object(Json::Object members) { return Json::object_of(std::move(members)).value(); }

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

Json report_rows(const Rows& rows) {
    Json::Object values;
    Json::Object sign_offs;
    std::int64_t undisclosed = 0;
    for (const auto& row : rows) {
        const auto& [key, record] = row;
        const auto open = [&](const std::string& digest) -> std::optional<Json> {
            const auto found = row.second.secrets.find(digest);
            if (found != row.second.secrets.end() && found->second->value)
                return Json{Json::Array{Json::object({{"disclosed", *found->second->value}})}};
            ++undisclosed;
            return std::nullopt;
        };
        values.push_back(
            {key,
             contract::reveal(record.is_object ? record.members : *record.members.find(kWholeValue),
                              open)});
        Json::Array names;
        for (const auto& one : record.sign_offs) names.emplace_back(one.first);
        if (!names.empty()) sign_offs.push_back({key, std::move(names)});
    }
    auto report = Json::object({{"undisclosed", undisclosed}});
    report.set("rows", make_object(std::move(values)));
    report.set("signed", make_object(std::move(sign_offs)));
    return report;
}

Json make_report(const Findings& findings,
                 const std::function<void(const std::string&, Json&)>& extend) {
    const auto& subject = findings.subject;
    const auto& proven = findings.proven;
    auto report =
        Json::object({{"at", subject.at.seconds},
                      {"begins", proven.begins.seconds},
                      {"block", Json::object({{"height", proven.height.value},
                                              {"iat", proven.time.seconds},
                                              {"id", proven.block.hex()}})},
                      {"complete", findings.find_complete().seconds},
                      {"files", static_cast<std::int64_t>(findings.files)},
                      {"from", subject.from.seconds},
                      {"missing_files", static_cast<std::int64_t>(findings.missing_files)},
                      {"network", proven.network.hex()}});
    if (subject.owner) report.set("owner", *subject.owner);
    if (subject.workbook) report.set("workbook", "compared");
    auto collections = Json::object();
    for (const auto& found : findings.collections) {
        auto totals = Json::object();
        for (const auto& total : found.totals)
            totals.set(total.member, total.missing == 0
                                         ? Json::object({{"sum", total.sum}})
                                         : Json::object({{"missing", total.missing}}));
        auto item = found.report;
        item.set("changes", found.changes);
        item.set("totals", std::move(totals));
        item.set("undisclosed_changes", found.undisclosed_changes);
        if (found.held_changes + found.held_sign_offs > 0)
            item.set("held", Json::object({{"changes", found.held_changes},
                                           {"sign_offs", found.held_sign_offs}}));
        extend(found.name, item);
        collections.set(found.name, std::move(item));
    }
    report.set("collections", std::move(collections));
    return report;
}

}  // namespace statements
