// SPDX-License-Identifier: Apache-2.0
#include "tables/row_doubts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <set>
#include <unordered_map>

#include "api/admission/record_guards.hpp"
#include "base/loose_json.hpp"
#include "registers/numbers/identifiers.hpp"
#include "registers/numbers/numbering.hpp"
#include "tables/fields/field_reader.hpp"
#include "tables/registers/cell_merge.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr auto kCellDoubts =
    std::to_array<std::string_view>({"became_date", "decimal_id", kEarlyYearCode, "garbled",
                                     "lost_letter", "lost_zeros", "rounded_id", "swapped_date"});
constexpr auto kNewRecordDoubts = std::to_array<std::string_view>(
    {"equal_record", "odd_header", "odd_heading", "odd_numbering", "odd_row", "odd_total"});

bool is_node_doubt(std::string_view code) {
    return std::ranges::contains(api::kDoubtTypes, code, &api::ProblemType::code);
}

/// A value that the record has already stays, so that its other columns can be corrected.
bool saves_cell(const ImportColumns& columns, const ImportRow& row, const Remark& warning) {
    const auto* field = columns.fields().find(loose::text_or_empty(warning.params, "field"));
    const Json* value = field != nullptr ? field->find_in(row.action) : nullptr;
    const auto adds_value = [value](const ValueChange& change) {
        const auto text = base::write_json(*value);
        return base::write_json(change.after).contains(text) &&
               !base::write_json(change.before).contains(text);
    };
    return value != nullptr &&
           (row.status == RowStatus::added || std::ranges::any_of(row.changes, adds_value));
}

bool is_doubt(const ImportColumns& columns, const ImportRow& row, const Remark& warning) {
    if (std::ranges::contains(kCellDoubts, warning.code)) return saves_cell(columns, row, warning);
    if (std::ranges::contains(kNewRecordDoubts, warning.code))
        return row.status == RowStatus::added;
    return warning.code == kEmptiesPrivateCode || is_node_doubt(warning.code);
}

/// The file alone need not show it, because all its cells can have lost their zeros.
void warn_of_dropped_zeros(const ImportColumns& columns, ImportRow& row) {
    for (const auto& [member, before, after] : row.changes) {
        const auto* field = columns.fields().find(member);
        if (field == nullptr || before.string() == nullptr || after.string() == nullptr) continue;
        const std::string_view old = *before.string();
        const auto cells = columns.columns_of(field->path);
        if (old.starts_with('0') && old.find_first_not_of("0123456789") == std::string::npos &&
            !cells.empty() &&
            old.substr(std::min(old.find_first_not_of('0'), old.size() - 1)) == *after.string() &&
            !std::ranges::contains(row.warnings, "lost_zeros", &Remark::code))
            row.warnings.push_back({"lost_zeros",
                                    field->path + " lacks the leading zeros of its stored value.",
                                    Json::object({{"field", field->path}}), cells.front()});
    }
}

bool writes_column(const ImportRow& row, const std::string& column) {
    return row.is_unsaved() && (row.status == RowStatus::added ||
                                std::ranges::contains(row.changes, column, &ValueChange::member));
}

void add_doubt(const ImportColumns& columns, const Json& doubt, ImportRow& row) {
    Remark remark{loose::text_or_empty(doubt, "code"), loose::text_or_empty(doubt, "message"),
                  Json::object({{"sentence", loose::member_or_null(doubt, "coded_message")}})};
    if (const auto* field = columns.fields().find(loose::text_or_empty(doubt, "column")))
        if (const auto cells = columns.columns_of(field->path); !cells.empty())
            remark.column = cells.front();
    if (std::ranges::none_of(row.warnings, [&remark](const Remark& known) {
            return known.code == remark.code && known.column == remark.column;
        }))
        row.warnings.push_back(std::move(remark));
}

}  // namespace

api::Force parse_import_force(const std::string& text) {
    std::vector<std::string_view> codes{kEmptiesPrivateCode};
    codes.append_range(kCellDoubts);
    codes.append_range(kNewRecordDoubts);
    auto force = api::Force::parse(text, std::move(codes));
    if (!force) throw client::UsageError{"--force " + force.error()};
    return std::move(*force);
}

void add_node_doubt(const ImportColumns& columns, const Json& doubt, ImportRow& row) {
    // `find_number_jumps` knows better.
    if (loose::text_or_empty(doubt, "code") != api::kNumberJump.code ||
        !columns.fields().description().takes_record())
        add_doubt(columns, doubt, row);
}

void find_number_jumps(const client::Node& node, const ImportColumns& columns,
                       const std::string& organisation, const RowList& rows) {
    const auto& action = columns.fields().description();
    const auto read_counter = [&](const std::string& key) {
        return node.find("/v1/state/" + action.contract().name_index() + '/' + key)
            .value_or(Json{});
    };
    for (const auto& field : columns.fields().fields()) {
        const auto column = field.short_path();
        const auto numbering = registers::Numbering::find(action.table(), column);
        if (!numbering || !action.takes_record()) continue;
        std::map<std::string, ImportRow*> numbered;
        for (auto* row : rows)
            if (const Json* value = field.find_in(row->action);
                value != nullptr && writes_column(*row, column)) {
                numbered[write_cell(*value)] = row;
                row->forced.emplace(api::kNumberJump.code);
            }
        const auto texts = std::ranges::to<std::vector>(std::views::keys(numbered));
        for (const auto& jump : numbering->list_jumps(texts, organisation, read_counter))
            add_doubt(columns,
                      api::Doubt{api::kNumberJump, api::describe_jump(jump), {}, column}.to_json(),
                      *numbered.at(jump.text));
    }
}

void find_look_alike_rows(DryRunner& runner, const ImportColumns& columns, const RowList& rows) {
    std::unordered_map<std::string, std::string> first_texts;  // by collection and look
    for (auto* row : rows) {
        const auto slash = row->record.find('/');
        if (!row->is_unsaved()) continue;
        const auto collection = slash == std::string::npos
                                    ? columns.fields().description().table().name
                                    : row->record.substr(0, slash);
        if (collection.empty()) continue;
        const auto& record = loose::member_or_null(row->action, registers::kRecordArgument);
        const auto key = row->record.substr(slash + 1);
        for (const auto& one :
             registers::IdentifierColumns{runner.describe(collection)}.list(key, record)) {
            if (!writes_column(*row, one.column)) continue;
            const auto& first = first_texts.emplace(collection + one.look, one.text).first->second;
            if (first != one.text)
                add_doubt(columns,
                          api::Doubt{api::kLookAlike,
                                     api::describe_look_alike(one.text, first, collection),
                                     {},
                                     one.column}
                              .to_json(),
                          *row);
        }
    }
}

void settle_doubts(const ImportColumns& columns, const api::Force& force, const RowList& rows) {
    std::set<const ImportRow*> missing;  // new records that are left out
    for (auto* row : rows) {
        if (!row->is_unsaved()) continue;
        const bool is_new = row->status == RowStatus::added;
        warn_of_dropped_zeros(columns, *row);
        std::optional<Remark> fault;
        std::set<std::string> open;
        for (const auto& warning : row->warnings) {
            if (!is_doubt(columns, *row, warning)) continue;
            row->doubts.insert(warning.code);
            if (is_node_doubt(warning.code)) row->forced.insert(warning.code);
            if (row->is_kept || force.answers(warning.code)) continue;
            open.insert(warning.code);
            if (fault)
                fault->message += ' ' + warning.message;
            else
                fault = warning;
        }
        if (fault)
            fault->message += fmt::format(" To save it anyway, pass --keep-rows {} or --force={}.",
                                          row->number, fmt::join(open, ","));
        for (const auto* parent : row->parents)
            if (!fault && missing.contains(parent))
                fault = Remark{
                    "parent_left_out",
                    fmt::format("The row refers to row {}, which is left out.", parent->number),
                    Json::object({{"row", parent->number}})};
        if (!fault) continue;
        row->refuse(std::move(*fault));
        if (is_new) missing.insert(row);
    }
}

}  // namespace tables
