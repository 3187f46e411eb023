// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/file_types.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lang/types.hpp"

namespace lang {

namespace {

constexpr std::int64_t kFileBytesDefault = 20'000'000;
constexpr std::int64_t kFileBytesLimit = std::int64_t{2} << 30;  // of a node
constexpr std::size_t kMediaTypesMax = 16;
constexpr std::size_t kMediaTypeBytesMax = 127;
/// A refusal has at most 256 bytes, and also names the record.
constexpr std::size_t kListedMediaBytesMax = 80;
constexpr const char* kFileLimitsHint =
    R"(write file(20 MB), file("application/pdf") or file(500 KB, "image/*"))";

/// RFC 6838, section 4.2, in lower case.
bool is_media_name(std::string_view name) {
    return !name.empty() && std::ranges::all_of(name, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
               std::string_view{"!#$&-^_.+"}.contains(c);
    });
}

bool is_media_pattern(std::string_view text) {
    const auto slash = text.find('/');
    if (slash == std::string_view::npos || text.size() > kMediaTypeBytesMax) return false;
    const auto subtype = text.substr(slash + 1);
    return is_media_name(text.substr(0, slash)) && (subtype == "*" || is_media_name(subtype));
}

std::int64_t parse_file_size(Cursor& cursor) {
    const Position position = cursor.peek().position;
    if (cursor.peek().kind != Token::Kind::integer)
        cursor.fail_missing("a size or a media type", kFileLimitsHint);
    const auto count = cursor.next().number;
    const auto unit = cursor.peek().kind == Token::Kind::name
                          ? contract::find_size_unit(cursor.peek().text)
                          : std::nullopt;
    if (!unit)
        cursor.fail(position, "the size of a file is a whole number with a unit",
                    "write 20 MB; the units are bytes, KB, MB, GB, KiB, MiB and GiB");
    cursor.next();
    if (count < 1 || count > kFileBytesLimit / *unit)
        cursor.fail(position, "the limit of a file must be from 1 byte to 2 GiB");
    return count * *unit;
}

std::string parse_media_type(Cursor& cursor) {
    const Position position = cursor.peek().position;
    auto type = cursor.expect_string("a media type");
    if (!is_media_pattern(type))
        cursor.fail(position, "this is not a media type in lower case",
                    R"(write "application/pdf", or "image/*" for all pictures)");
    return type;
}

std::string write_media_test(const std::string& value, const std::string& pattern) {
    if (!pattern.ends_with('*')) return fmt::format(R"({}.type == "{}")", value, pattern);
    const auto length = pattern.size() - 1;
    return fmt::format(R"(len({0}.type) >= {1} && slice({0}.type, 0, {1}) == "{2}")", value, length,
                       pattern.substr(0, length));
}

}  // namespace

void parse_file_limits(Cursor& cursor, TypeExpr& type) {
    const bool has_size = cursor.peek().kind != Token::Kind::text;
    type.min = 1;
    type.max = has_size ? parse_file_size(cursor) : kFileBytesDefault;
    if (!has_size) type.choices.push_back(parse_media_type(cursor));
    while (cursor.accept(",")) type.choices.push_back(parse_media_type(cursor));
    if (type.choices.size() > kMediaTypesMax)
        cursor.fail(type.position, "a file can have at most 16 media types",
                    R"("image/*" allows all pictures)");
    cursor.expect(")", kFileLimitsHint);
}

contract::FileLimits limits_of_file(const TypeExpr& type, bool is_private) {
    return {type.max.value_or(kFileBytesDefault), type.choices, is_private};
}

Type make_file_type(const contract::FileLimits& limits, bool is_for_owner) {
    const Type text = basic_type(Type::Kind::text);
    std::vector<Field> fields{
        {"key", text, true}, {"name", text}, {"sha256", text}, {"type", text}};
    std::string name = "file";
    if (limits.is_private) {
        fields = {{contract::kFileSecretMember,
                   make_private_type(make_record_type(fields, "a record"), is_for_owner)}};
        name.insert(0, is_for_owner ? "private(owner) " : "private ");
    }
    fields.push_back({contract::kFileRootMember, text});
    fields.push_back({"size", basic_type(Type::Kind::integer)});
    Type type = make_record_type(std::move(fields), std::move(name));
    type.limits =
        std::make_shared<const TypeLimits>(TypeLimits{1, limits.bytes_max, limits.media_types, ""});
    return type;
}

bool is_file(const Type& type) {
    // No declared type can have this member, and the type of a literal is "a record".
    return type.is(Type::Kind::record) && type.name.ends_with("file") &&
           find_field(type, contract::kFileRootMember) != nullptr;
}

bool is_file_or_files(const Type& type) {
    return is_file(type.is(Type::Kind::list) ? *type.item : type);
}

void list_file_tests(
    const std::string& value, const Type& type,
    const std::function<void(const std::string& test, const std::string& message)>& require) {
    const auto bytes = type.limits->max.value_or(kFileBytesDefault);
    require(fmt::format("{}.size <= {}", value, bytes),
            "is larger than " + contract::write_exact_size(bytes));
    const auto& patterns = type.limits->choices;
    if (patterns.empty() || type.has_private) return;
    std::vector<std::string> tests;
    tests.reserve(patterns.size());
    for (const auto& pattern : patterns) tests.push_back(write_media_test(value, pattern));
    const auto listed = fmt::format("{}", fmt::join(patterns, " or "));
    require(fmt::format("{}", fmt::join(tests, " || ")),
            listed.size() > kListedMediaBytesMax ? "has a media type that is not allowed"
                                                 : "must have the media type " + listed);
}

}  // namespace lang
