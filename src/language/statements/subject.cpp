// SPDX-License-Identifier: Apache-2.0
#include "statements/subject.hpp"

#include <algorithm>
#include <functional>

#include "base/loose_json.hpp"
#include "contract/contract.hpp"
#include "statements/refusal.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

void require_member(bool is_valid, const std::string& member) {
    if (!is_valid) throw Refusal{"the member " + member + " of statement.json is not valid."};
}

std::int64_t read_integer(const Json& json, const char* member, std::int64_t lowest,
                          std::int64_t highest) {
    const auto number = loose::number_or(json, member, lowest - 1);
    require_member(number >= lowest && number <= highest, member);
    return number;
}

std::vector<std::string> read_collections(const Json& list) {
    auto names = loose::list_texts(list);
    const auto is_collection = [](const std::string& name) {
        return contract::is_name(name) && !contract::is_protocol_collection(name);
    };
    require_member(!names.empty() && names.size() <= kCollectionsMax &&
                       names.size() == list.array()->size() &&
                       std::ranges::adjacent_find(names, std::greater_equal{}) == names.end() &&
                       std::ranges::all_of(names, is_collection),
                   "collections");
    return names;
}

}  // namespace

Subject Subject::parse(std::string_view text) {
    const auto json = base::parse_json(text).value_or(Json{});
    if (loose::number_or(json, "statement", 0) > kNewestFormat)
        throw Refusal{"the statement has a newer format. Verify it with a newer release."};
    if (!base::has_members(json,
                           {"at", "collections", "from", "language", "statement", "utc_offset"},
                           {"owner", "workbook"}))
        throw Refusal{"statement.json is not JSON with the members of a statement."};
    Subject subject{read_collections(*json.find("collections"))};
    subject.format = read_integer(json, "statement", 1, kNewestFormat);
    subject.at = {read_integer(json, "at", 0, kLastSecond)};
    subject.from = {read_integer(json, "from", 0, subject.at.seconds)};
    subject.zone = {
        read_integer(json, "utc_offset", -lang::kUtcOffsetMinutesMax, lang::kUtcOffsetMinutesMax)};
    const auto* language = json.find("language")->string();
    require_member(language != nullptr && language->size() <= kLanguageBytesMax, "language");
    subject.language = *language;
    if (json.find("owner") != nullptr) {
        subject.owner = loose::text_or_empty(json, "owner");
        require_member(contract::is_name(*subject.owner), "owner");
    }
    if (json.find("workbook") != nullptr) {
        const auto hash = base::hash_from_hex(loose::text_or_empty(json, "workbook"));
        require_member(hash.has_value(), "workbook");
        subject.workbook = *hash;
    }
    return subject;
}

std::string Subject::write() const {
    auto json = Json::object({{"at", at.seconds},
                              {"collections", Json::Array(collections.begin(), collections.end())},
                              {"from", from.seconds},
                              {"language", language},
                              {"statement", format},
                              {"utc_offset", zone.minutes}});
    if (owner) json.set("owner", *owner);
    if (workbook) json.set("workbook", base::hex(*workbook));
    return base::write_json(json) + '\n';
}

std::vector<std::string> Subject::list_trails() const {
    std::vector<std::string> names{kContractsTrail, kWalletsTrail};
    names.insert(names.end(), collections.begin(), collections.end());
    return names;
}

}  // namespace statements
