// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "api/contracts/contract_difference.hpp"
#include "client/contract_source.hpp"

namespace client {

/// Compares the source with the contracts and functions of the node.
struct ComparedContract {
    ComparedContract(const std::string& url, const Source& source);

    api::ContractDraft draft;
    api::ContractDifference difference;
    std::string heading;         // a sentence
    bool is_registered = false;  // from exactly this source
};

}  // namespace client
