// SPDX-License-Identifier: Apache-2.0
// Sends many transactions, and asks for them, in few requests.
#pragma once
#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "http/http_client.hpp"

namespace client {

class BatchSender {
  public:
    /// `force` is the value of that parameter.
    explicit BatchSender(Node node, std::string force = {})
        : node_{std::move(node)}, force_{std::move(force)} {}

    /// Sends as many of the first transactions as fit into a request.  Each has its disclosures.
    /// Returns the answers of `post_transaction` for at least the first one, and throws as it does.
    /// Only the last answer can be a refusal.  Requires: there is a transaction.
    ///
    /// The caller must send the others again.  If the answer to a batch is lost, the next calls
    /// send its transactions one by one, and so find out which of them have arrived.
    std::vector<http::HttpReply> send(std::span<const std::string> transactions);

  private:
    /// Returns nothing if it is not known what became of the first transaction.
    std::vector<http::HttpReply> send_together(std::span<const std::string> transactions);

    Node node_;
    std::string force_;
    std::size_t single_requests_ = 0;  // before the next batch
};

/// Returns, by their ids, the transactions that recent blocks have applied.  Each has the members
/// that `decide_outcome` reads, and `block` and `height`.  The node reads few blocks for one
/// request, so the ids should have the order of the chain.  Ask for each of the others alone.
std::map<std::string, base::Json> request_applied(const Node& node,
                                                  std::span<const std::string> ids);

}  // namespace client
