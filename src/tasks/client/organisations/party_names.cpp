// SPDX-License-Identifier: Apache-2.0
#include "client/organisations/party_names.hpp"

#include <ranges>
#include <set>
#include <vector>

#include "base/nearest.hpp"
#include "client/client.hpp"
#include "text/normal_form.hpp"
#include "text/spellings.hpp"

namespace client {

using base::Json;

namespace {

PartyNames::Names request_party_names(const Node& node, PartyNames::Kind kind) {
    PartyNames::Names names;
    if (kind == PartyNames::Kind::wallet) {
        const auto wallets = node.get("/v1/state/wallets");
        for (const auto& [id, wallet] : members_of(wallets)) names[id] = text_of(wallet, "name");
        return names;
    }
    const auto answer = node.get("/v1/organisations");
    for (const Json& one : list_of(answer, "organisations"))
        names[text_of(one, "id")] = text_of(one, "name");
    return names;
}

}  // namespace

std::optional<contract::Format::Kind> find_party_kind(const Json& schema) {
    using enum contract::Format::Kind;
    const auto format = contract::Format::of_schema(schema);
    if (format && (format->kind == organisation || format->kind == wallet)) return format->kind;
    return std::nullopt;
}

PartyNames::PartyNames(const Node& node)
    : list_{[node](Kind kind) { return request_party_names(node, kind); }} {}

PartyNames::Directory& PartyNames::open(Kind kind) {
    if (const auto known = directories_.find(kind); known != directories_.end())
        return known->second;
    Directory directory{list_(kind), {}, {}};
    for (auto& [id, name] : directory.names) {
        name = text::clean(name);
        directory.ids.emplace(text::fold_name(name), id);
        if (kind == Kind::organisation) directory.ids.emplace(text::fold_name(id), id);
    }
    return directories_[kind] = std::move(directory);
}

PartyMatch PartyNames::Directory::match(const std::string& text) const {
    using enum PartyMatch::Quality;
    std::set<std::string> similar;
    std::set<std::string> named;
    const auto folded = text::fold_name(text);
    for (auto [at, end] = ids.equal_range(folded); at != end; ++at) {
        if (!folded.empty()) similar.insert(at->second);
        if (names.at(at->second) == text) named.insert(at->second);
    }
    if (names.contains(text)) {
        named.erase(text);
        return {named.empty() ? exact : doubtful, text, names.at(text)};
    }
    const auto& found = named.empty() ? similar : named;
    if (found.size() > 1) return {ambiguous};
    if (found.size() == 1)
        return {named.empty() ? doubtful : exact, *found.begin(), names.at(*found.begin())};
    const auto all = names | std::views::values;
    return {unknown, {}, base::closest_match(text, {all.begin(), all.end()})};
}

const PartyMatch& PartyNames::find(Kind kind, const std::string& text) {
    auto& directory = open(kind);
    if (!directory.matches.contains(text)) directory.matches[text] = directory.match(text);
    return directory.matches.at(text);
}

std::string PartyNames::show(Kind kind, const std::string& id) {
    const auto& names = open(kind).names;
    const auto found = names.find(id);
    if (found == names.end() || found->second.empty()) return id;
    return find(kind, found->second).id == id ? found->second : id;
}

}  // namespace client
