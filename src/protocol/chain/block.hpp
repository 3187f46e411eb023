// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/int128.hpp"
#include "base/json.hpp"
#include "jose/jws.hpp"

namespace chain {

/// The payload of a block token, with the members in the order of the text.
struct Header {
    base::Height height;
    base::BlockId prev;  // 64 zeros in block 0
    base::Time iat;
    std::int64_t difficulty = 0;
    base::uint128 work = 0;  // sum of the difficulties from block 0 to this block
    std::int64_t entries_count = 0;
    base::Hash entries_root{};
    base::Hash receipts_root{};
    base::Hash state_root{};
    base::Hash ledger_root{};
    base::Hash history_root{};
    std::optional<base::TorrentId> segment;  // present if due_segment names one
    std::optional<base::Json> network;       // present in block 0 only
    std::string nonce;
};

/// Returns the payload up to and including `"nonce":"`, which stays the same while a miner
/// searches.
std::string payload_before_nonce(const Header& header);
/// Returns the payload as text.
std::string payload(const Header& header);

/// A parsed block token whose signature is not verified.
struct BlockToken {
    Header header;
    jose::Jws jws;  // kid names the key of the miner
    base::BlockId id;
    base::Hash work_hash{};  // of the signing input
};

/// Refuses with rules of chapters 1 and 2, and with `block_shape` if the payload is not exactly the
/// text that `payload` returns.
base::RuleResult<BlockToken> parse_block_token(std::string_view token);

/// The content of a block.  In files and messages, each token is one line.
struct Block {
    BlockToken token;
    std::vector<std::string> entries;
};

/// Returns the lines of the block, each with its newline.
std::string block_text(const Block& block);

/// Returns the next line of a file of blocks without its newline, or the reason why there is none.
using NextLine = std::function<base::RuleResult<std::string>()>;
/// Reads a block.  Refuses with `block_too_large` as soon as it exceeds the limits of the protocol,
/// so a file cannot use up the memory.
base::RuleResult<Block> read_block(const NextLine& next_line);

/// Reads a block from the beginning of the text and removes it from the text.  Refuses like
/// read_block, with `block_shape` if a line is missing, empty or has no newline, and with
/// `token_too_large`.
base::RuleResult<Block> read_next_block(std::string_view& text);

}  // namespace chain
