// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/report.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "client/records.hpp"
#include "read_model/tally.hpp"
#include "registers/action_description.hpp"
#include "registers/table.hpp"
#include "tables/exports/export_labels.hpp"
#include "tables/exports/sign_off_columns.hpp"
#include "tables/record_comparison.hpp"

namespace tables {

using base::Json;

namespace {

struct TotalsWords {
    std::string sheet, records, total, empty, month, year, count, sum, mean, min, max, lacking,
        missing;
};

const std::array<TotalsWords, 2> kTotalsWords{
    {{"Totals", "Records", "Total", "(empty)", "month", "year", "values", "sum", "mean", "least",
      "greatest", "not readable", "missing"},
     {"Summen", "Einträge", "Gesamt", "(leer)", "Monat", "Jahr", "Werte", "Summe", "Mittelwert",
      "Minimum", "Maximum", "nicht lesbar", "fehlend"}}};

std::vector<std::string> complete_columns(std::vector<std::string> columns,
                                          const registers::Table& description,
                                          const std::optional<api::Grouping>& group) {
    const auto lacks = [&](const auto& name) { return !std::ranges::contains(columns, name); };
    if (group && lacks(group->member)) columns.insert(columns.begin(), group->member);
    if (!description.is_declared) return columns;
    for (const auto& name : description.key)
        if (lacks(name)) columns.push_back(name);
    if (const std::string revision{registers::kRevisionArgument};
        description.find(revision) != nullptr && lacks(revision))
        columns.push_back(revision);
    return columns;
}

/// Asks the node only if the totals have a computed member.
std::set<std::string> read_outdated_keys(const ExportTable& table, const ReportLayout& layout,
                                         const client::Node& node) {
    std::set<std::string> keys;
    if (std::ranges::none_of(layout.totals.of, [&](const std::string& member) {
            return table.description().column(member).origin == registers::Origin::computed;
        }))
        return keys;
    client::RecordReader reader{node, table.collection()};
    reader.skip_private_values();
    reader.read({.at = layout.at, .only_outdated = true},
                [&keys](const client::ListedRecord& record) { keys.insert(record.key); });
    return keys;
}

/// Has a row for each group, and a last one for all records.
class TotalsSheet {
  public:
    TotalsSheet(std::string collection, const api::Totals& totals, const ReportLayout& layout,
                const registers::Table& description)
        : sheet_{std::move(collection), {}},
          rows_(totals.groups.size() + 2, Json::Array{}),
          layout_{layout},
          words_{kTotalsWords.at(layout.language == "de" ? 1 : 0)} {
        for (const auto& group : totals.groups) groups_.push_back(&group);
        groups_.push_back(&totals.all);
        const auto& group = layout.totals.group;
        const bool has_values = group && group->period == api::Grouping::Period::none;
        add_column(group ? group->member : "", "",
                   has_values ? description.type_of(group->member) : registers::ColumnType{},
                   [](const api::GroupTotals& one) { return one.value; });
        if (group && !has_values)
            notes_[0] = group->period == api::Grouping::Period::month ? words_.month : words_.year;
        add_column(words_.records, "", {}, [](const api::GroupTotals& one) { return one.count; });
        if (totals.all.lacking > 0)
            add_column(words_.records, words_.lacking, {}, std::mem_fn(&api::GroupTotals::lacking));
        if (totals.all.missing > 0)
            add_column(words_.records, words_.missing, {}, std::mem_fn(&api::GroupTotals::missing));
        for (std::size_t i = 0; i < layout.totals.of.size(); ++i)
            add_member(i, description.type_of(layout.totals.of[i]));
    }

    /// Sets `has_private_titles` if it adds such titles.
    ExportSheet finish(const client::Node& node, bool& has_private_titles) && {
        sheet_.rows = ScratchRows{rows_};
        if (layout_.language && add_labels(sheet_, node, *layout_.language, layout_.at))
            has_private_titles = true;
        for (std::size_t i = 0; i < rows_.size(); ++i) rows_[i] = sheet_.rows.read(i);
        // The titles of references may have become a new first column.
        auto& header = *rows_.front().array();
        auto cell = header.rbegin();
        for (auto note = notes_.rbegin(); note != notes_.rend() && cell != header.rend();
             ++note, ++cell)
            if (!note->empty()) *cell = fmt::format("{} ({})", write_cell(*cell), *note);
        for (std::size_t i = 0; i < groups_.size(); ++i)
            if (groups_[i]->value.is_null())
                rows_[i + 1].array()->front() =
                    i + 1 == groups_.size() ? words_.total : words_.empty;
        sheet_.rows = ScratchRows{rows_};
        // No collection has parentheses in its name, so the two sheets never have the same one.
        sheet_.name = fmt::format("{} ({:.22})", words_.sheet, sheet_.name);
        return std::move(sheet_);
    }

  private:
    /// `note` will follow the label of the member.
    void add_column(const std::string& member, const std::string& note,
                    const registers::ColumnType& type, const auto& read) {
        rows_[0].array()->emplace_back(member);
        for (std::size_t i = 0; i < groups_.size(); ++i)
            rows_[i + 1].array()->emplace_back(read(*groups_[i]));
        sheet_.numbers.push_back(make_number_column(type));
        notes_.push_back(note);
    }

    void add_member(std::size_t index, const registers::ColumnType& type) {
        using api::MemberTotals;
        const auto add = [&](const std::string& note, const registers::ColumnType& cell_type,
                             auto part) {
            add_column(layout_.totals.of[index], note, cell_type,
                       [&](const api::GroupTotals& one) { return one.members[index].*part; });
        };
        const auto& all = groups_.back()->members[index];
        add(words_.count, {}, &MemberTotals::count);
        if (all.lacking > 0) add(words_.lacking, {}, &MemberTotals::lacking);
        if (all.missing > 0) add(words_.missing, {}, &MemberTotals::missing);
        if (!all.sum.is_null()) {
            add(words_.sum, type, &MemberTotals::sum);
            add(words_.mean, {&registers::kDecimalType, read_model::count_mean_decimals(type)},
                &MemberTotals::mean);
        }
        add(words_.min, type, &MemberTotals::min);
        add(words_.max, type, &MemberTotals::max);
    }

    ExportSheet sheet_;
    Json::Array rows_;  // until `finish`
    const ReportLayout& layout_;
    const TotalsWords& words_;
    std::vector<const api::GroupTotals*> groups_;
    std::vector<std::string> notes_;  // by column
};

}  // namespace

Report make_report(ExportTable& table, const ReportLayout& layout, const client::Node& node) {
    const auto& group = layout.totals.group;
    std::optional<api::Totals> totals;
    if (group || !layout.totals.of.empty())
        totals = table.add_up(layout.totals, group && layout.sort == '-' + group->member,
                              read_outdated_keys(table, layout, node));
    auto columns = table.choose_columns(layout.columns);
    if (layout.completes_columns)
        columns = complete_columns(std::move(columns), table.description(), group);
    if (layout.completes_columns || layout.columns.empty() || layout.language)
        add_sign_off_columns(table, columns, layout, node);
    Report report{table.to_sheet(columns), std::nullopt, table.has_private_values()};
    if (totals)
        report.totals = TotalsSheet{report.rows.name, *totals, layout, table.description()}.finish(
            node, report.has_private_values);
    if (layout.language && add_labels(report.rows, node, *layout.language, layout.at))
        report.has_private_values = true;
    return report;
}

bool is_totals_sheet(std::string_view name) {
    return std::ranges::any_of(kTotalsWords, [name](const TotalsWords& words) {
        return name.starts_with(words.sheet + " (");
    });
}

}  // namespace tables
