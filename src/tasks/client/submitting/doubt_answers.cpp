// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/doubt_answers.hpp"

#include <ranges>
#include <set>

#include "base/loose_json.hpp"

namespace client {

std::string join_doubt_codes(const base::Json& answer) {
    namespace loose = base::loose;
    std::set<std::string> codes;
    for (const auto& doubt : loose::items_or_none(loose::member_or_null(answer, "doubts")))
        codes.insert(loose::text_or_empty(doubt, "code"));
    return codes | std::views::join_with(',') | std::ranges::to<std::string>();
}

std::string advise_force(const base::Json& answer) {
    return "To save it anyway, pass --force=" + join_doubt_codes(answer) + '.';
}

}  // namespace client
