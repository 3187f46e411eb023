// SPDX-License-Identifier: Apache-2.0
// Submits the actions of lost transactions again.
//
// A lost transaction may still be valid for some hours, and anyone who has its token can submit it.
// If its actions were also signed again, they could be executed twice.  So the command submits the
// same token as long as it is valid, and signs the actions again only when the token can never
// enter a block any more.
#pragma once
#include <cstdint>
#include <map>
#include <string>

#include "client/node.hpp"
#include "client/transactions.hpp"
#include "jose/jws.hpp"

namespace client {

/// Submits the transaction, or a new one with its actions.  `sent` has the ids of the transactions
/// that this command has submitted, by their numbers.  `is_chosen`: the user has named this id.
Submission submit_again(const Node& node, jose::Signer& signer, const std::string& id,
                        bool is_chosen, std::map<std::int64_t, std::string>& sent,
                        const DoubtAnswers& answers = {});

}  // namespace client
