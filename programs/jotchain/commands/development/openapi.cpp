// SPDX-License-Identifier: Apache-2.0
#include "api/openapi.hpp"

#include "cli/command_line.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

void add_openapi(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "openapi",
         .summary = "Print the description of the HTTP API in OpenAPI 3.1.",
         .details = "This needs no node. A node serves the same document at /v1/openapi.json.",
         .example = "jotchain openapi > openapi.json"});
    command.set_action([] { print(api::openapi_text()); });
}

}  // namespace programs
