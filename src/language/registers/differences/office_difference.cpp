// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/document_difference.hpp"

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
#include "registers/table.hpp"

namespace registers {

namespace {

constexpr std::size_t kNamedWordingsMax = 10;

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

/// The columns that one version of a contract has, and the next one lacks.
class RemovedColumns {
  public:
    RemovedColumns(const Register& before, const Register& after) {
        for (const auto& table : before.tables)
            tables_[table.name] = {table.with_derived(), after.table(table.name).with_derived()};
    }

    /// The wordings of a table that is removed as a whole have no records left to print.
    [[nodiscard]] std::set<TableAndColumn> find_used(const base::Json& wording) const {
        std::set<TableAndColumn> used;
        const auto subject = base::loose::text_or_empty(wording, "subject");
        if (!tables_.contains(subject) || !tables_.at(subject).after.is_declared) return used;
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
            const auto& [before, after] = tables_.at(table);
            const auto column = before.lineage.find_column(name);
            if (before.find(column) == nullptr) return;
            if (after.find(after.lineage.find_column(name)) == nullptr) used.emplace(table, column);
            table = before.type_of(column).target;
        }
    }

    std::map<std::string, Versions> tables_;
};

}  // namespace

std::vector<Sentence> describe_broken_wordings(const Register& before, const Register& after,
                                               const base::Json::Array& wordings) {
    const RemovedColumns removed{before, after};
    std::map<TableAndColumn, std::set<std::string>> users;
    for (const auto& wording : wordings)
        for (const auto& column : removed.find_used(wording))
            users[column].insert(base::quote_json(base::loose::text_or_empty(wording, "name")));
    std::vector<Sentence> sentences;
    sentences.reserve(users.size());
    for (const auto& [column, names] : users)
        sentences.push_back(make_sentence(
            {"wording.loses_column", "The column {} of {} is used in these wordings: {}. Their "
                                     "documents will have a gap until you remove the field."},
            column.second, column.first,
            fmt::format("{}{}", fmt::join(names | std::views::take(kNamedWordingsMax), ", "),
                        names.size() > kNamedWordingsMax ? ", …" : "")));
    return sentences;
}

}  // namespace registers
