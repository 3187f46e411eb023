// SPDX-License-Identifier: Apache-2.0
#include "statements/entry.hpp"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "registers/cell_history.hpp"
#include "statements/refusal.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

std::optional<std::string> find_text(const Json& object, std::string_view member) {
    const auto* text = loose::member_or_null(object, member).string();
    return text != nullptr ? std::optional{*text} : std::nullopt;
}

std::vector<DigestPlace> list_digests(const Json& body) {
    std::vector<DigestPlace> places;
    const auto add = [&](const Json& value, const std::string& member, bool is_reason) {
        registers::for_each_digest(value, [&](const std::string& digest) {
            places.push_back({digest, member, is_reason});
        });
    };
    const Json& value = loose::member_or_null(body, "value");
    if (value.members() == nullptr) add(value, {}, false);
    for (const auto& member : loose::members_or_none(value)) add(member.value, member.name, false);
    for (const Json& action : loose::items_or_none(loose::member_or_null(body, "actions")))
        add(loose::member_or_null(action, "reason"), {}, true);
    return places;
}

void read_disclosures(std::string_view texts, Entry& entry) {
    std::set<std::string_view> open;
    for (const auto& place : entry.digests) open.insert(place.digest);
    for (const auto text : texts.substr(1) | std::views::split('\t')) {
        auto disclosure = contract::parse_disclosure(std::string_view{text});
        if (!disclosure) throw Refusal{"has a disclosure that is not valid."};
        if (open.erase(disclosure->digest) == 0)
            throw Refusal{"has a disclosure that occurs twice, or matches none of its digests."};
        entry.disclosed.emplace(std::move(disclosure->digest), std::move(disclosure->value));
    }
}

}  // namespace

Line Line::split(std::string_view text) {
    const auto first = text.find('\t');
    if (first == std::string_view::npos) throw Refusal{"lacks its body."};
    const auto second = std::min(text.find('\t', first + 1), text.size());
    const Line line{text.substr(0, first), text.substr(first + 1, second - first - 1),
                    text.substr(second)};
    if (text.ends_with('\t') || (line.is_withheld() && !line.disclosures.empty()))
        throw Refusal{"has too many fields."};
    return line;
}

base::Hash Line::hash_body() const {
    if (!is_withheld()) return base::sha256(body);
    const auto hash = base::hash_from_hex(body);
    if (!hash) throw Refusal{"has neither a body nor its hash."};
    return *hash;
}

std::string Line::write(bool shows_body) const {
    auto text = std::string{label} + '\t';
    if (!shows_body) return text + base::hex(hash_body()) + '\n';
    return text.append(body).append(disclosures) + '\n';
}

Label Label::parse(std::string_view text) {
    const auto json = base::parse_json(text).value_or(Json{});
    const auto* time = loose::member_or_null(json, "iat").integer();
    if (time == nullptr) throw Refusal{"has a label that is not valid."};
    return {{*time},
            find_text(json, "before"),
            find_text(json, "after"),
            json.find("erasure") != nullptr,
            loose::text_or_empty(json, "key")};
}

Entry Entry::parse(std::int64_t number, const Line& line) {
    Entry entry{number, Label::parse(line.label)};
    if (line.is_withheld()) return entry;
    entry.body = base::parse_json(line.body).value_or(Json{});
    auto key = find_text(entry.body, "key");
    if (!key || (entry.label.is_erasure && entry.body.find("value") != nullptr))
        throw Refusal{"has a body that is not valid."};
    entry.key = std::move(*key);
    // The body is canonical, so its text tells quickly what it cannot have.
    entry.may_name_files = line.body.contains("@file");
    if (line.body.contains("...")) entry.digests = list_digests(entry.body);
    if (!line.disclosures.empty()) read_disclosures(line.disclosures, entry);
    return entry;
}

Entry Entry::from_body(std::int64_t number, Label label, Json body) {
    Entry entry{number, std::move(label), std::move(body)};
    entry.key = loose::text_or_empty(entry.body, "key");
    entry.digests = list_digests(entry.body);
    entry.may_name_files = true;
    return entry;
}

std::vector<std::string> Entry::list_action_names() const {
    std::vector<std::string> names;
    for (const Json& action : loose::items_or_none(loose::member_or_null(body, "actions")))
        names.push_back(loose::text_or_empty(action, "name"));
    return names;
}

std::vector<std::string> Entry::list_authors() const {
    auto ids = loose::list_texts(body, "approvals");
    for (const char* member : {"wallet", "proposer"})
        if (auto id = find_text(body, member)) ids.push_back(std::move(*id));
    return ids;
}

}  // namespace statements
