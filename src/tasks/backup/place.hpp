// SPDX-License-Identifier: Apache-2.0
// The restic repository to which a node takes its backups.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"

namespace backup {

inline constexpr std::int64_t kDaysDefault = 30;
inline constexpr std::int64_t kDaysMax = 36'500;

struct Place {
    enum class Kind : std::uint8_t { none, local, sftp, s3, rest };

    /// As restic spells it, and without a secret.  If it is empty, the node only expects backups.
    std::string location = {};
    std::map<std::string, std::string> login = {};  // by the names of restic's variables
    /// After this many days, a backup expires.  0: never.  nullopt: as before, or kDaysDefault.
    std::optional<std::int64_t> days = {};
    std::string domain = {};  // of `jotchain setup --domain`, for the sheet
    std::string writer = {};  // tells this node's snapshots from those of a copy of the node
    base::Time since = {};    // from when on backups are expected

    [[nodiscard]] Kind kind() const;
};

/// Returns true for the spelling of a remote place, and for a directory with a repository.
bool names_repository(const std::string& text);
/// Accepts a path, or a location with sftp:, s3: or rest:.  Throws UsageError.
Place parse_place(const std::string& text);
/// Takes the login from the environment, or asks for it on the terminal.  Throws UsageError.
void ask_for_login(Place& place);
/// Returns the arguments with which ssh reaches the server.  Requires: the kind is sftp.
std::vector<std::string> list_ssh_destination(const Place& place);

/// Returns nullopt if the node has no such file.  Throws RefusedError if it is damaged.
std::optional<Place> read_place(const std::string& home);
base::Json write_place(const Place& place);

/// Returns a new value for `Place::writer`.
std::string make_writer_name();

/// Returns the lines of the recovery sheet that say how to restore the node.
std::string describe_restore(const Place& place);

}  // namespace backup
