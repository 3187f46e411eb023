// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "cli/text_layout.hpp"
#include "client/client.hpp"
#include "http/outside_request.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/webhook_options.hpp"

namespace programs {

using base::Json;

namespace {

/// The path and the user of an address can be secrets, so the result has only its host.
Json describe_webhook(const webhooks::WebhookFiles& files, const std::string& name) {
    const auto webhook = files.read(name);
    if (!webhook)
        return Json::object({{"name", name}, {"problem", webhooks::describe_damage(name)}});
    const auto progress = files.read_progress(*webhook);
    const auto& [collections, actions] = webhook->filter;
    auto json = Json::object({{"actions", Json::Array(actions.begin(), actions.end())},
                              {"collections", Json::Array(collections.begin(), collections.end())},
                              {"host", http::outside_host(webhook->url).value_or("")},
                              {"name", name},
                              {"position", progress.position.text()}});
    if (!progress.problem.empty()) json.set("problem", progress.problem);
    if (files.is_paused(name))
        json.set("problem", "It is paused. " + webhooks::describe_pause(name));
    return json;
}

void print_webhook(const Json& webhook) {
    print(client::text_of(webhook, "name"));
    for (const std::string row : {"host", "collections", "actions", "position", "problem"}) {
        const auto* value = webhook.find(row);
        if (value == nullptr) continue;
        const auto text = value->string() ? *value->string()
                                          : cli::join_texts(client::texts_of(webhook, row), ", ");
        print_row("  " + row, text.empty() ? "all" : text);
    }
}

void list_webhooks(const cli::CommonOptions& common) {
    const auto files = open_webhook_files(common.home);
    Json::Array list;
    for (const auto& name : files.names()) list.push_back(describe_webhook(files, name));
    if (common.json) return print_json(Json::object({{"webhooks", list}}));
    if (list.empty()) print("There are no webhooks.");
    for (const auto& webhook : list) print_webhook(webhook);
}

}  // namespace

void add_webhook_list(cli::CommandLine& line) {
    auto& command = line.add({.name = "webhook list",
                              .summary = "List the webhooks with their positions and problems.",
                              .example = "jotchain webhook list"});
    auto& options = command.make_options<cli::CommonOptions>();
    add_common_options(command, options);
    command.set_action([&options] { list_webhooks(options); });
}

}  // namespace programs
