// SPDX-License-Identifier: Apache-2.0
#include "published/forms/offered_form.hpp"

#include <algorithm>

#include "api/rights/read_rights.hpp"
#include "base/hash.hpp"
#include "ledger/private_values/digests.hpp"

namespace published {

using base::Json;

namespace {

std::optional<std::string> find_column_obstacle(const registers::Table& table,
                                                const std::string& column,
                                                const ledger::Wallet& own) {
    if (table.is_owned && !own.staff)
        return "The records of " + table.name +
               " belong to organisations, and this node belongs to none, so nobody could see the "
               "entries. Each organisation can switch the form on for its own node.";
    if (!table.column(column).has_private_part() ||
        (table.is_for_owner() ? ledger::may_read_own(own, table.name)
                              : ledger::may_read(own, table.name)))
        return std::nullopt;
    return "This node may not read the private values of " + table.name +
           ", so nobody could see the entries. Give its wallet the role reads_" + table.name +
           ", or switch the form on for a node that has it.";
}

}  // namespace

OfferedForm::OfferedForm(const registers::SharedRegister& owner, const registers::Form& declared)
    : Offer{owner, {declared.collection, declared.name}},
      form{declared},
      table{owner->table(form.collection)},
      english{Questionnaire::make(*owner, form, kEnglishForm)},
      german{Questionnaire::make(*owner, form, kGermanForm)},
      fingerprint{base::hex(base::sha256(base::write_json(english.describe()) +
                                         base::write_json(german.describe()) + owner->time_zone))} {
}

std::optional<std::string> OfferedForm::find_obstacle(const engine::View& node) const {
    if (auto obstacle = find_node_obstacle(node)) return obstacle;
    const auto own = api::find_node_wallet(node).value();
    if (table.is_closed() || contract->find_action(table.name, registers::Verb::create) == nullptr)
        return "Nobody could accept an entry, because " + form.collection +
               " is being retired, or no role has the right to add records to it.";
    for (const auto& path : form.columns)
        for (const auto& step :
             {registers::TableColumn{form.collection, path.substr(0, path.find('.'))},
              contract->follow_path(form.collection, path)})
            if (auto obstacle =
                    find_column_obstacle(contract->table(step.collection), step.name, own))
                return obstacle;
    return std::nullopt;
}

std::string OfferedForm::find_linked_collection() const {
    for (const auto& path : form.columns)
        if (path.contains('.')) return contract->follow_path(form.collection, path).collection;
    return {};
}

Json OfferedForm::describe(const engine::View& node) const {
    auto item = describe_switch(node);
    item.set("columns", Json::Array(form.columns.begin(), form.columns.end()));
    item.set("view", form.name);
    if (const auto obstacle = find_obstacle(node)) item.set("obstacle", *obstacle);
    return item;
}

}  // namespace published
