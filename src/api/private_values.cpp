// SPDX-License-Identifier: Apache-2.0
#include "api/private_values.hpp"

#include <algorithm>
#include <charconv>

#include "api/documents.hpp"
#include "api/problems.hpp"
#include "contract/disclosure.hpp"
#include "private_data/snapshot.hpp"

namespace api {

using base::Json;

namespace {

Response private_response(const Json& json) {
    return {
        200, "application/json", base::write_json(json) + '\n', {{"Cache-Control", "no-store"}}};
}

std::optional<Response> refuse_unready(const engine::View& view) {
    if (view.private_values == nullptr)
        return problem(403, "Forbidden",
                       "This node has no private values, because it runs without a wallet. Start "
                       "it with --member.");
    if (view.private_values->is_current) return std::nullopt;
    return problem(kPrivateValuesBehind,
                   "This node shows private values when it has caught up with another member, "
                   "because some may have been deleted while it was stopped. If there is no other "
                   "member any more, start it with --alone. After a restore, it can then show "
                   "values that were deleted.");
}

/// Returns the stored value unless it must be deleted.
const private_data::StoredValue* find_stored(const engine::View& view, const ledger::ValueId& id) {
    const auto* stored = view.private_values->values.find(id.hash);
    if (stored && must_delete(id, stored->origin, *view.tip, *view.final, view.now)) return nullptr;
    return stored;
}

std::vector<const private_data::StoredValue*> values_of_token(const engine::View& view,
                                                              const std::string& token) {
    std::vector<const private_data::StoredValue*> values;
    const base::EntryId id{base::sha256(token)};
    const auto payload = base::write_json(payload_of(token).value_or(Json{}));
    for (const auto digest : contract::find_digests(payload))
        if (const auto* stored = find_stored(view, ledger::value_id(id, digest));
            stored && std::ranges::count(values, stored) == 0)
            values.push_back(stored);
    return values;
}

/// Collects the private values of records for one caller.
class PrivateReader {
  public:
    explicit PrivateReader(const NodeRequest& request)
        : view_{request.view}, collection_{request.path.at("collection")} {
        const auto& state = view_.tip->state;
        const auto& caller = request.http.caller;
        if (view_.private_values)
            node_ = ledger::find_wallet_by_key(state, view_.private_values->key);
        if (caller.has_api_key) caller_ = node_;
        if (caller.wallet) caller_ = ledger::find_wallet(state, *caller.wallet);
    }

    [[nodiscard]] std::optional<Response> refuse() const {
        if (!contract::is_name(collection_))
            return problem(404, "Not Found", "There is no such collection.");
        if (auto refusal = refuse_unready(view_)) return refusal;
        const auto forbid = [&](const std::string& who) {
            return problem(403, "Forbidden",
                           who + " may not read the private values of " + collection_ +
                               ". The admins can give it the role reads_" + collection_ +
                               " with `jotchain roles`.");
        };
        if (!node_ || !may_read(*node_, collection_)) return forbid("The wallet of this node");
        if (!caller_ || !may_read(*caller_, collection_)) return forbid("Your wallet");
        return std::nullopt;
    }

    /// Requires: `refuse` has returned nullopt.
    void add(const ledger::Record& record, const chain::ValidBlock& block) {
        for (const auto digest : contract::find_digests(record.text)) {
            if (!base::base64url_decode(digest)) continue;
            const auto item = describe(block.digests.find_id(record.key, digest));
            // Another record of the collection may have a copy of the digest.
            const auto [known, is_new] = items_.emplace(digest, item);
            if (item.find("value")) known->second = item;
        }
    }

    [[nodiscard]] Response respond(Json value) const {
        Json::Object items;
        for (const auto& [digest, item] : items_) items.push_back({digest, item});
        return private_response(Json::object(
            {{"private", *Json::object_of(std::move(items))}, {"value", std::move(value)}}));
    }

  private:
    Json describe(const ledger::ValueId* id) {
        const auto* value = id ? view_.tip->digests.find(*id) : nullptr;
        if (value == nullptr)
            return Json::object({{"by", "the contract"}, {"missing", "not_delivered"}});
        // The value may have moved to a collection that the caller may not read.
        const bool is_allowed = may_read(*node_, *value) && may_read(*caller_, *value);
        if (const auto* stored = is_allowed ? find_stored(view_, *id) : nullptr)
            return Json::object({{"disclosure", stored->disclosure},
                                 {"value", contract::parse_disclosure(stored->disclosure)->value}});
        if (value->removed || !is_allowed) return Json::object({{"missing", "deleted"}});
        return Json::object({{"by", sender_of(value->transaction)}, {"missing", "not_delivered"}});
    }

    const std::string& sender_of(const base::EntryId& transaction) {
        auto& name = senders_[transaction];
        if (!name.empty()) return name;
        const auto& entry = *view_.tip->find_entry(transaction);
        const auto& block = *view_.tip->ancestor(entry.height);
        const auto jws =
            jose::parse_jws(block.content.entries.at(static_cast<std::size_t>(entry.index)));
        return name = ledger::find_wallet_by_key(block.parent->state, jws->kid)->name;
    }

    const engine::View& view_;
    std::string collection_;
    std::optional<ledger::Wallet> node_;
    std::optional<ledger::Wallet> caller_;
    std::map<std::string, Json> items_;
    std::map<base::EntryId, std::string> senders_;
};

}  // namespace

Outcome get_private_collection(const NodeRequest& request) {
    PrivateReader reader{request};
    if (auto refusal = reader.refuse()) return std::move(*refusal);
    const auto& tip = *request.view.tip;
    const auto& name = request.path.at("collection");
    for (const auto& record : tip.state.collection(name)) reader.add(record, tip);
    return reader.respond(collection_document(tip.state, name));
}

Outcome get_private_record(const NodeRequest& request) {
    PrivateReader reader{request};
    if (auto refusal = reader.refuse()) return std::move(*refusal);
    const auto* block = request.view.tip.get();
    if (const auto at = query_value(request.http.query, "at")) {
        base::Height height{-1};
        const auto* end = at->data() + at->size();
        if (std::from_chars(at->data(), end, height.value).ptr != end || height.value < 0 ||
            height > block->height())
            return problem(400, "Bad Request", "`at` must be the height of a block.");
        block = block->ancestor(height);
    }
    const ledger::RecordKey key{request.path.at("collection"), request.path.at("key")};
    const auto text = block->state.get(key);
    if (!text)
        return problem(404, "Not Found", "There is no such record in " + key.collection + '.');
    reader.add({key, std::string{*text}}, *block);
    return reader.respond(*base::parse_json(*text));
}

Outcome get_disclosures(const NodeRequest& request) {
    const auto& view = request.view;
    if (auto refusal = refuse_unready(view)) return std::move(*refusal);
    const auto id = base::id_from_hex<base::EntryId>(request.path.at("transaction"));
    const auto lost =
        std::ranges::find(*view.lost, id.value_or(base::EntryId{}), &engine::LostTransaction::id);
    if (lost == view.lost->end())
        return problem(404, "Not Found", "This node knows no lost transaction with this id.");
    if (!request.http.caller.has_api_key && request.http.caller.wallet != (*lost)->wallet)
        return problem(403, "Forbidden", "Only its sender may read the values of a transaction.");
    Json::Array disclosures;
    for (const auto* value : values_of_token(view, (*lost)->token))
        disclosures.emplace_back(value->disclosure);
    return private_response(Json::object({{"disclosures", std::move(disclosures)}}));
}

std::optional<std::string> copies_of(const engine::View& view, const std::string& token) {
    if (view.private_values == nullptr) return std::nullopt;
    const auto values = values_of_token(view, token);
    if (values.empty()) return std::nullopt;
    return std::ranges::any_of(values, &private_data::StoredValue::is_only_here) ? "only_here"
                                                                                 : "saved";
}

Json private_status(const engine::View& view) {
    constexpr std::string_view kPrefix = "reads_";
    const auto& snapshot = *view.private_values;
    const auto& state = view.tip->state;
    Json::Array reads;
    if (const auto own = ledger::find_wallet_by_key(state, snapshot.key); own && !own->revoked)
        for (const auto& role : own->roles)
            if (role.starts_with(kPrefix)) reads.emplace_back(role.substr(kPrefix.size()));
    Json::Array members;
    for (const auto& [id, height] : snapshot.deleted_by_members)
        if (const auto wallet = ledger::find_wallet(state, id))
            members.push_back(Json::object({{"deleted_up_to", height.value},
                                            {"name", wallet->name},
                                            {"wallet", base::text(id)}}));
    return Json::object({{"cleared", snapshot.cleared},
                         {"deleted_up_to", snapshot.deleted_up_to.value},
                         {"held_for_others", snapshot.deposits},
                         {"is_current", snapshot.is_current},
                         {"members", std::move(members)},
                         {"missing", snapshot.missing},
                         {"only_here", snapshot.only_here},
                         {"reads", std::move(reads)},
                         {"values", snapshot.count}});
}

}  // namespace api
