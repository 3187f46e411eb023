// SPDX-License-Identifier: Apache-2.0
// Writes and reads the plain bytes of a file in parts, with constant memory.
//
// The cipher is AES-256-GCM in the STREAM construction: the nonce of a chunk has its number, and
// says whether it is the last one.  So no chunk can be changed, moved or cut off.  A key encrypts
// only one file.
#pragma once
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>

#include "attachments/file_folder.hpp"
#include "base/sha256_stream.hpp"
#include "base/torrent.hpp"
#include "jose/secret.hpp"
#include "swarm/encrypted/file_cipher.hpp"

namespace attachments {

inline constexpr std::size_t kFileKeyBytes = 32;

/// All functions throw std::runtime_error if the disk fails.
class FileWriter {
  public:
    /// With an empty key, the file is not encrypted.  Requires: `plain_bytes` is above 0.
    FileWriter(FileFolder folder, std::int64_t plain_bytes, std::string key);
    /// Deletes a file that was not finished.
    ~FileWriter();
    FileWriter(const FileWriter&) = delete;
    FileWriter& operator=(const FileWriter&) = delete;

    /// Requires: all parts together have `plain_bytes`.
    void write(std::string_view plain);
    /// Returns when the file is on the disk.  Requires: all bytes were written.
    FileId finish();

    [[nodiscard]] base::Hash plain_hash() const { return plain_hash_.hash(); }
    [[nodiscard]] const std::string& key() const { return key_.bytes; }

  private:
    FileFolder folder_;
    jose::Secret key_;
    std::int64_t plain_left_;
    std::int64_t chunks_ = 0;
    std::int64_t written_ = 0;
    std::string chunk_;
    base::Sha256Stream plain_hash_;
    base::TorrentBuilder torrent_;
    std::string path_;
    swarm::PartFile file_;
};

/// The stored bytes are damaged, or the key is wrong.
struct UnreadableFile : std::runtime_error {
    UnreadableFile() : runtime_error{"An attached file does not match its hash or its key."} {}
};

class FileReader {
  public:
    /// With an empty key, it returns the stored bytes.  Throws UnreadableFile if the key does not
    /// open the first chunk, and std::runtime_error if the disk fails.
    FileReader(const FileFolder& folder, const FileId& file, std::string key);

    [[nodiscard]] std::int64_t plain_bytes() const;
    /// Overwrites the whole string with the next bytes.  Throws as the constructor does, at the
    /// latest instead of returning the last byte.
    void read(std::string& out);

  private:
    void read_chunk();

    FileId id_;
    jose::Secret key_;
    swarm::PartFile file_;
    base::TorrentHasher hasher_;  // only without a key
    std::int64_t chunks_ = 0;
    std::string chunk_;
    std::size_t used_ = 0;  // of `chunk_`
};

}  // namespace attachments
