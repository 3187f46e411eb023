// SPDX-License-Identifier: Apache-2.0
// The parts of a base file, which holds all records after one block.  SPEC section 10, Format of a
// base file, defines the bytes.  The log of a state uses the same records, leaves and forks.
#pragma once
#include <array>
#include <bit>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "base/assert.hpp"
#include "base/id.hpp"

namespace ledger {

static_assert(std::endian::native == std::endian::little, "numbers are stored as in memory");

/// Returns the bytes with which a structure is stored.
template <class Value>
std::string_view stored_bytes(const Value& value) {
    static_assert(std::has_unique_object_representations_v<Value>, "padding would be stored");
    return {reinterpret_cast<const char*>(&value), sizeof value};
}
/// Reads a structure from the beginning of `bytes`.
template <class Value>
Value stored_value(std::string_view bytes) {
    Value value;
    JOT_ASSERT(bytes.size() >= sizeof value);
    std::memcpy(&value, bytes.data(), sizeof value);
    return value;
}

/// The unit of the index and of checksums.
inline constexpr std::uint64_t kPageBytes = 4096;
/// The longest name that a block can write has 193 bytes: a collection, a zero byte and a key.
inline constexpr std::uint64_t kStoredNameBytesMax = 0xFF;
/// The longest texts that a block can write have the size of a token, which is 256 times less.
inline constexpr std::uint64_t kStoredTextBytesMax = 0xFF'FFFE;
inline constexpr std::uint64_t kRecordHeadBytes = 4;
inline constexpr std::uint64_t kStoredRecordBytesMax =
    kRecordHeadBytes + kStoredNameBytesMax + kStoredTextBytesMax;

struct StoredRecord {
    std::string_view name;                 // collection ‖ 0 ‖ key
    std::optional<std::string_view> text;  // nullopt in a log, for a deleted record

    /// Returns the size of the record that begins with these kRecordHeadBytes.
    static std::uint64_t size_from_head(std::string_view head);
    /// Reads the record at the beginning of `bytes`.  Returns nullopt if it is incomplete.
    static std::optional<StoredRecord> parse(std::string_view bytes);
    void append_to(std::string& bytes) const;
    [[nodiscard]] std::uint64_t size() const {
        return kRecordHeadBytes + name.size() + (text ? text->size() : 0);
    }
    [[nodiscard]] std::string_view collection() const { return name.substr(0, name.find('\0')); }
    [[nodiscard]] std::string_view key() const { return name.substr(name.find('\0') + 1); }
    /// Returns kContractTree or kProtocolTree.
    [[nodiscard]] std::size_t tree() const;
};

inline constexpr std::size_t kContractTree = 0;  // its hash is `state_root`
inline constexpr std::size_t kProtocolTree = 1;  // its hash is `ledger_root`
inline constexpr std::size_t kKeyHashBits = 256;

/// Returns 0 if the path of this key goes left at `depth`, and 1 if it goes right.
inline std::size_t side_of(const base::Hash& key, std::size_t depth) {
    return (static_cast<std::size_t>(key.at(depth / 8)) >> (7 - (depth % 8))) & 1U;
}

struct StoredLeaf {
    base::Hash key_hash{};
    base::Hash value_hash{};

    /// The value hash of a deleted record is zero.
    static StoredLeaf of(const StoredRecord& record);
    [[nodiscard]] base::Hash hash() const;
    bool operator==(const StoredLeaf&) const = default;
};

/// A subtree of a base with at most this many leaves is a group.  Its forks are not stored.
inline constexpr std::uint64_t kGroupLeavesMax = 16;

/// Returns how many of the leaves of a group lie on the left side at this depth.
std::uint64_t count_left_leaves(std::string_view leaves, std::size_t depth);
/// Returns the hash of a group at this depth, or nullopt if the leaves do not form a subtree.
std::optional<base::Hash> hash_group(std::string_view leaves, std::size_t depth);

/// A reference to a part of a Merkle tree.  It includes the hash, so that a changed path can be
/// hashed without reading the subtrees beside it.
struct Subtree {
    // The kinds 1 to kGroupLeavesMax are groups of that many leaves.
    static constexpr std::uint64_t kBaseFork = 0x80;
    static constexpr std::uint64_t kLogFork = 0x81;
    static constexpr std::uint64_t kLogLeaf = 0x82;

    std::uint64_t reference = 0;  // 0 if the subtree is empty
    base::Hash hash{};

    static Subtree at(std::uint64_t position, std::uint64_t kind, const base::Hash& hash = {}) {
        return {(position << 8U) | kind, hash};
    }
    [[nodiscard]] std::uint64_t kind() const { return reference & 0xFFU; }
    /// The number of the fork or of the first leaf in a base, or the offset in a log.
    [[nodiscard]] std::uint64_t position() const { return reference >> 8U; }
    [[nodiscard]] bool is_empty() const { return reference == 0; }
    [[nodiscard]] bool is_leaf() const { return kind() == 1 || kind() == kLogLeaf; }
    [[nodiscard]] bool is_group() const { return kind() >= 1 && kind() <= kGroupLeavesMax; }
    [[nodiscard]] bool has_sides() const { return !is_empty() && !is_leaf(); }
};

/// The left and the right side of an inner node.
using StoredFork = std::array<Subtree, 2>;
base::Hash hash_fork(const StoredFork& fork);

/// Describes the first record that begins in a page.
struct BaseIndexEntry {
    std::uint64_t record_offset = 0;
    std::uint64_t name = 0;  // 256 times the offset among the names, plus the size

    [[nodiscard]] std::uint64_t name_offset() const { return name >> 8U; }
    [[nodiscard]] std::uint64_t name_size() const { return name & 0xFFU; }
};

/// The end of a base file.  Before it are the records, names, index, leaves and forks.
struct BaseFooter {
    static constexpr std::array<char, 16> kMagic{"jotchain base 1"};

    base::Height height;
    base::BlockId block;
    std::array<Subtree, 2> trees{};
    std::uint64_t record_bytes = 0;
    std::uint64_t name_bytes = 0;
    std::uint64_t index_entries = 0;
    std::uint64_t records = 0;
    std::uint64_t forks = 0;
    std::array<char, 16> magic = kMagic;

    [[nodiscard]] std::uint64_t name_at(std::uint64_t offset) const {
        return record_bytes + offset;
    }
    [[nodiscard]] std::uint64_t index_entry_at(std::uint64_t number) const {
        return name_at(name_bytes) + (number * sizeof(BaseIndexEntry));
    }
    [[nodiscard]] std::uint64_t leaf_at(std::uint64_t number) const {
        return index_entry_at(index_entries) + (number * sizeof(StoredLeaf));
    }
    [[nodiscard]] std::uint64_t fork_at(std::uint64_t number) const {
        return leaf_at(records) + (number * sizeof(StoredFork));
    }
    /// Returns true if the sizes are possible, and add up to a file of this size.
    [[nodiscard]] bool describes_file(std::uint64_t file_bytes) const;
};

}  // namespace ledger
