// SPDX-License-Identifier: Apache-2.0
#include "api/status/steps/next_step.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "base/loose_json.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/catalog.hpp"

namespace api {

using base::Json;

Json make_step(const char* step, const std::string& text, const Wallets& wallets,
               const std::vector<std::string>& roles) {
    Json::Array ids;
    for (const auto& one : wallets) ids.emplace_back(base::text(one.id));
    return Json::object({{"roles", ledger::strings_to_json(roles)},
                         {"step", step},
                         {"text", text},
                         {"wallets", std::move(ids)}});
}

std::string write_role_commands(const Wallets& wallets, const std::vector<std::string>& roles) {
    std::vector<std::string> commands;
    commands.reserve(wallets.size());
    for (const auto& one : wallets)
        commands.push_back(fmt::format("`jotchain roles --give {} -- {}`", fmt::join(roles, ","),
                                       base::text(one.id)));
    return fmt::format("{}", fmt::join(commands, " and "));
}

Json list_opened(const ledger::State& state, const std::vector<std::string>& roles) {
    auto opened = Json::object();
    for (const auto& role : roles) {
        const auto name = role.substr(role.find('_') + 1);
        const auto table = registers::find_table(state, name);
        Json::Array columns;
        for (const auto& column : table->columns)
            if (column.has_private_part() && table->lineage.find_column(column.name) == column.name)
                columns.emplace_back(column.name);
        opened.set(name, std::move(columns));
    }
    return opened;
}

std::string write_opened_tables(const Json& opened) {
    std::vector<std::string> tables;
    for (const auto& [name, columns] : base::loose::members_or_none(opened)) {
        const auto names = base::loose::list_texts(columns);
        tables.push_back(names.empty() ? name
                                       : fmt::format("{} ({})", name, fmt::join(names, ", ")));
    }
    return fmt::format("{}", fmt::join(tables, " and "));
}

}  // namespace api
