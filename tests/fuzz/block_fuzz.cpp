// SPDX-License-Identifier: Apache-2.0
// chain/block and chain/verify: blocks are written with the same bytes with which they were read.
// An input that begins with `{` is the payload of a block token, followed by the entries on
// separate lines.  The test signs this block and validates it as block 0.
#include <algorithm>
#include <string>
#include <vector>

#include "base/base64url.hpp"
#include "chain/verify.hpp"
#include "fuzz.hpp"
#include "tests/keys/test_keys.hpp"

namespace {

constexpr base::Time kNow{2'000'000'000};

/// Reads all blocks of a text and compares each one with the bytes from which it was read.
void check_blocks(std::string_view text) {
    while (!text.empty()) {
        const auto before = text;
        const auto block = chain::read_next_block(text);
        if (!block) return;
        CHECK(before.ends_with(text));
        CHECK(chain::block_text(*block) == before.substr(0, before.size() - text.size()));
        const auto& token = block->token;
        CHECK(chain::payload(token.header) == token.jws.payload);
        CHECK(token.id.hash == base::sha256(token.jws.token));
        CHECK(token.work_hash == base::sha256(token.jws.signing_input()));
        CHECK(std::ssize(block->entries) == token.header.entries_count);
    }
}

bool check_file(std::string_view text) {
    ledger::ValidationCache cache;
    const auto verified = chain::verify_file(text, kNow, cache);
    if (!verified) return false;
    std::vector<std::string> blocks;
    for (const auto* block = verified->tip.get(); block != nullptr; block = block->parent.get())
        blocks.push_back(chain::block_text(block->content));
    std::string written;
    while (!blocks.empty()) {
        written += blocks.back();
        blocks.pop_back();
    }
    CHECK(written == text);
    CHECK(verified->applied + verified->failed == verified->entries);
    CHECK(verified->blocks == verified->tip->height().value + 1);
    return true;
}

}  // namespace

FUZZ(input) {
    if (!input.starts_with('{')) {
        check_blocks(input);
        check_file(input);
        return;
    }
    static const auto founder = test_keys::signer("founder");
    const auto end = std::min(input.find('\n'), input.size());
    const auto payload = input.substr(0, end);
    const auto unsigned_text = jose::signing_input(jose::Typ::block, founder->key().id(), payload);
    const auto block = chain::parse_block_token(unsigned_text + ".AAAA");
    if (block) CHECK(chain::payload(block->header) == payload);
    check_blocks(unsigned_text + ".AAAA" + std::string{input.substr(end)});
    if (!block || block->header.height.value != 0) return;  // signing takes a millisecond
    check_file(jose::sign_input(*founder, unsigned_text) + std::string{input.substr(end)});
}
