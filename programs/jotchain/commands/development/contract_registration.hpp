// SPDX-License-Identifier: Apache-2.0
// Registers a source that declares a `contract` as a unit (protocol version 2).
#pragma once
#include <string>
#include <vector>

#include "api/contracts/contract_difference.hpp"
#include "client/contract_source.hpp"
#include "jose/jws.hpp"

namespace programs {

/// Compares the source with the contracts and functions of the node.
struct ComparedContract {
    ComparedContract(const std::string& url, const client::Source& source);

    api::ContractDraft draft;
    api::ContractDifference difference;
    std::string heading;         // a sentence
    bool is_registered = false;  // from exactly this source
};

/// Uploads the parts that the signer has not uploaded yet, and waits until blocks have them.
/// Returns the actions of the change: they retire the single functions that would be cut off, and
/// register the contract.
base::Json::Array upload_contract(const std::string& url, jose::Signer& signer,
                                  const client::Source& source, const ComparedContract& contract);

}  // namespace programs
