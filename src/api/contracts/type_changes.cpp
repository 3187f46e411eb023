// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/type_changes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "api/contracts/schema_members.hpp"
#include "api/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "contract/formats.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace api {

using base::Json;

namespace {

bool is_reference_format(const std::string& format) { return format.starts_with("ref:"); }

/// The limits of an integer, or of the length of a string or a list.
std::pair<std::int64_t, std::int64_t> limits_of_schema(const Json& schema) {
    constexpr auto kNone = std::numeric_limits<std::int64_t>::max();
    constexpr std::int64_t kKeyLengthMax = contract::kKeyBytesMax;
    const auto type = loose::text_or_empty(schema, "type");
    const auto format = loose::text_or_empty(schema, "format");
    const bool is_key = format == "key" || is_reference_format(format);
    if (type == "integer")
        return {loose::number_or(schema, "minimum", -kNone),
                loose::number_or(schema, "maximum", kNone)};
    if (type == "array")
        return {loose::number_or(schema, "minItems", 0),
                loose::number_or(schema, "maxItems", kNone)};
    return {loose::number_or(schema, "minLength", is_key ? 1 : 0),
            loose::number_or(schema, "maxLength", is_key ? kKeyLengthMax : kNone)};
}

std::string write_schema_type(const Json& schema) {
    if (const auto file = contract::read_file_limits(schema)) return file->to_source();
    const auto type = loose::text_or_empty(schema, "type");
    const auto format = loose::text_or_empty(schema, "format");
    const auto [low, high] = limits_of_schema(schema);
    const auto limits = high < base::kJsonIntegerMax ? fmt::format("({}..{})", low, high) : "";
    if (const Json* choices = schema.find("enum")) {
        std::vector<std::string> quoted;
        for (const auto& choice : ledger::strings_in(choices))
            quoted.push_back(base::quote_json(choice));
        return fmt::format("string({})", fmt::join(quoted, ", "));
    }
    if (is_reference_format(format)) return "ref " + format.substr(format.find(':') + 1);
    if (format.starts_with("decimal:"))
        return "decimal(" + format.substr(format.find(':') + 1) + ')';
    if (type == "string") return (format.empty() ? type : format) + limits;
    if (type == "integer") return "int" + limits;
    if (type == "array") return "[…]" + limits;
    if (type == "object") return "{ … }";
    return type == "boolean" ? "bool" : "value";
}

/// The formats widen in this order: a reference, a key, a plain string, a text.
bool is_wider_format(const std::string& before, const std::string& after) {
    const auto rank = [](const std::string& format) {
        if (is_reference_format(format)) return 1;
        if (format == "key") return 2;
        if (format.empty()) return 3;
        return format == "text" ? 4 : 0;
    };
    return before == after || (rank(before) > 0 && rank(before) < rank(after));
}

bool has_wider_limits(const Json& before, const Json& after) {
    const auto [low, high] = limits_of_schema(after);
    const auto* allowed = loose::member_or_null(after, "enum").array();
    if (const auto* choices = loose::member_or_null(before, "enum").array())
        return std::ranges::all_of(*choices, [&, low = low, high = high](const Json& choice) {
            if (allowed != nullptr) return std::ranges::count(*allowed, choice) > 0;
            if (choice.string() == nullptr) return false;
            const auto length = static_cast<std::int64_t>(base::code_points(*choice.string()));
            return low <= length && length <= high;
        });
    const auto [earlier_low, earlier_high] = limits_of_schema(before);
    return allowed == nullptr && low <= earlier_low && earlier_high <= high;
}

class TypeComparison {
  public:
    explicit TypeComparison(Expectation expectation)
        : is_exact_{expectation == Expectation::exact_type} {}

    void compare(const Json& before, const Json& after, const std::string& path) {
        using enum TypeChange::Kind;
        const auto plain_before = contract::plain_schema(before);
        const auto plain_after = contract::plain_schema(after);
        if (plain_before && plain_after) return compare(*plain_before, *plain_after, path);
        if (plain_before || plain_after)
            return changes_.push_back({plain_before ? becomes_public : becomes_private, path});
        const auto type = loose::text_or_empty(after, "type");
        if (type.empty()) {  // `value`
            for (const auto& member : list_schema_members(&before))
                if (member.second.is_private) return changes_.push_back({becomes_public, path});
            return;
        }
        const auto file_before = contract::read_file_limits(before);
        const auto file_after = contract::read_file_limits(after);
        if (file_before && file_after) return compare_files(*file_before, *file_after, path);
        const auto format_before = loose::text_or_empty(before, "format");
        const auto format = loose::text_or_empty(after, "format");
        if (is_reference_format(format) && !is_reference_format(format_before))
            return changes_.push_back({gets_reference, path});
        const bool is_same_type = loose::text_or_empty(before, "type") == type && !file_after &&
                                  !(file_before && is_exact_);
        if (!is_same_type || (is_exact_ && !(is_wider_format(format_before, format) &&
                                             has_wider_limits(before, after))))
            changes_.push_back(
                {narrowed, path, write_schema_type(before), write_schema_type(after)});
        if (is_same_type && type == "object") compare_members(before, after, path);
        if (is_same_type && type == "array")
            compare(loose::member_or_null(before, "items"), loose::member_or_null(after, "items"),
                    path + "[]");
    }

    std::vector<TypeChange> take_changes() && { return std::move(changes_); }

  private:
    void compare_files(const contract::FileLimits& before, const contract::FileLimits& after,
                       const std::string& path) {
        using enum TypeChange::Kind;
        if (before.is_private != after.is_private)
            return changes_.push_back({before.is_private ? becomes_public : becomes_private, path});
        const auto is_allowed = [&](const std::string& type) { return after.allows(type); };
        const bool has_wider_types = before.media_types.empty()
                                         ? after.media_types.empty()
                                         : std::ranges::all_of(before.media_types, is_allowed);
        if (is_exact_ && (after.bytes_max < before.bytes_max || !has_wider_types))
            changes_.push_back({narrowed, path, before.to_source(), after.to_source()});
    }

    void compare_members(const Json& before, const Json& after, const std::string& path) {
        const auto inner = [&](const std::string& name) { return path + '.' + name; };
        const auto& members = loose::member_or_null(after, "properties");
        for (const auto& [name, type] :
             loose::members_or_none(loose::member_or_null(before, "properties"))) {
            if (const Json* later = members.find(name))
                compare(type, *later, inner(name));
            else if (is_exact_)
                changes_.push_back({TypeChange::Kind::removed, inner(name)});
        }
        const auto present = ledger::strings_in(before.find("required"));
        for (const auto& name : ledger::strings_in(after.find("required")))
            if (std::ranges::count(present, name) == 0)
                changes_.push_back({TypeChange::Kind::required, inner(name)});
    }

    bool is_exact_;
    std::vector<TypeChange> changes_;
};

}  // namespace

std::vector<TypeChange> find_type_changes(const Json& before, const Json& after,
                                          const std::string& path, Expectation expectation) {
    TypeComparison comparison{expectation};
    comparison.compare(before, after, path);
    return std::move(comparison).take_changes();
}

bool has_reference(const Json& schema) { return without_references(schema) != schema; }

Json without_references(Json schema) {
    if (is_reference_format(loose::text_or_empty(schema, "format"))) schema.set("format", "key");
    if (const Json* items = schema.find("items")) schema.set("items", without_references(*items));
    if (const Json* members = schema.find("properties"); members && members->members()) {
        auto plain = Json::object();
        for (const auto& [name, type] : *members->members())
            plain.set(name, without_references(type));
        schema.set("properties", std::move(plain));
    }
    return schema;
}

}  // namespace api
