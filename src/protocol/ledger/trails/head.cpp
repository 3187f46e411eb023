// SPDX-License-Identifier: Apache-2.0
#include "ledger/trails/head.hpp"

#include "base/hash.hpp"

namespace ledger {

TrailHead TrailHead::start(std::string_view name) { return {0, base::sha256(name)}; }

std::optional<TrailHead> TrailHead::from_json(const base::Json& json) {
    if (!base::has_members(json, {"count", "link"})) return std::nullopt;
    const auto* count = json.find("count")->integer();
    const auto* text = json.find("link")->string();
    if (count == nullptr || *count < 0 || text == nullptr) return std::nullopt;
    const auto link = base::hash_from_hex(*text);
    return link ? std::optional{TrailHead{*count, *link}} : std::nullopt;
}

void TrailHead::add(const base::Hash& label, const base::Hash& body) {
    ++count;
    link = base::sha256_of({base::view(link), base::view(label), base::view(body)});
}

base::Json TrailHead::to_json() const {
    return base::Json::object({{"count", count}, {"link", base::hex(link)}});
}

contract::RecordKey trail_key(std::string_view name) {
    return {"finality", "trail." + std::string{name}};
}

TrailHead read_trail_head(const contract::RecordView& state, std::string_view name) {
    const auto text = state.get(trail_key(name));
    return text ? TrailHead::from_json(*base::parse_json(*text)).value() : TrailHead::start(name);
}

contract::RecordKey trails_beginning_key() { return {"finality", "trails"}; }

std::optional<TrailsBeginning> read_trails_beginning(const contract::RecordView& state) {
    const auto text = state.get(trails_beginning_key());
    if (!text) return std::nullopt;
    const auto json = *base::parse_json(*text);
    return TrailsBeginning{{*json.find("height")->integer()}, {*json.find("iat")->integer()}};
}

}  // namespace ledger
