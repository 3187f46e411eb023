// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "node/vouching/log_key.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "store/file_names.hpp"

namespace programs {

using namespace client;

namespace {

struct LogKeyOptions {
    cli::CommonOptions common;
    std::string origin;
};

void print_log_key(const LogKeyOptions& options) {
    const auto& home = options.common.home;
    if (!std::filesystem::exists(home + '/' + store::kGenesisFile))
        throw UsageError{home + " has no network. Pass the node's data directory with --home."};
    const auto origin = options.origin.empty() ? node::kDefaultOrigin : options.origin;
    if (!vouchers::is_key_name(node::expand_origin(origin, {})))
        throw UsageError{
            "--origin takes up to 255 ASCII characters, without spaces and without +."};
    const auto key = node::open_log_key(home, origin).key;
    if (!options.origin.empty() && key.name != node::expand_origin(origin, key))
        throw RefusedError{"This node has the origin " + key.name +
                           " already. If no witness or verifier knows it yet, delete log.key in " +
                           home + ", and run this command again."};
    if (!options.common.json) return print(key.text());
    print_json(base::Json::object({{"key", key.text()}, {"origin", key.name}}));
}

}  // namespace

void add_network_log_key(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "network log-key",
                  .summary = "Print the key by which outside witnesses know this node's log.",
                  .details = "The first call creates the key, in the file log.key.",
                  .example = "jotchain network log-key --origin example.org/register"});
    auto& options = command.make_options<LogKeyOptions>();
    command.add_text("--origin NAME", options.origin,
                     "permanent name of a new log, in which the hash of its key replaces {key} "
                     "(default: jotchain/{key})");
    add_common_options(command, options.common, {});
    command.set_action([&options] { print_log_key(options); });
}

}  // namespace programs
