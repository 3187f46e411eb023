// SPDX-License-Identifier: Apache-2.0
// Damages the description of one register.  damaged_descriptions.txt depends on the order of the
// results, so neither the source nor the damages may change.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "lang/compiler.hpp"

namespace damaged_descriptions {

using base::Json;

inline constexpr const char* kSource = R"(contract clinic version 1;
collection wards {
    key id: string(1..9);
    head: wallet;
    floor: int;
    create by chief;
}
collection cases {
    key id: string(1..9);
    ward: ref wards;
    state: string("open", "closed");
    due: date;
    name: private string(1..40) was caption;
    fee?: private decimal(2);
    note?: private string(1..40);
    derived doubled = fee * 2;
    create, update, erase by chief;
    read name, fee by nurse if ward.head == caller && state != "closed";
    read note by auditor if due < today - 30 days;
}
view "Due" = cases where state in ["open"] && due >= today publish id, name, doubled, ward.floor;
view "Hidden" = cases where !exists(fee) show note;
form "Apply" = cases ask id, name, due;
)";

/// Returns the value with its part of this number replaced, or left out for a null pointer.  The
/// parts are counted depth first.  `number` is negative afterwards if there was such a part.
inline Json replace_part(const Json& value, std::int64_t& number, const Json* replacement) {
    Json copy = value.members() ? Json::object() : value.array() ? Json(Json::Array{}) : value;
    const auto visit = [&](const Json& part, const std::function<void(Json)>& keep) {
        if (number-- != 0)
            keep(replace_part(part, number, replacement));
        else if (replacement != nullptr)
            keep(*replacement);
    };
    if (const auto* members = value.members())
        for (const auto& member : *members)
            visit(member.value, [&](Json part) { copy.set(member.name, std::move(part)); });
    if (const auto* items = value.array())
        for (const Json& item : *items)
            visit(item, [&](Json part) { copy.array()->push_back(std::move(part)); });
    return copy;
}

/// Visits the sound contract, then one with each damage in each part, and then 500 with three
/// damages that a seed chooses.
inline void for_each(const std::function<void(const Json& contract)>& visit) {
    const auto compiled = lang::compile(kSource, 4).value();
    const auto sound = Json::object({{"collections", compiled.collections},
                                     {"description", compiled.description},
                                     {"name", "clinic"}});
    const auto others = base::parse_json(R"([null,7,true,"note",[],{},["note",7]])").value();
    std::vector<const Json*> damages{nullptr};
    for (const Json& other : *others.array()) damages.push_back(&other);
    std::int64_t rest = INT64_MAX;
    visit(replace_part(sound, rest, nullptr));
    const auto parts = INT64_MAX - rest;
    for (std::int64_t part = 0; part < parts; ++part)
        for (const Json* damage : damages) {
            rest = part;
            visit(replace_part(sound, rest, damage));
        }
    std::uint64_t seed = 1;
    const auto draw = [&seed](std::size_t count) {
        seed = (seed * 6'364'136'223'846'793'005U) + 1;
        return (seed >> 33U) % count;
    };
    for (int round = 0; round < 500; ++round) {
        auto contract = sound;
        for (int count = 0; count < 3; ++count) {
            rest = static_cast<std::int64_t>(draw(static_cast<std::size_t>(parts)));
            contract = replace_part(contract, rest, damages[draw(damages.size())]);
        }
        visit(contract);
    }
}

}  // namespace damaged_descriptions
