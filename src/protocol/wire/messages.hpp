// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/id.hpp"
#include "base/int128.hpp"
#include "wire/swarm.hpp"

namespace wire {

// Limits of lists in messages.  For what does not fit, the peer sends another request.
inline constexpr std::size_t kFilesMax = 16;   // in one `hello`
inline constexpr std::size_t kIdsMax = 4'096;  // in `inv`, `get` and `head`
inline constexpr std::size_t kNewBlockIdsMax = 14'000;
inline constexpr std::size_t kLocatorMax = 64;
inline constexpr std::size_t kHeadersMax = 256;  // block tokens in one message
inline constexpr std::size_t kBlocksMax = 32;    // in one request
inline constexpr std::size_t kLinesBytesMax = kMessageBytesMax - 16 * 1024;

/// A file of blocks that the sender offers.  The receiver must validate the blocks.
struct FileOffer {
    std::string name;  // base::is_blocks_file
    base::TorrentId id;
    base::Height first;
    base::Height last;
    bool operator==(const FileOffer&) const = default;
};

/// Proves the wallet of the sender with a `link+jwt`.  A node with a wallet sends it before
/// `hello`, and again whenever it has renewed the token.
struct Identity {
    std::string token;
    bool operator==(const Identity&) const = default;
};
/// The chain of the sender.  Only `identity` may come before it.  It is sent again every 30
/// seconds, and when the files change.
struct Hello {
    base::NetworkId network;
    base::Height height;
    base::uint128 work = 0;
    base::BlockId head;
    base::Height justified;  // of the highest justified checkpoint
    base::Height final;      // of the last final block
    std::vector<FileOffer> files;
    bool operator==(const Hello&) const = default;
};
/// Announces entries that the sender has.
struct Inv {
    std::vector<base::EntryId> ids;
    bool operator==(const Inv&) const = default;
};
/// Asks for entries.
struct Get {
    std::vector<base::EntryId> ids;
    bool operator==(const Get&) const = default;
};
struct Entries {
    std::vector<std::string> tokens;
    bool operator==(const Entries&) const = default;
};
/// Announces a new block: its token and the ids of its entries.  There are no ids if the block has
/// more than kIdsMax entries, or if the receiver has sent the block to this node.
struct Head {
    std::string token;
    std::vector<base::EntryId> entries;
    bool operator==(const Head&) const = default;
};
/// A block with a valid header and entries root, which the sender may not have executed yet.  It
/// answers `get` only after its Head for this block.  See PeerUp::knows_new_block.
struct NewBlock {
    std::string token;
    std::vector<base::EntryId> entries;
    bool operator==(const NewBlock&) const = default;
};
/// Entries of the last NewBlock that the receiver probably lacks.  They may be invalid.
struct NewBlockEntries {
    std::vector<std::string> tokens;
    bool operator==(const NewBlockEntries&) const = default;
};
/// Asks for block tokens.  The locator has ids of blocks of the sender's chain: the head, then
/// older blocks at increasing distances, and block 0.
struct GetHeaders {
    std::vector<base::BlockId> locator;
    bool operator==(const GetHeaders&) const = default;
};
/// The block tokens that follow the first block of the locator that is in the sender's chain.
struct Headers {
    std::vector<std::string> tokens;
    bool more = false;
    bool operator==(const Headers&) const = default;
};
/// Asks for blocks.  `from` is the first line wanted of the first block; line 0 is its token.
struct GetBlocks {
    std::vector<base::BlockId> ids;
    std::int64_t from = 0;
    bool operator==(const GetBlocks&) const = default;
};
/// As many lines of the requested blocks as fit.  The last block can be incomplete.
struct Blocks {
    base::BlockId first;
    std::int64_t from = 0;
    std::vector<std::string> lines;
    bool operator==(const Blocks&) const = default;
};

// Messages about snapshots.  They may come before `hello`.  See PeerUp::knows_snapshots.

/// Asks for the offer of a snapshot (chain/snapshot_offer.hpp).
struct GetSnapshot {
    base::Height start;     // of the block that the sender trusts: 0, or its pin
    std::int64_t from = 0;  // the first byte wanted
    bool operator==(const GetSnapshot&) const = default;
};
/// The next bytes of the offer, at most kLinesBytesMax.  Empty if the sender has no offer.
struct SnapshotPart {
    std::string bytes;
    bool more = false;
    bool operator==(const SnapshotPart&) const = default;
};

// Messages about private values.  Nodes exchange them only with members.

inline constexpr std::size_t kPrivateItemsMax = 256;  // ids in `get_private`, tokens in a status
inline constexpr std::size_t kPrivateTextBytesMax = 24 * 1024;
inline constexpr std::size_t kPrivateItemOverhead = 160;  // bytes of an item besides its text

/// The encryption key of one node of a member (private_data/readers.hpp).
using ReaderId = base::Id<struct ReaderKind>;

struct PrivateItem {
    base::ValueId id;
    base::EntryId transaction;
    ReaderId reader;   // zero: `text` is a disclosure; otherwise its JWE for this node
    std::string text;  // base64url and dots
    bool operator==(const PrivateItem&) const = default;
};
/// The way of a request and its answer, if the node that is asked lacks the values.
enum class Route : std::uint8_t {
    direct = 0,
    forwarded = 1,  // between that node and another one of its peers
    returned = 2,   // the answer of this peer, on its way back to the reader
};

/// The height up to which the sender has deleted values, and `reader+jwt` tokens that it knows.
struct PrivateStatus {
    base::Height deleted;
    std::vector<std::string> readers;
    bool operator==(const PrivateStatus&) const = default;
};
/// Asks the receiver to keep new values.  It answers with PrivateStored.
struct PutPrivate {
    std::vector<PrivateItem> items;
    bool operator==(const PutPrivate&) const = default;
};
/// These values are on the disk of the sender.
struct PrivateStored {
    std::vector<base::ValueId> ids;
    bool operator==(const PrivateStored&) const = default;
};
/// Asks for values for a reader.  The receiver answers with PrivateItems.
struct GetPrivate {
    std::vector<base::ValueId> ids;
    ReaderId reader;
    Route route = Route::direct;  // never `returned`
    bool operator==(const GetPrivate&) const = default;
};
struct PrivateItems {
    std::vector<PrivateItem> items;
    Route route = Route::direct;
    bool operator==(const PrivateItems&) const = default;
};
using PrivateMessage =
    std::variant<PrivateStatus, PutPrivate, PrivateStored, GetPrivate, PrivateItems>;

// Messages with which a node that has started from a snapshot gets the blocks before it.

inline constexpr std::size_t kHistoryPathMax = 64;

/// Asks for the ids of the blocks from `first` to `end` - 1.  `first` is below `end`.
struct GetOldIds {
    base::Height first;
    base::Height end;
    bool operator==(const GetOldIds&) const = default;
};
/// The first kIdsMax of the requested ids.  There are none if the sender lacks the blocks.
struct OldIds {
    base::Height first;
    std::vector<base::BlockId> ids = {};
    std::vector<base::Hash> path = {};  // of the last id, in the Merkle tree of the ids below `end`
    std::vector<FileOffer> files = {};  // the segment with block `first`, if the sender seeds it
    bool operator==(const OldIds&) const = default;
};
/// Asks for the blocks from `first` to `end` - 1.  `from` is as in GetBlocks.
struct GetOldBlocks {
    base::Height first;
    base::Height end;
    std::int64_t from = 0;
    bool operator==(const GetOldBlocks&) const = default;
};
/// As many lines of the requested blocks as fit.  The last block can be incomplete.
struct OldBlocks {
    base::Height first;
    std::int64_t from = 0;
    std::vector<std::string> lines = {};
    bool operator==(const OldBlocks&) const = default;
};
using HistoryMessage = std::variant<GetOldIds, OldIds, GetOldBlocks, OldBlocks>;

using Message = std::variant<Hello, Inv, Get, Entries, Head, GetHeaders, Headers, GetBlocks, Blocks,
                             Identity, GetSnapshot, SnapshotPart, PrivateMessage, HistoryMessage,
                             NewBlock, NewBlockEntries>;

/// Encodes a message as a bencoded dictionary (BEP 3), with its name in the member `t`.
/// Requires: the lists are within the limits above, and the result is within kMessageBytesMax.
std::string encode(const Message& message);
/// Returns `bad_message` for anything that `encode` would not write, and for a list with a repeated
/// id.
base::Result<Message> decode(std::string_view bytes);

}  // namespace wire
