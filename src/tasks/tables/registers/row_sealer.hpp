// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <map>
#include <string>
#include <utility>

#include "base/json.hpp"
#include "client/argument_fields.hpp"
#include "client/node.hpp"
#include "tables/batch.hpp"

namespace tables {

/// Seals the actions of an import, each with the schema of its own function.
///
/// Unless the file has a column for reasons, all rows get the same one.  It is added only here, so
/// it is no part of a fingerprint, and an import that continues with another reason repeats no row.
class RowSealer {
  public:
    /// The node has the records that name readers.
    RowSealer(client::Node node, bool shares_reason)
        : node_{std::move(node)}, shares_reason_{shares_reason} {}

    /// Throws RefusedError if the function gives a sign-off.
    void add_function(const client::ArgumentFields& fields);
    /// Returns the argument of the action that takes the shared reason, or null.
    [[nodiscard]] const client::ArgumentField* find_reason(const base::Json& action) const;
    /// Throws UsageError if no function takes a shared reason, or if one refuses this text.
    void set_reason(const std::string& text);
    [[nodiscard]] bool has_reason() const { return !reason_.empty(); }
    /// The placeholder is then also used if only some rights to `update` need a reason.  Requires:
    /// nothing that this object seals is sent.
    void expect_later_reason() { expects_reason_ = true; }

    /// Uses new salts each time.  While a required reason is missing, the action gets a placeholder
    /// that is only for a dry run.  Requires: its function was added.
    [[nodiscard]] std::expected<SealedAction, std::string> seal(const base::Json& plain) const;
    /// Returns the disclosures of the e-mail addresses in an action.
    [[nodiscard]] std::vector<std::string> list_addresses(const base::Json& plain,
                                                          const SealedAction& sealed) const;

  private:
    client::Node node_;
    bool shares_reason_;
    bool expects_reason_ = false;
    std::map<std::string, client::ArgumentFields> functions_;      // by name
    std::multimap<std::string, client::ArgumentField> addresses_;  // by function; all are private
    std::string reason_;
    mutable contract::PlainSchemas plain_schemas_;
};

/// Returns the argument that says why the action is called, or null.
const client::ArgumentField* find_reason_field(const client::ArgumentFields& fields);
/// Returns the same fields, of which the reason is not required.
client::ArgumentFields make_reason_optional(const client::ArgumentFields& fields);

}  // namespace tables
