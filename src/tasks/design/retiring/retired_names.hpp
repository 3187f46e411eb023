// SPDX-License-Identifier: Apache-2.0
// The records of a retired table stay in the ledger under its name.  So a new register or table
// with the same label needs other names.
#pragma once
#include <set>
#include <string>
#include <string_view>

#include "design/names.hpp"

namespace client {
class Node;
}

namespace design {

struct TableNames {
    std::string collection;
    std::string singular;
};

struct RetiredNames {
    std::set<std::string> contracts = {};
    std::set<std::string> collections = {};
    std::set<std::string> singulars = {};

    [[nodiscard]] std::string name_contract(std::string_view label) const;
    /// Adds the result to the two sets of names.
    TableNames name_table(std::string_view label, const std::string& context,
                          Names& used_collections, Names& used_singulars) const;
};

RetiredNames request_retired_names(const client::Node& node);

}  // namespace design
