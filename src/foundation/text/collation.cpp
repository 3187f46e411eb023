// SPDX-License-Identifier: Apache-2.0
#include "text/collation.hpp"

#include <unicode/coll.h>
#include <unicode/uchar.h>
#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "text/strings_icu.hpp"

namespace text {

namespace {

const icu::Collator& root_collator() {
    static const auto collator = call_icu([](UErrorCode* status) {
        std::unique_ptr<icu::Collator> made{
            icu::Collator::createInstance(icu::Locale::getRoot(), *status)};
        if (made) made->setAttribute(UCOL_NUMERIC_COLLATION, UCOL_ON, *status);
        return made;
    });
    return *collator;
}

std::string write_icu_version(const auto& read) {
    std::array<std::uint8_t, U_MAX_VERSION_LENGTH> version{};
    std::array<char, U_MAX_VERSION_STRING_LENGTH> text{};
    read(version.data());
    u_versionToString(version.data(), text.data());
    return text.data();
}

}  // namespace

std::string collation_key(std::string_view utf8) {
    const auto text = from_utf8(utf8);
    std::vector<std::uint8_t> key(2 * utf8.size() + 16);
    for (;;) {
        const auto space = static_cast<std::int32_t>(key.size());
        const auto size = root_collator().getSortKey(text, key.data(), space);
        if (size == 0) throw std::runtime_error{"ICU has failed to make a sort key"};
        if (size <= space) return {key.begin(), key.begin() + size - 1};  // without the last zero
        key.resize(static_cast<std::size_t>(size));
    }
}

std::string describe_icu_version() {
    const auto read_collation = [](std::uint8_t* version) { root_collator().getVersion(version); };
    return "ICU " + write_icu_version(u_getVersion) + ", Unicode " +
           write_icu_version(u_getUnicodeVersion) + ", collation " +
           write_icu_version(read_collation);
}

}  // namespace text
