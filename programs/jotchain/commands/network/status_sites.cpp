// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/network/status_sites.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "base/loose_json.hpp"
#include "base/time_text.hpp"
#include "client/client.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

std::string describe_reserve(const Json& table) {
    if (!flag_of(table, "complete")) return "not all connections are known";
    if (table.find("may_fail") == nullptr)
        return "this node does not see enough miners and witnesses at work";
    const auto count = number_of(table, "may_fail");
    if (count == 0) return "the next failure can stop the network";
    if (count == 1) return "1 more node may fail";
    return fmt::format("at least {} more nodes may fail", count);
}

std::string describe_site_presence(const Json& site) {
    if (flag_of(site, "own")) return "this node";
    const auto presence = text_of(site, "presence");
    if (presence == "unknown") return "presence unknown";
    const auto way = base::loose::text_or_empty(site, "way");
    return presence + " since " + base::readable_minute({number_of(site, "since")}) +
           (way == "direct"   ? ", connected directly"
            : way == "https"  ? ", connected through HTTPS"
            : way == "others" ? ", reached through other nodes"
                              : "");
}

std::string describe_site_work(const Json& site, const char* role, const char* work) {
    if (!flag_of(site, role)) return {};
    if (flag_of(site, work)) return fmt::format(", {}", work);
    return fmt::format(", {}{}", role, text_of(site, "presence") == "present" ? " but idle" : "");
}

std::string describe_site_row(const Json& site) {
    return fmt::format(
        "{}{}: {}, release {}{}{}", text_of(site, "name"),
        site.find("organisation") != nullptr ? " (" + text_of(site, "organisation") + ')' : "",
        describe_site_presence(site),
        site.find("release") != nullptr ? text_of(site, "release") : "unknown",
        describe_site_work(site, "miner", "mines"), describe_site_work(site, "witness", "votes"));
}

}  // namespace

std::vector<std::string> describe_sites(const Node& node) {
    const auto key = node.find_api_key().value_or("");
    const auto reply = node.send("GET", "/v1/sites", {"", "", key});
    const auto table = reply.status == 200 ? base::parse_json(reply.body).value_or(Json{}) : Json{};
    if (table.find("sites") == nullptr || list_of(table, "sites").size() < 2) return {};
    std::vector lines{describe_reserve(table)};
    std::ranges::transform(list_of(table, "sites"), std::back_inserter(lines), describe_site_row);
    return lines;
}

}  // namespace programs
