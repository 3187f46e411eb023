// SPDX-License-Identifier: Apache-2.0
#include "ledger/tx.hpp"
#include "api/request.hpp"
#include "base/percent.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/links/pasted_link.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct TxOptions {
    cli::CommonOptions common;
    std::string id;
};

}  // namespace

void add_tx(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "tx",
         .summary = "Show the block and the result of a transaction.",
         .details =
             "The output is JSON. For a dropped or lost transaction, it includes the actions.",
         .example = "jotchain tx 9f86d081…"});
    auto& options = command.make_options<TxOptions>();
    command.add_text("id", options.id, "id of the transaction, as printed by `jotchain submit`")
        .required();
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] {
        auto found = options.common.node().get("/v1/transactions/" +
                                               base::percent_encode(unwrap_hex_id(options.id)));
        if (const auto status = text_of(found, "status"); status == "lost" || status == "dropped")
            if (const auto tx = ledger::parse_tx(text_of(found, "token")))
                found.set("actions", base::Json{tx->actions});
        print_json(found);
    });
}

}  // namespace programs
