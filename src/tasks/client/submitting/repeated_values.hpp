// SPDX-License-Identifier: Apache-2.0
// A private value that is submitted again gets a new digest.  So it would be stored twice, and
// would remove a sign-off.  SPEC, "Repeated values", says when a client leaves it out instead.
#pragma once
#include <set>
#include <string>

#include "base/json.hpp"
#include "client/argument_fields.hpp"
#include "client/node.hpp"
#include "client/records.hpp"
#include "jose/jws.hpp"

namespace client {

/// Returns the key of the record in a generated `create` or `update`.  It is empty if the contract
/// is to give a running number.
std::string find_record_key(const ArgumentFields& fields, const base::Json& action);

/// Whether a generated `update` changes a member that names a reader of the record `current`.
bool changes_readers(const ArgumentFields& update, const base::Json& current,
                     const base::Json& action);

/// Takes the repeated private values out of a generated `update` of this record.  `readers` has the
/// organisation of the sender and those that it names.  If it is empty, each value is to keep its
/// own readers.
void omit_repeated_values(const ArgumentFields& update, const ListedRecord& record,
                          const std::set<std::string>& readers, base::Json& action);

/// Does the same for all generated updates among the actions, and reads their records for that.
/// An action stays as it is if it has a mistake, or if the node does not show its record.
void omit_repeated_values(const Node& node, jose::Signer& signer, base::Json::Array& actions);

}  // namespace client
