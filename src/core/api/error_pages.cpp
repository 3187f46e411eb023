// SPDX-License-Identifier: Apache-2.0
#include "api/error_pages.hpp"

#include "api/built_in_files.hpp"

namespace api {

namespace {

/// A page begins with the heading `### CODE`, and ends before the next heading of any level.
std::map<std::string_view, std::string_view> split_error_pages(std::string_view text) {
    constexpr std::string_view kHeading = "\n### ";
    std::map<std::string_view, std::string_view> pages;
    while (text.contains(kHeading)) {
        text.remove_prefix(text.find(kHeading) + kHeading.size());
        pages.emplace(text.substr(0, text.find('\n')), text.substr(0, text.find("\n#")));
    }
    return pages;
}

}  // namespace

const std::map<std::string_view, std::string_view>& error_pages() {
    static const auto pages = split_error_pages(built_in_files().at("ERRORS.md"));
    return pages;
}

Response get_error_page(const ChainRequest& request) {
    const auto page = error_pages().find(request.path.at("code"));
    if (page == error_pages().end())
        return problem(404, "Not Found",
                       "There is no error with this code. /v1/openapi.json lists all codes.");
    return {200, "text/plain; charset=utf-8", std::string{page->second}, {}};
}

}  // namespace api
