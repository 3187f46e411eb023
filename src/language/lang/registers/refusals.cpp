// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/refusals.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace lang {

namespace {

/// The first form that matches counts, so the more special ones come first.
constexpr RefusalForm kRefusalForms[] = {
    kRecordForeign,      kRecordChanged,       kRecordReferredTo, kReferenceMissing,
    kValueUsed,          kOrganisationUnknown, kWalletUnknown,    kReaderMissing,
    kReadersChanged,     kMemberReplaced,      kRecordInvalid,    kRecordExists,
    kRecordMissing,      kRecordLocked,        kSignerIsAuthor,   kNumberRefused,
    kRecordNotAddressed, kOwnKeyNeeded,        kColumnRight,      kColumnFixed,
    kStepRight,          kStepMissing,         kFirstState,       kStateRight,
    kRestoreRight,       kKeyClosed,           kValueMoved};

/// A key can contain any text, so the names around it must be well-formed.
std::size_t find_longest_value(std::string_view placeholder, std::string_view text) {
    if (placeholder != "collection" && placeholder != "column" && placeholder != "path")
        return text.size();
    constexpr std::string_view kPathCharacters =
        "._0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    if (placeholder == "path" && !text.starts_with('.')) return 0;
    return std::min(text.find_first_not_of(kPathCharacters), text.size());
}

/// Gives each placeholder the shortest value with which the rest matches.  A message has at most
/// 256 bytes, which limits the attempts.
bool match_refusal(std::string_view pattern, std::string_view message, base::Json& values) {
    const auto open = pattern.find('{');
    if (open == std::string_view::npos) return pattern == message;
    if (!message.starts_with(pattern.substr(0, open))) return false;
    message.remove_prefix(open);
    const auto close = pattern.find('}', open);
    const auto placeholder = pattern.substr(open + 1, close - open - 1);
    const auto longest = find_longest_value(placeholder, message);
    for (std::size_t size = 0; size <= longest; ++size) {
        if (!match_refusal(pattern.substr(close + 1), message.substr(size), values)) continue;
        values.set(std::string{placeholder}, std::string{message.substr(0, size)});
        return true;
    }
    return false;
}

}  // namespace

std::string write_refusal(const RefusalForm& form, std::initializer_list<RefusalValue> values) {
    std::vector<std::string> terms;
    std::string text;
    auto rest = form.pattern;
    for (const auto& value : values) {
        text.append(rest.substr(0, rest.find('{'))).append(value.text);
        rest.remove_prefix(rest.find('}') + 1);
        if (value.expression.empty()) continue;
        terms.push_back(base::quote_json(std::exchange(text, {})));
        terms.push_back(value.expression);
    }
    if (!text.append(rest).empty()) terms.push_back(base::quote_json(text));
    return fmt::format("{}", fmt::join(terms, " + "));
}

std::string name_foreign_record(std::string_view noun) {
    return fmt::format(fmt::runtime(kRecordForeign.pattern), fmt::arg("noun", noun));
}

std::string name_unaddressed_record(std::string_view noun, std::string_view member) {
    return fmt::format(fmt::runtime(kRecordNotAddressed.pattern), fmt::arg("noun", noun),
                       fmt::arg("member", member));
}

std::optional<RecognisedRefusal> recognise_refusal(std::string_view message) {
    for (const auto& form : kRefusalForms)
        if (auto values = base::Json::object({}); match_refusal(form.pattern, message, values))
            return RecognisedRefusal{form.code, std::move(values)};
    return std::nullopt;
}

}  // namespace lang
