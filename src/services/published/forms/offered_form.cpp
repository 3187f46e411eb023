// SPDX-License-Identifier: Apache-2.0
#include "published/forms/offered_form.hpp"

#include <algorithm>

#include "api/rights/read_rights.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "ledger/private_values/digests.hpp"
#include "registers/closed_tables.hpp"
#include "registers/time_zone.hpp"

namespace published {

namespace loose = base::loose;
using base::Json;

namespace {

bool can_create_records(const Json& contract, const std::string& collection) {
    const auto creates = [&](const base::JsonMember& action) {
        return loose::text_or_empty(action.value, "collection") == collection &&
               loose::text_or_empty(action.value, "verb") == "create";
    };
    return !registers::is_closed_table(registers::find_collection_entry(contract, collection)) &&
           std::ranges::any_of(
               loose::members_or_none(loose::part_or_null(contract, {"description", "actions"})),
               creates);
}

}  // namespace

OfferedForm::OfferedForm(const std::shared_ptr<const Json>& record, const registers::Form& declared)
    : Offer{record, {declared.collection, declared.name}},
      form{declared},
      table{registers::Table::parse(registers::find_collection_entry(*record, form.collection))},
      english{Questionnaire::make(*record, form, kEnglishForm)},
      german{Questionnaire::make(*record, form, kGermanForm)},
      fingerprint{base::hex(base::sha256(base::write_json(english.describe()) +
                                         base::write_json(german.describe()) +
                                         registers::read_time_zone(*record)))},
      takes_records{can_create_records(*record, form.collection)} {}

std::optional<std::string> OfferedForm::find_obstacle(const engine::View& node) const {
    const auto own = api::find_node_wallet(node);
    if (!own || own->revoked) return "A node takes no entries while it has no registered wallet.";
    if (table.is_owned && !own->staff)
        return "The records of " + form.collection +
               " belong to organisations, and this node belongs to none, so nobody could see the "
               "entries. Each organisation can switch the form on for its own node.";
    if (!takes_records)
        return "Nobody could accept an entry, because " + form.collection +
               " is being retired, or no role has the right to add records to it.";
    const auto is_private = [this](const auto& column) { return table.has_private_part(column); };
    if (std::ranges::none_of(form.columns, is_private) ||
        (table.is_for_owner ? ledger::may_read_own(*own, form.collection)
                            : ledger::may_read(*own, form.collection)))
        return std::nullopt;
    return "This node may not read the private values of " + form.collection +
           ", so nobody could see the entries. Give its wallet the role reads_" + form.collection +
           ", or switch the form on for a node that has it.";
}

Json OfferedForm::describe(const engine::View& node) const {
    auto item = describe_switch(node);
    item.set("columns", Json::Array(form.columns.begin(), form.columns.end()));
    item.set("view", form.name);
    if (const auto obstacle = find_obstacle(node)) item.set("obstacle", *obstacle);
    return item;
}

}  // namespace published
