// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <ctime>

#include "base/id.hpp"

namespace client {

inline base::Time now() { return {static_cast<std::int64_t>(std::time(nullptr))}; }

}  // namespace client
