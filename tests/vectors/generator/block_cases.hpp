// SPDX-License-Identifier: Apache-2.0
// Vectors that continue one chain with one block each.  They share the file of this chain.
#pragma once
#include <string>
#include <vector>

#include "network.hpp"

namespace vectors {

/// A transaction.  `result` is "trap", or the data of its events with a space after each.
struct Sent {
    std::string who;
    std::vector<Json> actions;
    std::string result = {};
};

class BlockCases {
  public:
    /// Adds a file with the chain.  `topic` is its name, and begins the name of each vector.
    BlockCases(VectorFiles& out, std::string topic, Network net);

    [[nodiscard]] const Network& net() const { return net_; }
    /// Returns the cases that follow a further block, `after` seconds later.  It adds no vector.
    [[nodiscard]] BlockCases then(const std::vector<Sent>& block, std::int64_t after = 5) const;
    /// Adds a valid block, and returns the cases that follow it.
    BlockCases accept(const std::string& name, const std::vector<Sent>& block) const;
    /// Adds a block whose last transaction breaks the rule.
    void refuse(const std::string& name, Rule rule, const std::vector<Sent>& block) const;
    /// Adds a block with one transaction, which breaks the rule.
    void refuse(const std::string& name, Rule rule, const std::string& who,
                const std::vector<Json>& actions) const {
        refuse(name, rule, {Sent{who, actions}});
    }
    /// Reports an error unless the member has this JSON text.  A missing member or record is null.
    void expect(const ledger::RecordKey& record, const char* member, const std::string& text) const;

  private:
    VectorFiles* out_;
    std::string topic_;
    Network net_;
};

/// Returns the action with this name.  `arguments` is JSON text.
Json action_of(const char* name, std::string_view arguments = "{}");
/// Returns the object with another value of a member.
Json with_member(Json object, const char* member, Json value);
/// Returns sorted, distinct names: the prefix and a number of two digits.
Json::Array numbered_names(const std::string& prefix, int count);

}  // namespace vectors
