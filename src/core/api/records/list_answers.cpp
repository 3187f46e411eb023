// SPDX-License-Identifier: Apache-2.0
#include "api/records/list_answers.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/records/lists.hpp"
#include "ledger/organisations/held_keys.hpp"
#include "registers/catalog.hpp"
#include "registers/cell_history.hpp"

namespace api {

using base::Json;

Response list_response(Json list, base::Height height, const engine::View& view) {
    list.set("final", view.final->height().value);
    list.set("height", height.value);
    return {
        200, "application/json", base::write_json(list) + '\n', {{"Cache-Control", "no-store"}}};
}

Response history_response(Json list, Queries& queries, const engine::View& view) {
    if (const auto first = queries.first_height(); first.value > 0)
        list.set("begins_at", first.value);
    return list_response(std::move(list), queries.height(), view);
}

Outcome make_query(ListParameters& parameters, decltype(Query::answer) answer) {
    const bool may_be_stale = parameters.take_flag("stale");
    if (auto refusal = parameters.refuse()) return std::move(*refusal);
    return Query{std::move(answer), may_be_stale};
}

void set_sender(Json& item, const std::string& wallet, base::Height block,
                const ledger::State& state) {
    item.set("wallet", wallet);
    const auto record = *base::parse_json(state.get({"wallets", wallet}).value_or("{}"));
    item.set("name", record.find("name") ? *record.find("name") : Json{""});
    if (const Json* organisation = record.find("organisation"))
        item.set("organisation", *organisation);
    if (ledger::was_key_held(record, block)) item.set("held", true);
}

Json parse_version(const RecordVersion* version) {
    return version && version->text ? *base::parse_json(*version->text) : Json{};
}

Json::Array changed_members(const registers::Table& table, const Json& before, const Json& after,
                            const PrivateReader* reader) {
    const auto reveal = [reader](const Json& value) {
        return reader ? reader->items().reveal(value) : value;
    };
    // A record without members can be a private object.
    if (reader && (before.array() || after.array()))
        return changed_members(table, reveal(before), reveal(after), nullptr);
    const auto is_same = [&](const Json* one, const Json& other) {
        return one != nullptr && (*one == other || reveal(*one) == reveal(other));
    };
    const auto has_member = [&](const Json& record, const std::string& name, const Json& value) {
        if (record.is_null()) return false;
        if (const Json* same = record.find(name)) return is_same(same, value);
        // Each write drops the members that the contract has removed.
        if (&record == &after && table.lineage.is_removed(name) &&
            registers::is_cleared(reveal(value)))
            return true;
        return std::ranges::any_of(
            table.lineage.stored_names(table.lineage.current_name(name)),
            [&](const std::string& other) { return is_same(record.find(other), value); });
    };
    std::set<std::string> names;
    for (const auto& [one, other] : {std::pair{&before, &after}, std::pair{&after, &before}})
        if (const auto* members = one->members())
            for (const auto& [name, value] : *members)
                if (!names.contains(name) && !has_member(*other, name, value)) names.insert(name);
    return {names.begin(), names.end()};
}

std::optional<Response> refuse_unlisted(const std::string& name, const ledger::State& state) {
    if (is_in_read_model(name) && !registers::find_table(state, name)->is_hidden)
        return std::nullopt;
    return not_found("This collection has no list. Read /v1/state/" + name +
                     (contract::is_protocol_collection(name) ? "." : "/KEY."));
}

Json describe_authorship(const RecordVersion& version, const ledger::State& state) {
    auto item = Json::object({{"height", version.height.value}, {"iat", version.time.seconds}});
    if (version.transaction.empty()) return item;
    item.set("actions", base::parse_json(version.actions).value_or(Json::Array{}));
    item.set("transaction", version.transaction);
    set_sender(item, version.wallet, version.height, state);
    if (version.proposer.empty()) return item;
    const auto describe = [&](const std::string& wallet) {
        auto author = Json::object();
        set_sender(author, wallet, version.height, state);
        return author;
    };
    auto approvals = base::parse_json(version.approvals).value_or(Json{});
    if (auto* wallets = approvals.array())
        for (auto& wallet : *wallets) wallet = describe(wallet.string() ? *wallet.string() : "");
    item.set("approvals", std::move(approvals));
    item.set("proposer", describe(version.proposer));
    return item;
}

void add_private_values(PrivateReader& reader, const ledger::RecordKey& key,
                        const RecordVersion& version, const chain::ValidBlock& tip) {
    if (version.text) reader.add_version(key, version, tip);
    reader.add_reasons(key, version, tip);
}

}  // namespace api
