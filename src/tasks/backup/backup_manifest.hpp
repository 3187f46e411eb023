// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.hpp"
#include "base/id.hpp"

namespace backup {

// The list of the files in a backup.  docs/BEHAVIOUR.md defines its format.

/// That of new backups.  A restore reads all earlier formats too.
inline constexpr std::int64_t kBackupFormat = 7;
inline constexpr const char* kManifestFile = "manifest.json";
inline constexpr std::size_t kManifestBytesMax = 256 << 20;  // more than a million files
inline constexpr const char* kChecksumsFile = "SHA256SUMS";
/// See sealed_folder.hpp.
inline constexpr const char* kSealedFile = "data.sealed";
/// The configuration of the machine, and its name in a backup.
inline constexpr const char* kMachineConfigCopy = "etc/jotchain.toml";
/// See parts/attempt_lines.hpp.
inline constexpr const char* kAttemptsCopy = "idempotency/attempts.txt";
/// The first file marks a private register, and has the name of its owner.  Only there does a
/// backup have the second one, which is a passphrase that the owner has never seen.
inline constexpr const char* kPrivateRegisterFile = "private_register";
inline constexpr const char* kRegisterPassphraseFile = "passphrase";

struct BackupFile {
    std::string name;  // relative to the backup
    std::int64_t bytes = 0;
    base::Hash sha256{};
    bool operator==(const BackupFile&) const = default;
};

struct BackupManifest {
    base::Time created;
    base::Height height;         // of the highest block
    bool has_all_blocks = true;  // false if the node needs peers for older blocks
    std::vector<BackupFile> files;
    /// In an increment, which of the files that increments replace the node had, changed or not.
    std::optional<std::vector<std::string>> present = {};
    /// Only for an encrypted directory: whether its sealed file has a network.
    std::optional<bool> seals_network = {};

    [[nodiscard]] bool is_sealed() const { return seals_network.has_value(); }
    [[nodiscard]] bool has_network() const;
    [[nodiscard]] bool contains(std::string_view name) const;
    [[nodiscard]] std::int64_t total_bytes() const;
};

/// Returns true if a backup can have a file with this name.
bool is_backup_name(std::string_view name);

std::string write_manifest(const BackupManifest& manifest);
/// Returns the lines for `sha256sum -c`.
std::string write_checksums(const std::vector<BackupFile>& files);
/// Reads the manifest of a backup that anyone may have written.  The result names only files that
/// `jotchain backup` writes, each once.  Throws RefusedError.
BackupManifest read_manifest(const std::string& folder);
/// Does the same for its text.  `name` is for the messages.
BackupManifest parse_manifest(std::string_view text, const std::string& name);

}  // namespace backup
