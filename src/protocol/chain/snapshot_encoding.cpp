// SPDX-License-Identifier: Apache-2.0
// Writes and reads the offer of a snapshot.
#include "base/bencode.hpp"
#include "chain/snapshot_offer.hpp"
#include "chain/unsigned_proof.hpp"

namespace chain {

using base::Bencode;

namespace {

/// Parsed JSON needs up to 20 times the memory of its text.
constexpr std::size_t kOfferProofBytesMax = 2 << 20;

std::string join_hashes(const std::vector<base::Hash>& hashes) {
    std::string bytes;
    for (const auto& hash : hashes) bytes += base::view(hash);
    return bytes;
}

// These functions return an empty value for an invalid member.  The comparison at the end of
// decode_snapshot_offer then refuses the offer.

std::string_view offered_bytes(const Bencode& dict, std::string_view name) {
    const auto* member = dict.find(name);
    if (member == nullptr || member->bytes() == nullptr) return {};
    return *member->bytes();
}

std::vector<base::Hash> offered_hashes(const Bencode& dict, std::string_view name) {
    constexpr auto kSize = sizeof(base::Hash);
    std::vector<base::Hash> hashes;
    for (auto bytes = offered_bytes(dict, name); bytes.size() >= kSize; bytes.remove_prefix(kSize))
        hashes.push_back(*base::hash_from_bytes(bytes.substr(0, kSize)));
    return hashes;
}

std::vector<SnapshotOffer::EarlierBlock> offered_earlier_blocks(const Bencode& dict) {
    const auto* member = dict.find("earlier");
    if (member == nullptr || member->list() == nullptr) return {};
    std::vector<SnapshotOffer::EarlierBlock> blocks;
    for (const auto& item : *member->list()) {
        auto token = parse_block_token(offered_bytes(item, "token"));
        if (!token) return {};
        const std::string record{offered_bytes(item, "finality")};
        blocks.push_back(
            {std::move(*token), {ledger::kFinalityKey, record, {}, offered_hashes(item, "path")}});
    }
    return blocks;
}

SnapshotFile offered_file(const Bencode& dict, base::Height height) {
    const auto torrent = base::hash_from_bytes(offered_bytes(dict, "torrent"));
    const auto* bytes = dict.find("bytes");
    if (!torrent || bytes == nullptr || bytes->integer() == nullptr) return {};
    return {height, {*torrent}, *bytes->integer()};
}

base::RuleResult<Proof> read_offered_proof(std::string_view text) {
    if (text.size() > kOfferProofBytesMax) return base::Fault::bad_message;
    const auto json = base::parse_json(text);
    if (!json) return json.fault();
    return read_unsigned_proof(*json);
}

}  // namespace

std::string encode_snapshot_offer(const SnapshotOffer& offer) {
    Bencode::List earlier;
    for (const auto& block : offer.earlier)
        earlier.emplace_back(Bencode::Dict{{"finality", *block.finality.text},
                                           {"path", join_hashes(block.finality.path)},
                                           {"token", block.token.jws.token}});
    return block_text(offer.block) +
           base::write_bencode(Bencode::Dict{{"block_path", join_hashes(offer.block_path)},
                                             {"bytes", offer.file.bytes},
                                             {"earlier", std::move(earlier)},
                                             {"peaks", join_hashes(offer.peaks)},
                                             {"proof", base::write_json(to_json(offer.proof))},
                                             {"start_path", join_hashes(offer.start_path)},
                                             {"torrent", base::view(offer.file.torrent.hash)}});
}

base::RuleResult<SnapshotOffer> decode_snapshot_offer(std::string_view bytes) {
    auto rest = bytes;
    auto block = read_next_block(rest);
    if (!block) return block.error();
    const auto dict = base::parse_bencode(rest);
    if (!dict) return dict.fault();
    auto proof = read_offered_proof(offered_bytes(*dict, "proof"));
    if (!proof) return proof.error();
    SnapshotOffer offer{offered_file(*dict, block->token.header.height),
                        std::move(*proof),
                        offered_hashes(*dict, "start_path"),
                        offered_hashes(*dict, "block_path"),
                        std::move(*block),
                        offered_earlier_blocks(*dict),
                        offered_hashes(*dict, "peaks")};
    if (encode_snapshot_offer(offer) != bytes) return base::Fault::bad_message;
    return offer;
}

}  // namespace chain
