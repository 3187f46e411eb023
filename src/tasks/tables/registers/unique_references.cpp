// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/unique_references.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "client/records.hpp"
#include "registers/types/value_type.hpp"
#include "tables/registers/unique_values.hpp"

namespace tables {

namespace {

constexpr const char* kKeyMeaning = "key";

struct Meaning {
    std::string column;                       // or kKeyMeaning
    std::map<std::string, std::string> keys;  // of the records that it finds, by cell
};

class ReferenceColumn {
  public:
    ReferenceColumn(const ImportColumns& columns, std::size_t index, const registers::Table& target,
                    const RowList& rows)
        : columns_{columns},
          index_{index},
          field_{*columns.fields().find(columns.paths()[index])},
          target_{target} {
        for (auto* row : rows)
            if (const auto* value = field_.find_in(row->action); value && value->string())
                rows_[*value->string()].push_back(row);
    }

    std::optional<Question> resolve(const client::Node& node, const std::string& wallet) const {
        const auto stated = find_stated_meaning();
        // Another row of the file can bring a key of the same table.
        const bool is_own = target_.name == columns_.fields().description().table().name;
        if (rows_.empty() || stated == kKeyMeaning || (stated.empty() && is_own))
            return std::nullopt;
        auto meanings = list_meanings(node, wallet, stated);
        if (meanings.size() < 2) return std::nullopt;
        if (!stated.empty()) {
            apply(meanings.back(), [](const std::string&) { return true; });
            return std::nullopt;
        }
        const auto as_key = meanings.front();
        std::ranges::stable_sort(meanings, std::greater{},
                                 [](auto& one) { return one.keys.size(); });
        if (is_rival(meanings[1], meanings[0])) return ask(meanings);
        // The other cells can be names, but they must not be taken for keys.
        apply(meanings[0], [&](const std::string& cell) { return as_key.keys.contains(cell); });
        return std::nullopt;
    }

  private:
    static bool can_identify(const registers::Column& column) {
        return column.is_unique && column.type.target.empty();
    }

    /// Typing errors must not decide, so a doubt needs only half as many records, or one less.
    static bool is_rival(const Meaning& other, const Meaning& best) {
        return other.keys.size() + std::max<std::size_t>(other.keys.size(), 2) > best.keys.size() &&
               !std::ranges::includes(best.keys, other.keys);
    }

    /// The user can state it with an option, or with a heading that names only the unique column.
    [[nodiscard]] std::string find_stated_meaning() const {
        const auto chosen = columns_.find_chosen_meaning(field_.path);
        const auto& name = chosen.empty() ? columns_.header()[index_] : chosen;
        const auto& reference = columns_.fields().description().table().column(field_.short_path());
        if (chosen == kKeyMeaning) return std::string{kKeyMeaning};
        for (const auto& column : target_.columns) {
            if (!names_column(column, name) || (chosen.empty() && names_column(reference, name)))
                continue;
            if (can_identify(column)) return column.name;
            if (column.is_key && !chosen.empty()) return kKeyMeaning;
        }
        if (chosen.empty()) return columns_.is_export() ? kKeyMeaning : "";
        throw ImportError{
            {"bad_choice",
             fmt::format("--find-by: {} has no unique column {}.", target_.name, chosen),
             base::Json::object({{"option", "find-by"}, {"value", chosen}})}};
    }

    /// The keys come first.
    [[nodiscard]] std::vector<Meaning> list_meanings(const client::Node& node,
                                                     const std::string& wallet,
                                                     const std::string& stated) const {
        std::vector<Meaning> meanings{{kKeyMeaning, {}}};
        for (const auto& column : target_.columns) {
            if (!can_identify(column) || (!stated.empty() && column.name != stated)) continue;
            const UniqueValues known{node, target_, column.name, wallet};
            meanings.push_back({column.name, {}});
            for (const auto& use : rows_) {
                const auto& cell = use.first;
                if (const auto* record = known.find(cell)) meanings.back().keys[cell] = record->key;
                if (known.has_key(cell)) meanings.front().keys[cell] = cell;
            }
        }
        return meanings;
    }

    void apply(const Meaning& meaning, const auto& must_be_found) const {
        for (const auto& [cell, rows] : rows_)
            for (auto* row : rows)
                if (const auto found = meaning.keys.find(cell); found != meaning.keys.end())
                    field_.set_in(row->action, found->second);
                else if (must_be_found(cell))
                    row->refuse(describe_unknown_value(target_.name, field_, index_));
    }

    [[nodiscard]] Question ask(const std::vector<Meaning>& meanings) const {
        Question question{{{"several_meanings"},
                           {},
                           base::Json::object({{"field", field_.path}, {"table", target_.name}}),
                           index_},
                          "find-by"};
        std::vector<std::string> options;
        for (const auto& [column, keys] : meanings) {
            if (keys.empty()) continue;
            question.choices.push_back(
                {field_.path + '=' + column, {fmt::format("{}/{}", keys.size(), rows_.size())}});
            options.push_back(fmt::format("--find-by {}={}", field_.short_path(), column));
        }
        question.remark.message = fmt::format(
            "The cells of {} can mean different records of {}. Say what they are, with {}.",
            columns_.header()[index_], target_.name, fmt::join(options, " or "));
        return question;
    }

    const ImportColumns& columns_;
    std::size_t index_;
    const client::ArgumentField& field_;
    const registers::Table& target_;
    std::map<std::string, RowList> rows_;  // by cell
};

}  // namespace

std::vector<Question> resolve_unique_references(const client::Node& node,
                                                const ImportColumns& columns, const RowList& rows,
                                                const std::string& wallet) {
    std::vector<Question> questions;
    for (std::size_t index = 0; index < columns.paths().size(); ++index) {
        const auto* field = columns.fields().find(columns.paths()[index]);
        const auto name = field != nullptr ? registers::read_column_type(field->schema).target : "";
        if (name.empty()) continue;
        const auto target = client::request_table(node, name);
        if (auto question = ReferenceColumn{columns, index, *target, rows}.resolve(node, wallet))
            questions.push_back(std::move(*question));
    }
    return questions;
}

}  // namespace tables
