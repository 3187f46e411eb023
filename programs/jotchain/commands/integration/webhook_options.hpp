// SPDX-License-Identifier: Apache-2.0
// What the commands of the group `webhook` have in common.
#pragma once
#include <string>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/node.hpp"
#include "webhooks/webhook_files.hpp"

namespace programs {

struct WebhookOptions {
    cli::CommonOptions common;
    std::string name;
};
void add_webhook_options(cli::Command& command, WebhookOptions& options);

/// Throws UsageError unless this is the data directory of a node.
void require_network_in(const std::string& home);
/// Call this after all requests to the node: see client::become_owner_of.  Throws UsageError.
webhooks::WebhookFiles open_webhook_files(const std::string& home);
/// Throws RefusedError if there is no such webhook.
void require_webhook(const webhooks::WebhookFiles& files, const std::string& name);
/// Also throws RefusedError if its file is damaged.
webhooks::Webhook read_webhook(const webhooks::WebhookFiles& files, const std::string& name);

/// Returns the node of the data directory if it runs.
std::optional<client::Node> find_own_node(const std::string& home);
/// Reads the value of --after, and lets the node check it if it runs.  Throws UsageError and
/// RefusedError.
api::ChangePosition read_after_option(const std::string& home, const std::string& text);
inline constexpr const char* kAfterHelp =
    "deliver the changes after this position: the id of a change, the height of a block, `start` "
    "or `now`";

}  // namespace programs
