// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <filesystem>
#include <optional>

#include "api/status/node_info.hpp"
#include "client/errors.hpp"
#include "client/links/join_link.hpp"
#include "postgres/replicator.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/run_node.hpp"
#include "programs/jotchain/commands/records/database_check.hpp"

namespace programs {

using namespace client;

namespace {

struct ReplicateOptions {
    launch::NodeOptions node;
    postgres::Options database;
    std::string link;
    std::optional<std::int64_t> rewind;
    bool check = false;
    CheckTrust trust;
};

logging::Level log_level_of(postgres::LogLine::Level level) {
    switch (level) {
        case postgres::LogLine::Level::warning: return logging::Level::warning;
        case postgres::LogLine::Level::info: return logging::Level::info;
        case postgres::LogLine::Level::debug: break;
    }
    return logging::Level::debug;
}

node::ViewObserver start_replicator(const postgres::Options& options, const logging::Logger& log) {
    auto replicator =
        std::make_shared<postgres::Replicator>(options, [&log](postgres::LogLine line) {
            log.write(line.event, line.text, std::move(line.values), log_level_of(line.level));
        });
    return [replicator](auto view) {
        const auto progress = replicator->follow(std::move(view));
        return api::ReplicationInfo{progress.height, progress.is_interrupted};
    };
}

/// Makes the command fail at once if the address, the password or the rights are wrong.
void prepare_database(const std::string& url) {
    postgres::Connection database{url, postgres::Connection::Access::write};
    postgres::create_part(database, postgres::SchemaPart::tables);
    postgres::read_cursor(database);
}

void run_replicating_node(ReplicateOptions options) {
    auto& settings = options.node.node;
    const auto& home = options.node.common.home;
    if (settings.mine || settings.vote)
        throw UsageError{"`jotchain replicate` only reads. Use `jotchain node` with another data "
                         "directory to mine or vote."};
    if (options.link.empty() && !std::filesystem::exists(home + "/registration_blocks.txt") &&
        !std::filesystem::exists(home + "/blocks.log"))
        throw UsageError{"There is no network in " + home +
                         ". Pass its magnet link the first time: `jotchain replicate --to URL "
                         "LINK`."};
    std::optional<wire::Magnet> magnet;
    if (!options.link.empty()) magnet = read_join_link(options.link, settings.trackers);
    prepare_database(options.database.url);
    settings.full = true;
    settings.member = settings.member || options.database.has_private_values;
    settings.make_view_observer = std::bind_front(start_replicator, options.database);
    run_node(options.node, magnet ? &*magnet : nullptr);
}

void rewind_database(const ReplicateOptions& options) {
    const auto height = *options.rewind;
    postgres::Connection database{options.database.url, postgres::Connection::Access::write};
    const auto removed = postgres::rewind(database, {height}).value - height;
    if (options.node.common.json)
        return print_json(base::Json::object({{"height", height}, {"removed", removed}}));
    print(fmt::format("The database now ends with block {}. Blocks removed: {}. `jotchain "
                      "replicate` continues from there.",
                      height, removed));
}

void replicate(const ReplicateOptions& options) {
    // The message must not repeat the URL, which may contain a password.
    if (!postgres::is_valid_url(options.database.url))
        throw UsageError{"--to needs a URL such as postgresql://USER@HOST/DATABASE. In a password, "
                         "write @ as %40, / as %2F and % as %25, or put it into ~/.pgpass."};
    try {
        if (options.check)
            check_database(options.database.url, options.trust, options.node.common);
        else if (options.rewind)
            rewind_database(options);
        else
            run_replicating_node(options);
    } catch (const postgres::Mismatch& error) {
        throw RefusedError{error.what()};
    }
}

}  // namespace

void add_replicate(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "replicate",
         .summary = "Copy the ledger into PostgreSQL, or verify such a copy.",
         .details = "The command runs a node that only reads. It validates all blocks from block 0 "
                    "on, and writes the final ones into the database. It needs a data directory "
                    "of its own. See docs/POSTGRESQL.md.",
         .example =
             "jotchain replicate --to postgresql://db.example/ledger --home copy 'magnet:…'"});
    auto& options = command.make_options<ReplicateOptions>();
    const auto link = command.add_text("link", options.link,
                                       "magnet link of the network; only the first start needs it");
    command
        .add_text("--to URL", options.database.url,
                  "the database, as postgresql://USER@HOST/DATABASE. Other users can see a command "
                  "line, so put the password into ~/.pgpass.")
        .required();
    const auto with_private = command.add_flag(
        "--private", options.database.has_private_values,
        "also copy the private values that the wallet of the data directory may read");
    command.add_number("--commit-blocks NUMBER", options.database.commit_blocks, {1, 1'000'000},
                       "maximum number of blocks in one transaction, for databases that limit its "
                       "size (default: a segment)");
    const auto rewind =
        command
            .add_number("--rewind HEIGHT", options.rewind, {0, std::int64_t{1} << 40},
                        "remove all blocks above this one from the database, and end")
            .excludes(link)
            .excludes(with_private);
    const auto check = command
                           .add_flag("--check", options.check,
                                     "verify that the records in the database are those of a final "
                                     "block, and end")
                           .excludes(link)
                           .excludes(with_private)
                           .excludes(rewind);
    command
        .add_text("--network ID", options.trust.network,
                  "for --check: id of the network that you trust (default: the network of the data "
                  "directory)")
        .needs(check);
    command
        .add_text("--pin HEIGHT.ID", options.trust.pin,
                  "for --check: a block that the network has published")
        .needs(check);
    command
        .add_text("--node URL", options.node.common.node_url,
                  "for --check: any node of the network, which supplies the proof (default: "
                  "$JOTCHAIN_NODE, or the node of the data directory)")
        .needs(check);
    options.node.node.read_model = false;
    launch::add_node_options(command, options.node);
    command.set_action([&options] { replicate(options); });
}

}  // namespace programs
