// SPDX-License-Identifier: Apache-2.0
#include "client/errors.hpp"

#include <string>

#include "api/records/documents.hpp"

namespace client {

RefusedError::RefusedError(const base::Refusal& why)
    : runtime_error{api::sentence(why) + " (rule " + std::string{base::rule(why.fault).number} +
                    ' ' + std::string{base::rule(why.fault).name} + ')'} {}

}  // namespace client
