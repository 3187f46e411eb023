// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "programs/jotchain/cli/common_options.hpp"

namespace programs {

/// What the user trusts, as typed.  If both are empty, it is the network of the data directory.
struct CheckTrust {
    std::string network;  // id
    std::string pin;      // HEIGHT.ID
};

/// `jotchain replicate --check`: compares the records in PostgreSQL with a block that is proven to
/// be final, and prints the result.  Neither the database nor the node that supplies the proof is
/// trusted.  Throws ExitCode if the check fails.
void check_database(const std::string& database_url, const CheckTrust& trust,
                    const client::CommonOptions& common);

}  // namespace programs
