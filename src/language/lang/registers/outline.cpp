// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/outline.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <string_view>

#include "contract/contract.hpp"

namespace lang {

namespace {

constexpr std::string_view kContractsConstant = "REGISTER_CONTRACTS";
constexpr std::string_view kTablesConstant = "REGISTER_TABLES";

}  // namespace

std::vector<std::string> read_listed_names(const File& file, std::string_view constant) {
    const auto found = std::ranges::find(file.constants, constant, &Constant::name);
    if (found == file.constants.end() || found->value.kind != Expr::Kind::text) return {};
    std::vector<std::string> names;
    for (const auto item : std::views::split(found->value.text, ',')) {
        std::string name{item.begin(), item.end()};
        name.erase(0, name.find_first_not_of(' '));
        if (!contract::is_name(name) || std::ranges::contains(names, name)) return {};
        names.push_back(std::move(name));
    }
    return names;
}

std::string RegisterOutline::write_constants() const {
    return fmt::format("const {} = \"{}\";\nconst {} = \"{}\";\n", kContractsConstant,
                       fmt::join(contracts, ", "), kTablesConstant, fmt::join(tables, ", "));
}

std::optional<RegisterOutline> read_outline(const File& file) {
    RegisterOutline outline{read_listed_names(file, kContractsConstant),
                            read_listed_names(file, kTablesConstant)};
    if (!std::ranges::contains(outline.contracts, file.name) || outline.tables.empty())
        return std::nullopt;
    return outline;
}

}  // namespace lang
