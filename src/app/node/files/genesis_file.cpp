// SPDX-License-Identifier: Apache-2.0
#include "node/files/genesis_file.hpp"

#include <algorithm>

#include "api/records/documents.hpp"
#include "chain/genesis.hpp"
#include "chain/verify.hpp"
#include "node/options.hpp"
#include "store/format_0.hpp"

namespace node {

using base::Json;

bool begins_closed_network(std::string_view text) {
    const auto token = chain::parse_block_token(text.substr(0, text.find('\n')));
    return token && token->header.network && token->header.network->find("closed") != nullptr;
}

GenesisBlocks read_genesis_file(const std::string& name, const std::string& text, base::Time now,
                                logging::Logger& log) {
    if (store::begins_with_format_0_block(text))
        throw StartupError{"This network has format 0, which this program cannot run. Ask its "
                           "admins to migrate it, and join the new network. See \"Networks of "
                           "format 0\" in OLDER_NETWORKS.md."};
    ledger::ValidationCache cache;
    const auto verified = chain::verify_file(text, now, cache);
    if (!verified && verified.fault() == base::Fault::time_in_future)
        throw StartupError{"The blocks in " + name +
                           " are newer than the time of this computer's clock. Set the clock and "
                           "try again."};
    if (!verified)
        throw StartupError{name + " is not valid: " + api::sentence(verified.error()) + " (rule " +
                           std::string{base::rule(verified.fault()).number} + ' ' +
                           std::string{base::rule(verified.fault()).name} +
                           "). If the file was damaged, delete it and join the network again with "
                           "`jotchain join`."};
    GenesisBlocks read{verified->tip, {}};
    while (read.genesis->parent != nullptr) {
        read.registrations.push_back(read.genesis->content);
        read.genesis = read.genesis->parent;
    }
    std::ranges::reverse(read.registrations);
    log.write("checked",
              std::to_string(verified->blocks) +
                  " blocks are valid: signatures, proof of work, entries and state",
              Json::object({{"blocks", verified->blocks},
                            {"network", read.genesis->id().hex()},
                            {"name", chain::network_name(*read.genesis)}}));
    if (!read.registrations.empty())
        log.write("registered", "Functions and wallets registered successfully.");
    return read;
}

}  // namespace node
