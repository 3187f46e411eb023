// SPDX-License-Identifier: Apache-2.0
#include "api/admission/doubts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "base/loose_json.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

Json Doubt::to_json() const {
    auto json = Json::object(
        {{"code", type.code}, {"coded_message", sentence.to_json()}, {"message", sentence.text}});
    if (action) json.set("action", static_cast<std::int64_t>(*action));
    if (!record.collection.empty()) json.set("collection", record.collection);
    if (!record.key.empty()) json.set("key", record.key);
    if (!column.empty()) json.set("column", column);
    return json;
}

std::expected<Force, std::string> Force::parse(std::string_view text,
                                               std::vector<std::string_view> further) {
    Force force;
    force.is_for_all_ = text == "true";
    if (force.is_for_all_ || text == "false") return force;
    for (const auto& type : kDoubtTypes) further.push_back(type.code);
    for (const auto part : std::views::split(text, ',')) {
        if (!std::ranges::contains(further, std::string_view{part}))
            return std::unexpected{fmt::format("takes these codes, with commas between them: {}.",
                                               fmt::join(further, ", "))};
        force.add(std::string_view{part});
    }
    return force;
}

Json::Array Force::list_unanswered(const Doubts& doubts) const {
    Json::Array open;
    for (const auto& doubt : doubts)
        if (!answers(doubt.type.code)) open.push_back(doubt.to_json());
    return open;
}

std::string Force::to_parameter() const {
    if (is_for_all_) return "true";
    std::vector<std::string_view> codes;
    for (const auto& type : kDoubtTypes)
        if (answers(type.code)) codes.push_back(type.code);
    return fmt::format("{}", fmt::join(codes, ","));
}

Response refuse_doubts(const Json::Array& doubts) {
    constexpr std::size_t kSentencesMax = 5;
    std::vector<std::string> sentences;
    for (const Json& doubt : doubts | std::views::take(kSentencesMax))
        sentences.push_back(loose::text_or_empty(doubt, "message"));
    if (doubts.size() > kSentencesMax)
        sentences.push_back(fmt::format("Further doubts: {}.", doubts.size() - kSentencesMax));
    const auto code = loose::text_or_empty(doubts.front(), "code");
    return problem(*std::ranges::find(kDoubtTypes, code, &ProblemType::code),
                   fmt::format("{}", fmt::join(sentences, " ")),
                   Json::object({{"doubts", doubts}}));
}

}  // namespace api
