// SPDX-License-Identifier: Apache-2.0
#include "api/records/chain_reads.hpp"

#include <optional>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/records/documents.hpp"
#include "api/records/lists.hpp"
#include "api/records/old_blocks.hpp"
#include "api/respond.hpp"

namespace api {

using base::Fault;

namespace {

/// The height in the query's parameter `from`, by default that of the tip.
std::optional<std::int64_t> from_height(const ChainRequest& request) {
    const auto from = query_value(request.query, "from");
    return from ? parse_number(*from) : request.tip.height().value;
}

/// A client must not take the newest state for that of the block which it has named.
Response refuse_at() {
    return bad_request("This endpoint reads only the newest block. Pass `at` and `key` to "
                       "GET /v1/records/{collection}.");
}

}  // namespace

Response list_blocks(const ChainRequest& request) {
    constexpr std::int64_t kCountMax = 50;
    const auto count = query_value(request.query, "count");
    const auto height = from_height(request);
    const auto blocks = count ? parse_number(*count) : 20;
    if (!height || !blocks || *blocks < 1 || *blocks > kCountMax)
        return bad_request("`from` must be a height, and `count` a number from 1 to 50.");
    return json_response(blocks_document(request.tip, {*height}, *blocks));
}

Response get_block(const ChainRequest& request) {
    const auto& tip = request.tip;
    const auto& wanted = request.path.at("block");
    if (const auto height = parse_number(wanted); height && wanted.size() < 16) {
        if (*height > tip.height().value) return not_found("There is no block " + wanted + " yet.");
        // A node that has started from a snapshot has block 0 too.
        if (*height == 0)
            return json_response(
                block_document(**request.blocks.find(tip.network.hash), tip.state));
        return json_response(block_document(read_executed_block(tip, {*height}), tip.state));
    }
    const auto id = base::id_from_hex<base::BlockId>(wanted);
    if (!id) return refused({Fault::bad_hex, "expected the height or the id of a block"});
    const auto* block = request.blocks.find(id->hash);
    if (block != nullptr && (*id == tip.network || (*block)->height() >= first_with_receipts(tip)))
        return json_response(block_document(**block, tip.state));
    if (const auto height = find_archived(tip, *id))
        return json_response(block_document(read_executed_block(tip, *height), tip.state));
    return not_found("This node has no block with this id.");
}

Response get_protocol_collection(const ChainRequest& request) {
    if (query_value(request.query, "at")) return refuse_at();
    const auto& name = request.path.at("collection");
    if (auto refusal = refuse_unknown_collection(name, request.tip.state))
        return std::move(*refusal);
    if (!contract::is_protocol_collection(name))
        return not_found("This endpoint returns only collections of the protocol. To list " + name +
                         " page by page, use GET /v1/records/" + name + '.');
    const bool omits_keys = name == "wallets" && query_value(request.query, "keys") == "false";
    return json_response(collection_document(request.tip.state, name, omits_keys ? "jwk" : ""));
}

Response get_record(const ChainRequest& request) {
    if (query_value(request.query, "at")) return refuse_at();
    const auto& state = request.tip.state;
    const auto& collection = request.path.at("collection");
    if (contract::is_name(collection))
        if (const auto record = state.get({collection, request.path.at("key")}))
            return {200, "application/json", std::string{*record} + '\n', {}};
    if (auto refusal = refuse_unknown_collection(collection, state)) return std::move(*refusal);
    return not_found("There is no such record in " + collection + '.');
}

}  // namespace api
