// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "base/latest.hpp"
#include "engine/view.hpp"
#include "jose/data_keys.hpp"
#include "log/logger.hpp"

namespace service_accounts {

/// What the service uses of its node.  The references must outlive the service.
struct NodeAccess {
    std::string home;
    std::shared_ptr<const jose::DataKeys> data_keys;  // null if the node has no wallet
    std::int64_t rate;                                // units per second for each key; 0: no limit
    std::function<base::Time()> now;                  // any thread may call it
    const base::Latest<engine::View>& view;
    const logging::Logger& log;
};

}  // namespace service_accounts
