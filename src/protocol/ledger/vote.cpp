// SPDX-License-Identifier: Apache-2.0
#include "ledger/vote.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

base::Result<Checkpoint> parse_checkpoint(const Json& value) {
    const auto* height = value.find("height")->integer();
    const auto* text = value.find("id")->string();
    const auto id = base::id_from_hex<base::BlockId>(text == nullptr ? "" : *text);
    if (height == nullptr || *height < 0 || !id) return Fault::payload_value;
    return Checkpoint{{*height}, *id};
}

Json to_json(const Checkpoint& checkpoint) {
    return Json::object({{"height", checkpoint.height.value}, {"id", checkpoint.id.hex()}});
}

/// Returns true if the source of `outer` is lower and its target is higher.
bool surrounds(const Vote& outer, const Vote& inner) {
    return outer.source.height < inner.source.height && inner.target.height < outer.target.height;
}

}  // namespace

base::RuleResult<Vote> parse_vote(std::string_view token) {
    auto jws = jose::parse_jws(token, jose::Typ::vote);
    if (!jws) return jws.fault();
    const auto payload = base::parse_json(jws->payload);
    if (!payload) return payload.fault();
    if (!base::has_members(*payload, {"aud", "source", "target"})) return Fault::payload_members;
    const auto* aud = payload->find("aud")->string();
    const auto network = base::id_from_hex<base::NetworkId>(aud == nullptr ? "" : *aud);
    if (!network) return Refusal{Fault::payload_value, "aud"};
    const Json& from = *payload->find("source");
    if (!base::has_members(from, {"height", "id"})) return Refusal{Fault::payload_value, "source"};
    const auto source = parse_checkpoint(from);
    if (!source) return Refusal{source.fault(), "source"};
    const Json& to = *payload->find("target");
    if (!base::has_members(to, {"finality", "height", "id"}))
        return Refusal{Fault::payload_value, "target"};
    const auto target = parse_checkpoint(to);
    const auto* hash = to.find("finality")->string();
    const auto finality = base::hash_from_hex(hash == nullptr ? "" : *hash);
    if (!target || !finality || target->height <= source->height)
        return Refusal{Fault::payload_value, "target"};
    if (jws->header != jose::protected_header(jose::Typ::vote, jws->kid) ||
        jws->payload != vote_payload(*network, *source, *target, *finality))
        return Refusal{Fault::payload_value, "the vote is not in canonical form"};
    return Vote{
        std::string{token}, {base::sha256(token)}, std::move(*jws), *network, *source, *target,
        *finality};
}

bool is_vote_token(std::string_view token) {
    const auto header = jose::peek_header(token);
    return header && header->typ == jose::Typ::vote;
}

std::string vote_payload(const base::NetworkId& network, const Checkpoint& source,
                         const Checkpoint& target, const base::Hash& finality) {
    auto to = to_json(target);
    to.set("finality", base::hex(finality));
    return base::write_json(Json::object(
        {{"aud", network.hex()}, {"source", to_json(source)}, {"target", std::move(to)}}));
}

bool is_equivocation(const Vote& a, const Vote& b) {
    if (a.jws.payload == b.jws.payload) return false;  // the same vote
    return a.target.height == b.target.height || surrounds(a, b) || surrounds(b, a);
}

}  // namespace ledger
