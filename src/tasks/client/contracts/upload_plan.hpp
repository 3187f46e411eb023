// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "client/node.hpp"
#include "lang/parts/split.hpp"

namespace client {

base::Json make_part_upload(const base::Json& part);

/// Returns the actions that an admin must send before she registers these parts.  It leaves out
/// what the present version has, and what she has uploaded already.  If her earlier uploads are in
/// the way and no open change of hers can need them, the first actions discard them.
base::Json::Array plan_uploads(const Node& node, const std::string& wallet,
                               const lang::ContractParts& parts);

}  // namespace client
