// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/errors.hpp"

#include <string>

#include "api/documents.hpp"

namespace programs {

RefusedError::RefusedError(const base::Refusal& why)
    : runtime_error{api::sentence(why) + " (rule " + std::string{base::rule(why.fault).number} +
                    ' ' + std::string{base::rule(why.fault).name} + ')'} {}

}  // namespace programs
