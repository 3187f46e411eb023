// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/node.hpp"
#include "contract/contract.hpp"

namespace client {

/// The records of a node.  Requests each record only once.
class NodeRecords final : public contract::RecordView {
  public:
    explicit NodeRecords(Node node) : node_{std::move(node)} {}
    [[nodiscard]] std::optional<std::string_view> get(
        const contract::RecordKey& key) const override {
        auto known = known_.find(key);
        if (known == known_.end()) known = known_.emplace(key, fetch(key)).first;
        return known->second;
    }

    /// Requests a collection of the protocol at once, and returns its keys.
    std::vector<std::string> load(const std::string& collection) {
        const auto records = node_.get("/v1/state/" + collection);
        std::vector<std::string> keys;
        for (const auto& [key, value] : members_of(records)) {
            known_[{collection, key}] = base::write_json(value);
            keys.push_back(key);
        }
        return keys;
    }

  private:
    [[nodiscard]] std::optional<std::string> fetch(const contract::RecordKey& key) const {
        const auto record = node_.find("/v1/state/" + base::percent_encode(key.collection) + '/' +
                                       base::percent_encode(key.key));
        return record ? std::optional{base::write_json(*record)} : std::nullopt;
    }

    Node node_;
    mutable std::map<contract::RecordKey, std::optional<std::string>> known_;
};

}  // namespace client
