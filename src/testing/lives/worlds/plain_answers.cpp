// SPDX-License-Identifier: Apache-2.0
#include "lives/worlds/plain_answers.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <ranges>
#include <string_view>
#include <vector>

#include "archive/zip.hpp"
#include "base/base64url.hpp"
#include "base/json.hpp"
#include "base/loose_json.hpp"
#include "read_model/schema.hpp"

namespace lives {

using base::Json;

namespace {

/// The id of a change has a short hash and a height.  All values of a life are shorter.
constexpr std::size_t kRandomLengthMin = 18;

std::string make_json_plain(const Json& value);

bool is_word_letter(char letter) {
    return std::isalnum(static_cast<unsigned char>(letter)) != 0 || letter == '-' || letter == '_';
}

/// Such as 7KQ2-M9XD-41TB.  It is random.
bool is_entry_number(std::string_view word) {
    return word.size() == 14 && word[4] == '-' && word[9] == '-';
}

std::string make_word_plain(std::string_view word) {
    if (is_entry_number(word)) return "#";
    if (word.size() < kRandomLengthMin) return std::string{word};
    const auto json = base::parse_json(base::base64url_decode(word).value_or(""));
    return json ? make_json_plain(*json) : "#";
}

std::string make_text_plain(std::string_view text) {
    std::string plain;
    for (auto begin = text.begin(); begin != text.end();) {
        const auto end = std::find_if_not(begin, text.end(), is_word_letter);
        plain += make_word_plain({begin, end});
        begin = std::find_if(end, text.end(), is_word_letter);
        plain.append(end, begin);
    }
    return plain;
}

/// A cursor can begin with the id of a row.  Its high bits are the number of the collection, which
/// each read model chooses for itself.
std::string make_cursor_plain(std::string_view cursor) {
    std::int64_t row = 0;
    const char* rest = std::from_chars(cursor.begin(), cursor.end(), row).ptr;
    if (rest == cursor.end() || *rest != '.') return make_text_plain(cursor);
    return std::to_string(row % read_model::kRecordsPerCollection) +
           make_text_plain({rest, cursor.end()});
}

std::string make_member_plain(const std::string& name, const Json& value) {
    if (name == "nonce" || name == "iat") return "#";
    return name == "next" && value.string() != nullptr ? make_cursor_plain(*value.string())
                                                       : make_json_plain(value);
}

std::string make_json_plain(const Json& value) {
    if (const auto* text = value.string()) return '"' + make_text_plain(*text) + '"';
    std::vector<std::string> parts;
    for (const Json& item : base::loose::items_or_none(value))
        parts.push_back(make_json_plain(item));
    for (const auto& [name, member] : base::loose::members_or_none(value))
        parts.push_back(make_text_plain(name) + ':' + make_member_plain(name, member));
    if (value.members() != nullptr) std::ranges::sort(parts);  // names can be digests
    return parts.empty() ? base::write_json(value) : fmt::format("({})", fmt::join(parts, ","));
}

std::string make_archive_plain(const std::string& bytes) {
    const archive::Memory zip{bytes};
    std::string plain;
    for (const auto& part : archive::read_directory(zip))
        plain += make_text_plain(part.name) + '\n' + make_plain(archive::read_part(zip, part));
    return plain;
}

/// A job sends such lines whenever it takes long.
bool is_progress(const Json& line) {
    return line == Json::object() || base::has_members(line, {"checked"});
}

}  // namespace

std::string make_plain(const std::string& body) {
    if (archive::begins_like_zip(body)) return make_archive_plain(body);
    std::string plain;
    std::string file;
    for (const auto range : std::views::split(body, '\n')) {
        const std::string_view line{range.begin(), range.end()};
        const auto json = base::parse_json(line);
        if (!json)
            plain += make_text_plain(line) + '\n';
        else if (base::has_members(*json, {"bytes"}))
            file += base::base64url_decode(base::loose::text_or_empty(*json, "bytes")).value();
        else if (!is_progress(*json))
            plain += make_json_plain(*json) + '\n';
    }
    return file.empty() ? plain : plain + make_plain(file);
}

}  // namespace lives
