// SPDX-License-Identifier: Apache-2.0
#include "api/request.hpp"
#include "base/percent.hpp"

#include <algorithm>
#include <charconv>
#include <ranges>

namespace api {

namespace {

constexpr std::size_t kSegmentsMax = 8;

}  // namespace

void Request::set_target(std::string_view new_method, std::string_view target) {
    const auto mark = std::min(target.find('?'), target.size());
    method = new_method;
    path = target.substr(0, mark);
    query = target.substr(std::min(mark + 1, target.size()));
    route = find_route(method, path);
}

base::Result<std::vector<std::string>> split_path(std::string_view path) {
    if (!path.starts_with('/')) return base::Fault::bad_hex;
    std::vector<std::string> segments;
    while (!path.empty()) {
        path.remove_prefix(1);
        const auto end = std::min(path.find('/'), path.size());
        auto segment = base::percent_decode(path.substr(0, end));
        if (!segment || segments.size() == kSegmentsMax) return base::Fault::bad_hex;
        segments.push_back(std::move(*segment));
        path.remove_prefix(end);
    }
    return segments;
}

base::Result<std::vector<std::string>> query_values(std::string_view query, std::string_view name) {
    std::vector<std::string> values;
    while (!query.empty()) {
        const auto end = std::min(query.find('&'), query.size());
        const auto pair = query.substr(0, end);
        query.remove_prefix(std::min(end + 1, query.size()));
        if (pair.size() <= name.size() || !pair.starts_with(name) || pair[name.size()] != '=')
            continue;
        auto value = base::percent_decode(pair.substr(name.size() + 1));
        if (!value) return value.fault();
        values.push_back(std::move(*value));
    }
    return values;
}

std::optional<std::string> query_value(std::string_view query, std::string_view name) {
    auto values = query_values(query, name);
    if (!values || values->empty()) return std::nullopt;
    return std::move(values->front());
}

std::string omit_query_parameter(std::string_view query, std::string_view name) {
    std::string rest;
    for (const auto part : std::views::split(query, '&')) {
        const std::string_view parameter{part.begin(), part.end()};
        if (!parameter.empty() && parameter.substr(0, parameter.find('=')) != name)
            rest.append("&").append(parameter);
    }
    return rest;
}

}  // namespace api
