// SPDX-License-Identifier: Apache-2.0
#include "api/route.hpp"

#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "api/endpoints.hpp"

namespace api {

namespace {

constexpr std::array<std::string_view, 5> kRouteMethods{"GET", "HEAD", "POST", "PATCH", "DELETE"};

/// The values of the parameters if the path matches the pattern, otherwise nullopt.
std::optional<PathValues> match(std::string_view pattern, const std::vector<std::string>& path) {
    PathValues values;
    for (const auto& segment : path) {
        if (pattern.empty()) return std::nullopt;
        pattern.remove_prefix(1);  // the slash
        const auto expected = pattern.substr(0, pattern.find('/'));
        pattern.remove_prefix(expected.size());
        if (expected.starts_with('{'))
            values.emplace(expected.substr(1, expected.size() - 2), segment);
        else if (expected != segment)
            return std::nullopt;
    }
    if (!pattern.empty()) return std::nullopt;
    return values;
}

}  // namespace

std::string_view Route::name() const { return endpoint == nullptr ? "" : endpoint->path; }

Policy Route::policy() const { return endpoint == nullptr ? Policy{} : endpoint->policy; }

Route find_route(std::string_view method, std::string_view path) {
    const auto segments = split_path(path);
    if (!segments) return {};
    if (method == "HEAD") method = "GET";
    for (const Endpoint& endpoint : endpoints())
        if (endpoint.method == method)
            if (auto values = match(endpoint.path, *segments))
                return {&endpoint, std::move(*values)};
    return {};
}

std::string list_methods(std::string_view path) {
    std::string list;
    for (const auto method : kRouteMethods)
        if (find_route(method, path).endpoint != nullptr)
            list.append(list.empty() ? "" : ", ").append(method);
    if (find_audience(path) != Audience::members) list += ", OPTIONS";
    return list;
}

Audience find_audience(std::string_view path) {
    if (const auto segments = split_path(path))
        for (const Endpoint& endpoint : endpoints())
            if (match(endpoint.path, *segments)) return endpoint.policy.audience;
    return Audience::members;
}

}  // namespace api
