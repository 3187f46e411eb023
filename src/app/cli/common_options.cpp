// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "client/errors.hpp"
#include "store/config_location.hpp"

namespace cli {

using namespace client;

namespace {

std::string default_home() {
    const char* set = std::getenv("JOTCHAIN_HOME");
    if (set != nullptr && *set != '\0') return set;
    const char* user = std::getenv("HOME");
    return std::string{user == nullptr ? "." : user} + "/.jotchain";
}

std::string find_node_url(const CommonOptions& common) {
    if (!common.node_url.empty()) return common.node_url;
    if (const char* set = std::getenv("JOTCHAIN_NODE"); set != nullptr && *set != '\0') return set;
    if (!std::filesystem::exists(common.home))
        throw UsageError{"The data directory " + common.home +
                         " does not exist. Choose another one with --home, pass the address of "
                         "a node with --node, or begin with `jotchain setup`." +
                         (std::filesystem::is_symlink(store::kServiceHome)
                              ? " The service has " + std::string{store::kServiceHome} + '.'
                              : "")};
    std::ifstream in{common.home + "/api.url"};
    std::string url;
    if (!std::getline(in, url))
        throw UsageError{"No node has been started in " + common.home +
                         ". Start one with `jotchain node`, or pass its address with --node."};
    return url;
}

}  // namespace

const Node& CommonOptions::node() const {
    if (!node_) node_.emplace(find_node_url(*this), *this);
    return *node_;
}

void add_common_options(Command& command, CommonOptions& options, CommandUses uses) {
    options.home = default_home();
    command.add_text("--home DIR", options.home,
                     "data directory of the node (default: $JOTCHAIN_HOME, or ~/.jotchain)");
    if (uses.wallet)
        command.add_text("--wallet NAME", options.wallet,
                         std::string{uses.node ? "wallet to sign with" : "wallet to use"} +
                             ": the name of its file without .jwe (default: wallet)");
    const auto passphrase =
        command.add_text("--passphrase-file FILE", options.passphrase_file,
                         "file whose first line is the passphrase of the wallet (default: "
                         "$JOTCHAIN_PASSPHRASE, or a prompt)");
    // Other commands accept the option too, so that a script can pass the same options to all.
    if (!uses.wallet && !uses.passphrase) passphrase.hidden();
    if (uses.node)
        command.add_text("--node URL", options.node_url,
                         "address of the node to use, for example http://127.0.0.1:8001 (default: "
                         "$JOTCHAIN_NODE, or the node of the data directory)");
    if (uses.json) command.add_flag("--json", options.json, "print JSON");
}

}  // namespace cli
