// SPDX-License-Identifier: Apache-2.0
// A list and a request for many disclosures use the memory.  A request for few reads the disk.
#include <algorithm>
#include <cstddef>
#include <span>
#include <string>

#include "api/records/private_values.hpp"
#include "client/client.hpp"
#include "contract/disclosure.hpp"
#include "lives/checks/checks.hpp"

namespace lives {

using base::Json;

namespace {

/// Names each value just before and after the change that has written, replaced or erased it.  The
/// newest changes come first.
Json::Array list_all_values(const client::Node& node) {
    const auto log = node.get("/v1/change-log?collection=items&limit=1000&only_changed=true");
    Json::Array values;
    for (const Json& change : client::list_of(log, "changes")) {
        const auto text = base::write_json(change);
        for (const auto digest : contract::find_digests(text))
            for (const auto height :
                 {client::number_of(change, "height"), client::number_of(change, "height") - 1})
                values.push_back(Json::object({{"digest", digest},
                                               {"height", height},
                                               {"key", client::text_of(change, "key")}}));
    }
    return values;
}

/// Each request has exactly `size` values.
Json::Array request_items(const client::Node& node, std::span<const Json> values,
                          std::size_t size) {
    Json::Array items;
    while (items.size() < values.size()) {
        Json::Array part;
        for (std::size_t i = 0; i < size; ++i)
            part.push_back(values[std::min(items.size() + i, values.size() - 1)]);
        const auto answer =
            node.post("/v1/disclosures",
                      base::write_json(Json::object({{"collection", "items"}, {"values", part}})));
        for (const Json& item : client::list_of(answer, "items")) items.push_back(item);
    }
    items.resize(values.size());
    return items;
}

void compare_with_disk(const client::Node& node, const Json::Array& values,
                       const Json::Array& from_memory) {
    const auto from_disk =
        request_items(node, values, std::min(values.size(), api::kManyDisclosures - 1));
    for (std::size_t i = 0; i < values.size(); ++i)
        if (from_memory[i] != from_disk[i])
            throw BrokenPromise{
                "the memory and the disk give different answers",
                base::write_json(Json::Array{values[i], from_memory[i], from_disk[i]})};
}

}  // namespace

void check_value_memory(const World& world) {
    constexpr std::size_t kNewestValues = 2 * (api::kManyDisclosures - 1);
    auto newest = list_all_values(world.product.admin().node);
    newest.resize(std::min(newest.size(), kNewestValues));
    for (const char* name : {"founder", kPartialUser}) {
        const auto& node = world.product.node().user(name).node;
        const auto reply = node.send("GET", "/v1/private/items?limit=1000");
        if (reply.status == 403) continue;  // the checks of rights decide whether that is right
        const auto list = base::parse_json(reply.body).value();
        auto values = newest;
        auto items = request_items(node, values, std::max(values.size(), api::kManyDisclosures));
        for (const Json& record : client::list_of(list, "records")) {
            const auto text = base::write_json(client::member_of(record, "value"));
            for (const auto digest : contract::find_digests(text)) {
                values.push_back(Json::object({{"digest", digest},
                                               {"height", client::number_of(list, "height")},
                                               {"key", client::text_of(record, "key")}}));
                items.push_back(client::member_of(client::member_of(list, "private"), digest));
            }
        }
        compare_with_disk(node, values, items);
    }
}

}  // namespace lives
