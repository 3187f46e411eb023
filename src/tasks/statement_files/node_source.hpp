// SPDX-License-Identifier: Apache-2.0
// The requests of the maker of a statement.  They throw as those of client::Node do.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"
#include "statements/entry.hpp"

namespace statement_files {

class NodeSource {
  public:
    /// Inside a node, `caller` is the id of the wallet that has signed in, or empty.
    explicit NodeSource(client::Node node, std::string caller = {});

    [[nodiscard]] const client::Node& node() const { return node_; }
    /// Returns nothing unless the user has a wallet of staff.  It may open the wallet.
    std::optional<std::string> find_organisation();
    /// Visits the first `count` entries, which are numbered from 1.
    void read_trail(const std::string& name, std::int64_t count,
                    const std::function<void(std::int64_t, const statements::Line&)>& visit) const;
    /// Takes the `values` of `POST /v1/disclosures`.  Returns a text for each, which is empty if
    /// the node does not give it.
    std::vector<std::string> request_disclosures(const std::string& collection,
                                                 const base::Json::Array& values);
    void read_file(const base::Json& value, const std::function<void(std::string_view)>& write);

  private:
    client::Node node_;
    std::string caller_;
    std::unique_ptr<jose::Signer> wallet_;  // null until it is needed
    std::string bearer_;                    // empty until it is needed
};

}  // namespace statement_files
