// SPDX-License-Identifier: Apache-2.0
// The contracts of a new register (lang/registers/outline.hpp).
#pragma once
#include <string>
#include <vector>

#include "client/contract_source.hpp"
#include "client/contracts/role_limit.hpp"
#include "client/node.hpp"

namespace client {

/// For a first version, returns all contracts of its register, from the files NAME.jot beside it.
/// Leaves out the others of which the network has a later version.  For any other source, returns
/// only that.  Throws as `compile_file` does.
std::vector<Source> compile_register_parts(const Node& node, const Source& source);

/// Returns the roles with which the node reads all tables, and this wallet imports them.
RoleGrants list_import_roles(const Node& node, const std::string& wallet,
                             const std::vector<Source>& parts);

}  // namespace client
