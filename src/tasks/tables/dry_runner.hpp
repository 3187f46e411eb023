// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/batch_limits.hpp"
#include "client/node.hpp"
#include "client/records.hpp"
#include "registers/table.hpp"
#include "tables/registers/row_sealer.hpp"

namespace tables {

/// What an action would do.
struct ActionEffect {
    struct Change {
        std::string collection;
        std::string key;
        base::Json before;  // null if the record does not exist
        base::Json after;
    };
    std::optional<std::string> refusal;
    std::vector<Change> changes = {};
    std::int64_t gas = 0;  // without that for the bytes of the token
    base::Json::Array doubts = {};
};

/// Asks a node what actions would do.  Of the private values, the node gets only e-mail
/// addresses, because its guards need no others.
class DryRunner {
  public:
    /// `signer` has the key of `wallet`.  It is null inside a node, where no login is needed.
    DryRunner(client::Node node, std::string wallet, jose::Signer* signer, const RowSealer& sealer);

    /// Returns the effect of each action, with the private values that the user may read.  An
    /// action sees the changes of those before it, as far as they fit into one request.
    /// Leaves out what only the compiler keeps: revisions and hidden collections.  Records have
    /// their current form.
    std::vector<ActionEffect> run(const base::Json::Array& actions);
    /// Does the same, but reads no private values, and leaves out `before`.
    std::vector<ActionEffect> run_sealed(const base::Json::Array& actions);
    /// Returns the effect of the last action of each group, which sees the others of its group.
    /// It is like that of `run_sealed`.
    std::vector<ActionEffect> run_groups(const std::vector<base::Json::Array>& groups);
    client::RecordReader& reader(const std::string& collection);
    const registers::Table& describe(const std::string& collection);

  private:
    using PlainValues = std::map<std::string, base::Json>;  // by digest

    struct Part;

    std::vector<ActionEffect> run_in_parts(const base::Json::Array& actions, bool reveals);
    /// Waits for the answer, and puts its effects at their places in `all`.
    void finish_part(Part& part, std::vector<ActionEffect>& all);
    PlainValues read_replaced_values(const std::vector<ActionEffect>& effects);

    client::Node node_;
    jose::Signer* signer_;
    std::string wallet_;
    const RowSealer& sealer_;
    std::map<std::string, registers::SharedTable> descriptions_;
    std::map<std::string, client::RecordReader> readers_;
};

}  // namespace tables
