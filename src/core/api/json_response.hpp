// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/request.hpp"
#include "base/json.hpp"

namespace api {

inline Response json_response(const base::Json& json, int status = 200) {
    return {status, "application/json", base::write_json(json) + '\n', {}};
}

}  // namespace api
