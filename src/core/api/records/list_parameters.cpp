// SPDX-License-Identifier: Apache-2.0
#include "api/records/list_parameters.hpp"

#include <algorithm>
#include <charconv>

#include "base/json.hpp"
#include "base/percent.hpp"

namespace api {

ListParameters::ListParameters(std::string_view query) {
    constexpr std::size_t kValueBytesMax = 1'024;
    const auto decode = [this](std::string text) {
        std::ranges::replace(text, '+', ' ');
        auto decoded = base::percent_decode(text);
        if (decoded && base::is_utf8(*decoded) && !decoded->contains('\0') &&
            decoded->size() <= kValueBytesMax)
            return std::move(*decoded);
        report("A parameter must be percent-encoded UTF-8 with at most 1,024 bytes.");
        return std::string{};
    };
    while (!query.empty()) {
        const std::string pair{query.substr(0, query.find('&'))};
        query.remove_prefix(std::min(pair.size() + 1, query.size()));
        if (pair.empty()) continue;
        const auto equals = pair.find('=');
        rest_.emplace_back(decode(pair.substr(0, equals)),
                           decode(equals == pair.npos ? "" : pair.substr(equals + 1)));
    }
}

std::vector<std::string> ListParameters::take_all(const std::string& name, std::size_t count_max) {
    known_ += ", " + name;
    std::vector<std::string> values;
    for (const auto& pair : rest_)
        if (pair.first == name) values.push_back(pair.second);
    std::erase_if(rest_, [&](const auto& pair) { return pair.first == name; });
    if (values.size() > count_max)
        report('`' + name + "` occurs " + std::to_string(values.size()) + " times; the limit is " +
               std::to_string(count_max) + '.');
    return values;
}

std::optional<std::string> ListParameters::take(const std::string& name) {
    const auto values = take_all(name, 1);
    return values.empty() ? std::nullopt : std::optional{values.front()};
}

std::optional<std::int64_t> ListParameters::take_number(const std::string& name, std::int64_t min,
                                                        std::int64_t max) {
    const auto text = take(name);
    if (!text) return std::nullopt;
    std::int64_t number = min - 1;
    const auto* end = text->data() + text->size();
    if (std::from_chars(text->data(), end, number).ptr == end && number >= min && number <= max)
        return number;
    report('`' + name + "` must be a number from " + std::to_string(min) + " to " +
           std::to_string(max) + '.');
    return std::nullopt;
}

bool ListParameters::take_flag(const std::string& name) {
    const auto text = take(name).value_or("false");
    if (text != "true" && text != "false") report('`' + name + "` must be true or false.");
    return text == "true";
}

ListParameters::Pairs ListParameters::take_prefixed(const std::string& prefix,
                                                    std::size_t count_max) {
    known_ += ", " + prefix + "MEMBER";
    const auto has_prefix = [&](const auto& pair) {
        return pair.first.starts_with(prefix) && pair.first != prefix;
    };
    Pairs taken;
    for (const auto& pair : rest_)
        if (has_prefix(pair)) taken.emplace_back(pair.first.substr(prefix.size()), pair.second);
    std::erase_if(rest_, has_prefix);
    if (taken.size() > count_max)
        report("At most " + std::to_string(count_max) + " parameters may begin with `" + prefix +
               "`.");
    return taken;
}

void ListParameters::report(std::string mistake) {
    if (mistake_.empty()) mistake_ = std::move(mistake);
}

std::optional<Response> ListParameters::refuse() {
    if (!rest_.empty())
        report("There is no parameter `" + base::percent_encode(rest_.front().first) +
               "`. This endpoint has:" + known_.substr(1) + '.');
    if (mistake_.empty()) return std::nullopt;
    return problem(400, "Bad Request", mistake_);
}

}  // namespace api
