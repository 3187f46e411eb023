// SPDX-License-Identifier: Apache-2.0
// The settings with which a node asks outsiders for vouchers.
#pragma once
#include "cli/settings.hpp"

namespace node {
struct VoucherSettings;
}

namespace launch {

struct OutsiderSettings {
    std::vector<std::string> authorities;
    std::string policy;  // file
    std::int64_t interval_seconds = 3600;
};

void add_outsider_settings(cli::Command& command, OutsiderSettings& settings);
/// Throws UsageError.
std::shared_ptr<const node::VoucherSettings> check_outsider_settings(
    const OutsiderSettings& settings, const cli::Configuration& configuration);

}  // namespace launch
