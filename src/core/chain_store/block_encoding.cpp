// SPDX-License-Identifier: Apache-2.0
#include "chain_store/block_encoding.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <concepts>
#include <iterator>
#include <map>
#include <tuple>
#include <type_traits>
#include <utility>

#include "contract/contract.hpp"
#include "contract/disclosure.hpp"
#include "jose/jws.hpp"

namespace chain_store {

namespace {

template <class Given, class Wanted>
concept MaybeConst = std::same_as<std::remove_const_t<Given>, Wanted>;

// The stored members of each type, for both directions.  A structured binding does not compile if
// its type gets another member.  Add the member here, and raise both formats in saved_format.hpp.

auto stored_members(MaybeConst<chain::BlockSummary> auto& summary) {
    auto& [token, network, gap, rules, finality, proof, keys, last_transaction, miner, segments,
           history] = summary;
    return std::tie(token, network.hash, gap, rules, finality, proof, keys, last_transaction.value,
                    miner.hash, segments, history);
}
auto stored_members(MaybeConst<ledger::Rules> auto& rules) {
    auto& [version, params] = rules;
    return std::tie(version, params);
}
auto stored_members(MaybeConst<ledger::Finality> auto& finality) {
    auto& [final, justified, changed, interval, restarts, voters, witnesses, candidates] = finality;
    return std::tie(final.value, justified.value, changed.value, interval, restarts, voters,
                    witnesses, candidates);
}
auto stored_members(MaybeConst<chain::RecordProof> auto& proof) {
    auto& [key, text, other_leaf, path] = proof;
    return std::tie(key, text, other_leaf, path);
}
auto stored_members(MaybeConst<chain::OtherLeaf> auto& leaf) {
    auto& [key_hash, value_hash] = leaf;
    return std::tie(key_hash, value_hash);
}
auto stored_members(MaybeConst<chain::SegmentPosition> auto& position) {
    auto& [number, first, bytes, named, complete_id, is_known, hashed] = position;
    return std::tie(number, first.value, bytes, named, complete_id, is_known);
}
auto stored_members(MaybeConst<chain::BlockBody> auto& body) {
    auto& [content, receipts, protocol_changes, closed_changes] = body;
    return std::tie(receipts, protocol_changes, closed_changes);  // the content is in a segment
}
auto stored_members(MaybeConst<ledger::Receipt> auto& receipt) {
    auto& [id, status, gas, action, pc, message, trap, events, digests, changes, sender,
           first_action, actions, has_read_block, authorship, trails] = receipt;
    // Only the pool needs has_read_block.  The digests follow, because they refer to the changes.
    return std::tie(id.hash, status, gas, action, pc, message, trap, events, changes, sender.hash,
                    first_action, actions, authorship, trails);
}
auto stored_members(MaybeConst<ledger::Authorship> auto& authorship) {
    auto& [actions, proposer, approvals, secret] = authorship;
    return std::tie(actions, proposer, approvals, secret);
}
auto stored_members(MaybeConst<ledger::ActionChanges> auto& action) {
    auto& [name, reason, records, erasures] = action;
    return std::tie(name, reason, records, erasures);
}
auto stored_members(MaybeConst<contract::Erasure> auto& erasure) {
    auto& [record, owner, members] = erasure;
    return std::tie(record, owner, members);
}
auto stored_members(MaybeConst<ledger::TrailHead> auto& head) {
    auto& [count, link] = head;
    return std::tie(count, link);
}
auto stored_members(MaybeConst<contract::Event> auto& event) {
    auto& [action, text, data] = event;
    return std::tie(action, text, data);
}
auto stored_members(MaybeConst<ledger::DigestChange> auto& change) {
    auto& [kind, record, digest, from, member] = change;
    return std::tie(kind, record, from, member);  // the digest follows
}
auto stored_members(MaybeConst<ledger::RecordKey> auto& record) {
    auto& [collection, key] = record;
    return std::tie(collection, key);
}
auto stored_members(MaybeConst<base::KeyId> auto& id) { return std::tie(id.hash); }
auto stored_members(MaybeConst<base::WalletId> auto& id) { return std::tie(id.hash); }
auto stored_members(MaybeConst<base::TorrentId> auto& id) { return std::tie(id.hash); }

using ParamNumbers = std::array<std::int64_t, 18>;

/// Returns the digests in the records that a transaction has written, in order.
std::vector<std::string_view> list_written_digests(const ledger::Receipt& receipt) {
    std::vector<std::string_view> digests;
    for (const auto& [record, text] : receipt.changes)
        if (text) std::ranges::copy(contract::find_digests(*text), std::back_inserter(digests));
    std::ranges::sort(digests);
    return digests;
}

class MemberEncoder {
  public:
    template <class T>
    static std::string encode(const T& value) {
        MemberEncoder encoder;
        encoder.put(value);
        return std::move(encoder.bytes_);
    }

  private:
    void put_number(std::uint64_t number) {
        for (; number >= 0x80; number >>= 7U) bytes_ += static_cast<char>(number | 0x80U);
        bytes_ += static_cast<char>(number);
    }
    template <class T>
    void put(const T& value) {
        if constexpr (std::is_scalar_v<T>)
            put_number(static_cast<std::uint64_t>(value));
        else
            put_members(value);
    }
    void put_members(const auto& value) {
        std::apply([this](const auto&... member) { (this->put(member), ...); },
                   stored_members(value));
    }
    /// A digest is its number among the written ones, from 1, or 0 and its text.
    void put(const ledger::Receipt& receipt) {
        put_members(receipt);
        put(receipt.digests);
        if (receipt.digests.empty()) return;
        const auto written = list_written_digests(receipt);
        for (const auto& change : receipt.digests) {
            const auto found = std::ranges::lower_bound(written, std::string_view{change.digest});
            const bool is_written = found != written.end() && *found == change.digest;
            put(is_written ? found - written.begin() + 1 : 0);
            if (!is_written) put(change.digest);
        }
    }
    template <class T>
    void put(const std::optional<T>& value) {
        put(value.has_value());
        if (value) put(*value);
    }
    template <class T>
    void put(const std::vector<T>& items) {
        put(items.size());
        for (const auto& item : items) put(item);
    }
    void put(const base::Hash& hash) { bytes_ += base::view(hash); }
    void put(const std::string& text) {
        put(text.size());
        bytes_ += text;
    }
    void put(const base::Json& json) { put(base::write_json(json)); }
    void put(const chain::BlockToken& token) { put(std::string{token.jws.token}); }
    void put(const ledger::Params& params) {
        for (const auto number : std::bit_cast<ParamNumbers>(params)) put(number);
    }
    void put(const chain::MerkleList& list) {
        put(list.size());
        put(list.peaks());
    }
    template <class Key, class Value, class Order>
    void put(const std::map<Key, Value, Order>& map) {
        put(map.size());
        for (const auto& [key, value] : map) {
            put(key);
            put(value);
        }
    }

    std::string bytes_;
};

/// Every item of a list has at least one byte, so a wrong count cannot use up the memory.
class MemberDecoder {
  public:
    template <class T>
    static std::optional<T> decode(std::string_view bytes) {
        MemberDecoder decoder{bytes};
        auto value = decoder.next<T>();
        if (decoder.has_failed_ || !decoder.rest_.empty()) return std::nullopt;
        return value;
    }

  private:
    explicit MemberDecoder(std::string_view bytes) : rest_{bytes} {}

    std::string_view next_bytes(std::uint64_t count) {
        const auto bytes = rest_.substr(0, count);
        if (bytes.size() != count) has_failed_ = true;
        rest_.remove_prefix(bytes.size());
        return bytes;
    }
    std::uint64_t next_number() {
        std::uint64_t number = 0;
        for (unsigned shift = 0; shift < 64 && !rest_.empty(); shift += 7) {
            const std::uint64_t byte = static_cast<std::uint8_t>(next_bytes(1).front());
            number |= (byte & 0x7fU) << shift;
            if (byte < 0x80) return number;
        }
        has_failed_ = true;
        return 0;
    }
    std::string_view next_text() { return next_bytes(next_number()); }
    template <class T>
    T next() {
        T value{};
        get(value);
        return value;
    }
    void assign_parsed(auto& value, auto parsed) {
        if (parsed)
            value = std::move(*parsed);
        else
            has_failed_ = true;
    }

    template <class T>
    void get(T& value) {
        if constexpr (std::is_scalar_v<T>)
            value = static_cast<T>(next_number());
        else
            get_members(value);
    }
    void get_members(auto& value) {
        std::apply([this](auto&... member) { (this->get(member), ...); }, stored_members(value));
    }
    void get(ledger::Receipt& receipt) {
        get_members(receipt);
        get(receipt.digests);
        if (receipt.digests.empty()) return;
        const auto written = list_written_digests(receipt);
        for (auto& change : receipt.digests) {
            if (const auto number = next_number(); number > written.size())
                has_failed_ = true;
            else
                change.digest = number == 0 ? next_text() : written[number - 1];
        }
    }
    template <class T>
    void get(std::optional<T>& value) {
        if (next<bool>()) get(value.emplace());
    }
    template <class T>
    void get(std::vector<T>& items) {
        for (auto count = next_number(); count > 0 && !has_failed_; --count)
            get(items.emplace_back());
    }
    void get(base::Hash& hash) {
        assign_parsed(hash, base::hash_from_bytes(next_bytes(hash.size())));
    }
    void get(std::string& text) { text = next_text(); }
    void get(base::Json& json) { assign_parsed(json, base::parse_json(next_text())); }
    void get(chain::BlockToken& token) {
        assign_parsed(token, chain::parse_block_token(next_text()));
    }
    void get(ledger::Params& params) {
        ParamNumbers numbers{};
        for (auto& number : numbers) get(number);
        params = std::bit_cast<ledger::Params>(numbers);
    }
    void get(chain::MerkleList& list) {
        const auto size = next_number();
        list = {next<std::vector<base::Hash>>(), size};
    }
    template <class Key, class Value, class Order>
    void get(std::map<Key, Value, Order>& map) {
        for (auto count = next_number(); count > 0 && !has_failed_; --count) get(map[next<Key>()]);
    }

    std::string_view rest_;
    bool has_failed_ = false;
};

}  // namespace

std::string encode_summary(const chain::BlockSummary& summary) {
    return MemberEncoder::encode(summary);
}

std::string encode_summaries(const std::vector<chain::BlockSummary>& summaries) {
    return MemberEncoder::encode(summaries);
}

std::string encode_results(const chain::BlockBody& body) { return MemberEncoder::encode(body); }

std::optional<chain::BlockSummary> decode_summary(std::string_view bytes) {
    return MemberDecoder::decode<chain::BlockSummary>(bytes);
}

std::optional<std::vector<chain::BlockSummary>> decode_summaries(std::string_view bytes) {
    return MemberDecoder::decode<std::vector<chain::BlockSummary>>(bytes);
}

std::optional<chain::BlockBody> decode_results(std::string_view bytes) {
    return MemberDecoder::decode<chain::BlockBody>(bytes);
}

}  // namespace chain_store
