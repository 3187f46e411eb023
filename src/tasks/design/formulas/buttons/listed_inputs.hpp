// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/records.hpp"
#include "registers/derived/evaluator.hpp"

namespace design {

/// Gives formulas their inputs from the lists of a node.  So they pass the rights of the caller and
/// the log of reads.  It reads each record once, so all formulas see the same revision.
class ListedInputs : public registers::DerivedSource {
  public:
    /// It reads private values only of the tables in `with_private`.
    ListedInputs(client::Node node, std::set<std::string> with_private);

    /// Reads those of the records that it does not have yet, with few requests.
    void load(const std::string& table, const std::vector<std::string>& keys);
    /// Returns null if there is no such record.
    const client::ListedRecord* find(const std::string& table, const std::string& key);

    registers::Cell read(const registers::DerivedInput& input, const std::string& key) override;
    std::expected<std::vector<std::string>, registers::Cause> list_referring(
        const registers::DerivedInput& reference, const std::string& key) override;

  private:
    struct Table {
        client::RecordReader all;
        client::RecordReader only_public;
        std::map<std::string, std::optional<client::ListedRecord>> records = {};
    };
    Table& open(const std::string& name);

    client::Node node_;
    std::set<std::string> with_private_;
    std::map<std::string, Table> tables_;
};

}  // namespace design
