// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/integration/webhook_options.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "store/data_dir.hpp"
#include "store/data_format.hpp"
#include "store/file_names.hpp"

namespace programs {

using namespace client;

void require_network_in(const std::string& home) {
    if (!std::filesystem::exists(home + '/' + store::kGenesisFile))
        throw UsageError{home + " is not the data directory of a node. Choose one with --home."};
    store::check_data_format(home);
}

void add_webhook_options(cli::Command& command, WebhookOptions& options) {
    command.add_text("name", options.name, "name of the webhook").required();
    add_common_options(command, options.common);
}

webhooks::WebhookFiles open_webhook_files(const std::string& home) {
    require_network_in(home);
    return webhooks::WebhookFiles{become_owner_of(home)};
}

void require_webhook(const webhooks::WebhookFiles& files, const std::string& name) {
    if (!std::ranges::binary_search(files.names(), name))
        throw RefusedError{"There is no webhook with this name. `jotchain webhook list` shows the "
                           "names."};
}

webhooks::Webhook read_webhook(const webhooks::WebhookFiles& files, const std::string& name) {
    require_webhook(files, name);
    auto webhook = files.read(name);
    if (!webhook) throw RefusedError{webhooks::describe_damage(name)};
    return std::move(*webhook);
}

std::optional<client::Node> find_own_node(const std::string& home) {
    require_network_in(home);
    if (!store::find_lock_owner(home)) return std::nullopt;
    cli::CommonOptions common;
    common.home = home;
    std::ifstream{home + "/api.url"} >> common.node_url;  // $JOTCHAIN_NODE may name another node
    return common.node();
}

api::ChangePosition read_after_option(const std::string& home, const std::string& text) {
    const auto given = api::ChangePosition::parse(text);
    if (!given && text != "now")
        throw UsageError{
            "--after must be the id of a change, the height of a block, start or now."};
    const auto node = find_own_node(home);
    if (!node && !given)
        throw RefusedError{"Only a running node knows its present position. Start it, or pass "
                           "--after with a position."};
    if (!node) return *given;
    // A node that has started from a snapshot may lack older blocks, but will get them.
    const auto present = node->get("/v1/changes?after=now");
    if (!given) {
        const auto position = api::ChangePosition::parse(text_of(present, "next"));
        if (!position) throw RefusedError{"The node has not answered with a position."};
        return *position;
    }
    if (const auto final = number_of(present, "final"); given->height.value > final)
        throw RefusedError{fmt::format("--after names block {}, but the last final block is {}.",
                                       given->height.value, final)};
    if (!given->block.empty()) (void)node->get("/v1/changes?limit=1&after=" + text);
    return *given;
}

}  // namespace programs
