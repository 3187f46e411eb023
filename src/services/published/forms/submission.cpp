// SPDX-License-Identifier: Apache-2.0
#include "published/forms/submission.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "api/route.hpp"
#include "base/percent.hpp"
#include "lang/rights/forms.hpp"

namespace published {

namespace {

constexpr std::size_t kFieldNameBytesMax = 256;
constexpr std::size_t kFormFieldsMax = lang::kFormColumnsMax + 2;
constexpr std::size_t kBoundaryBytesMax = 70;
constexpr std::size_t kPartHeadBytesMax = 2'048;

Submission separate_own_fields(Submission sent) {
    if (auto hidden = sent.answers.extract(std::string{kTicketField}))
        sent.ticket = std::move(hidden.mapped());
    const auto box = sent.answers.extract(std::string{kDeclarationField});
    sent.has_declared = box && box.mapped() == kTicked;
    return sent;
}

/// Returns the value after `; NAME=`.  Browsers write a quotation mark in it as `%22`.
std::optional<std::string_view> find_parameter(std::string_view header, const std::string& name) {
    for (const auto& start : {"; " + name + '=', ';' + name + '='}) {
        const auto at = header.find(start);
        if (at == std::string_view::npos) continue;
        auto value = header.substr(at + start.size());
        if (!value.starts_with('"')) return value.substr(0, value.find_first_of(";\r "));
        value.remove_prefix(1);
        return value.substr(0, value.find('"'));
    }
    return std::nullopt;
}

/// Returns false for a malformed or repeated part.  A browser sends an empty one for a field
/// without a file.
bool add_part(std::string_view part, Submission& sent) {
    constexpr std::string_view kHeadEnd = "\r\n\r\n";
    const auto end = part.substr(0, kPartHeadBytesMax).find(kHeadEnd);
    if (!part.starts_with("\r\n") || end == std::string_view::npos) return false;
    const auto content = part.substr(end + kHeadEnd.size());
    const std::string field{find_parameter(part.substr(0, end), "name").value_or("")};
    const auto file_name = find_parameter(part.substr(0, end), "filename");
    if (field.empty() || field.size() > kFieldNameBytesMax || sent.answers.contains(field) ||
        sent.files.contains(field))
        return false;
    if (!file_name)
        sent.answers.emplace(field, content);
    else if (!file_name->empty() || !content.empty())
        sent.files.emplace(field, UploadedFile{std::string{*file_name}, content});
    return true;
}

}  // namespace

std::optional<Submission> Submission::parse(std::string body) {
    if (std::cmp_greater_equal(std::ranges::count(body, '&'), kFormFieldsMax)) return std::nullopt;
    std::ranges::replace(body, '+', ' ');
    Submission sent;
    for (const auto part : std::string_view{body} | std::views::split('&')) {
        const std::string_view pair{part};
        if (pair.empty()) continue;
        const auto sign = pair.find('=');
        auto name = base::percent_decode(pair.substr(0, sign));
        auto value =
            base::percent_decode(sign == std::string_view::npos ? "" : pair.substr(sign + 1));
        if (!name || name->size() > kFieldNameBytesMax || !value ||
            !sent.answers.emplace(std::move(*name), std::move(*value)).second)
            return std::nullopt;
    }
    return separate_own_fields(std::move(sent));
}

std::optional<Submission> Submission::parse_parts(std::string_view body,
                                                  std::string_view content_type) {
    const auto boundary = find_parameter(content_type, "boundary").value_or("");
    const auto delimiter = "\r\n--" + std::string{boundary};
    if (boundary.empty() || boundary.size() > kBoundaryBytesMax ||
        !body.starts_with(delimiter.substr(2)))
        return std::nullopt;
    body.remove_prefix(delimiter.size() - 2);
    Submission sent;
    std::size_t text_bytes = 0;
    for (std::size_t parts = 0; !body.starts_with("--"); ++parts) {
        const auto end = body.find(delimiter);
        const auto files = sent.files.size();
        if (parts == kFormFieldsMax || end == std::string_view::npos ||
            !add_part(body.substr(0, end), sent))
            return std::nullopt;
        if (sent.files.size() == files) text_bytes += end;
        if (text_bytes > api::kHttpBodyBytesMax) return std::nullopt;
        body.remove_prefix(end + delimiter.size());
    }
    return separate_own_fields(std::move(sent));
}

std::string Submission::find_answer(const std::string& name) const {
    return answers.contains(name) ? answers.at(name) : "";
}

}  // namespace published
