// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.hpp"
#include "base/id.hpp"
#include "base/result.hpp"

namespace base {

/// Returns the piece length in bytes: 16 KiB if the content is smaller than 4 MiB, otherwise 256
/// KiB.  All nodes must use the same.
std::int64_t piece_length(std::uint64_t content_bytes);

struct TorrentV2 {
    TorrentId id;      // SHA-256 of the info dictionary (BEP 52)
    std::string text;  // the .torrent file; the same on all nodes
};
struct TorrentV1 {
    Sha1 id{};  // SHA-1 of the info dictionary (BEP 3)
    std::string text;
};

/// Requires: the name contains no '/', and the content is not empty.
TorrentV2 torrent_v2(std::string_view name, std::string_view content);
/// Makes a v1 torrent of the same file, for clients that do not support v2 (aria2 1.36,
/// transmission 3.00).
TorrentV1 torrent_v1(std::string_view name, std::string_view content);

/// Makes the v2 and the v1 torrent of content that arrives in parts.  Stores one piece and the
/// hashes of the others, not the content.
class TorrentBuilder {
  public:
    enum class Versions : std::uint8_t { both, only_v2 };

    /// Requires: `content_bytes` is above 0.
    explicit TorrentBuilder(std::uint64_t content_bytes, Versions versions = Versions::both);
    /// Requires: the parts have at most `content_bytes` in total.
    void add(std::string_view bytes);
    /// Requires: the name contains no '/', and all of the content was added.
    [[nodiscard]] TorrentV2 v2(std::string_view name) const;
    /// Also requires: the builder makes both versions.
    [[nodiscard]] TorrentV1 v1(std::string_view name) const;

  private:
    Versions versions_;
    std::uint64_t bytes_;
    std::uint64_t remaining_;  // bytes that have not been added yet
    std::vector<Hash> roots_;  // one for each piece
    std::string v1_pieces_;
    std::string buffer_;  // the start of the next piece
};

/// Computes the id of a v2 torrent of content that arrives in parts.  Unlike `TorrentBuilder`, it
/// does not need to know the length before, and stores only one leaf and one hash per level of the
/// tree.
class TorrentHasher {
  public:
    void add(std::string_view bytes);
    /// Requires: the name contains no '/', and something was added.
    [[nodiscard]] TorrentId id(std::string_view name) const;

  private:
    std::vector<Hash> peaks_;  // roots of the complete subtrees, largest first
    std::uint64_t leaves_ = 0;
    std::uint64_t bytes_ = 0;
    std::string buffer_;  // the start of the next leaf
};

/// What a `.torrent` file for a single file says.  Exactly one of `v2` and `v1` is set.
struct TorrentMetadata {
    std::string name;
    std::int64_t length = 0;
    std::optional<TorrentId> v2;
    std::optional<Sha1> v1;
};
/// Reads a `.torrent` file of any client.  Returns `bad_torrent` if it is not canonical bencode,
/// has more than 4 MiB, describes several or empty files, is a hybrid of v1 and v2, or if the name
/// is longer than 255 bytes or would leave the folder.  Does not check the hashes, because that
/// needs the content.
Result<TorrentMetadata> read_torrent(std::string_view text);

/// Adds the URL of a tracker.  The id of the torrent does not change.  Returns `bad_torrent` if the
/// text has no `info` dictionary.
Result<std::string> with_announce(std::string_view torrent, std::string_view url);

}  // namespace base
