// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "base/result.hpp"
#include "contract/formats.hpp"

namespace contract {

/// A schema in the subset of JSON Schema 2020-12 that SPEC 5, Schemas, describes.
class Schema {
  public:
    Schema() = default;
    /// Refuses other schemas with `bad_schema` and a JSON pointer to the part that is wrong.
    /// The protocol version decides which formats exist, and how long an `enum` can be.
    static base::RuleResult<Schema> parse(
        const base::Json& document,
        std::int64_t version = std::numeric_limits<std::int64_t>::max());
    /// Refuses a value that does not match with `bad_arguments`, a JSON pointer to the first part
    /// that is wrong, and the reason.  Ignores the member `ignored` of the outermost object.
    [[nodiscard]] base::RuleResult<void> check(const base::Json& value,
                                               std::string_view ignored = {}) const;
    [[nodiscard]] const base::Json& document() const { return document_; }

    enum class Type { array, boolean, integer, object, string };
    struct Property;
    /// A parsed schema, so that checking a value does not read the document again.
    struct Subschema {
        Type type = Type::object;
        // Limits for the number of items, the number of code points, or the integer.
        std::int64_t minimum = std::numeric_limits<std::int64_t>::min();
        std::int64_t maximum = std::numeric_limits<std::int64_t>::max();
        std::optional<base::Json> constant;
        std::optional<Format> format;
        base::Json::Array allowed;         // if empty, all values are allowed
        std::vector<Subschema> items;      // has one element if the type is `array`
        std::vector<Property> properties;  // sorted by name
    };

  private:
    static Subschema compile(const base::Json& document);

    base::Json document_;
    Subschema root_;
};

struct Schema::Property {
    std::string name;
    bool required = false;
    Subschema node;
};

/// Appends one step to a JSON pointer (RFC 6901).
std::string json_pointer_step(std::string pointer, std::string_view name);

}  // namespace contract
