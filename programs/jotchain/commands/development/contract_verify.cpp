// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "api/request.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct ContractVerifyOptions {
    CommonOptions common;
    std::string name;
};

void verify_function(const ContractVerifyOptions& options) {
    const auto function =
        get(node_url(options.common), "/v1/functions/" + api::percent_encode(options.name));
    const auto name = text_of(function, "name");
    const auto version = number_of(function, "version");
    if (!function.find("token"))
        throw RefusedError{"The node has started from a snapshot and does not have the source of " +
                           name + " yet. Try again later, or ask another node."};
    if (const auto mismatch = find_source_mismatch(function); !mismatch.empty())
        throw RefusedError{
            fmt::format("{} version {} does not match its source: {}", name, version, mismatch)};
    if (options.common.json) return print_json(function);
    print(fmt::format("{} version {} matches its source.\ntoken {}, block {}", name, version,
                      text_of(function, "id"), number_of(function, "height")));
}

}  // namespace

void add_contract_verify(CommandLine& line) {
    auto& command = line.add(
        {.name = "contract verify",
         .summary = "Check that a registered function matches its published source.",
         .details =
             "The command compiles the source in the token of the function, and compares the "
             "result with the registered program.",
         .example = "jotchain contract verify lend_book"});
    auto& options = command.make_options<ContractVerifyOptions>();
    command.add_text("name", options.name, "name of the function, or NAME@VERSION").required();
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { verify_function(options); });
}

}  // namespace programs
