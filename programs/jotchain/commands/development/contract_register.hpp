// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "cli/common_options.hpp"
#include "client/contract_source.hpp"

namespace programs {

/// Does what `jotchain contract register` does with a file.
void register_next_version(const cli::CommonOptions& common, const client::Source& source);

}  // namespace programs
