// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/declined_history.hpp"

#include <algorithm>
#include <tuple>

#include "lang/registers/outline.hpp"

namespace lang {

namespace {

bool precedes_written_code(const Collection& table, const File& file) {
    const auto follows = [&table](const Position& code) {
        return std::tie(code.line, code.column) >
               std::tie(table.position.line, table.position.column);
    };
    return std::ranges::any_of(file.functions, follows, &Function::position) ||
           std::ranges::any_of(file.tests, follows, &Test::position);
}

bool declares_private_column(const Collection& table, const File& file) {
    const auto type = std::ranges::find(file.types, table.name, &TypeDeclaration::name);
    return type != file.types.end() && std::ranges::any_of(type->members, [](const auto& column) {
               return column.type_expr.name == "private";
           });
}

}  // namespace

std::vector<std::string> list_declined_histories(const File& file) {
    return read_listed_names(file, kDeclinedHistoriesConstant);
}

std::vector<std::string> list_undecided_histories(const File& file) {
    const auto declined = list_declined_histories(file);
    std::vector<std::string> names;
    for (const auto& table : file.collections)
        if (table.declared && !table.declared->history && !table.is_foreign &&
            !std::ranges::contains(declined, table.name) && declares_private_column(table, file) &&
            !precedes_written_code(table, file))
            names.push_back(table.name);
    return names;
}

}  // namespace lang
