// SPDX-License-Identifier: Apache-2.0
// The encryption of a downloaded backup.  The node has only the public half of the key, so not even
// its own disk opens the file.  Each record is authenticated with its number, and the last one is
// marked, as in the format age.  So no record can be changed, moved or cut off.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "backup/backup_key.hpp"
#include "backup/output.hpp"
#include "jose/secret.hpp"

namespace backup {

inline constexpr std::size_t kRecordTagBytes = 16;

class Sealer {
  public:
    /// Writes the header.
    Sealer(const BackupKey& key, Sink sink);

    void write(std::string_view bytes);
    /// Returns the last record, which the caller must append.  It ends with its tag.
    [[nodiscard]] std::string finish() const;

  private:
    Sink sink_;
    std::optional<jose::Secret> key_;
    std::string pending_;
    std::uint64_t records_ = 0;
};

/// Both functions throw RefusedError, with `name` in its text.
class Unsealer {
  public:
    /// Reads the header.
    Unsealer(std::string_view code, Source source, std::string name);

    /// A `Source` that returns only authenticated bytes.
    std::string read(std::size_t count);

  private:
    Source source_;
    std::string name_;
    std::optional<jose::Secret> key_;
    std::string plain_;
    std::uint64_t records_ = 0;
    bool has_ended_ = false;
};

/// Throws RefusedError unless the file begins like a downloaded backup.
void require_sealed_file(const Source& source, const std::string& name);

}  // namespace backup
