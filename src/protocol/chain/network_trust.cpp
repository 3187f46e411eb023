// SPDX-License-Identifier: Apache-2.0
#include "chain/network_trust.hpp"

namespace chain {

using base::Json;

Json to_json(const NetworkTrust& trust) {
    auto json = Json::object({{"network", trust.network.hex()}});
    if (trust.pin)
        json.set("pin",
                 Json::object({{"height", trust.pin->height.value}, {"id", trust.pin->id.hex()}}));
    return json;
}

std::optional<NetworkTrust> parse_network_trust(std::string_view text) {
    const auto json = base::parse_json(text);
    if (!json || !base::has_members(*json, {"network"}, {"pin"})) return std::nullopt;
    const auto id_of = [](const Json* value) {
        return base::id_from_hex<base::BlockId>(
            value == nullptr || value->string() == nullptr ? "" : *value->string());
    };
    const auto network = id_of(json->find("network"));
    if (!network) return std::nullopt;
    NetworkTrust trust{*network, std::nullopt};
    const Json* pin = json->find("pin");
    if (pin == nullptr) return trust;
    if (!base::has_members(*pin, {"height", "id"})) return std::nullopt;
    const auto* height = pin->find("height")->integer();
    const auto id = id_of(pin->find("id"));
    if (height == nullptr || *height < 1 || !id) return std::nullopt;
    trust.pin = {{*height}, *id};
    return trust;
}

}  // namespace chain
