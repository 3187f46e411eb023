// SPDX-License-Identifier: Apache-2.0
// How a record names a file (SPEC, section 13).
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"

namespace attachments {

inline constexpr std::int64_t kFileBytesMax = std::int64_t{2} << 30;
/// An encrypted file consists of chunks with this many plain bytes, each followed by a tag.
inline constexpr std::int64_t kChunkBytes = 64 << 10;
inline constexpr std::int64_t kTagBytes = 16;

constexpr std::int64_t encrypted_size(std::int64_t plain_bytes) {
    return plain_bytes + (kTagBytes * ((plain_bytes + kChunkBytes - 1) / kChunkBytes));
}

/// The stored bytes of a file.  The root alone does not identify them: a contract can write it with
/// any size, and the two hashes below a root are a file of 64 bytes with the same root.
struct FileId {
    base::Hash root{};
    std::int64_t bytes = 0;

    /// Of the file on the disk and in its torrents.
    [[nodiscard]] std::string name() const { return base::hex(root); }
    [[nodiscard]] base::TorrentId torrent() const;
    bool operator==(const FileId&) const = default;
};

struct FileValue {
    FileId file;
    std::string digest;  // of the member `secret`; empty if the file is not private
    bool operator==(const FileValue&) const = default;
};

/// Returns the files that a canonical JSON text names at any depth.  Ignores values that no upload
/// can have, and those whose secret was cleared.  It is fast for a text without files.
std::vector<FileValue> find_file_values(std::string_view json);

/// 1 to 255 bytes of UTF-8 without control characters.
bool is_file_name(std::string_view name);
/// TYPE/SUBTYPE in lower case (RFC 6838), with at most 127 bytes and without parameters.
bool is_media_type(std::string_view type);

}  // namespace attachments
