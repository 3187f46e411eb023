// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/sign_off_columns.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/loose_json.hpp"
#include "client/organisations/party_names.hpp"
#include "client/records.hpp"
#include "contract/formats.hpp"
#include "tables/exports/titles.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns the members that a sign-off does not cover, by the keys of these records.
TextMap read_unsigned_members(const ExportTable& table, const std::string& sign_off,
                              std::vector<std::string> keys, const ReportLayout& layout,
                              const client::Node& node) {
    // The node reads the history of each record, and only these members can be uncovered.
    if (table.description().lineage.defaults.empty() &&
        !table.description().has_column_of(registers::Origin::initial))
        return {};
    TextMap labels;
    if (layout.language)
        labels = TitleReader{node, {*layout.language}}
                     .describe(table.collection()->name)
                     .label_members();
    client::RecordReader reader{node, table.collection()};
    reader.skip_private_values();
    TextMap members;
    reader.read({.keys = std::move(keys), .at = layout.at, .with_sign_offs = true},
                [&](const client::ListedRecord& record) {
                    auto names = loose::list_texts(
                        loose::member_or_null(record.sign_offs, sign_off), "uncovered");
                    for (auto& name : names) name = find_or_keep(labels, name);
                    if (!names.empty())
                        members[record.key] = fmt::format("{}", fmt::join(names, ", "));
                });
    return members;
}

}  // namespace

void add_sign_off_columns(ExportTable& table, std::vector<std::string>& columns,
                          const ReportLayout& layout, const client::Node& node) {
    client::PartyNames people{node};
    for (const auto& sign_off : table.description().sign_offs) {
        const auto& name = sign_off.name;
        if (!std::ranges::contains(columns, name + ".by")) continue;
        std::vector<std::string> signed_keys;
        const auto name_signer = [&](const ExportRow& row) {
            const Json* by = row.find_value(name + ".by");
            const auto wallet = by != nullptr && by->string() != nullptr ? *by->string() : "";
            if (wallet.empty()) return Json{};
            signed_keys.push_back(row.key);
            return Json{people.show(contract::Format::Kind::wallet, wallet)};
        };
        if (!table.derive_column(name + ".name", name_signer)) continue;
        columns.push_back(name + ".name");
        const auto members =
            read_unsigned_members(table, name, std::move(signed_keys), layout, node);
        const auto list_unsigned = [&members](const ExportRow& row) {
            const auto found = members.find(row.key);
            return found == members.end() ? Json{} : Json{found->second};
        };
        if (table.derive_column(name + ".unsigned", list_unsigned))
            columns.push_back(name + ".unsigned");
    }
}

}  // namespace tables
