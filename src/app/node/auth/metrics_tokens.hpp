// SPDX-License-Identifier: Apache-2.0
// Metrics tokens open only `GET /metrics`, and are valid until the operator revokes them.
//
// A token is `jotm_NAME_SECRET`.  The file `metrics_tokens/NAME` in the data directory has its
// SHA-256 hash.  A slow hash is not needed, because the secret has 256 random bits.
//
// Commands write and delete these files, and the node reads one of them for each request.  So a
// change applies to the next request, needs no running node, and cannot undo another change.  A
// revocation also works on a full disk.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"

namespace node {

/// Any thread and any process may use this class.
class MetricsTokens {
  public:
    struct Entry {
        std::string name;
        std::optional<base::Time> created;  // nullopt: the file is damaged, and opens nothing
    };

    explicit MetricsTokens(const std::string& home) : folder_{home + "/metrics_tokens"} {}

    /// Returns true if a credential is meant to be a metrics token.  It need not be valid.
    static bool has_prefix(std::string_view credential);

    /// Returns the name of a valid token.  Does not throw if the file cannot be read.
    [[nodiscard]] std::optional<std::string> verify(std::string_view token) const;

    // The following functions throw std::system_error.  A change is on the disk when they return.

    /// Returns the token, or nullopt if one has this name.  Requires: store::is_entry_name(name).
    [[nodiscard]] std::optional<std::string> create(const std::string& name, base::Time now) const;
    /// Returns false if no token has this name.
    [[nodiscard]] bool revoke(const std::string& name) const;
    /// The entries are sorted by name.
    [[nodiscard]] std::vector<Entry> list() const;

  private:
    std::string folder_;
};

}  // namespace node
