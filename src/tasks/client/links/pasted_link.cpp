// SPDX-License-Identifier: Apache-2.0
#include "client/links/pasted_link.hpp"

#include <fmt/core.h>
#include <algorithm>
#include <array>
#include <utility>

#include "text/input_limits.hpp"
#include "text/saved_text.hpp"

namespace client {

namespace {

constexpr std::string_view kMagnetStart = "magnet:?";
constexpr text::InputLimit kMagnetLimit{wire::kMagnetBytesMax, "a magnet link",
                                        "Copy only the link."};

std::string lower_ascii_letters(std::string text) {
    for (char& c : text)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return text;
}

/// Returns the link without the words before it.  Mail programs and Markdown write a link twice, as
/// its text and as its target.  Returns an empty text if the copies differ.
std::string extract_magnet(const std::string& unwrapped) {
    const auto lower = lower_ascii_letters(unwrapped);
    std::string link;
    for (auto at = lower.find(kMagnetStart); at != std::string::npos;) {
        const auto begin = at + kMagnetStart.size();
        at = lower.find(kMagnetStart, begin);
        auto copy = text::unwrap_link(std::string{kMagnetStart} +
                                      unwrapped.substr(begin, std::min(at, lower.size()) - begin));
        if (!link.empty() && copy != link) return {};
        link = std::move(copy);
    }
    return link;
}

/// Returns the name of a parameter that is in the link, but not in the result of the parser.
std::string_view find_lost_parameter(const std::string& link, const wire::Magnet& magnet) {
    const auto lower = lower_ascii_letters(link);
    const auto last = std::string_view{lower}.substr(lower.rfind('&') + 1);
    const std::array<std::pair<std::string_view, std::size_t>, 4> parsed{
        {{"x.network", magnet.network ? 1 : 0},
         {"x.final", magnet.final ? 1 : 0},
         {"x.pe", magnet.peers.size()},
         {"x.https", magnet.origins.size()}}};
    for (const auto& [name, count] : parsed) {
        std::size_t written = !last.empty() && name.starts_with(last) ? 1 : 0;  // it was cut off
        for (auto at = lower.find(name); at != std::string::npos; at = lower.find(name, at + 1)) {
            const auto rest = std::string_view{lower}.substr(at + name.size());
            // A name or a tracker may contain an escaped `=`, so it counts only if none was read.
            if (rest.starts_with('=') || (count == 0 && rest.starts_with("%3d"))) ++written;
        }
        if (written > count) return name;
    }
    return {};
}

}  // namespace

bool contains_magnet(std::string_view bytes) {
    return lower_ascii_letters(text::unwrap_link(bytes)).contains("magnet:");
}

std::expected<wire::Magnet, std::string> parse_pasted_magnet(std::string_view bytes) {
    const auto link = extract_magnet(text::unwrap_link(bytes));
    if (link.size() > kMagnetLimit.bytes)
        return std::unexpected{text::describe_excess("The link", kMagnetLimit, link.size())};
    const auto magnet = wire::parse_magnet(link);
    if (!magnet) {
        const auto& rule = base::rule(magnet.fault());
        return std::unexpected{fmt::format("{} (rule {} {}). The link may be incomplete. Copy the "
                                           "whole link and nothing else, and put it in quotes.",
                                           rule.text, rule.number, rule.name)};
    }
    if (const auto lost = find_lost_parameter(link, *magnet); !lost.empty())
        return std::unexpected{"The part " + std::string{lost} +
                               " of the link is damaged or cut off. Copy the whole link again from "
                               "the output of `jotchain network link`."};
    return *magnet;
}

std::string unwrap_hex_id(std::string_view bytes) {
    return lower_ascii_letters(text::unwrap_token(bytes));
}

}  // namespace client
