// SPDX-License-Identifier: Apache-2.0
#include "api/records/private_values.hpp"

#include <algorithm>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/problems.hpp"
#include "api/records/documents.hpp"
#include "api/records/old_blocks.hpp"
#include "api/records/read_notes.hpp"
#include "api/status/history_status.hpp"
#include "base/loose_json.hpp"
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
    auto response =
        problem(kPrivateValuesBehind,
                "This node shows private values when it has caught up with another member, "
                "because some may have been deleted while it was stopped. If there is no other "
                "member any more, start it with --alone. After a restore, it can then show "
                "values that were deleted.");
    if (view.private_values->has_just_started) response.headers.emplace_back("Retry-After", "1");
    return response;
}

/// Returns the stored value unless it must be deleted.
std::optional<private_data::Item> find_stored(const engine::View& view, const ledger::ValueId& id,
                                              const base::EntryId& transaction) {
    const auto stored = view.private_values->values.find_value(id);
    if (!stored || view.private_values->circumstances.keeps(id, *view.tip)) return stored;
    const base::Time clock{view.now.seconds + view.clock_jump};
    return private_data::must_delete(id, {transaction, stored->received}, *view.tip, *view.final,
                                     clock)
               ? std::nullopt
               : stored;
}

std::vector<private_data::Item> values_of_token(const engine::View& view,
                                                const std::string& token) {
    std::vector<private_data::Item> values;
    const base::EntryId id{base::sha256(token)};
    const auto payload = base::write_json(payload_of(token).value_or(Json{}));
    for (const auto digest : contract::find_digests(payload))
        if (const auto stored = find_stored(view, ledger::value_id(id, digest), id);
            stored && std::ranges::count(values, stored->id, &private_data::Item::id) == 0)
            values.push_back(*stored);
    return values;
}

/// Finds the value of a digest that a transaction of this block has left in a record, or has given
/// as its reason.
std::optional<ledger::ValueId> find_value_id(const chain::ValidBlock& tip,
                                             const ledger::RecordKey& key, std::string_view digest,
                                             base::Height height,
                                             const std::optional<base::EntryId>& transaction) {
    auto id = tip.digests.find_id(key, digest, height);
    if (id || !transaction) return id;
    // A later transaction in the same block may have replaced the value.
    id = tip.digests.find_id(key, digest, {height.value - 1});
    return id.value_or(ledger::value_id(*transaction, digest));
}

/// The text of the record is empty if it does not exist.
Response answer_private_record(PrivateReader& reader, const ledger::Record& record,
                               const chain::ValidBlock& tip, base::Height height) {
    if (record.text.empty())
        return not_found("There is no such record in " + record.key.collection + '.');
    reader.add(record, tip, height);
    return private_response(Json::object(
        {{"private", reader.take_items()}, {"value", *base::parse_json(record.text)}}));
}

Response query_private_record(const Caller& caller, const ledger::RecordKey& key,
                              base::Height height, Queries& queries, const engine::View& view) {
    PrivateReader reader{view, caller, key.collection, &queries};
    if (auto refusal = reader.refuse()) return std::move(*refusal);
    ledger::Record record{key, {}};
    if (const auto state =
            height <= queries.height() ? queries.block().state_at(height) : std::nullopt) {
        record.text = state->get(key).value_or("");
    } else if (base::is_utf8(key.key) && !key.key.contains('\0')) {
        const auto page =
            queries.list_records({.collection = key.collection, .keys = {key.key}, .at = height});
        if (!page) return page.error().to_response();
        if (!page->rows.empty()) record.text = page->rows.front().text;
    }
    return answer_private_record(reader, record, queries.block(), height);
}

Response answer_disclosures(const PrivateReader& reader, const std::string& collection,
                            const Json::Array& values) {
    constexpr std::size_t kAnswerBytes = 4 << 20;
    if (auto refusal = reader.refuse()) return std::move(*refusal);
    Json::Array items;
    for (std::size_t bytes = 0; items.size() < values.size() && bytes < kAnswerBytes;) {
        const Json& value = values[items.size()];
        const bool is_object =
            base::has_members(value, {"digest", "height", "key"}, {"transaction"});
        const auto* digest = is_object ? value.find("digest")->string() : nullptr;
        const auto* height = is_object ? value.find("height")->integer() : nullptr;
        const auto* key = is_object ? value.find("key")->string() : nullptr;
        const auto transaction =
            base::id_from_hex<base::EntryId>(base::loose::text_or_empty(value, "transaction"));
        if (!digest || !height || !key || (value.find("transaction") && !transaction))
            return bad_request(
                "Each of `values` must have `digest`, `height` and `key`, and may have the id of a "
                "`transaction`.");
        items.push_back(reader.disclose({collection, *key}, *digest, {*height},
                                        transaction ? std::optional{*transaction} : std::nullopt));
        bytes += 2 * base::loose::text_or_empty(items.back(), "disclosure").size();
    }
    return private_response(Json::object({{"items", std::move(items)}}));
}

/// A `read` right depends on the history of a record, which only the read model has.
bool needs_read_rights(const PrivateReader& reader, const std::string& collection,
                       const NodeRequest& request) {
    const auto& view = request.view;
    return reader.refuse() &&
           list_partly_readable(view.tip->state, find_caller_wallet(view, request.http.caller))
               .contains(collection);
}

}  // namespace

std::optional<Response> refuse_without_private_values(const engine::View& view) {
    // The node cannot tell which values belong to records from before its snapshot.
    if (view.tip->first_height().value > 0) return problem(403, "Forbidden", kNoPrivateValuesYet);
    return refuse_unready(view);
}

PrivateReader::PrivateReader(const engine::View& view, const Caller& caller, std::string collection,
                             Queries* queries, const std::optional<base::WalletId>& person)
    : view_{view},
      reads_{caller.reads},
      collection_{std::move(collection)},
      rights_{view, caller, collection_, queries, person} {
    if (queries != nullptr && rights_.is_partial())
        partial_.emplace(rights_, collection_, *queries, view);
}

PrivateReader::PrivateReader(const engine::View& view, const registers::PublishedView& published,
                             Queries& queries, std::shared_ptr<ReadNotes> reads)
    : view_{view},
      reads_{std::move(reads)},
      collection_{published.collection},
      rights_{view, published, queries},
      partial_{std::in_place, rights_, collection_, queries, view} {}

std::optional<Response> PrivateReader::refuse() const {
    if (!contract::is_name(collection_))
        return problem(404, "Not Found", "There is no such collection.");
    if (auto refusal = refuse_without_private_values(view_)) return refusal;
    if (const auto obstacle = rights_.find_obstacle())
        return problem(403, "Forbidden", obstacle->detail);
    return std::nullopt;
}

bool PrivateReader::may_show(const ledger::ValueId& id) const {
    const auto value = view_.tip->digests.find(id);
    return value && rights_.role_opens(*value);
}

bool PrivateReader::may_show_in(const ledger::RecordKey& key, const ledger::ValueId& id) const {
    const auto value = view_.tip->digests.find(id);
    return value && opens(key, *value);
}

bool PrivateReader::opens(const ledger::RecordKey& key, const ledger::PrivateValue& value) const {
    return partial_ ? partial_->may_show(key, value) : rights_.role_opens(value);
}

void PrivateReader::add(const ledger::Record& record, const chain::ValidBlock& tip,
                        base::Height height) {
    for (const auto digest : contract::find_digests(record.text))
        add_item(record.key, digest, tip.digests.find_id(record.key, digest, height));
    note_added(record.key, record.text);
}

registers::Row PrivateReader::read_row(const ledger::RecordKey& key, const Json& stored,
                                       const registers::CellStates& states,
                                       const chain::ValidBlock& tip, base::Height height) {
    add({key, base::write_json(stored)}, tip, height);
    const auto items = std::exchange(items_, {});  // another record can have a copy of a digest
    const auto open = [&items](const std::string& digest) {
        const auto found = items.find(digest);
        return found != items.end() ? registers::read_private_cell(found->second)
                                    : std::unexpected{registers::Cause::withheld};
    };
    return registers::Row{stored, states, open};
}

void PrivateReader::add_version(const ledger::RecordKey& key, const RecordVersion& version,
                                const chain::ValidBlock& tip) {
    const auto transaction = base::id_from_hex<base::EntryId>(version.transaction);
    if (!transaction) return;
    for (const auto digest : contract::find_digests(*version.text))
        if (find_added(digest) == nullptr)  // versions share most of their values
            add_item(key, digest, find_value_id(tip, key, digest, version.height, *transaction));
    note_added(key, *version.text);
}

void PrivateReader::add_reasons(const ledger::RecordKey& key, const RecordVersion& version,
                                const chain::ValidBlock& tip) {
    auto reasons = version;
    reasons.text = '{' + base::quote_json(kReasonColumn) + ':' + version.actions + '}';
    add_version(key, reasons, tip);
}

void PrivateReader::note_added(const ledger::RecordKey& key, std::string_view text) const {
    if (reads_)
        reads_->add_record(
            key, text, [this](std::string_view digest) { return find_added(digest) != nullptr; });
}

Json PrivateReader::disclose(const ledger::RecordKey& key, const std::string& digest,
                             base::Height height,
                             const std::optional<base::EntryId>& transaction) const {
    auto item = describe_value(key, digest, height, transaction);
    if (!reads_ || item.find("value") == nullptr) return item;
    const auto& tip = *view_.tip;
    const auto id = find_value_id(tip, key, digest, height, transaction).value();
    if (tip.digests.find_id(key, digest) == id) {
        reads_->add_record(key, tip.state.get(key).value_or(""),
                           [&](std::string_view one) { return one == digest; });
    } else if (tip.digests.find_id(key, digest, height)) {
        reads_->add({key.collection, {kEarlierColumn}}, key.key);
    } else {
        // The transaction has led to the value, so the caller can have named any record.
        const auto value = tip.digests.find(id).value();
        for (const auto& [collection, count] : value.collections)
            reads_->add({collection, {kEarlierColumn}});
    }
    return item;
}

Json PrivateReader::describe_value(const ledger::RecordKey& key, const std::string& digest,
                                   base::Height height,
                                   const std::optional<base::EntryId>& transaction) const {
    return describe(key, find_value_id(*view_.tip, key, digest, height, transaction));
}

void PrivateReader::add_item(const ledger::RecordKey& key, std::string_view digest,
                             const std::optional<ledger::ValueId>& id) {
    if (!base::base64url_decode(digest)) return;
    auto item = describe(key, id);
    // Another record of the collection may have a copy of the digest.
    const auto [known, is_new] = items_.try_emplace(std::string{digest});
    if (is_new || item.find("value")) known->second = std::move(item);
}

const Json* PrivateReader::find_added(std::string_view digest) const {
    const auto found = items_.find(digest);
    return found == items_.end() ? nullptr : found->second.find("value");
}

Json PrivateReader::take_items() {
    Json::Object items;
    for (auto& [digest, item] : std::exchange(items_, {}))
        items.push_back({digest, std::move(item)});
    return Json::object_of(std::move(items)).value();
}

Json PrivateReader::reveal(const Json& record) const {
    return contract::reveal(record, [&](const std::string& digest) {
        const auto* value = find_added(digest);
        return value ? std::optional{*value} : std::nullopt;
    });
}

Json PrivateReader::describe(const ledger::RecordKey& key,
                             const std::optional<ledger::ValueId>& id) const {
    const auto value = id ? view_.tip->digests.find(*id) : std::nullopt;
    if (!value) return Json::object({{"by", "the contract"}, {"missing", "not_delivered"}});
    const bool is_allowed = opens(key, *value);
    auto item = Json::object({{"missing", "deleted"}});
    const bool is_removed = value->is_removed_at(view_.tip->header().iat);
    std::optional<private_data::Item> stored;
    if (is_allowed)
        stored = is_removed ? find_stored(view_, *id, value->transaction)
                            : view_.private_values->values.find_value(*id);
    if (const auto text = stored ? view_.private_values->values.read(*stored) : std::nullopt)
        item = Json::object(
            {{"disclosure", *text}, {"value", contract::parse_disclosure(*text)->value}});
    else if (!is_removed && is_allowed)
        item = Json::object({{"by", ledger::find_wallet(view_.tip->state, value->sender)->name},
                             {"missing", "not_delivered"}});
    else if (!is_allowed && (!value->organisations.empty() || !rights_.reads_common()))
        item.set("missing", "not_for_you");
    if (const auto& readers = value->organisations; !readers.empty())
        item.set("organisations", Json::Array(readers.begin(), readers.end()));
    return item;
}

Outcome get_private_record(const NodeRequest& request) {
    PrivateReader reader{request.view, request.http.caller, request.path.at("collection")};
    const bool is_partial = needs_read_rights(reader, request.path.at("collection"), request);
    if (auto refusal = reader.refuse(); refusal && !is_partial) return std::move(*refusal);
    const auto& tip = *request.view.tip;
    const auto at = query_value(request.http.query, "at");
    const base::Height height{at ? parse_number(*at).value_or(-1) : tip.height().value};
    if (height.value < 0 || height > tip.height())
        return bad_request("`at` must be the height of a block.");
    const ledger::RecordKey key{request.path.at("collection"), request.path.at("key")};
    const auto answer = std::bind_front(query_private_record, request.http.caller, key, height);
    if (is_partial) return Query{answer};
    if (const auto state = tip.state_at(height))
        return answer_private_record(reader, {key, std::string{state->get(key).value_or("")}}, tip,
                                     height);
    return Query{.answer = answer,
                 .without_read_model = refuse_old_state(height, "Ask a node with a read model.")};
}

Outcome find_disclosures(const NodeRequest& request) {
    constexpr std::size_t kValuesMax = 1'000;
    const auto body = base::parse_json(request.http.body).value_or(Json{});
    const bool has_form = base::has_members(body, {"collection", "values"});
    const auto* collection = has_form ? body.find("collection")->string() : nullptr;
    const auto* values = has_form ? body.find("values")->array() : nullptr;
    if (collection == nullptr || values == nullptr || values->size() > kValuesMax)
        return bad_request(
            "The body must have `collection`, and a list of at most 1,000 `values`.");
    const PrivateReader reader{request.view, request.http.caller, *collection};
    if (!needs_read_rights(reader, *collection, request))
        return answer_disclosures(reader, *collection, *values);
    return Query{[caller = request.http.caller, name = *collection,
                  wanted = *values](Queries& queries, const engine::View& view) {
        return answer_disclosures({view, caller, name, &queries}, name, wanted);
    }};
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
    for (const auto& value : values_of_token(view, (*lost)->token))
        if (auto text = view.private_values->values.read(value))
            disclosures.emplace_back(std::move(*text));
    if (const auto& reads = request.http.caller.reads; reads && !disclosures.empty())
        reads->add({});
    return private_response(Json::object({{"disclosures", std::move(disclosures)}}));
}

std::optional<std::string> copies_of(const engine::View& view, const std::string& token) {
    if (view.private_values == nullptr) return std::nullopt;
    const auto values = values_of_token(view, token);
    if (values.empty()) return std::nullopt;
    const auto lacks_copy = [&](const private_data::Item& stored) {
        if (!stored.is_only_here) return false;
        // No node accepts a copy of a replaced value, so nobody should wait for one.
        const auto value = view.final->digests.find(stored.id);
        return !value || !value->is_removed_at(view.final->header().iat);
    };
    return std::ranges::any_of(values, lacks_copy) ? "only_here" : "saved";
}

Json private_status(const engine::View& view) {
    const auto& snapshot = *view.private_values;
    const auto& state = view.tip->state;
    Json::Array reads;
    if (const auto own = ledger::find_wallet_by_key(state, snapshot.key))
        for (auto& collection : readable_collections(*own))
            reads.emplace_back(std::move(collection));
    Json::Array members;
    for (const auto& [id, height] : snapshot.deleted_by_members)
        if (const auto wallet = ledger::find_wallet(state, id))
            members.push_back(Json::object({{"deleted_up_to", height.value},
                                            {"name", wallet->name},
                                            {"wallet", base::text(id)}}));
    auto status = Json::object({{"cleared", snapshot.cleared},
                                {"deleted_up_to", snapshot.deleted_up_to.value},
                                {"held_for_others", snapshot.deposits},
                                {"is_current", snapshot.is_current},
                                {"members", std::move(members)},
                                {"missing", snapshot.missing},
                                {"only_here", snapshot.only_here},
                                {"reads", std::move(reads)},
                                {"values", snapshot.count}});
    if (const auto& time = snapshot.circumstances.backup_time)
        status.set("backup", Json::object({{"time", time->seconds},
                                           {"values_since", snapshot.since_backup}}));
    return status;
}

}  // namespace api
