// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>
#include <string_view>

#include "ledger/apply.hpp"

namespace ledger {

/// Returns the registered function with this name in its current version.  Returns null if there is
/// none, or if it was retired.
std::shared_ptr<const contract::Function> find_function(const contract::RecordView& state,
                                                        std::string_view name,
                                                        ValidationCache& cache);
/// Does the same, but reads no records if it has just found the function in this state.
std::shared_ptr<const contract::Function> find_function(const State& state, std::string_view name,
                                                        ValidationCache& cache);

/// The detail of `unknown_action` for a function that find_function does not find: its name, and
/// the block in which it was retired.
std::string describe_unknown_function(const contract::RecordView& state, const std::string& name);

struct SignedPayload {
    base::Json payload;
    base::WalletId author;
    std::string id;  // of the token, in hex
};
/// Checks the form of a function token or a contract token, and that a wallet has signed it.
base::RuleResult<SignedPayload> open_signed_token(const base::Json& token, jose::Typ typ,
                                                  const TxContext& context, ValidationCache& cache);
/// Checks all of the payload of a function that does not depend on other functions.
base::RuleResult<void> check_function_payload(const base::Json& payload, const TxContext& context);
/// Checks all of a function token that does not depend on other functions.  Returns the record
/// functions/NAME@VERSION without `height`.
base::RuleResult<base::Json> check_function_token(const base::Json& token, const TxContext& context,
                                                  ValidationCache& cache);
/// Makes this record the current version of its function.  Refuses with `old_version`, and with
/// `name_owned` for a collection that the function could not read.
base::RuleResult<void> put_function(base::Json record, base::Height height, Overlay& changes);
/// Returns false if there is no such function, or if it was retired before.
bool mark_retired(std::string_view name, base::Height height, Overlay& changes);
/// Returns the contract that owns the name of a function, or an empty text.
std::string function_owner(const contract::RecordView& state, std::string_view name);

/// Actions of the protocol: see ProtocolAction::Apply.
base::RuleResult<void> register_function(const base::Json& arguments, const TxContext& context,
                                         Overlay& changes, ValidationCache& cache);
base::RuleResult<void> retire_function(const base::Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& cache);

}  // namespace ledger
