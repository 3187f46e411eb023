// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/records/database_check.hpp"

#include <fmt/core.h>
#include <fmt/format.h>

#include <optional>

#include "base/time_text.hpp"
#include "chain/unsigned_proof.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "client/proofs.hpp"
#include "client/user_files.hpp"
#include "log/log_text.hpp"
#include "postgres/check.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

/// The block with which the proof must begin.
ledger::Checkpoint find_trusted_start(const CheckTrust& trust, const std::string& home) {
    if (!trust.pin.empty()) return parse_pin(trust.pin);
    if (!trust.network.empty()) return {{0}, parse_network_id(unwrap_hex_id(trust.network))};
    if (const auto token = read_first_line(home + "/registration_blocks.txt"); !token.empty())
        return {{0}, {base::sha256(token)}};
    throw UsageError{"It is not known which network you trust, and the database cannot say that. "
                     "Pass its id with --network, or a block that it has published with --pin."};
}

/// Returns the final block at this height.  Throws RefusedError if the node does not prove it.
chain::BlockToken prove_final_block(const std::string& url, const ledger::Checkpoint& start,
                                    const CheckTrust& trust, base::Height height) {
    auto json =
        get(url, fmt::format("/v1/succession?from={}&at={}", start.height.value, height.value));
    members_of(json);
    // With a pin alone, the id can come from the node, because the witnesses have signed it.
    const auto network = !trust.network.empty() ? parse_network_id(unwrap_hex_id(trust.network))
                         : start.height.value == 0
                             ? start.id
                             : parse_network_id(text_of(get(url, "/v1/network"), "id"));
    json.set("network", network.hex());
    // The form of a proof requires a record, but only the block matters here.
    json.set("records",
             *base::parse_json(R"([{"collection":"a","key":"a","path":[],"shared":0}])"));
    auto proof = chain::read_unsigned_proof(json);
    if (!proof) throw RefusedError{proof.error()};
    proof->facts = std::vector<chain::RecordProof>{};
    if (base::sha256(proof->start) != start.id.hash)
        throw RefusedError{fmt::format("Block {} of the node is not the one that you trust. The "
                                       "node belongs to another network or chain.",
                                       start.height.value)};
    jose::Verifier verifier;
    auto checked = chain::check_unsigned_proof(std::move(*proof), verifier);
    if (!checked) throw RefusedError{checked.error()};
    if (checked->block.header.height != height)
        throw RefusedError{"The node answered with a different proof from the one requested."};
    return std::move(checked->block);
}

[[noreturn]] void reject_database(const CommonOptions& common, const std::string& reason,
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
                    const CommonOptions& common) {
    const auto start = find_trusted_start(trust, common.home);
    const auto url = node_url(common);
    postgres::Connection database{database_url, postgres::Connection::Access::read};
    postgres::Snapshot snapshot{database};
    const auto height = snapshot.cursor().height;
    if (height.value < 0) reject_database(common, "The database contains no block yet.");
    chain::BlockToken block;
    try {
        block = prove_final_block(url, start, trust, height);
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
    const auto last_final = number_of(member_of(get(url, "/v1/chain"), "final"), "height");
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
