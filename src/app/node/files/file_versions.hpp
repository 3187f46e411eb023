// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>

namespace node {

/// Throws store::UnknownFormat if a newer program has written the data directory, its blocks, its
/// state or its read model.  Writes nothing.  Damaged files pass, because the node repairs them.
void refuse_newer_files(const std::string& home);

/// Returns the version of the network in a data directory, also while no node runs.  Returns
/// nothing if it has no network that the user can read.  Throws store::UnknownFormat.
std::optional<std::int64_t> find_protocol_version(const std::string& home);

/// The file `protocol_version`: the highest version that a stored block may need.  An older program
/// would refuse such blocks, and could drop them as damaged.
class ProtocolVersionFile {
  public:
    explicit ProtocolVersionFile(const std::string& home);

    /// Call this before a block is stored.  Ignores a version that this program does not support,
    /// because it stores no blocks of that version.  Throws std::system_error.
    void raise_to(std::int64_t version);

  private:
    std::string path_;
    std::int64_t version_;
};

}  // namespace node
