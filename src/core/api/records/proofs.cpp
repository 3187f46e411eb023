// SPDX-License-Identifier: Apache-2.0
#include "api/records/proofs.hpp"

#include <expected>
#include <optional>
#include <set>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/problems.hpp"
#include "api/records/entry_search.hpp"
#include "api/records/lists.hpp"
#include "api/records/old_blocks.hpp"
#include "api/respond.hpp"
#include "chain/proof_token.hpp"

namespace api {

using base::Fault;
using base::Json;

namespace {

/// A token has four bytes for three of its payload.  4 KiB are enough for what the signer adds.
constexpr std::size_t kProofDocumentMax = (jose::kProofBytesMax - 4'096) / 4 * 3;

constexpr const char* kOtherStart =
    "Begin with a newer final block that the verifiers know: pass it to `jotchain proof --pin`, or "
    "as the parameter `start` of the API.";

Response refuse_large_proof() {
    return bad_request("The proof would be larger than 1 MiB. Request fewer records. " +
                       std::string{kOtherStart});
}

Response refuse_not_final(std::int64_t height, const chain::ValidBlock& tip) {
    return problem(kNotFinal, "Block " + std::to_string(height) +
                                  " is not final yet. The last final block is " +
                                  std::to_string(tip.finality.final.value) +
                                  ". Send this request again when the block is final.");
}

/// Says why the votes in the chain do not lead from `start` to a later block.
Response refuse_succession(const chain::BlockSummary& start, const chain::ValidBlock& tip) {
    if (start.height() < tip.first_height()) throw chain::BeforeSnapshot{start.height().next()};
    const auto known = std::to_string(start.height().value);
    if (start.finality.restarts == tip.finality.restarts)
        return problem(kVotesMissing,
                       "The list of witnesses has just changed, and the chain does not contain all "
                       "votes yet that lead from block " +
                           known + " to this block. Send this request again in a minute.");
    return problem(kWitnessesReplaced,
                   "At some time after block " + known +
                       ", no block became final for a long time, and the list of witnesses was "
                       "replaced without votes. So no proof can begin with this block. " +
                       kOtherStart);
}

/// Returns the block whose height is the value of this parameter, or that at `preset`.
std::expected<chain::BlockSummary, Response> find_final_block(const ChainRequest& request,
                                                              const std::string& parameter,
                                                              base::Height preset) {
    const auto& tip = request.tip;
    const auto text = query_value(request.query, parameter);
    auto height = std::optional{preset.value};
    if (text) height = *text == "final" ? tip.finality.final.value : parse_number(*text);
    if (!height)
        return std::unexpected{
            bad_request('`' + parameter + "` must be the height of a block, or `final`.")};
    if (*height > tip.finality.final.value) return std::unexpected{refuse_not_final(*height, tip)};
    // A node that has started from a snapshot has block 0 too.
    if (*height == 0) return (*request.blocks.find(tip.network.hash))->summary_at({0});
    return tip.summary_at({*height});
}

Response proof_document(const Json& proof) {
    auto response = json_response(proof);
    return response.body.size() > kProofDocumentMax ? refuse_large_proof() : response;
}

Response prove_records(const ChainRequest& request, const std::vector<ledger::RecordKey>& keys) {
    const auto& tip = request.tip;
    const auto start = find_final_block(request, "start", {0});
    if (!start) return start.error();
    const auto at = find_final_block(request, "at", tip.finality.final);
    if (!at) return at.error();
    if (at->height() < tip.first_height()) throw chain::BeforeSnapshot{at->height()};
    const auto state = tip.state_at(at->height());
    if (!state)
        return refuse_old_state(at->height(),
                                "Prove the records at a newer block, or prove the transaction that "
                                "wrote them.");
    std::set<std::string> known;  // collections
    std::size_t bytes = 0;
    for (const auto& key : keys) {
        if (key.key.empty() || key.key.size() > 128 || !base::is_utf8(key.key))
            return not_found("There is no such key: keys have 1 to 128 bytes of UTF-8.");
        // Without this check, a mistyped collection would get a true proof that the record is
        // absent.
        if (known.insert(key.collection).second)
            if (auto refusal = refuse_unknown_collection(key.collection, tip.state))
                return std::move(*refusal);
        bytes += state->get(key).value_or("").size();
        if (bytes > kProofDocumentMax) return refuse_large_proof();
    }
    const auto proof = chain::prove(tip, *start, *at, keys);
    return proof ? proof_document(chain::to_json(*proof)) : refuse_succession(*start, tip);
}

Response prove_entry(const std::string& query, const engine::View& view, const base::EntryId&,
                     std::optional<chain::EntryPosition> place) {
    const auto& tip = *view.tip;
    if (!place) return not_found("No block contains a transaction with this id.");
    const auto start = find_final_block({{}, query, tip, view.blocks}, "start", {0});
    if (!start) return start.error();
    if (place->height > tip.finality.final) return refuse_not_final(place->height.value, tip);
    const auto proof = chain::prove(tip, *start, tip.block_at(place->height), place->index);
    return proof ? proof_document(chain::to_json(*proof)) : refuse_succession(*start, tip);
}

}  // namespace

Response get_proof(const ChainRequest& request) {
    const auto records = query_values(request.query, "record");
    if (!records) return refused({records.fault(), "percent-encoding of `record`"});
    if (records->empty() || records->size() > chain::kProofRecordsMax)
        return bad_request("Request 1 to " + std::to_string(chain::kProofRecordsMax) +
                           " records, each with the parameter `record`.");
    std::vector<ledger::RecordKey> keys;
    for (const auto& record : *records) {
        const auto slash = record.find('/');
        if (slash == std::string::npos)
            return bad_request(
                "`record` must be COLLECTION/KEY, for example record=students/S001.");
        keys.push_back({record.substr(0, slash), record.substr(slash + 1)});
    }
    return prove_records(request, keys);
}

Response get_record_proof(const ChainRequest& request) {
    return prove_records(request, {{request.path.at("collection"), request.path.at("key")}});
}

Outcome get_transaction_proof(const NodeRequest& request) {
    return search_entry(request, std::bind_front(prove_entry, request.http.query));
}

Response get_succession(const ChainRequest& request) {
    const auto& tip = request.tip;
    const auto start = find_final_block(request, "from", {0});
    if (!start) return start.error();
    const auto at = find_final_block(request, "at", tip.finality.final);
    if (!at) return at.error();
    if (at->height() < tip.first_height()) throw chain::BeforeSnapshot{at->height()};
    const std::vector<ledger::RecordKey> none;
    const auto proof = chain::prove(tip, *start, *at, none);
    if (!proof) return refuse_succession(*start, tip);
    auto json = chain::to_json(*proof);
    for (const char* member : {"network", "records"}) json.erase(member);
    return proof_document(json);
}

}  // namespace api
