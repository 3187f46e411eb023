// SPDX-License-Identifier: Apache-2.0
// How a closed network encrypts its files (SPEC, section 9, "Closed networks").
//
// The key follows from the content, so all members make the same file and the same torrent without
// agreeing on anything.  A key never encrypts two texts, so the counter can begin at zero.  The
// cipher needs no tag, because the receiver checks the info-hash of the plain text.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "base/hash.hpp"
#include "os/file.hpp"

namespace swarm {

inline constexpr std::int64_t kCipherStepBytes = 1 << 20;

/// A file that is read and written in parts.  All functions throw std::runtime_error.
class PartFile {
  public:
    enum class Mode : std::uint8_t { read, create };
    PartFile(std::string path, Mode mode);
    PartFile(const PartFile&) = delete;
    PartFile& operator=(const PartFile&) = delete;

    [[nodiscard]] std::int64_t size() const;
    /// Returns the bytes from `begin` to `end` - 1.
    [[nodiscard]] std::string read(std::int64_t begin, std::int64_t end) const;
    void write(std::int64_t begin, std::string_view bytes) const;
    /// Syncs the file, renames it, and syncs its new folder.
    void move_to(const std::string& path);

  private:
    std::string path_;
    os::File file_;
};

/// Returns the key of the file with this name.  `next_part` returns an empty text at its end.
base::Hash derive_file_key(std::string_view name, const std::function<std::string()>& next_part);

/// Returns a name that reveals neither the kind of the file nor its heights.
std::string encrypted_name(const base::Hash& key);

/// Encrypts or decrypts the bytes that begin at this position of a file, with AES-256-CTR.
/// Requires: the position is a multiple of 16, and there are at most kCipherStepBytes bytes.
void apply_file_cipher(const base::Hash& key, std::int64_t position, std::string& bytes);

}  // namespace swarm
