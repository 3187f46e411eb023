// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/sign_off_columns.hpp"

#include <algorithm>

#include "base/loose_json.hpp"
#include "client/organisations/party_names.hpp"
#include "contract/formats.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

void add_sign_off_columns(ExportTable& table, std::vector<std::string>& columns,
                          const client::Node& node, std::optional<std::int64_t> /*at*/) {
    client::PartyNames people{node};
    for (const Json& sign_off :
         loose::items_or_none(loose::member_or_null(table.entry(), "signs"))) {
        const auto name = loose::text_or_empty(sign_off, "name");
        if (std::ranges::count(columns, name + ".by") == 0) continue;
        const auto name_signer = [&](const Json& row) {
            const auto wallet = loose::text_or_empty(row, name + ".by");
            return wallet.empty() ? Json{}
                                  : Json{people.show(contract::Format::Kind::wallet, wallet)};
        };
        if (table.derive_column(name + ".name", name_signer)) columns.push_back(name + ".name");
    }
}

}  // namespace tables
