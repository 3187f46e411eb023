// SPDX-License-Identifier: Apache-2.0
#include "api/rights/read_rights.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>

#include "api/records/record_filters.hpp"
#include "api/rights/acceptance.hpp"
#include "api/rights/departure.hpp"
#include "base/loose_json.hpp"
#include "lang/rights/paths.hpp"
#include "lang/rights/view_conditions.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/organisations/organisation.hpp"
#include "private_data/snapshot.hpp"
#include "registers/catalog.hpp"

namespace api {

namespace loose = base::loose;

namespace {

/// Returns nullopt unless this is the present name of a stored column.
std::optional<std::size_t> find_tested_column(const TableRights& table, const std::string& name) {
    return table.description.lineage.find_column(name) == name ? table.find_number(name)
                                                               : std::nullopt;
}

std::string describe_missing_role(const std::string& who,
                                  const std::optional<ledger::Wallet>& wallet,
                                  const std::string& collection) {
    return who + " may not read the private values of " + collection +
           (wallet && wallet->staff ? ". A manager of its organisation" : ". The admins") +
           " can give it the role reads_" + collection + " with `jotchain roles`.";
}

}  // namespace

std::optional<ledger::Wallet> find_node_wallet(const engine::View& view) {
    if (view.private_values == nullptr) return std::nullopt;
    return ledger::find_wallet_by_key(view.tip->state, view.private_values->key);
}

std::optional<ledger::Wallet> find_caller_wallet(const engine::View& view, const Caller& caller) {
    if (caller.wallet) return ledger::find_wallet(view.tip->state, *caller.wallet);
    return caller.has_api_key ? find_node_wallet(view) : std::nullopt;
}

std::set<std::string> list_partly_readable(const ledger::State& state,
                                           const std::optional<ledger::Wallet>& wallet) {
    std::set<std::string> names;
    if (!wallet || wallet->revoked) return names;
    for (const auto& [name, table] : registers::list_tables(state))
        for (const auto& right : table->rights.reads)
            if (right.is_held_with(wallet->roles)) names.insert(name);
    return names;
}

ReadRights::ReadRights(const engine::View& view, const Caller& caller, std::string collection,
                       Queries* queries, const std::optional<base::WalletId>& person)
    : view_{view},
      collection_{std::move(collection)},
      node_{find_node_wallet(view)},
      viewer_{find_caller_wallet(view, caller)},
      reader_{person ? ledger::find_wallet(view.tip->state, *person) : viewer_},
      is_preview_{person && (!viewer_ || viewer_->id != *person)} {
    if (caller.has_api_key && !caller.wallet && !person) departed_ = find_departed_wallet(view);
    const auto limit = find_role_reach(is_preview_ ? viewer_ : node_, collection_);
    const auto role = find_role_reach(reader_, collection_);
    by_role_ = {role.common && limit.common, role.own && limit.own};
    // Where the role opens only one kind of values, no rule could open the other.
    if (!role.common && !role.own && queries != nullptr && node_ && reader_ && !reader_->revoked &&
        contract::is_name(collection_))
        read_rules(*queries, limit);
}

ReadRights::ReadRights(const engine::View& view, const registers::PublishedView& published,
                       Queries& queries)
    : view_{view},
      collection_{published.collection},
      node_{find_node_wallet(view)},
      published_derived_{published.derived} {
    std::vector<std::string> inputs;
    std::ranges::set_union(published.shown_inputs, published.tested_inputs,
                           std::back_inserter(inputs));
    if (const auto owner = read_columns(queries))
        add_rule({.columns = inputs, .where = published.list_conditions(false)}, owner);
    if (rules_.empty()) return;
    auto& tested = columns_.value().in_conditions;
    tested.clear();
    for (const auto& member : published.tested_inputs)
        if (const auto column = columns().find_number(member)) tested.insert(*column);
    rules_.front().tested.assign(tested.begin(), tested.end());
    by_rules_ = find_role_reach(node_, collection_);
}

ReadRights::Reach ReadRights::find_role_reach(const std::optional<ledger::Wallet>& wallet,
                                              const std::string& collection) const {
    if (!node_ || !wallet) return {};
    return {may_read(*node_, collection) && may_read(*wallet, collection),
            may_read_own(*node_, collection) && may_read_own(*wallet, collection) &&
                is_confirmed_colleague(*node_, *wallet)};
}

registers::SharedRegister ReadRights::read_columns(Queries& queries) {
    auto owner = registers::find_owning_register(queries.block().state, collection_);
    // The read model must have the columns of the same version.
    if (owner->name.empty() || owner->is_retired || owner->height > queries.height().value)
        return nullptr;
    columns_.emplace(registers::share_table(owner, collection_));
    return owner;
}

/// Leaves out a right with a malformed condition.
void ReadRights::add_rule(const registers::ColumnRight& right,
                          const registers::SharedRegister& owner) {
    ReadRule rule;
    rule.right = right;
    rule.is_restricted = columns().description.is_for_owner();
    for (const auto& column : columns().description.columns)
        rule.covered.push_back(right.covers(column.name));
    registers::Conditions comparisons;
    for (const auto& condition : right.where) {
        if (!condition.is_search()) {
            comparisons.push_back(condition);
            continue;
        }
        auto search = read_search(condition, owner);
        if (!search || rule.searches.size() == lang::kRowSearchesMax) return;
        rule.searches.push_back(std::move(*search));
    }
    if (!add_comparisons(comparisons, columns(), owner, rule)) return;
    for (const auto& path : rule.paths)
        if (const auto& last = path.steps.back(); last.is_private())
            rule.is_restricted |= last.table->description.is_for_owner();
    rules_.push_back(std::move(rule));
}

bool ReadRights::add_comparisons(const registers::Conditions& where, const TableRights& table,
                                 const registers::SharedRegister& owner,
                                 RowConditions& conditions) {
    // A caller can choose the day of a view, but not that of a right.
    const auto bound = bind_conditions(where, {owner->utc_offset.day_of(view_.now), reader_});
    if (!bound) return false;
    for (const auto& condition : *bound) {
        if (condition.is_search() || condition.op == registers::Operator::revoked) return false;
        auto first = condition.column;
        if (is_link(condition)) {
            auto path = read_path(condition, table, owner);
            if (!path) return false;
            first = conditions.paths.emplace_back(std::move(*path)).reference;
        } else {
            conditions.filters.push_back(condition);
        }
        const auto column = find_tested_column(table, first);
        if (!column) return false;
        conditions.tested.push_back(*column);
    }
    return true;
}

std::optional<SearchFilter> ReadRights::read_search(const registers::Condition& search,
                                                    const registers::SharedRegister& owner) {
    const auto reference = reach(search.table, search.reference, owner);
    if (!reference || search.op != registers::Operator::some ||
        reference->column().type.target != collection_ ||
        search.where.size() > lang::kSearchComparisonsMax ||
        std::ranges::any_of(search.where, &registers::Condition::is_negated))
        return std::nullopt;
    SearchFilter filter;
    filter.reference = *reference;
    filter.tested.push_back(reference->number);
    const TableRights& table = *reference->table;
    const auto is_closed = [&table](std::size_t column) {
        return table.description.columns.at(column).has_private_part() ||
               !table.in_conditions.contains(column);
    };
    const auto ends_in_private = [](const PathFilter& path) {
        return path.steps.back().is_private();
    };
    if (!add_comparisons(search.where, table, owner, filter) ||
        std::ranges::any_of(filter.tested, is_closed) ||
        std::ranges::any_of(filter.paths, ends_in_private))
        return std::nullopt;
    return filter;
}

std::optional<PathFilter> ReadRights::read_path(registers::Condition filter,
                                                const TableRights& table,
                                                const registers::SharedRegister& owner) {
    const auto names = lang::split_path(filter.column);
    filter.column = names.back();
    PathFilter path{names.front(), {}, std::move(filter)};
    const auto* source = &table.description;
    for (std::size_t step = 1; step < names.size(); ++step) {
        const auto& reference = names[step - 1];
        if (const auto& type = source->type_of(reference);
            type.is_private || !type.is(registers::kTextType))
            return std::nullopt;
        const auto column = reach(source->find_target(reference), names[step], owner);
        if (!column) return std::nullopt;
        source = &path.steps.emplace_back(*column).table->description;
    }
    return path;
}

std::optional<ReachedColumn> ReadRights::reach(const std::string& collection,
                                               const std::string& column,
                                               const registers::SharedRegister& owner) {
    auto& table = reached_[collection];
    if (!table)
        table = std::make_shared<const TableRights>(registers::share_table(owner, collection));
    const auto number = find_tested_column(*table, column);
    if (!number || !table->in_conditions.contains(*number)) return std::nullopt;
    return ReachedColumn{collection, table, *number};
}

void ReadRights::read_rules(Queries& queries, Reach limit) {
    const auto owner = read_columns(queries);
    if (!owner) return;
    for (const auto& right : columns().reads)
        if (right.is_held_with(reader_.value().roles) && rules_.size() < kReadRulesMax)
            add_rule(right, owner);
    if (rules_.empty()) return;
    own_obstacle_ = find_staff_obstacle();
    if (!own_obstacle_ && !find_accepting_manager(view_, *owner, queries))
        own_obstacle_ = {"not_accepted",
                         "A manager of your organisation must first accept the reading rights of " +
                             collection_ +
                             " on this node, on the page Rights or with `jotchain rights accept " +
                             owner->name + "`."};
    by_rules_ = {limit.common, limit.own && !own_obstacle_};
}

std::optional<ReadObstacle> ReadRights::find_staff_obstacle() const {
    if (!node_.value().staff || reader_.value().organisation() != node_.value().organisation())
        return ReadObstacle{"other_organisation",
                            "This node shows the private values of " + collection_ +
                                " only to its own organisation. Sign in on a node of yours."};
    if (is_confirmed_colleague(node_.value(), reader_.value())) return std::nullopt;
    return ReadObstacle{"unconfirmed",
                        "Your rights come from a manager whom the admins have appointed. Another "
                        "manager or the operator of this node must confirm that with `jotchain "
                        "organisation confirm`."};
}

std::optional<ReadObstacle> ReadRights::find_obstacle() const {
    if (reads_common() || reads_own() || is_partial()) return std::nullopt;
    if (departed_) return std::nullopt;
    if (node_ && node_->revoked && node_->staff)
        return ReadObstacle{
            "node_lacks_role",
            "The wallet of this node is revoked. If its organisation has left or is "
            "suspended, the operator can start it with --alone, and then export the "
            "organisation's own values."};
    const auto has_role = [&](const std::optional<ledger::Wallet>& wallet) {
        return wallet && (may_read(*wallet, collection_) || may_read_own(*wallet, collection_));
    };
    if (const auto owner = ledger::find_collection_owner(view_.tip->state, collection_);
        owner && owner->has_owned_records && node_ && !node_->staff && !has_role(node_))
        return ReadObstacle{"node_lacks_role",
                            "The records of " + collection_ +
                                " belong to organisations, and this node belongs to none. Use a "
                                "node of the organisation whose private values you want to read."};
    if (!has_role(node_))
        return ReadObstacle{"node_lacks_role",
                            describe_missing_role("The wallet of this node", node_, collection_)};
    ReadObstacle no_role{"no_role", describe_missing_role("Your wallet", viewer_, collection_)};
    if (const auto own = find_role_reach(viewer_, collection_);
        is_preview_ && !own.common && !own.own)
        return no_role;
    if (own_obstacle_) return own_obstacle_;
    if (has_role(reader_)) return find_staff_obstacle().value_or(no_role);
    if (!is_preview_) return no_role;
    return ReadObstacle{"no_role", describe_missing_role("That wallet", reader_, collection_)};
}

bool ReadRights::may_open_column(const std::string& column) const {
    const auto number = columns().find_number(column);
    return number && std::ranges::any_of(rules_, [&](const ReadRule& rule) -> bool {
               return rule.covered.at(*number);
           });
}

bool ReadRights::node_may_read(const ledger::PrivateValue& value) const {
    return node_ && may_read(*node_, value);
}

bool ReadRights::role_opens(const ledger::PrivateValue& value) const {
    if (departed_) return may_take_along(view_.tip->state, *departed_, value);
    const auto may_get = [&](const std::optional<ledger::Wallet>& wallet) {
        return wallet && may_give(node_.value().id, *wallet, value);
    };
    return node_may_read(value) && may_get(reader_) && (!is_preview_ || may_get(viewer_)) &&
           (value.organisations.empty() || reads_own());
}

bool ReadRights::is_insider(const std::string& wallet) const {
    const auto [known, is_new] = insiders_.try_emplace(wallet);
    if (is_new) known->second = find_colleague(view_, wallet).has_value();
    return known->second;
}

bool ReadRights::is_set_by_insider(const RecordFacts& record, std::size_t column) const {
    const auto change = record.changed_by.find(column);
    return change == record.changed_by.end() || is_insider(change->second);
}

bool ReadRights::reaches(const ReadRule& rule, const RecordFacts& record, CellFacts values) const {
    if (values.is_earlier && rule.right.is_without_history) return false;
    if (values.is_misplaced || (values.has_common && !by_rules_.common)) return false;
    // Only a restricted rule asks who has changed the records on its paths.
    const bool has_paths = rule.has_links();
    if (values.has_own && (!by_rules_.own || (has_paths && !rule.is_restricted))) return false;
    if (!values.has_own && !(has_paths && rule.is_restricted)) return true;
    return std::ranges::all_of(
        rule.tested, [&](std::size_t column) { return is_set_by_insider(record, column); });
}

bool ReadRights::may_follow(const ReadRule& rule, const ReachedColumn& column,
                            const RecordFacts& record) const {
    const auto cell = record.cells.at(column.number);
    const auto limit = find_role_reach(is_preview_ ? viewer_ : node_, column.collection);
    if (cell.is_unknown || cell.is_misplaced ||
        (column.is_private() && !limit.common && !limit.own))
        return false;
    if (cell.has_common && !limit.common) return false;
    if (cell.has_own && (!limit.own || own_obstacle_ || !rule.is_restricted)) return false;
    return !rule.is_restricted || is_set_by_insider(record, column.number);
}

bool ReadRights::may_test(const ReadRule& rule, const RecordFacts& record) const {
    return std::ranges::all_of(rule.tested, [&](std::size_t column) {
        const auto cell = record.cells.at(column);
        return !cell.is_unknown && reaches(rule, record, cell);
    });
}

bool ReadRights::opens(const RecordFacts& record, RuleSet passed, std::size_t column,
                       CellFacts values) const {
    for (std::size_t i = 0; i < rules_.size(); ++i)
        if (const auto& rule = rules_[i]; passed[i] && rule.covered.at(column) &&
                                          may_test(rule, record) && reaches(rule, record, values))
            return true;
    return false;
}

bool ReadRights::publishes(const RecordOrigins& record, RuleSet passed) const {
    if (!passed[0] || !may_test(rules_.at(0), record.facts())) return false;
    if (!columns().description.is_owned) return true;
    return node_ && node_->staff &&
           loose::text_or_empty(record.present(), "owner") == node_->organisation();
}

bool ReadRights::is_chosen_by_insiders(const RecordOrigins& record) const {
    return are_set_by_insiders(record, rules_.at(0).tested);
}

bool ReadRights::are_set_by_insiders(const RecordOrigins& record,
                                     const std::vector<std::size_t>& tested) const {
    const auto& changes = record.facts().changed_by;
    return std::ranges::all_of(tested, [&](std::size_t column) {
        return is_insider(changes.contains(column) ? changes.at(column) : record.creator());
    });
}

}  // namespace api
