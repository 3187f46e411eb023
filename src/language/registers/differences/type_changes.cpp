// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/type_changes.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "registers/differences/schema_members.hpp"
#include "registers/schema.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

bool is_reference_format(const std::string& format) { return format.starts_with("ref:"); }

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
    const auto [low, high] = read_limits(after);
    const auto* allowed = loose::member_or_null(after, "enum").array();
    if (const auto* choices = loose::member_or_null(before, "enum").array())
        return std::ranges::all_of(*choices, [&](const Json& choice) {
            if (allowed != nullptr) return std::ranges::contains(*allowed, choice);
            if (choice.string() == nullptr) return false;
            const auto length = static_cast<std::int64_t>(base::code_points(*choice.string()));
            return low <= length && length <= high;
        });
    const auto [earlier_low, earlier_high] = read_limits(before);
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
                {narrowed, path, write_type_source(before), write_type_source(after)});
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
        for (const auto& [name, type] : list_member_schemas(before)) {
            if (const Json& later = find_member_schema(after, name); !later.is_null())
                compare(type, later, inner(name));
            else if (is_exact_)
                changes_.push_back({TypeChange::Kind::removed, inner(name)});
        }
        for (const auto& name : loose::list_texts(after, "required"))
            if (!requires_member(before, name))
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
    return change_members(std::move(schema), [](const auto&, Json& member, bool&) {
        member = without_references(std::move(member));
    });
}

}  // namespace registers
