// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/organisations/party_names.hpp"

namespace programs {

/// Two versions of a record, as `jotchain history` and `jotchain submit --dry-run` show them.
struct RecordChange {
    std::optional<base::Json> before = {};  // nullopt: the record does not exist
    std::optional<base::Json> after = {};
    /// Members that differ in the ledger, although both values may look the same to this user.
    std::vector<std::string> changed = {};

    /// Returns `created`, `changed` or `deleted`.
    [[nodiscard]] const char* verb() const;
    /// Prints an indented line for each member that has changed.
    /// `people` names the signers of sign-offs.
    void print_members(client::PartyNames* people = nullptr) const;
};

// These two take a version of a history, or a change of the change log.

/// Returns who has written it, and with which actions.
std::string describe_version_author(const base::Json& version);
/// Prints an indented line for each of its reasons, and one for its approvals.
void print_reasons(const base::Json& version);

}  // namespace programs
