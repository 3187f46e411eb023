// SPDX-License-Identifier: Apache-2.0
// Checks a file that a stranger has sent.
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "attachments/picture_types.hpp"
#include "lang/rights/forms.hpp"
#include "published/forms/fields.hpp"
#include "text/normal_form.hpp"

namespace published {

namespace {

constexpr std::size_t kSentNameCharactersMax = 100;

std::string_view recognise_sent_file(std::string_view content) {
    // Readers look this far for the header.  Other bytes before it could make it another format
    // too.
    const auto beginning = content.substr(0, 1'024);
    const auto header = beginning.find("%PDF-");
    const auto mark = beginning.starts_with("\xef\xbb\xbf") ? 3U : 0U;
    return header != std::string_view::npos &&
                   beginning.find_first_not_of(" \t\r\n", mark) == header
               ? "application/pdf"
               : attachments::recognise_picture(content);
}

/// The name ends as its type says, so a clerk's computer opens it with the right program.
std::string make_sent_name(const std::string& given, std::string_view type) {
    auto stem = text::clean(text::to_nfc(given.substr(given.find_last_of("/\\") + 1)));
    stem = stem.substr(0, stem.rfind('.'));
    if (stem.empty() || base::has_control(stem) || base::code_points(stem) > kSentNameCharactersMax)
        stem = "file";
    return fmt::format("{}.{}", stem,
                       type == "image/jpeg" ? "jpg" : type.substr(type.find('/') + 1));
}

}  // namespace

std::string Field::describe_file_limits() const {
    std::string text;
    for (const auto media_type : lang::kFormFileTypes) {
        if (!file_limits.allows(media_type)) continue;
        for (const char letter : media_type.substr(media_type.find('/') + 1))
            text += static_cast<char>(letter - 'a' + 'A');
        text += ", ";
    }
    return text + "≤ " + contract::write_exact_size(file_limits.bytes_max);
}

std::expected<std::optional<inbox::SentFile>, std::string> Field::read_file(
    const UploadedFile* sent, const FormWords& words) const {
    if (sent == nullptr && is_required) return std::unexpected{std::string{words.missing_file}};
    if (sent == nullptr) return std::nullopt;
    const auto found = recognise_sent_file(sent->content);
    const bool is_allowed =
        std::ranges::contains(lang::kFormFileTypes, found) && file_limits.allows(found);
    if (!is_allowed) return std::unexpected{std::string{words.bad_file}};
    if (std::cmp_greater(sent->content.size(), file_limits.bytes_max))
        return std::unexpected{std::string{words.large_file}};
    return inbox::SentFile{name, 0, make_sent_name(sent->name, found), std::string{found},
                           std::ssize(sent->content)};
}

}  // namespace published
