// SPDX-License-Identifier: Apache-2.0
#include "published/forms/submission.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/percent.hpp"
#include "lang/rights/forms.hpp"

namespace published {

namespace {

constexpr std::size_t kFieldNameBytesMax = 256;

}  // namespace

std::optional<Submission> Submission::parse(std::string body) {
    if (std::cmp_greater(std::ranges::count(body, '&'), lang::kFormColumnsMax)) return std::nullopt;
    std::ranges::replace(body, '+', ' ');
    Submission sent;
    for (const auto part : std::string_view{body} | std::views::split('&')) {
        const std::string_view pair{part};
        if (pair.empty()) continue;
        const auto sign = pair.find('=');
        auto name = base::percent_decode(pair.substr(0, sign));
        auto value =
            base::percent_decode(sign == std::string_view::npos ? "" : pair.substr(sign + 1));
        if (!name || name->size() > kFieldNameBytesMax || !value ||
            !sent.answers.emplace(std::move(*name), std::move(*value)).second)
            return std::nullopt;
    }
    if (auto hidden = sent.answers.extract(std::string{kTicketField}))
        sent.ticket = std::move(hidden.mapped());
    return sent;
}

std::string Submission::find_answer(const std::string& name) const {
    return answers.contains(name) ? answers.at(name) : "";
}

}  // namespace published
