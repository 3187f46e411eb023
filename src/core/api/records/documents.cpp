// SPDX-License-Identifier: Apache-2.0
#include "api/records/documents.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "api/access/role_advice.hpp"
#include "api/contracts/contract_rights.hpp"
#include "api/functions/functions.hpp"
#include "api/records/lost.hpp"
#include "api/records/old_blocks.hpp"
#include "api/records/transaction_wait.hpp"
#include "api/request.hpp"
#include "chain/follow_up.hpp"
#include "chain/genesis.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/organisations/held_keys.hpp"
#include "registers/access/role_guards.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kBlockEventsMax = 4;  // distinct texts per block in a list of blocks

std::string decimal(base::uint128 number) {
    std::string digits;
    for (; digits.empty() || number > 0; number /= 10)
        digits += static_cast<char>('0' + static_cast<int>(number % 10));
    return {digits.rbegin(), digits.rend()};
}

/// If the sender is staff, adds its organisation, and whether a node has signed for it.
Json with_organisation(Json entry, const base::WalletId& sender, base::Height block,
                       const ledger::State& state) {
    const auto text = state.get({"wallets", base::text(sender)}).value_or("");
    if (!text.contains(R"("organisation":)")) return entry;
    const auto record = *base::parse_json(text);
    entry.set("organisation", *record.find("organisation"));
    if (ledger::was_key_held(record, block)) entry.set("held", true);
    return entry;
}

}  // namespace

std::optional<Json> payload_of(std::string_view token) {
    const auto jws = jose::parse_jws(token);
    if (!jws) return std::nullopt;
    auto payload = base::parse_json(jws->payload);
    if (!payload) return std::nullopt;
    return std::move(*payload);
}

bool is_known_collection(const ledger::State& state, const std::string& name) {
    // A large register has thousands of functions, and each list asks this.
    return ledger::find_collection_owner(state, name) || known_collections(state).contains(name);
}

std::set<std::string> known_collections(const ledger::State& state) {
    std::set<std::string> names;
    for (const auto& record : state.collection("functions")) {
        const auto json = base::parse_json(record.text);
        const Json* declared = json ? json->find("collections") : nullptr;
        if (declared == nullptr) continue;
        for (const Json& name : *declared->array()) names.insert(*name.string());
    }
    return names;
}

std::string sentence(const base::Refusal& why) {
    const auto& rule = base::rule(why.fault);
    if (why.fault == base::Fault::unknown_action) return "Unknown action: " + why.detail;
    if (why.fault == base::Fault::seq_used && !why.detail.empty()) return "replay: " + why.detail;
    std::string text{rule.text};
    if (!why.detail.empty()) text += " (" + why.detail + ")";
    return why.fault == base::Fault::missing_role ? text + ". " + kWhoGivesRoles : text;
}

Json rule_document(const base::Refusal& why) {
    const auto& rule = base::rule(why.fault);
    return Json::object({{"detail", why.detail},
                         {"final", rule.retry == base::Retry::never},
                         {"message", sentence(why)},
                         {"name", rule.name},
                         {"rule", rule.number}});
}

Json block_document(const chain::ExecutedBlock& block, const ledger::State& state) {
    const auto& header = block.header();
    Json::Array entries;
    for (std::size_t i = 0; i < block.content.entries.size(); ++i)
        entries.push_back(with_organisation(
            Json::object({{"id", block.receipts.at(i).id.hex()},
                          {"payload", payload_of(block.content.entries[i]).value_or(Json{})},
                          {"receipt", ledger::to_json(block.receipts.at(i))},
                          {"token", block.content.entries[i]}}),
            block.receipts.at(i).sender, header.height, state));
    auto document = Json::object({{"difficulty", header.difficulty},
                                  {"entries", std::move(entries)},
                                  {"follow_up", chain::is_follow_up(block)},
                                  {"hash", base::hex(block.content.token.work_hash)},
                                  {"height", header.height.value},
                                  {"iat", header.iat.seconds},
                                  {"id", block.id().hex()},
                                  {"ledger_root", base::hex(header.ledger_root)},
                                  {"miner", base::text(block.miner())},
                                  {"nonce", header.nonce},
                                  {"prev_hash", header.prev.hex()},
                                  {"state_root", base::hex(header.state_root)},
                                  {"token", block.content.token.jws.token}});
    if (header.segment) document.set("segment", header.segment->hex());
    return document;
}

Json blocks_document(const chain::ValidBlock& tip, base::Height from, std::int64_t count) {
    Json::Array blocks;
    if (from < tip.first_height()) throw chain::BeforeSnapshot{from};
    LimitedBlocks reader{tip};
    for (auto height = std::min(from, tip.height());
         height >= tip.first_height() && std::ssize(blocks) < count; --height.value) {
        const auto* block = reader.read(height);
        if (block == nullptr) break;
        std::set<std::string> events;
        std::int64_t failed = 0;
        for (const auto& receipt : block->receipts) {
            failed += receipt.status == contract::Status::applied ? 0 : 1;
            for (const auto& event : receipt.events)
                if (events.size() < kBlockEventsMax) events.insert(event.text);
        }
        blocks.push_back(
            Json::object({{"entries", static_cast<std::int64_t>(block->content.entries.size())},
                          {"events", Json::Array(events.begin(), events.end())},
                          {"failed", failed},
                          {"follow_up", chain::is_follow_up(*block)},
                          {"hash", base::hex(block->content.token.work_hash)},
                          {"height", block->height().value},
                          {"iat", block->header().iat.seconds},
                          {"id", block->id().hex()},
                          {"miner", base::text(block->miner())}}));
    }
    return Json::object({{"blocks", std::move(blocks)}, {"height", tip.height().value}});
}

Json transaction_document(const engine::View& view, const base::EntryId& id,
                          std::optional<chain::EntryPosition> place) {
    if (place) {
        const auto block = read_executed_block(*view.tip, place->height);
        const auto index = static_cast<std::size_t>(place->index);
        const auto& receipt = block.receipts.at(index);
        const auto& token = block.content.entries.at(index);
        auto json = Json::object({{"block", block.id().hex()},
                                  {"final", place->height <= view.final->height()},
                                  {"height", place->height.value},
                                  {"id", id.hex()},
                                  {"index", place->index},
                                  {"receipt", ledger::to_json(receipt)},
                                  {"shared", is_shared(view, block)},
                                  {"status", "in_block"},
                                  {"token", token}});
        if (auto failure = failure_document(*view.tip, token, receipt, place->height))
            json.set("failure", std::move(*failure));
        if (const auto changed = std::ranges::find(*view.changed, id, &engine::ChangedResult::id);
            changed != view.changed->end())
            json.set("differences", changed->differences);
        return with_organisation(std::move(json), receipt.sender, place->height, view.tip->state);
    }
    if (const auto* waiting = view.pending.find(id.hash))
        return Json::object(
            {{"final", false}, {"id", id.hex()}, {"status", "pending"}, {"token", waiting->token}});
    const auto lost = std::ranges::find(*view.lost, id, &engine::LostTransaction::id);
    return lost == view.lost->end() ? Json{} : lost_document(**lost, view);
}

Json chain_document(const engine::View& view) {
    constexpr std::size_t kBranchesMax = 100;
    const auto place = [](const chain::ValidBlock& block) {
        return Json::object({{"height", block.height().value}, {"id", block.id().hex()}});
    };
    const auto with_work = [&](const chain::ValidBlock& block) {
        auto json = place(block);
        json.set("iat", block.header().iat.seconds);
        json.set("work", decimal(block.work()));
        return json;
    };
    auto leaves = view.leaves;
    std::erase(leaves, view.tip);
    std::ranges::sort(leaves, std::ranges::greater{},
                      [](const auto& leaf) { return std::pair{leaf->height(), leaf->id()}; });
    if (leaves.size() > kBranchesMax) leaves.resize(kBranchesMax);
    Json::Array branches;
    for (const auto& leaf : leaves) {
        const auto* fork = &chain::common_ancestor(*leaf, *view.tip);
        auto branch = with_work(*leaf);
        branch.set("blocks", leaf->height().value - fork->height().value);
        branch.set("fork", place(*fork));
        branches.push_back(std::move(branch));
    }
    return Json::object({{"branches", std::move(branches)},
                         {"final", place(*view.final)},
                         {"head", with_work(*view.tip)},
                         {"justified", place(*view.justified)},
                         {"conflict", view.has_conflict}});
}

Json collection_document(const ledger::State& state, std::string_view name,
                         std::string_view omitted) {
    auto records = Json::object();
    for (const auto& record : state.collection(name)) {
        auto value = base::parse_json(record.text);
        if (value && value->find(omitted) != nullptr) value->erase(omitted);
        records.set(record.key.key, value ? std::move(*value) : Json{});
    }
    return records;
}

Json wallet_document(const engine::View& view, const ledger::Wallet& wallet) {
    const auto* waiting = view.next_seq.find(wallet.id.hash);
    const auto next =
        waiting != nullptr ? *waiting : ledger::last_seq(view.tip->state, wallet.id).seq + 1;
    auto document =
        Json::object({{"id", base::text(wallet.id)},
                      {"jwk", jose::to_jwk(wallet.key)},
                      {"kid", base::text(wallet.key.id())},
                      {"name", wallet.name},
                      {"next_seq", next},
                      {"roles", Json::Array(wallet.roles.begin(), wallet.roles.end())}});
    if (const auto& staff = wallet.staff) {
        const auto reads = readable_collections(wallet);
        document.set("organisation", staff->organisation);
        document.set("manager", staff->is_manager);
        document.set("confirmed", staff->unconfirmed.empty());
        document.set("reads", Json::Array(reads.begin(), reads.end()));
    }
    if (wallet.is_held()) document.set("held", true);
    if (wallet.revoked) document.set("revoked", *wallet.revoked);
    document.set("lost", lost_ids(view, wallet.id));
    return document;
}

Json jwks_document(const ledger::State& state) {
    Json::Array keys;
    for (const auto& record : state.collection("wallets")) {
        if (keys.size() == kJwksKeysMax) break;
        const auto id = base::id_from_text<base::WalletId>(record.key.key);
        const auto wallet = id ? ledger::find_wallet(state, *id) : std::nullopt;
        if (!wallet) continue;
        auto key = jose::to_jwk(wallet->key);
        key.set("alg", "RS256");
        key.set("kid", base::text(wallet->key.id()));
        key.set("use", "sig");
        keys.push_back(std::move(key));
    }
    return Json::object({{"keys", std::move(keys)}});
}

Json network_document(const engine::View& view, const NodeInfo& info) {
    const auto& genesis = *view.genesis;
    Json::Array functions;
    for (const auto& record : view.tip->state.collection("functions"))
        if (!record.key.key.contains('@') && !base::parse_json(record.text)->find("retired"))
            functions.emplace_back(record.key.key);
    const auto unguarded = registers::list_unguarded_roles(view.tip->state);
    Json::Array notices;
    Json::Array faults;
    for (const auto& [text, contract] : list_contract_notices(view.tip->state)) {
        notices.emplace_back(text);
        if (!contract.empty())
            faults.push_back(Json::object({{"contract", contract}, {"notice", text}}));
    }
    Json::Array upgrades;
    for (const auto& [text, contract] : list_template_upgrades(view.tip->state))
        upgrades.push_back(Json::object({{"contract", contract}, {"notice", text}}));
    return Json::object({{"contract_notices", std::move(notices)},
                         {"contract_upgrades", std::move(upgrades)},
                         {"contract_faults", std::move(faults)},
                         {"undecided_histories", describe_undecided_histories(view.tip->state)},
                         {"unguarded_roles", Json::Array(unguarded.begin(), unguarded.end())},
                         {"difficulty", view.tip->header().difficulty},
                         {"founder", *genesis.header().network->find("founder")},
                         {"functions", std::move(functions)},
                         {"id", genesis.id().hex()},
                         {"protocol_version", view.tip->rules.version},
                         {"magnet", info.magnet},
                         {"magnet_is_local", info.magnet_is_local},
                         {"magnet_v1", info.v1_magnet},
                         {"name", chain::network_name(genesis)},
                         {"origin", info.origin},
                         {"params", ledger::to_json(view.tip->params())}});
}

}  // namespace api
