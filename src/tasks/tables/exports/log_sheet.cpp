// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/log_sheet.hpp"

#include <fmt/format.h>

#include <cstddef>
#include <span>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/records.hpp"
#include "contract/contract.hpp"
#include "registers/cell.hpp"
#include "registers/cell_text.hpp"
#include "registers/period.hpp"
#include "tables/record_comparison.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kChangesPreparedTogether = 1'000;

Json make_log_cell(const Json& value) {
    return registers::write_cell(registers::read_marked_cell(value), registers::CellStyle::worded);
}

/// A record that is no object has the member `value`, as in lists.
Json make_log_cell(const Json& record, const std::string& member) {
    return make_log_cell(has_own_members(record) ? loose::member_or_null(record, member) : record);
}

constexpr std::ptrdiff_t kTitleColumn = 2;
constexpr std::size_t kColumnsFromMember = 10;  // `old` and `new` follow it

/// Takes the cells of all columns.
Json make_log_row(Json::Array cells, const LogWording& wording) {
    if (!wording.has_titles()) cells.erase(cells.begin() + kTitleColumn);
    return cells;
}

Json make_log_header(lang::UtcOffset zone, const LogWording& wording) {
    Json::Array cells;
    cells.emplace_back(wording.name_column("time") + " (" + registers::name_time_zone(zone) + ')');
    for (const char* name :
         {"collection", "record", "key", "change", "member", "old", "new", "person", "organisation",
          "action", "reason", "approvals", "block", "transaction"})
        cells.emplace_back(wording.name_column(name));
    return make_log_row(std::move(cells), wording);
}

/// Adds at least one row.  All rows of a change differ only in three cells.
void add_log_rows(const Json& change, lang::UtcOffset zone, LogWording& wording,
                  const ExportLimit& limit, ScratchRows& rows) {
    auto entry = wording.describe(change);
    if (entry.members.empty()) entry.members.emplace_back();
    const auto time = registers::write_local_time({client::number_of(change, "iat")}, zone);
    const auto reasons = fmt::format("{}", fmt::join(entry.reasons, "; "));
    auto row = make_log_row({time,
                             entry.collection,
                             entry.title,
                             client::text_of(change, "key"),
                             entry.kind,
                             {},
                             {},
                             {},
                             entry.person,
                             entry.organisation,
                             entry.actions,
                             reasons,
                             entry.approvals,
                             client::number_of(change, "height"),
                             client::text_of(change, "transaction")},
                            wording);
    const auto cells = std::span{*row.array()}.last(kColumnsFromMember);
    for (auto& [name, before, after] : entry.members) {
        cells[0] = std::move(name);
        cells[1] = std::move(before);
        cells[2] = std::move(after);
        rows.add(row);
        limit.check((rows.size() - 1) * row.array()->size(), rows.count_bytes());
    }
}

}  // namespace

Json ColumnJoiner::join(Json change) {
    const auto name = client::text_of(change, "collection");
    if (contract::is_protocol_collection(name)) return change;
    if (!tables_.contains(name)) tables_[name] = client::request_table(node_, name);
    return tables_.at(name)->lineage.join_change(std::move(change));
}

bool has_own_members(const Json& value) {
    return value.members() != nullptr && !registers::Missing::from_marker(value);
}

LogEntry LogWording::describe(const Json& change) {
    LogEntry entry{.collection = client::text_of(change, "collection"),
                   .kind = client::name_kind_of_change(change),
                   .person = client::describe_author(change),
                   .organisation = loose::member_or_null(change, "organisation"),
                   .actions = fmt::format("{}", fmt::join(client::list_action_names(change), ", ")),
                   .approvals = client::describe_approvals(change)};
    auto names = client::texts_of(change, change.find("erased") != nullptr ? "erased" : "changed");
    if (names.empty()) names.emplace_back();  // a record that is no object still shows its value
    for (const auto& name : names)
        entry.members.push_back({name, make_log_cell(loose::member_or_null(change, "before"), name),
                                 make_log_cell(loose::member_or_null(change, "after"), name)});
    for (const auto& reason : client::list_reasons(change))
        entry.reasons.push_back(write_cell(make_log_cell(reason)));
    return entry;
}

LogSheet read_log_sheet(const client::Node& node, client::ChangeLogSelection selection,
                        LogWording& wording, const ExportLimit& limit) {
    selection.needs_unchanged = wording.has_titles();
    selection.reads_ahead = true;
    LogSheet log{{"changes", ScratchRows{Json::Array(1)}}};
    auto& rows = log.sheet.rows;
    ColumnJoiner columns{node};
    Json::Array waiting;
    const auto add_waiting = [&](lang::UtcOffset zone) {
        wording.prepare(waiting);
        for (const auto& change : std::exchange(waiting, {}))
            add_log_rows(change, zone, wording, limit, rows);
    };
    log.summary = client::read_change_log(node, selection, [&](Json change, lang::UtcOffset zone) {
        ++log.changes;
        waiting.push_back(columns.join(std::move(change)));
        if (waiting.size() == kChangesPreparedTogether) add_waiting(zone);
    });
    add_waiting(log.summary.zone);
    rows.replace(0, make_log_header(log.summary.zone, wording));
    return log;
}

}  // namespace tables
