// SPDX-License-Identifier: Apache-2.0
#include "registers/access/reader_sources.hpp"

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "registers/schema.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

std::vector<ReaderSource> read_reader_sources(const Json& params) {
    constexpr std::string_view kPrefix = "readers ";
    const auto text =
        loose::text_or_empty(find_member_schema(params, contract::kReadersArgument), "description");
    if (!text.starts_with(kPrefix)) return {};
    const auto list = base::parse_json(text.substr(kPrefix.size())).value_or(Json{});
    std::vector<ReaderSource> sources;
    for (const Json& item : loose::items_or_none(list))
        sources.push_back(
            {loose::text_or_empty(item, "argument"), loose::text_or_empty(item, "collection"),
             loose::text_or_empty(item, "key"), loose::text_or_empty(item, "member")});
    return sources;
}

const Json& find_argument(const Json& action, std::string_view path) {
    const auto dot = path.find('.');
    const Json& first = loose::member_or_null(action, path.substr(0, dot));
    return dot == std::string_view::npos ? first : find_argument(first, path.substr(dot + 1));
}

}  // namespace registers
