// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include "cli/common_options.hpp"
#include "client/proving/final_block.hpp"

namespace programs {

/// `jotchain replicate --check`: compares the records in PostgreSQL with a block that is proven to
/// be final, and prints the result.  Neither the database nor the node that supplies the proof is
/// trusted.  Throws ExitCode if the check fails.
void check_database(const std::string& database_url, const client::CheckTrust& trust,
                    const cli::CommonOptions& common);

}  // namespace programs
