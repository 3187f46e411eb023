// SPDX-License-Identifier: Apache-2.0
#include "statements/workbook.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "registers/period.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;
using sheets::CellStyle;

namespace {

enum SheetRank : int { kAboutRank, kRowsRank, kChangesRank, kProtocolRank };

/// These leave room for a suffix and a number in the 31 characters of a name.
constexpr std::size_t kRowsNameMax = 24;
constexpr std::size_t kChangesNameMax = 13;
constexpr std::size_t kCellBytesMax = sheets::kExcelCellUnitsMax - 100;

void cut_long_cells(Json::Array& cells, const Wording& words) {
    for (Json& cell : cells) {
        const auto* text = cell.string();
        if (text == nullptr || text->size() <= kCellBytesMax) continue;
        auto end = kCellBytesMax;
        while ((static_cast<unsigned char>((*text)[end]) & 0xC0U) == 0x80U) --end;
        cell = text->substr(0, end) + words.choose("… [cut off; the trail has the rest]",
                                                   "… [gekürzt; der Rest steht im Ordner trails]");
    }
}

const char* name_kind(const CellWriter& cells, const Change& change) {
    const auto& label = change.entry.label;
    const auto& words = cells.words;
    if (label.is_erasure && cells.scope.is_foreign(label))
        return words.choose("Erasure by a later owner", "Werte vom neuen Eigentümer gelöscht");
    if (label.is_erasure && !cells.scope.is_covered(label))
        return words.choose("Erasure after the period", "Werte nach dem Zeitraum gelöscht");
    if (label.is_erasure) return words.choose("Erasure", "Werte gelöscht");
    if (!label.after) return words.choose("Deleted", "Gelöscht");
    if (!label.before) return words.choose("Created", "Angelegt");
    if (cells.scope.is_hand_over(label)) return words.choose("Handed over", "Übergeben");
    return change.before ? words.choose("Changed", "Geändert")
                         : words.choose("Taken over", "Übernommen");
}

std::string write_authors(const CellWriter& cells, const Json& body) {
    const auto height = loose::number_or(body, "height", 0);
    const auto sender = loose::text_or_empty(body, "wallet");
    auto text = cells.name_person(sender, height) + cells.remark_on_key(sender, height);
    const auto identify = [&](const std::string& id) {
        return cells.identify_person(id, height) + cells.remark_on_key(id, height);
    };
    if (body.find("proposer") != nullptr)
        text += cells.words.choose("\nProposed by ", "\nVorgeschlagen von ") +
                identify(loose::text_or_empty(body, "proposer"));
    for (const auto& id : loose::list_texts(body, "approvals"))
        text += cells.words.choose("\nApproved by ", "\nGenehmigt von ") + identify(id);
    return text;
}

/// Returns the names and the reasons, with one line for each action.
std::pair<std::string, std::string> write_actions(const CellWriter& cells, const Change& change) {
    std::string names;
    std::string reasons;
    for (const Json& action :
         loose::items_or_none(loose::member_or_null(change.entry.body, "actions"))) {
        if (!names.empty()) {
            names += '\n';
            reasons += '\n';
        }
        names += cells.label_action(loose::text_or_empty(action, "name"));
        if (const Json* reason = action.find("reason"))
            reasons += cells.write_phrase(change.entry.key, change.reasons, {}, *reason);
    }
    return {std::move(names), std::move(reasons)};
}

std::string write_erased(const CellWriter& cells, const Json& body) {
    std::set<std::string> labels;
    for (const auto& name : loose::list_texts(body, "erased"))
        labels.insert(cells.label_member(
            cells.scope.versions.find_column(cells.scope.description.lineage.current_name(name))));
    return fmt::format("[{}: {}]",
                       cells.words.choose("earlier values erased", "frühere Werte gelöscht"),
                       fmt::join(labels, "; "));
}

sheets::SheetColumn plan_column(const registers::ColumnType& type) {
    if (type.is(registers::kIntegerType)) return {14, CellStyle::integer};
    if (!type.is(registers::kDateType) && !type.is(registers::kDecimalType)) return {28};
    auto format = type.kind->make_cell_format(type);
    return {16, CellStyle::text, {std::move(format.code), std::move(format.write_number)}};
}

Json write_total(const Total& total, const Wording& words) {
    if (total.missing > 0)
        return words.choose("[missing cells: ", "[fehlende Zellen: ") +
               std::to_string(total.missing) + ']';
    std::int64_t integer = 0;
    const char* end = total.sum.data() + total.sum.size();
    const auto read = std::from_chars(total.sum.data(), end, integer);
    return read.ec == std::errc{} && read.ptr == end ? Json{integer} : Json{total.sum};
}

std::vector<std::string> list_other_members(const Record& record,
                                            const std::set<std::string>& described) {
    std::vector<std::string> others;
    for (const auto& member : loose::members_or_none(record.members))
        if (!described.contains(member.name)) others.push_back(member.name);
    return others;
}

std::vector<std::pair<const char*, const char*>> explain_statement(const Wording& words) {
    if (words.is_german)
        return {{"Inhalt",
                 "Diese Arbeitsmappe zeigt die Zeilen zum Stichtag, ihre Summen und die Änderungen "
                 "im Zeitraum. Ein Text in eckigen Klammern ist ein Hinweis, kein Wert."},
                {"Prüfung",
                 "Die Arbeitsmappe allein beweist nichts. Prüfen Sie die ZIP-Datei, aus der sie "
                 "stammt: jotchain verify DATEI.zip --network ID. Die Seite verify.html prüft die "
                 "Datei im Browser und zeigt eigene Tabellen. Beziehen Sie das Programm oder die "
                 "Seite und die ID des Netzwerks aus einer anderen Quelle als diese Datei."},
                {"Grenzen",
                 "Der Nachweis zeigt nicht, was nie eingetragen wurde, und nicht, ob ein Eintrag "
                 "wahr ist. Nur ein externer Zeuge oder ein früherer Nachweis schließt eine zweite "
                 "Geschichte aus."}};
    return {{"content",
             "This workbook shows the rows on the day, their totals, and the changes of the "
             "period. A text in square brackets is a remark, and not a value."},
            {"how to check",
             "The workbook alone proves nothing. Check the ZIP file that it came in: jotchain "
             "verify FILE.zip --network ID. The page verify.html checks that file in a browser, "
             "and shows its own tables. Get the program or the page, and the id of the network, "
             "from another source than this file."},
            {"limits",
             "A statement does not show what was never entered, or whether an entry was true. Only "
             "an outside witness or an earlier statement excludes a second history."}};
}

}  // namespace

void Workbook::begin_sheet(sheets::SheetPlan plan) {
    cut_long_cells(plan.header, words_);
    writer_.begin_sheet(std::move(plan));
}

void Workbook::add_row(Json::Array cells) {
    cut_long_cells(cells, words_);
    writer_.add_row(cells);
}

void Workbook::begin_changes(const CellWriter& cells) {
    // No collection can have a name with a blank.
    sheets::SheetPlan plan{cells.trail.substr(0, kChangesNameMax) +
                               words_.choose(" changes", " Änderungen"),
                           {{8, CellStyle::integer}},
                           {words_.choose("Entry", "Eintrag")},
                           kChangesRank};
    if (cells.trail == kContractsTrail || cells.trail == kWalletsTrail) plan.rank = kProtocolRank;
    if (cells.trail == kContractsTrail)
        plan.name = words_.choose("Changes of contracts", "Änderungen der Verträge");
    if (cells.trail == kWalletsTrail)
        plan.name = words_.choose("Changes of rights", "Änderungen der Rechte");
    const auto add = [&](std::size_t width, const std::string& heading) {
        plan.columns.push_back({width, CellStyle::lines});
        plan.header.emplace_back(heading);
    };
    add(20, words_.choose("Time in ", "Zeit in ") + registers::name_time_zone(words_.zone));
    add(20, words_.choose("Record", "Datensatz"));
    add(14, words_.choose("Kind", "Art"));
    add(24, "Person");
    add(26, words_.choose("Action", "Aktion"));
    add(32, words_.choose("Reason", "Grund"));
    add(48, words_.choose("Before", "Vorher"));
    add(48, words_.choose("After", "Nachher"));
    add(48, words_.choose("Wallet of the person", "Wallet der Person"));
    begin_sheet(std::move(plan));
}

void Workbook::add_change(const CellWriter& cells, const Change& change) {
    const auto& entry = change.entry;
    auto [actions, reasons] = write_actions(cells, change);
    const auto write_side = [&](const Record* record) {
        return record != nullptr ? cells.write_lines(entry.key, *record, change.members) : "";
    };
    Json::Array row;
    row.reserve(10);
    row.emplace_back(entry.number);
    row.emplace_back(registers::write_local_time(entry.label.time, words_.zone));
    row.emplace_back(
        cells.trail == kWalletsTrail
            ? cells.identify_person(entry.key, loose::number_or(entry.body, "height", 0))
            : guard_cell(entry.key));
    row.emplace_back(name_kind(cells, change));
    row.emplace_back(write_authors(cells, entry.body));
    row.emplace_back(std::move(actions));
    row.emplace_back(std::move(reasons));
    row.emplace_back(write_side(change.before ? &*change.before : nullptr));
    row.emplace_back(entry.label.is_erasure ? write_erased(cells, entry.body)
                                            : write_side(change.after));
    row.emplace_back(guard_cell(loose::text_or_empty(entry.body, "wallet")));
    add_row(std::move(row));
}

void Workbook::add_rows(const CellWriter& cells, const Rows& rows, const std::vector<Total>& totals,
                        bool are_foreign) {
    const auto& description = cells.scope.description;
    auto members = description.list_names();
    std::erase_if(members, [&](const std::string& member) {
        return cells.scope.versions.find_column(member) != member;
    });
    members.resize(std::min(members.size(), sheets::kExcelColumnsMax - 2));
    const std::set described(members.begin(), members.end());
    const auto sign_offs = SignOffRules{description}.names();
    sheets::SheetPlan plan{cells.trail.substr(0, kRowsNameMax),
                           {{20}},
                           {words_.choose("Record", "Datensatz")},
                           kRowsRank};
    if (are_foreign)
        plan.name =
            cells.trail.substr(0, kChangesNameMax) + words_.choose(" of others", " von anderen");
    for (const auto& member : members) {
        plan.columns.push_back(plan_column(description.type_of(member)));
        plan.header.emplace_back(cells.label_member(member));
    }
    bool has_others = false;
    rows.for_each([&](const std::string& /*key*/, const Record& record) {
        has_others = has_others || !list_other_members(record, described).empty();
    });
    if (has_others) {
        plan.columns.push_back({60, CellStyle::lines});
        plan.header.emplace_back(words_.choose("[Other values]", "[Weitere Werte]"));
    }
    begin_sheet(std::move(plan));
    rows.for_each([&](const std::string& key, const Record& record) {
        Json::Array row{guard_cell(key)};
        for (const auto& member : members) {
            const Json* value = record.members.find(member);
            if (value != nullptr && sign_offs.contains(member) &&
                !record.signing.sign_offs.contains(member))
                row.emplace_back(
                    words_.choose("[no valid sign-off] ", "[keine gültige Abzeichnung] ") +
                    cells.write_phrase(key, record, member, *value));
            else
                row.push_back(cells.write_cell(key, record, member));
        }
        if (has_others)
            row.emplace_back(cells.write_lines(key, record, list_other_members(record, described)));
        add_row(std::move(row));
    });
    Json::Array last{are_foreign ? words_.choose("[Total of these rows; others may be missing]",
                                                 "[Summe dieser Zeilen; weitere können fehlen]")
                                 : words_.choose("[Total]", "[Summe]")};
    for (const auto& member : members) {
        const auto total = std::ranges::find(totals, member, &Total::member);
        last.push_back(total != totals.end() ? write_total(*total, words_) : Json{});
    }
    if (!totals.empty()) add_row(std::move(last));
    writer_.end_sheet();
}

void Workbook::finish(const Findings& findings) {
    begin_sheet({words_.choose("About this statement", "Über diesen Nachweis"),
                 {{20, CellStyle::lines}, {110, CellStyle::lines}},
                 {words_.choose("Statement", "Nachweis"),
                  fmt::format("{}", fmt::join(findings.subject.collections, ", "))},
                 kAboutRank});
    for (const auto& [heading, text] : findings.describe(words_)) add_row({heading, text});
    add_row({words_.choose("network", "Netzwerk"), findings.proven.network.hex()});
    for (const auto& [heading, text] : explain_statement(words_)) add_row({heading, text});
    writer_.end_sheet();
    writer_.finish();
}

}  // namespace statements
