// SPDX-License-Identifier: Apache-2.0
#include "api/records/private_values.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/problems.hpp"
#include "api/records/documents.hpp"
#include "api/records/lost.hpp"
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

/// The text of the record is empty if it does not exist.
Response answer_private_record(PrivateReader& reader, const ledger::Record& record,
                               const chain::ValidBlock& tip, base::Height height) {
    if (record.text.empty())
        return not_found("There is no such record in " + record.key.collection + '.');
    reader.add(record, tip, height);
    auto answer = Json::object({{"value", *base::parse_json(record.text)}});
    reader.take_items().write(answer);
    return private_response(answer);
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
    if (auto refusal = reader.refuse()) return std::move(*refusal);
    std::vector<WantedValue> wanted;
    wanted.reserve(values.size());
    for (const Json& value : values) {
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
        wanted.push_back({{collection, *key},
                          *digest,
                          {*height},
                          transaction ? std::optional{*transaction} : std::nullopt});
    }
    auto answer = Json::object();
    answer.set("items", reader.disclose(wanted));
    return private_response(answer);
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
      follows_removals_{caller.follows_removals},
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

const private_data::OpenedValue* PrivateReader::LastRecord::find_opened(std::string_view digest,
                                                                        base::Height height) const {
    const auto* value = opened.find(digest);
    return value != nullptr && value->since <= height ? value : nullptr;
}

const ledger::RecordPeriods& PrivateReader::LastRecord::read_periods() {
    return periods ? *periods : periods.emplace(tip->digests, key);
}

std::optional<ledger::ValueId> PrivateReader::LastRecord::find_id(
    std::string_view digest, base::Height height, const std::optional<base::EntryId>& transaction) {
    auto id = read_periods().find_id(digest, height);
    if (id || !transaction) return id;
    // A later transaction in the same block may have replaced the value.
    id = read_periods().find_id(digest, {height.value - 1});
    return id.value_or(ledger::value_id(*transaction, digest));
}

PrivateReader::LastRecord& PrivateReader::open_record(const ledger::RecordKey& key,
                                                      const chain::ValidBlock& tip) const {
    if (last_.tip != &tip || last_.key != key)
        last_ = {key, &tip,
                 memory_ != nullptr && key.collection == collection_
                     ? memory_->find_opened(key, *view_.tip)
                     : private_data::OpenedRecord{}};
    return last_;
}

void PrivateReader::add(const ledger::Record& record, const chain::ValidBlock& tip,
                        base::Height height) {
    add_text(record.key, record.text, tip, height, std::nullopt);
}

registers::Row PrivateReader::read_row(const ledger::RecordKey& key, const Json& stored,
                                       const registers::CellStates& states,
                                       const chain::ValidBlock& tip, base::Height height) {
    add({key, base::write_json(stored)}, tip, height);
    const auto items = take_items();  // another record can have a copy of a digest
    const auto open = [&items](const std::string& digest) {
        const auto* item = items.find(digest);
        return item != nullptr ? registers::read_private_cell(PrivateItem{*item}.to_json())
                               : std::unexpected{registers::Cause::withheld};
    };
    return registers::Row{stored, states, open};
}

void PrivateReader::add_version(const ledger::RecordKey& key, const RecordVersion& version,
                                const chain::ValidBlock& tip) {
    if (const auto transaction = base::id_from_hex<base::EntryId>(version.transaction))
        add_text(key, *version.text, tip, version.height, *transaction);
}

void PrivateReader::add_reasons(const ledger::RecordKey& key, const RecordVersion& version,
                                const chain::ValidBlock& tip) {
    if (const auto transaction = base::id_from_hex<base::EntryId>(version.transaction))
        add_text(key, '{' + base::quote_json(kReasonColumn) + ':' + version.actions + '}', tip,
                 version.height, *transaction);
}

void PrivateReader::add_text(const ledger::RecordKey& key, std::string_view text,
                             const chain::ValidBlock& tip, base::Height height,
                             const std::optional<base::EntryId>& transaction) {
    bool shows_all = true;
    for (const auto digest : contract::find_digests(text)) {
        if (transaction && items_.has_value(digest))
            continue;  // versions share most of their values
        auto item = read_item(open_record(key, tip), digest, height, transaction);
        shows_all = shows_all && item.has_value();
        if (item.has_value() || base::base64url_decode(digest))
            items_.add(std::string{digest}, std::move(item));
    }
    if (reads_)
        reads_->add_record(key, text, [&](std::string_view digest) {
            return shows_all || items_.has_value(digest);
        });
}

Json::Array PrivateReader::disclose(std::span<const WantedValue> values) const {
    constexpr std::size_t kAnswerBytes = 4 << 20;
    Json::Array items;
    std::map<ledger::RecordKey, std::set<std::string_view>> present;  // the digests that it shows
    for (std::size_t bytes = 0; const auto& value : values) {
        if (bytes >= kAnswerBytes) break;
        auto& record = open_record(value.key, *view_.tip);
        auto item = read_item(record, value.digest, value.height, value.transaction);
        if (reads_ && item.has_value() && !note_if_earlier(record, value))
            present[value.key].insert(value.digest);
        bytes += 2 * item.disclosure.size();
        items.push_back(std::move(item).to_json());
    }
    for (const auto& shown : present)
        reads_->add_record(shown.first, view_.tip->state.get(shown.first).value_or(""),
                           [&](std::string_view digest) { return shown.second.contains(digest); });
    return items;
}

bool PrivateReader::note_if_earlier(LastRecord& record, const WantedValue& value) const {
    const auto& [key, digest, height, transaction] = value;
    if (record.find_opened(digest, height) != nullptr) return false;
    const auto period = record.read_periods().find(digest, height);
    if (period && !period->end) return false;
    const auto id = period ? period->id : record.find_id(digest, height, transaction).value();
    if (record.read_periods().find_id(digest, view_.tip->height()) == id) return false;
    if (period) {
        reads_->add({key.collection, {kEarlierColumn}}, key.key);
    } else {
        // The transaction has led to the value, so the caller can have named any record.
        const auto known = view_.tip->digests.find(id).value();
        for (const auto& [collection, count] : known.collections)
            reads_->add({collection, {kEarlierColumn}});
    }
    return true;
}

Json PrivateReader::describe_value(const ledger::RecordKey& key, const std::string& digest,
                                   base::Height height,
                                   const std::optional<base::EntryId>& transaction) const {
    return read_item(open_record(key, *view_.tip), digest, height, transaction).to_json();
}

PrivateItems PrivateReader::take_items() { return std::exchange(items_, {}); }

PrivateItem PrivateReader::read_item(LastRecord& record, std::string_view digest,
                                     base::Height height,
                                     const std::optional<base::EntryId>& transaction) const {
    const auto* opened = record.find_opened(digest, height);
    if (opened == nullptr)
        return read_stored(record.key, record.find_id(digest, height, transaction));
    if (!role_opens_memory_) {
        const auto value = opened->describe(collection_);
        if (!opens(record.key, value)) return withhold(value);
        role_opens_memory_ = !partial_;
    }
    return {opened->disclosure};
}

PrivateItem PrivateReader::withhold(const ledger::PrivateValue& value) const {
    const bool has_moved = value.organisations.empty() && rights_.reads_common();
    return {.details = Json::object({{"missing", has_moved ? "deleted" : "not_for_you"}})};
}

PrivateItem PrivateReader::read_stored(const ledger::RecordKey& key,
                                       const std::optional<ledger::ValueId>& id) const {
    const auto value = id ? view_.tip->digests.find(*id) : std::nullopt;
    if (!value)
        return {.details = Json::object({{"by", "the contract"}, {"missing", "not_delivered"}})};
    const auto& values = view_.private_values->values;
    PrivateItem item;
    if (!opens(key, *value)) {
        item = withhold(*value);
    } else if (value->is_removed_at(view_.tip->header().iat)) {
        if (const auto stored = find_stored(view_, *id, value->transaction);
            stored && !follows_removals_)
            item.disclosure = values.read(*stored).value_or("");
        if (!item.has_value()) item.details.set("missing", "deleted");
    } else {
        item.disclosure = values.read_disclosure(*id).value_or("");
        if (!item.has_value())
            item.details =
                Json::object({{"by", ledger::find_wallet(view_.tip->state, value->sender)->name},
                              {"missing", "not_delivered"}});
    }
    if (const auto& readers = value->organisations; !readers.empty())
        item.details.set("organisations", Json::Array(readers.begin(), readers.end()));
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
    const auto body =
        std::make_shared<const Json>(base::parse_json(request.http.body).value_or(Json{}));
    const bool has_form = base::has_members(*body, {"collection", "values"});
    const auto* collection = has_form ? body->find("collection")->string() : nullptr;
    const auto* values = has_form ? body->find("values")->array() : nullptr;
    if (collection == nullptr || values == nullptr || values->size() > kValuesMax)
        return bad_request(
            "The body must have `collection`, and a list of at most 1,000 `values`.");
    const auto& caller = request.http.caller;
    const bool is_partial =
        needs_read_rights({request.view, caller, *collection}, *collection, request);
    const bool has_many = values->size() >= kManyDisclosures;
    const auto answer = [=, owner = body](Queries* queries, const engine::View& view) {
        PrivateReader reader{view, caller, *collection, is_partial ? queries : nullptr};
        if (queries != nullptr && has_many) reader.use_memory_of(*queries);
        return answer_disclosures(reader, *collection, *values);
    };
    if (!is_partial && !has_many) return answer(nullptr, request.view);
    Query query{
        [answer](Queries& queries, const engine::View& view) { return answer(&queries, view); },
        !is_partial};
    if (!is_partial) query.slow_answer = std::bind_front(answer, nullptr);
    return query;
}

Outcome get_disclosures(const NodeRequest& request) {
    const auto& view = request.view;
    if (auto refusal = refuse_unready(view)) return std::move(*refusal);
    const auto unapplied = find_unapplied(request);
    if (!unapplied)
        return problem(404, "Not Found",
                       "This node knows no dropped or refused transaction with this id.");
    if (!request.http.caller.has_api_key && request.http.caller.wallet != unapplied->sender)
        return problem(403, "Forbidden", "Only its sender may read the values of a transaction.");
    Json::Array disclosures;
    for (const auto& value : values_of_token(view, unapplied->token))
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
