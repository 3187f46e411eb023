// SPDX-License-Identifier: Apache-2.0
// Organisations and wallets are stored, compared and sorted by their ids.
#include <cstddef>
#include <string>

#include "registers/types/value_type.hpp"

namespace registers {

using base::Json;

namespace {

constexpr std::size_t kWalletIdCharacters = 43;

}  // namespace

constinit const ValueType kOrganisationType{
    .json_type = "string",
    .format = contract::Format::Kind::organisation,
    .describe = [](const Json&) -> std::string { return "the id of an organisation"; },
    .write_source = [](const Json&) -> std::string { return "organisation"; },
    .make_example = [](const Json&) -> Json { return "alpha"; },
    .make_sql_type = [](const ColumnType&) { return SqlType{"text"}; },
    .library_alias = "OrganisationId"};

constinit const ValueType kWalletType{
    .json_type = "string",
    .format = contract::Format::Kind::wallet,
    .describe = [](const Json&) -> std::string { return "the id of a wallet"; },
    .write_source = [](const Json&) -> std::string { return "wallet"; },
    .make_example = [](const Json&) -> Json { return std::string(kWalletIdCharacters, 'A'); },
    .make_sql_type = [](const ColumnType&) { return SqlType{"text"}; },
    .library_alias = "WalletId"};

}  // namespace registers
