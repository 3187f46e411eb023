// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/files/earlier_output.hpp"
#include "client/proofs.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct NetworkTrustOptions {
    cli::CommonOptions common;
    std::string out;
    std::string pin;
};

void write_trust_file(const NetworkTrustOptions& options) {
    const auto& node = options.common.node();
    auto trust = get_trust(node);
    if (!options.pin.empty()) {
        const auto pin = parse_pin(options.pin);
        if (!trust.pin || pin.height > trust.pin->height ||
            text_of(node.get("/v1/blocks/" + std::to_string(pin.height.value)), "id") !=
                pin.id.hex())
            throw RefusedError{options.pin + " is not a final block of this network."};
        trust.pin = pin;
    }
    const auto json = base::write_json(chain::to_json(trust));
    if (options.out.empty())
        print(json);
    else
        write_output(options.out, json + '\n');
    if (options.common.json) return;
    // To stderr, because stdout may be the trust file.
    print_error(
        fmt::format("This is the trust file of the network {}{}. Give it to everyone who "
                    "verifies proofs of the network.",
                    trust.network.hex(),
                    trust.pin ? fmt::format(" with block {}", trust.pin->height.value) : ""));
}

}  // namespace

void add_network_trust(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "network trust",
         .summary = "Create the trust file, with which others verify proofs of this network.",
         .details = "The file contains the id of the network and one pin. It verifies the proofs "
                    "that begin with block 0 or with exactly this pin.",
         .example = "jotchain network trust --out network.json"});
    auto& options = command.make_options<NetworkTrustOptions>();
    command.add_text("-o,--out FILE", options.out, "file to write (default: stdout)");
    command.add_text("--pin HEIGHT.ID", options.pin,
                     "the block that the network has published (default: the last final block)");
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { write_trust_file(options); });
}

}  // namespace programs
