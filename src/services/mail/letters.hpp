// SPDX-License-Identifier: Apache-2.0
// The wording of the mails.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "mail/message.hpp"

namespace mail {

bool is_language(std::string_view code);

/// A view that has records for a person.
struct Waiting {
    std::string collection;
    std::string view;
    std::string label;
    std::int64_t count = 0;
};

/// Names and labels may contain anything.  Each stays within one line, and is cut if it is long.
struct Letters {
    std::string language;  // an unknown one means English
    std::string network;   // its name
    std::string node_url;

    /// The recipient may be a stranger, so this letter has no text of the person who has asked.
    [[nodiscard]] Letter write_code(const std::string& code) const;
    /// `entries` counts those of the inbox.
    [[nodiscard]] Letter write_daily(const std::string& person, const std::vector<Waiting>& views,
                                     std::int64_t entries = 0) const;
};

Letter write_test_letter(const std::string& node_url);

}  // namespace mail
