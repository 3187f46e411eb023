// SPDX-License-Identifier: Apache-2.0
#include "tables/dry_runner.hpp"

#include <algorithm>
#include <deque>
#include <future>
#include <iterator>
#include <span>

#include "api/request.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"
#include "client/private_values.hpp"
#include "ledger/limits.hpp"
#include "registers/action_description.hpp"
#include "tables/batch.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

constexpr int kDryRunRetrySeconds = 120;
constexpr std::int64_t kEmptyTokenBytesMin = 600;
constexpr std::size_t kDryRunActionBytesMax = api::kHttpBodyBytesMax - 128;
/// The node executes one request while the client prepares the next, and reads the one before.
constexpr std::size_t kOpenDryRunsMax = 3;

ActionEffect read_action_effect(const Json& action, Json& result) {
    if (text_of(result, "status") != "applied") return {text_of(result, "message")};
    // The node has charged the action for a token of its own.
    const auto token_bytes = kEmptyTokenBytesMin + std::ssize(base::write_json(action)) * 4 / 3;
    ActionEffect effect{
        std::nullopt, {}, number_of(result, "gas") - ledger::kTokenByteGas * token_bytes};
    if (result.find("doubts") != nullptr) effect.doubts = list_of(result, "doubts");
    for (Json& change : mutable_list_of(result, "changes")) {
        Json* before = change.find_mutable("before");
        Json* after = change.find_mutable("after");
        effect.changes.push_back({text_of(change, "collection"), text_of(change, "key"),
                                  before ? std::move(*before) : Json{},
                                  after ? std::move(*after) : Json{}});
    }
    return effect;
}

/// Divides the actions if a proxy refuses their size, or the node finds the dry run too expensive.
std::vector<ActionEffect> request_effects(const Node& node, const std::string& wallet,
                                          std::span<const Json> actions,
                                          const Json::Array& addresses, bool needs_before) {
    const auto request_in_halves = [&] {
        const auto half = actions.size() / 2;
        auto effects = request_effects(node, wallet, actions.first(half), addresses, needs_before);
        std::ranges::move(
            request_effects(node, wallet, actions.subspan(half), addresses, needs_before),
            std::back_inserter(effects));
        return effects;
    };
    std::string body = R"({"each":true,"wallet":)" + base::quote_json(wallet) +
                       R"(,"disclosures":)" + base::write_json(Json(addresses)) + R"(,"actions":[)";
    for (const Json& action : actions) body += base::write_json(action) + ',';
    body.replace(body.size() - 1, 1, "]}");
    const auto reply = retry_while_busy(node.clock(), kDryRunRetrySeconds, [&] {
        // The rates of a node do not apply to its operator.  They would slow down a large file.
        const auto key = node.find_api_key();
        return node.send("POST", needs_before ? "/v1/dry-run" : "/v1/dry-run?brief=true",
                         {"application/json", body, key.value_or("")});
    });
    if (reply.status == 413 && actions.size() > 1) return request_in_halves();
    auto answer = read_reply(reply);
    auto& results = mutable_list_of(answer, "results");
    if (results.size() != actions.size())
        throw RefusedError{"The dry run of the node has a wrong number of results."};
    std::vector<ActionEffect> effects;
    for (std::size_t i = 0; i < actions.size(); ++i)
        effects.push_back(read_action_effect(actions[i], results[i]));
    return effects;
}

/// `stored` has the digests of a record or of a part of it, and `shown` its values and markers.
void collect_plain_values(const Json& stored, const Json& shown,
                          std::map<std::string, Json>& values) {
    if (const auto* digest = contract::digest_in(stored)) {
        if (!registers::Missing::from_marker(shown)) values[*digest] = shown;
    } else if (const auto* members = stored.members()) {
        for (const auto& [name, member] : *members)
            collect_plain_values(member, member_of(shown, name), values);
    } else if (stored.array() && shown.array()) {
        for (std::size_t i = 0; i < stored.array()->size(); ++i)
            collect_plain_values(stored.array()->at(i), shown.array()->at(i), values);
    }
}

}  // namespace

DryRunner::DryRunner(Node node, std::string wallet, jose::Signer* signer, const RowSealer& sealer)
    : node_{std::move(node)}, signer_{signer}, wallet_{std::move(wallet)}, sealer_{sealer} {}

const registers::Table& DryRunner::describe(const std::string& collection) {
    if (!descriptions_.contains(collection))
        descriptions_[collection] = request_table(node_, collection);
    return *descriptions_.at(collection);
}

RecordReader& DryRunner::reader(const std::string& collection) {
    if (!readers_.contains(collection))
        readers_.try_emplace(collection, node_, request_collection(node_, collection), signer_);
    return readers_.at(collection);
}

/// The actions of one request.
struct DryRunner::Part {
    std::vector<std::size_t> indexes;  // among all actions
    Json::Array actions;
    Json::Array addresses;  // their disclosures
    bool reveals = false;
    PlainValues values;
    std::size_t bytes = 0;
    std::future<std::vector<ActionEffect>> effects;
};

std::vector<ActionEffect> DryRunner::run(const Json::Array& actions) {
    return run_in_parts(actions, true);
}

std::vector<ActionEffect> DryRunner::run_sealed(const Json::Array& actions) {
    return run_in_parts(actions, false);
}

std::vector<ActionEffect> DryRunner::run_in_parts(const Json::Array& actions, bool reveals) {
    const bool is_parallel =
        actions.size() > ledger::kActionsMax && node_.transport().is_thread_safe();
    std::vector<ActionEffect> effects(actions.size());
    std::deque<Part> parts;
    for (std::size_t next = 0; next < actions.size() || !parts.empty();) {
        if (next == actions.size() || parts.size() == kOpenDryRunsMax) {
            finish_part(parts.front(), effects);
            parts.pop_front();
            continue;
        }
        auto& part = parts.emplace_back();
        part.reveals = reveals;
        for (; next < actions.size() && part.actions.size() < api::kSeparateActionsMax; ++next) {
            auto sealed = sealer_.seal(actions[next]);
            if (!sealed) {
                effects[next].refusal = std::move(sealed.error());
                continue;
            }
            const auto addresses = sealer_.list_addresses(actions[next], *sealed);
            part.bytes += sealed->action_bytes;
            for (const auto& text : addresses) part.bytes += text.size() + 3;
            if (part.bytes > kDryRunActionBytesMax && !part.actions.empty()) break;
            part.addresses.insert(part.addresses.end(), addresses.begin(), addresses.end());
            part.indexes.push_back(next);
            part.actions.push_back(std::move(sealed->action));
            if (!reveals) continue;
            for (auto& disclosure : sealed->disclosures)
                part.values.emplace(std::move(disclosure.digest), std::move(disclosure.value));
        }
        if (part.actions.empty()) continue;
        part.effects = std::async(is_parallel ? std::launch::async : std::launch::deferred, [&] {
            return request_effects(node_, wallet_, part.actions, part.addresses, part.reveals);
        });
    }
    return effects;
}

std::vector<ActionEffect> DryRunner::run_groups(const std::vector<Json::Array>& groups) {
    Json::Array actions;
    for (const auto& group : groups) actions.insert(actions.end(), group.begin(), group.end());
    auto all = run_sealed(actions);
    std::vector<ActionEffect> effects;
    for (std::size_t end = 0; const auto& group : groups) {
        end += group.size();
        // The group may have been divided between two requests.
        const bool is_uncertain = all[end - 1].refusal && group.size() > 1 && groups.size() > 1;
        effects.push_back(is_uncertain ? run_sealed(group).back() : std::move(all[end - 1]));
    }
    return effects;
}

void DryRunner::finish_part(Part& part, std::vector<ActionEffect>& all) {
    if (part.actions.empty()) return;
    auto effects = part.effects.get();
    auto& values = part.values;
    if (part.reveals) values.merge(read_replaced_values(effects));
    const auto open = [&values](const std::string& digest) -> std::optional<Json> {
        if (const auto found = values.find(digest); found != values.end()) return found->second;
        return std::nullopt;
    };
    for (auto& effect : effects) {
        std::erase_if(effect.changes,
                      [this](const auto& change) { return describe(change.collection).is_hidden; });
        for (auto& change : effect.changes) {
            if (!part.reveals) change.before = {};
            for (Json* record : {&change.before, &change.after}) {
                if (part.reveals) *record = contract::reveal(*record, open);
                if (!record->members() || !describe(change.collection).is_declared) continue;
                *record = describe(change.collection).lineage.current_form(std::move(*record));
                record->erase(registers::kRevisionArgument);
            }
        }
    }
    for (std::size_t i = 0; i < effects.size(); ++i) all[part.indexes[i]] = std::move(effects[i]);
}

DryRunner::PlainValues DryRunner::read_replaced_values(const std::vector<ActionEffect>& effects) {
    std::map<std::string, RecordSelection> selections;
    for (const auto& effect : effects)
        for (const auto& change : effect.changes)
            if (has_digests(change.before))
                selections[change.collection].keys.push_back(change.key);
    PlainValues values;
    for (const auto& [collection, selection] : selections)
        if (reader(collection).can_read_private())
            reader(collection).read(selection, [&values](const ListedRecord& record) {
                collect_plain_values(record.stored, record.cells.to_record(), values);
            });
    return values;
}

}  // namespace tables
