// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "api/contracts/contract_reviews.hpp"
#include "api/request.hpp"
#include "base/percent.hpp"
#include "cli/common_options.hpp"
#include "client/changes/node_records.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "registers/catalog.hpp"

namespace programs {

using namespace client;

namespace {

struct ContractVerifyOptions {
    cli::CommonOptions common;
    std::string name;
};

void verify_contract(const ContractVerifyOptions& options) {
    const auto& node = options.common.node();
    const auto contract = node.get("/v1/contracts/" + base::percent_encode(options.name));
    const auto version = number_of(contract, "version");
    registers::ContractDraft draft{contract, {}};
    draft.payload.set("source", text_of(contract, "source_id"));
    const NodeRecords records{node};
    for (const auto& name : texts_of(contract, "functions"))
        draft.functions.push_back(registers::read_last_function(records, name));
    if (const auto mismatch = api::find_contract_mismatch(draft, text_of(contract, "source"));
        !mismatch.empty())
        throw RefusedError{fmt::format("The contract {} version {} does not match its source: {}.",
                                       options.name, version, mismatch)};
    if (options.common.json) return print_json(contract);
    print(fmt::format("The contract {} version {} matches its source.\nsource {}, block {}",
                      options.name, version, text_of(contract, "source_id"),
                      number_of(contract, "height")));
}

void verify_function(const ContractVerifyOptions& options) {
    const auto function =
        options.common.node().get("/v1/functions/" + base::percent_encode(options.name));
    const auto name = text_of(function, "name");
    const auto version = number_of(function, "version");
    if (!function.find("token") && !function.find("source"))
        throw RefusedError{"The node has started from a snapshot and does not have the source of " +
                           name + " yet. Try again later, or ask another node."};
    lang::Lineage lineage;
    // That of a single function has no name.
    if (const auto* owner = function.find("contract"); owner && owner->find("name"))
        lineage = lang::read_lineage(options.common.node().get(
            "/v1/contracts/" + base::percent_encode(text_of(*owner, "name"))));
    if (const auto mismatch = find_source_mismatch(function, lineage); !mismatch.empty())
        throw RefusedError{
            fmt::format("{} version {} does not match its source: {}", name, version, mismatch)};
    if (options.common.json) return print_json(function);
    print(fmt::format("{} version {} matches its source.\ntoken {}, block {}", name, version,
                      text_of(function, "id"), number_of(function, "height")));
}

}  // namespace

void add_contract_verify(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract verify",
         .summary = "Check that a registered contract or function matches its published source.",
         .details = "The command compiles the registered source, and compares the "
                    "result with the registered program.",
         .example = "jotchain contract verify lend_book"});
    auto& options = command.make_options<ContractVerifyOptions>();
    command
        .add_text("name", options.name, "name of the contract or the function, or FUNCTION@VERSION")
        .required();
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] {
        const auto record = "/v1/state/epochs/contract." + base::percent_encode(options.name);
        options.common.node().find(record) ? verify_contract(options) : verify_function(options);
    });
}

}  // namespace programs
