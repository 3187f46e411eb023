// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

namespace programs {

/// Returns the functions of the contracts in contracts/, which the build has compiled.  Each text
/// is the payload of a `function+jwt` as canonical JSON, without the member `iat`.
std::vector<std::string> contract_payloads();

}  // namespace programs
