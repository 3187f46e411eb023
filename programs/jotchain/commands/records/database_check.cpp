// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/records/database_check.hpp"

#include <fmt/core.h>
#include <fmt/format.h>

#include <optional>

#include "base/time_text.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/proofs.hpp"
#include "client/proving/final_block.hpp"
#include "log/log_text.hpp"
#include "postgres/check.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

[[noreturn]] void reject_database(const cli::CommonOptions& common, const std::string& reason,
                                  const std::vector<postgres::Snapshot::Difference>& hints = {}) {
    Json::Array differences;
    for (const auto& [record, kind] : hints)
        differences.push_back(Json::object({{"kind", kind}, {"record", record}}));
    if (common.json) {
        print_json(Json::object(
            {{"differences", std::move(differences)}, {"reason", reason}, {"verified", false}}));
        throw ExitCode{1};
    }
    print("NOT VERIFIED");
    print(reason);
    if (!hints.empty()) print("These rows differ from their last version in jotchain.versions:");
    for (const auto& [record, kind] : hints)
        print_row(logging::escape_for_log(kind), logging::escape_for_log(record));
    throw ExitCode{1};
}

}  // namespace

void check_database(const std::string& database_url, const CheckTrust& trust,
                    const cli::CommonOptions& common) {
    const auto start = find_trusted_start(trust, common.home);
    const auto& node = common.node();
    postgres::Connection database{database_url, postgres::Connection::Access::read};
    if (flag_of(node.get("/v1/welcome"), "closed")) database.require_protection();
    postgres::Snapshot snapshot{database};
    const auto height = snapshot.cursor().height;
    if (height.value < 0) reject_database(common, "The database contains no block yet.");
    chain::BlockToken block;
    try {
        block = prove_final_block(node, start, trust, height);
    } catch (const RefusedError& error) {
        reject_database(common, fmt::format("The database ends with block {}, and the node does "
                                            "not prove that this block is final. {}",
                                            height.value, error.what()));
    }
    if (snapshot.cursor().block != block.id.hex())
        reject_database(common, fmt::format("Block {} of the database is not the final block of "
                                            "the network that you trust, which has the id {}.",
                                            height.value, block.id.hex()));
    auto roots = snapshot.read_records();
    if (roots.state_root() != block.header.state_root ||
        roots.ledger_root() != block.header.ledger_root)
        reject_database(common,
                        fmt::format("The rows of jotchain.records are not the records of the final "
                                    "block {}: at least one row is changed, missing or added.",
                                    height.value),
                        snapshot.find_differences());
    // An old copy passes too, so the user must see its age.
    const auto last_final = number_of(member_of(node.get("/v1/chain"), "final"), "height");
    if (common.json)
        return print_json(Json::object({{"block", block.id.hex()},
                                        {"height", height.value},
                                        {"last_final_height", last_final},
                                        {"records", roots.count()},
                                        {"start", pin_text(start)},
                                        {"time", block.header.iat.seconds},
                                        {"verified", true}}));
    print("VERIFIED");
    print(fmt::format("The {} rows of jotchain.records are exactly the records of the final block "
                      "{}, from {}.",
                      roots.count(), height.value, base::readable_time(block.header.iat)));
    if (last_final > height.value)
        print(
            fmt::format("The database is behind: the node's last final block is {}.", last_final));
    print_row("block", block.id.hex());
    print_row("state root", base::hex(block.header.state_root));
    print_row("trusted", start.height.value == 0 ? "the network " + start.id.hex()
                                                 : "the pin " + pin_text(start));
}

}  // namespace programs
