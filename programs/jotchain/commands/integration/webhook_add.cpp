// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <algorithm>

#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/node_reply.hpp"
#include "http/outside_request.hpp"
#include "launch/node_options.hpp"
#include "ledger/actions.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/webhook_options.hpp"
#include "store/data_dir.hpp"
#include "webhooks/signature.hpp"

namespace programs {

using namespace client;

namespace {

struct WebhookAddOptions : WebhookOptions {
    std::string url;
    std::vector<std::string> collections;
    std::vector<std::string> actions;
    std::string after = "now";
    bool allows_http = false;
};

std::set<std::string> split_names(const std::vector<std::string>& lists) {
    std::set<std::string> names;
    for (const auto& list : lists) {
        const auto some = list.empty() ? std::vector{list} : cli::split_list(list);
        names.insert(some.begin(), some.end());
    }
    return names;
}

/// A mistyped name would deliver nothing, and never fail.
void refuse_unknown_names(const Node& node, const api::ChangeFilter& filter) {
    const auto check = [&](const char* kind, const std::string& name, const std::string& path) {
        if (is_absent(node.send_with_retries("GET", path)))
            throw RefusedError{fmt::format("The network has no {} called {}. Correct the name, or "
                                           "add the webhook after its contract.",
                                           kind, name)};
    };
    for (const auto& name : filter.actions)
        if (!ledger::find_protocol_action(name)) check("action", name, "/v1/functions/" + name);
    for (const auto& name : filter.collections)
        check("collection", name, "/v1/records/" + name + "?limit=1");
}

void create_webhook(const WebhookAddOptions& options) {
    const auto& home = options.common.home;
    if (!store::is_entry_name(options.name))
        throw UsageError{
            "The name of a webhook has 1 to 32 lower-case letters, digits and hyphens."};
    const auto& url = options.url;
    const auto is_printable = [](char letter) { return letter > ' ' && letter <= '~'; };
    if (url.size() > webhooks::kUrlBytesMax || !std::ranges::all_of(url, is_printable) ||
        !http::outside_host(url))
        throw UsageError{fmt::format("The address must be an https:// or http:// URL with at most "
                                     "{} ASCII characters and no spaces.",
                                     webhooks::kUrlBytesMax)};
    if (http::is_readable_on_the_way(url) && !options.allows_http &&
        launch::has_closed_network(home))
        throw RefusedError{"With http://, others could read the records of this closed network on "
                           "their way. Use an https:// address. If the way is protected, as in a "
                           "VPN, pass --allow-http."};
    const api::ChangeFilter filter{split_names(options.collections), split_names(options.actions)};
    if (const auto mistake = api::find_mistake(filter)) throw UsageError{*mistake};
    const webhooks::Webhook webhook{options.name, url, webhooks::new_secret(), filter,
                                    read_after_option(home, options.after)};
    if (const auto node = find_own_node(home)) refuse_unknown_names(*node, filter);

    const auto files = open_webhook_files(home);
    const auto names = files.names();
    if (std::ranges::binary_search(names, webhook.name))
        throw RefusedError{"There is already a webhook called " + webhook.name +
                           ". Choose another name, or run `jotchain webhook remove " +
                           webhook.name + "` first."};
    if (names.size() >= webhooks::kWebhooksMax)
        throw RefusedError{
            fmt::format("A node can have {} webhooks. Remove one first.", webhooks::kWebhooksMax)};
    files.write(webhook);
    if (options.common.json)
        return print_json(base::Json::object({{"name", webhook.name},
                                              {"position", webhook.after.text()},
                                              {"secret", webhook.secret}}));
    print(webhook.secret);
    print_error("note: Give this secret to the receiver, and try it with `jotchain webhook test " +
                webhook.name + "`.");
}

}  // namespace

void add_webhook_add(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "webhook add",
         .summary = "Send the final changes of records to an address, and print the secret.",
         .details = "The node signs each request with the secret, by Standard Webhooks. It sends "
                    "the changes in order, without private values, and repeats each until the "
                    "receiver accepts it. It needs no restart.",
         .example =
             "jotchain webhook add erp https://erp.example.org/ledger --collection courses"});
    auto& options = command.make_options<WebhookAddOptions>();
    add_webhook_options(command, options);
    command.add_text("url", options.url, "address of the receiver").required();
    command.add_list("--collection NAME", options.collections,
                     "send only changes of this collection; can be repeated");
    command.add_list("--action NAME", options.actions,
                     "send only changes of transactions with this action; can be repeated");
    command.add_text("--after POSITION", options.after, kAfterHelp);
    command.add_flag("--allow-http", options.allows_http,
                     "send the changes of a closed network to another machine without TLS");
    command.set_action([&options] { create_webhook(options); });
}

}  // namespace programs
