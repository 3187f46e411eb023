// SPDX-License-Identifier: Apache-2.0
#include "mail/letters.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>

#include "base/invisible.hpp"
#include "base/percent.hpp"

namespace mail {

namespace {

struct Wording {
    std::string_view language;
    std::string_view code_subject;
    std::string_view code_body;
    std::string_view daily_subject;
    std::string_view daily_body;
    std::string_view inbox;
};

constexpr std::array kWordings{
    Wording{"en", "Your code for the daily mail of {network}",
            "Your code is {code}\n\n"
            "Enter it within one hour, in the settings of {network}:\n{url}#settings\n\n"
            "If you have not asked for a daily mail, ignore this one. You then get none.\n",
            "Needs attention ({count}): {network}",
            "Hello {person},\n\nthis needs your attention in {network}:\n\n{views}"
            "You have asked for this mail. To end it, open your settings:\n{url}#settings\n",
            "Inbox"},
    Wording{"de", "Ihr Code für die tägliche E-Mail von {network}",
            "Ihr Code lautet {code}\n\n"
            "Geben Sie ihn innerhalb einer Stunde in den Einstellungen von {network} ein:\n"
            "{url}#settings\n\n"
            "Falls Sie keine tägliche E-Mail bestellt haben, ignorieren Sie diese. Sie erhalten "
            "dann keine.\n",
            "Zu erledigen ({count}): {network}",
            "Guten Tag {person},\n\nin {network} ist zu erledigen:\n\n{views}"
            "Sie haben diese E-Mail bestellt. In Ihren Einstellungen bestellen Sie sie ab:\n"
            "{url}#settings\n",
            "Posteingang"}};

const Wording& find_wording(std::string_view language) {
    const auto* found = std::ranges::find(kWordings, language, &Wording::language);
    return found == kWordings.end() ? kWordings.front() : *found;
}

/// A name with line breaks could pose as another part of the letter.
std::string to_one_line(std::string text) {
    constexpr std::size_t kNameBytesMax = 200;
    if (auto size = kNameBytesMax; text.size() > size) {
        while (size > 0 && (text[size] & 0xC0) == 0x80) --size;
        text = text.substr(0, size) + "…";
    }
    for (const std::string_view gap : {"\n", "\r", "\t", "\u2028", "\u2029"})
        for (auto at = text.find(gap); at != std::string::npos; at = text.find(gap, at))
            text.replace(at, gap.size(), " ");
    return base::escape_invisible(text);
}

}  // namespace

bool is_language(std::string_view code) { return find_wording(code).language == code; }

Letter Letters::write_code(const std::string& code) const {
    const auto fill = [&](std::string_view pattern) {
        return fmt::format(fmt::runtime(pattern), fmt::arg("code", code),
                           fmt::arg("network", to_one_line(network)), fmt::arg("url", node_url));
    };
    const auto& wording = find_wording(language);
    return {fill(wording.code_subject), fill(wording.code_body)};
}

Letter Letters::write_daily(const std::string& person, const std::vector<Waiting>& views,
                            std::int64_t entries) const {
    auto count = entries;
    std::string lines;
    if (entries > 0)
        lines =
            fmt::format("{}: {}\n{}#inbox\n\n", find_wording(language).inbox, entries, node_url);
    for (const auto& one : views) {
        count += one.count;
        lines +=
            fmt::format("{}: {}\n{}#views/{}/{}\n\n", to_one_line(one.label), one.count, node_url,
                        base::percent_encode(one.collection), base::percent_encode(one.view));
    }
    const auto fill = [&](std::string_view pattern) {
        return fmt::format(fmt::runtime(pattern), fmt::arg("count", count),
                           fmt::arg("network", to_one_line(network)),
                           fmt::arg("person", to_one_line(person)), fmt::arg("url", node_url),
                           fmt::arg("views", lines));
    };
    const auto& wording = find_wording(language);
    return {fill(wording.daily_subject), fill(wording.daily_body)};
}

Letter write_test_letter(const std::string& node_url) {
    return {"A test of the mail settings of jotchain",
            "The mail server has accepted this mail.\n\n"
            "Check that this link opens the web application:\n" +
                node_url + '\n'};
}

}  // namespace mail
