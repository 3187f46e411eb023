// SPDX-License-Identifier: Apache-2.0
#include "chain/block.hpp"

#include <algorithm>

#include "base/work.hpp"
#include "ledger/limits.hpp"

namespace chain {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

bool is_nonce(std::string_view text) {
    const auto is_base64url = [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') ||
               c == '-' || c == '_';
    };
    return text.size() >= base::kNonceMin && text.size() <= base::kNonceMax &&
           std::ranges::all_of(text, is_base64url);
}

/// Reads the members of a header.  `invalid_member` is the first one that is missing or invalid.
class HeaderReader {
  public:
    explicit HeaderReader(const Json& payload) : payload_{payload} {}

    std::int64_t integer(const Json& object, std::string_view name) {
        const Json* value = object.find(name);
        const auto* number = value == nullptr ? nullptr : value->integer();
        if (number == nullptr || *number < 0) return fail(name), 0;
        return *number;
    }
    base::Hash hash(const Json& object, std::string_view name) {
        const Json* value = object.find(name);
        const auto* text = value == nullptr ? nullptr : value->string();
        const auto read = base::hash_from_hex(text == nullptr ? "" : *text);
        if (!read) return fail(name), base::Hash{};
        return *read;
    }
    base::uint128 work(const Json& object) {
        const Json* value = object.find("work");
        const auto* text = value == nullptr ? nullptr : value->string();
        const auto read = base::work_from_text(text == nullptr ? "" : *text);
        if (!read) return fail("work"), 0;
        return *read;
    }
    Header read() {
        Header header;
        header.height = {integer(payload_, "height")};
        header.prev = {hash(payload_, "prev_hash")};
        header.iat = {integer(payload_, "iat")};
        header.difficulty = integer(payload_, "difficulty");
        if (header.difficulty < 1) fail("difficulty");
        header.work = work(payload_);
        const Json none = Json::object();
        const Json* entries = payload_.find("entries");
        const Json& summary = entries == nullptr ? none : *entries;
        header.entries_count = integer(summary, "count");
        header.entries_root = hash(summary, "root");
        header.receipts_root = hash(payload_, "receipts_root");
        header.state_root = hash(payload_, "state_root");
        header.ledger_root = hash(payload_, "ledger_root");
        header.history_root = hash(payload_, "history_root");
        if (payload_.find("segment") != nullptr) header.segment = {hash(payload_, "segment")};
        if (const Json* network = payload_.find("network")) header.network = *network;
        const Json* nonce = payload_.find("nonce");
        if (nonce != nullptr && nonce->string() != nullptr && is_nonce(*nonce->string()))
            header.nonce = *nonce->string();
        else
            fail("nonce");
        return header;
    }
    [[nodiscard]] const std::string& invalid_member() const { return invalid_member_; }

  private:
    void fail(std::string_view name) {
        if (invalid_member_.empty()) invalid_member_ = name;
    }
    const Json& payload_;
    std::string invalid_member_;
};

}  // namespace

std::string payload_before_nonce(const Header& header) {
    const auto hex_of = [](const base::Hash& hash) { return '"' + base::hex(hash) + '"'; };
    std::string text = "{\"height\":" + std::to_string(header.height.value) +
                       ",\"prev_hash\":" + hex_of(header.prev.hash) +
                       ",\"iat\":" + std::to_string(header.iat.seconds) +
                       ",\"difficulty\":" + std::to_string(header.difficulty) + ",\"work\":\"" +
                       base::work_text(header.work) + '"' +
                       ",\"entries\":{\"count\":" + std::to_string(header.entries_count) +
                       ",\"root\":" + hex_of(header.entries_root) + '}' +
                       ",\"receipts_root\":" + hex_of(header.receipts_root) +
                       ",\"state_root\":" + hex_of(header.state_root) +
                       ",\"ledger_root\":" + hex_of(header.ledger_root) +
                       ",\"history_root\":" + hex_of(header.history_root);
    if (header.segment) text += ",\"segment\":" + hex_of(header.segment->hash);
    if (header.network) text += ",\"network\":" + base::write_json(*header.network);
    return text + ",\"nonce\":\"";
}

std::string payload(const Header& header) {
    return payload_before_nonce(header) + header.nonce + "\"}";
}

base::RuleResult<BlockToken> parse_block_token(std::string_view token) {
    if (token.size() > ledger::kHeaderBytesMax) return Fault::token_too_large;
    auto jws = jose::parse_jws(token, jose::Typ::block);
    if (!jws) return jws.fault();
    if (jws->header != jose::protected_header(jose::Typ::block, jws->kid))
        return Refusal{Fault::block_shape, "the header is not in canonical form"};
    const auto json = base::parse_json(jws->payload);
    if (!json) return json.fault();
    if (json->members() == nullptr) return Fault::block_shape;
    HeaderReader reader{*json};
    BlockToken block{reader.read(), std::move(*jws), {base::sha256(token)}, {}};
    if (!reader.invalid_member().empty())
        return Refusal{Fault::block_shape, reader.invalid_member()};
    if (block.header.network && block.header.height.value > 0)
        return Refusal{Fault::block_shape, "only block 0 can have the member network"};
    // This also refuses unknown members and another order.
    if (payload(block.header) != block.jws.payload)
        return Refusal{Fault::block_shape, "the payload is not in canonical form"};
    block.work_hash = base::sha256(block.jws.signing_input());
    return block;
}

std::string block_text(const Block& block) {
    std::string text = block.token.jws.token + '\n';
    auto bytes = text.size();
    for (const auto& entry : block.entries) bytes += entry.size() + 1;
    text.reserve(bytes);
    for (const auto& entry : block.entries) text.append(entry).push_back('\n');
    return text;
}

base::RuleResult<Block> read_block(const NextLine& next_line) {
    const auto token = next_line();
    if (!token) return token.error();
    auto parsed = parse_block_token(*token);
    if (!parsed) return parsed.error();
    if (parsed->header.entries_count > ledger::kBlockEntriesCeiling) return Fault::block_too_large;
    Block block{std::move(*parsed), {}};
    std::int64_t bytes = static_cast<std::int64_t>(token->size()) + 1;
    while (static_cast<std::int64_t>(block.entries.size()) < block.token.header.entries_count) {
        auto entry = next_line();
        if (!entry) return entry.error();
        bytes += static_cast<std::int64_t>(entry->size()) + 1;
        if (bytes > ledger::kBlockBytesCeiling) return Fault::block_too_large;
        block.entries.push_back(std::move(*entry));
    }
    return block;
}

base::RuleResult<Block> read_next_block(std::string_view& text) {
    return read_block([&]() -> base::RuleResult<std::string> {
        const auto end = text.find('\n');
        if (end == std::string_view::npos) return Refusal{Fault::block_shape, "a line is missing"};
        if (end == 0) return Refusal{Fault::block_shape, "a line is empty"};
        if (end > ledger::kEntryBytesMax) return Fault::token_too_large;
        std::string line{text.substr(0, end)};
        text.remove_prefix(end + 1);
        return line;
    });
}

}  // namespace chain
