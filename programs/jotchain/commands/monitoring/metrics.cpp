// SPDX-License-Identifier: Apache-2.0
#include "api/status/metrics.hpp"

#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"
#include "client/sign_in.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct MetricsOptions {
    cli::CommonOptions common;
    bool reference = false;
};

std::string fetch_metrics(const cli::CommonOptions& common) {
    const auto node = common.node().at_login_origin();
    const auto key = node.find_api_key();
    if (!key)
        throw RefusedError{"The node of " + common.home + " does not run at " + node.address() +
                           ", or is not ready yet. `jotchain status` says which."};
    auto reply = node.send_with_retries("GET", "/metrics", {{}, {}, *key});
    if (reply.status != 200) read_reply(reply);  // throws the error of the node
    return std::move(reply.body);
}

void print_metrics(const MetricsOptions& options) {
    if (options.common.json)
        throw UsageError{"Metrics have no JSON format. Use `jotchain status --json`."};
    auto text = options.reference ? api::metrics_reference() : fetch_metrics(options.common);
    if (text.ends_with('\n')) text.pop_back();
    print(text);
}

}  // namespace

void add_metrics(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "metrics",
         .summary = "Print the metrics of the node, as Prometheus reads them.",
         .details = "Prometheus itself needs a token from `jotchain metrics-token create`.",
         .example = "jotchain metrics | grep height"});
    auto& options = command.make_options<MetricsOptions>();
    command.add_flag("--reference", options.reference,
                     "describe all metrics in Markdown; this needs no node");
    add_common_options(command, options.common);
    command.set_action([&options] { print_metrics(options); });
}

}  // namespace programs
