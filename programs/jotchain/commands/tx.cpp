// SPDX-License-Identifier: Apache-2.0
#include "api/request.hpp"
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/io.hpp"

namespace programs {

namespace {

struct TxOptions {
    CommonOptions common;
    std::string id;
};

}  // namespace

void add_tx(CommandLine& line) {
    auto& command = line.add({.name = "tx",
                              .summary = "Show the block and the result of a transaction.",
                              .details = "The output is JSON.",
                              .example = "jotchain tx 9f86d081…"});
    auto& options = command.make_options<TxOptions>();
    command.add_text("id", options.id, "id of the transaction, as printed by `jotchain submit`")
        .required();
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] {
        print_json(
            get(node_url(options.common), "/v1/transactions/" + api::percent_encode(options.id)));
    });
}

}  // namespace programs
