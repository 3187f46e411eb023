// SPDX-License-Identifier: Apache-2.0
// Who will read the `private(owner)` values that a wallet is about to sign (SPEC, section 12).
#pragma once
#include <set>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace client {

struct ReaderChoice {
    std::vector<std::string> further = {};  // organisations besides that of the wallet
    bool accepts_new_readers = false;       // for values that an earlier version has restricted
};

/// Returns the organisation of the wallet, and those in the argument `@readers`.
std::set<std::string> list_call_readers(const base::Json& wallet, const base::Json& action);

/// A digest counts too, because a contract cannot tell it from a new value.
bool has_private_arguments(const base::Json& params, const base::Json& action);

/// Adds the further readers to the argument `@readers` of a call.
void add_further_readers(base::Json& action, const std::vector<std::string>& further);

/// Adds the readers that the function with the schema `params` takes from its arguments and from
/// stored records, if the call has a private value.
void add_declared_readers(const Node& node, const base::Json& params, base::Json& action);

/// Throws RefusedError if the call has `@readers`, and the node belongs to none of its readers.  A
/// node would refuse the values too, but only after it has seen them.  `wallet` is the node's
/// description of the sender.
void check_receiving_node(const Node& node, const base::Json& wallet,
                          const base::Json::Array& sealed_actions);

/// Adds the chosen readers to the calls with `private(owner)` values, and returns sentences that
/// say who can read them.  Throws as `check_receiving_node` does.  Also throws if a reader is
/// unknown, if no call can have readers, or if the user must accept that the readers have changed.
std::vector<std::string> choose_readers(const Node& node, const jose::Signer& signer,
                                        const ReaderChoice& choice, base::Json::Array& actions);

}  // namespace client
