// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/office_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/rights/paths.hpp"
#include "registers/differences/button_uses.hpp"
#include "registers/table.hpp"

namespace registers {

namespace {

constexpr std::size_t kNamedOfficeRecordsMax = 10;

using TableAndColumn = std::pair<std::string, std::string>;

/// Returns what stands between each pair of braces, without the mark of an optional field.
std::vector<std::string> list_wording_fields(const std::string& text) {
    std::vector<std::string> fields;
    for (std::size_t at = 0; at < text.size(); at += text[at] == '\\' ? 2 : 1) {
        if (text[at] != '{') continue;
        const auto begin = at + 1;
        at = text.find('}', begin);
        if (at == std::string::npos) break;
        fields.push_back(text.substr(begin, at - begin - (text[at - 1] == '?' ? 1 : 0)));
    }
    return fields;
}

/// Finds what one version of a contract has, and the next one lacks.
class TableVersions {
  public:
    TableVersions(const Register& before, const Register& after) {
        for (const auto& table : before.tables)
            tables_[table.name] = {table.with_derived(), after.table(table.name).with_derived()};
    }

    /// A table that is removed as a whole has no records left for a wording or a button.
    [[nodiscard]] bool is_kept(const std::string& table) const {
        return tables_.contains(table) && tables_.at(table).after.is_declared;
    }

    [[nodiscard]] bool is_removed(const TableAndColumn& column) const {
        const auto [before, after] = find_versions(column);
        return before != nullptr && after == nullptr;
    }

    /// Returns the choices that the column offers only in the first version.
    [[nodiscard]] std::vector<std::string> list_withdrawn_choices(
        const TableAndColumn& column) const {
        std::vector<std::string> values;
        const auto [before, after] = find_versions(column);
        if (before == nullptr || after == nullptr || after->choices.empty()) return values;
        for (const auto& choice : before->choices) {
            const auto kept = std::ranges::find(after->choices, choice.value, &Choice::value);
            if (!choice.is_retired && (kept == after->choices.end() || kept->is_retired))
                values.push_back(choice.value);
        }
        return values;
    }

    [[nodiscard]] std::set<TableAndColumn> find_removed_fields(const base::Json& wording) const {
        std::set<TableAndColumn> used;
        const auto subject = base::loose::text_or_empty(wording, "subject");
        if (!is_kept(subject)) return used;
        for (const char* part : {"letterhead", "addressee", "wording"})
            for (const auto& field : list_wording_fields(base::loose::text_or_empty(wording, part)))
                follow_field(subject, field, used);
        return used;
    }

  private:
    struct Versions {
        Table before;
        Table after;
    };

    [[nodiscard]] std::pair<const Column*, const Column*> find_versions(
        const TableAndColumn& column) const {
        if (!tables_.contains(column.first)) return {};
        const auto& [before, after] = tables_.at(column.first);
        return {before.find(column.second), after.find(after.lineage.find_column(column.second))};
    }

    /// A field is PATH, or TABLE.REFERENCE:PATH,…
    void follow_field(const std::string& subject, const std::string& field,
                      std::set<TableAndColumn>& used) const {
        if (!field.contains(':')) return follow_path(subject, field, used);
        const auto table = field.substr(0, field.find_first_of(".:"));
        for (std::size_t end = table.size(); end < field.size();) {
            const auto begin = end + 1;
            end = std::min(field.find_first_of(":,", begin), field.size());
            follow_path(table, field.substr(begin, end - begin), used);
        }
    }

    void follow_path(std::string table, const std::string& path,
                     std::set<TableAndColumn>& used) const {
        for (const auto& name : lang::split_path(path)) {
            if (!tables_.contains(table)) return;
            const auto& before = tables_.at(table).before;
            const auto column = before.lineage.find_column(name);
            if (before.find(column) == nullptr) return;
            if (is_removed({table, column})) used.emplace(table, column);
            table = before.type_of(column).target;
        }
    }

    std::map<std::string, Versions> tables_;
};

/// Returns the quoted names, as many as a sentence can have.
std::string name_office_records(const std::set<std::string>& names) {
    const auto named = names | std::views::take(kNamedOfficeRecordsMax) |
                       std::views::transform([](const auto& one) { return base::quote_json(one); });
    return fmt::format("{}{}", fmt::join(named, ", "),
                       names.size() > kNamedOfficeRecordsMax ? ", …" : "");
}

void describe_broken_wordings(const TableVersions& tables, const base::Json::Array& wordings,
                              std::vector<Sentence>& sentences) {
    std::map<TableAndColumn, std::set<std::string>> users;
    for (const auto& wording : wordings)
        for (const auto& column : tables.find_removed_fields(wording))
            users[column].insert(base::loose::text_or_empty(wording, "name"));
    for (const auto& [column, names] : users)
        sentences.push_back(make_sentence(
            {"wording.loses_column", "The column {} of {} is used in these wordings: {}. Their "
                                     "documents will have a gap until you remove the field."},
            column.second, column.first, name_office_records(names)));
}

bool has_view_named(const Register& contract, const std::string& table, const std::string& name) {
    return std::ranges::any_of(contract.views, [&](const auto& view) {
        return view.collection == table && view.name == name;
    });
}

void describe_broken_buttons(const Register& before, const Register& after,
                             const TableVersions& tables, const base::Json::Array& buttons,
                             std::vector<Sentence>& sentences) {
    std::map<TableAndColumn, std::set<std::string>> by_column;
    std::map<std::pair<TableAndColumn, std::string>, std::set<std::string>> by_choice;
    std::map<std::string, std::set<std::string>> by_view;
    for (const auto& button : buttons) {
        const auto subject = base::loose::text_or_empty(button, "subject");
        if (!tables.is_kept(subject)) continue;
        const auto name = base::loose::text_or_empty(button, "name");
        const auto uses = find_button_uses(before, button);
        for (const auto& column : uses.columns) {
            if (tables.is_removed(column)) by_column[column].insert(name);
            for (const auto& choice : tables.list_withdrawn_choices(column))
                if (uses.texts.contains(choice)) by_choice[{column, choice}].insert(name);
        }
        if (has_view_named(before, subject, uses.view) &&
            !has_view_named(after, subject, uses.view))
            by_view[uses.view].insert(name);
    }
    for (const auto& [column, names] : by_column)
        sentences.push_back(make_sentence(
            {"button.loses_column", "The column {} of {} is used by these buttons: {}. They will "
                                    "not run until you edit them."},
            column.second, column.first, name_office_records(names)));
    for (const auto& [choice, names] : by_choice)
        sentences.push_back(
            make_sentence({"button.loses_choice",
                           "The column {} of {} no longer offers {}, which these buttons use: {}."},
                          choice.first.second, choice.first.first, base::quote_json(choice.second),
                          name_office_records(names)));
    for (const auto& [view, names] : by_view)
        sentences.push_back(make_sentence(
            {"button.loses_view", "The view {} is the condition of these buttons: {}. They will "
                                  "not run until you edit them."},
            base::quote_json(view), name_office_records(names)));
}

}  // namespace

std::vector<Sentence> describe_office_losses(const Register& before, const Register& after,
                                             const ReadOfficeRecords& read) {
    const TableVersions tables{before, after};
    std::vector<Sentence> sentences;
    describe_broken_wordings(tables, read("document_wordings"), sentences);
    describe_broken_buttons(before, after, tables, read("record_buttons"), sentences);
    return sentences;
}

}  // namespace registers
