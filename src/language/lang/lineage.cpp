// SPDX-License-Identifier: Apache-2.0
#include "lang/lineage.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"

namespace lang {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kEarlierNamesMax = 64;
constexpr std::size_t kEarlierNameBytesMax = 64;  // the port ERASE takes no more

void add_earlier_names(std::vector<std::string>& names, const std::vector<std::string>& more) {
    for (const auto& name : more)
        if (names.size() < kEarlierNamesMax && name.size() <= kEarlierNameBytesMax &&
            !std::ranges::contains(names, name))
            names.push_back(name);
}

}  // namespace

void CollectionLineage::add_version(const Json& entry) {
    members_.clear();
    for (const char* list : {"members", "removed"})
        for (const auto& member : loose::list_texts(entry, list)) members_[member] = {};
    const auto removed = loose::list_texts(entry, "removed");
    std::map<std::string, std::string> in_use;  // by any name: the member, unless it is replaced
    for (auto& [member, former] : members_) {
        const auto part = [&entry, name = member](const char* kind) {
            return loose::part_or_null(entry, {kind, name});
        };
        add_earlier_names(former, loose::list_texts(part("was")));
        const auto successor = part("replaced");
        Names names{member};
        names.insert(names.end(), former.begin(), former.end());
        auto fallback = part("defaults");
        for (const auto& name : former)
            if (fallback.is_null() && defaults_.contains(name)) fallback = defaults_.at(name);
        for (auto name = names.begin(); name != names.end(); ++name) {
            add_earlier_names(earlier_[*name], Names(name + 1, names.end()));
            add_earlier_names(earlier_[*name], loose::list_texts(part("predecessors")));
            if (!fallback.is_null()) defaults_[*name] = fallback;
            if (successor.is_null() && !std::ranges::contains(removed, member))
                in_use[*name] = member;
        }
    }
    for (const auto& [member, successor] : loose::members_or_none(entry, "replaced"))
        if (successor.string() != nullptr)
            add_earlier_names(earlier_[*successor.string()], {member});
    // A member that gets new values again is a column of its own.
    for (auto& [later, names] : earlier_) {
        const auto column = in_use.contains(later) ? in_use.at(later) : "";
        std::erase_if(names, [&](const std::string& name) {
            return in_use.contains(name) && in_use.at(name) != column;
        });
    }
}

// The search is breadth-first, so a list that was read from a description keeps its order.
CollectionLineage::Names CollectionLineage::list_earlier_names(const std::string& member) const {
    auto names = earlier_.at(member);
    for (std::size_t next = 0; next < names.size(); ++next)
        if (const auto found = earlier_.find(names[next]); found != earlier_.end())
            add_earlier_names(names, found->second);
    std::erase(names, member);
    return names;
}

Json CollectionLineage::describe_predecessors() const {
    auto predecessors = Json::object();
    for (const auto& [member, former] : members_) {
        auto names = list_earlier_names(member);
        for (const auto& name : former) std::erase(names, name);
        if (!names.empty()) predecessors.set(member, Json::Array(names.begin(), names.end()));
    }
    return predecessors;
}

const Json* CollectionLineage::find_default(const std::string& member) const {
    const auto found = defaults_.find(member);
    return found == defaults_.end() ? nullptr : &found->second;
}

Lineage read_lineage(const Json& contract, Lineage earlier) {
    for (const auto& [name, entry] : loose::members_or_none(contract, "collections"))
        earlier[name].add_version(entry);
    return earlier;
}

}  // namespace lang
