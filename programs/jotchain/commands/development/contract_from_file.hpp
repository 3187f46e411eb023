// SPDX-License-Identifier: Apache-2.0
// `jotchain contract new --from FILE`
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/common_options.hpp"
#include "design/choices.hpp"
#include "programs/jotchain/commands/development/record_choice.hpp"

namespace programs {

struct ProposalOptions {
    std::string file;
    cli::CommonOptions common;
    std::string add_to;
    std::string role;
    std::string erase_role;
    std::vector<std::string> writers;  // COLLECTION=ROLE
    std::vector<std::string> sheets;
    std::vector<std::string> public_columns;
    std::vector<std::string> private_columns;
    std::vector<std::string> required_columns;
    std::vector<std::string> keys;
    std::vector<std::string> types;
    std::vector<std::string> omitted;
    std::vector<std::string> numbered;
    std::string encoding;
    std::string date_order;
    std::string decimal_mark;
    RecordOptions records;
    std::optional<std::int64_t> history_years;
    bool keeps_history = false;
    bool declines_history = false;
    design::AuditChoices audit;  // the other options complete it
    design::SignOffChoices sign_off;
    bool takes_drop_downs = false;
    bool yes = false;
};

/// Shows the proposal, asks, and writes its source.  Without a name, it takes that of the file.
void create_contract_from_file(const std::string& name, const ProposalOptions& options);

/// Returns NAME.jot.  Throws RefusedError if this file exists.
std::string choose_source_file(const std::string& name);

}  // namespace programs
