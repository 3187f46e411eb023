// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/result.hpp"

namespace base {

struct JsonMember;

/// A JSON value.  Numbers are integers, and names of members are ASCII.  Members are sorted and
/// have different names, so equal values have the same text (RFC 8785).
class Json {
  public:
    using Array = std::vector<Json>;
    using Object = std::vector<JsonMember>;

    Json();  // null
    Json(bool value);
    Json(std::int64_t value);
    Json(int value);
    Json(std::string value);
    Json(std::string_view value);
    Json(const char* value);
    Json(Array value);
    // These are not inline, because each source file would need a second to compile them.
    Json(const Json&);
    Json(Json&&) noexcept;
    Json& operator=(const Json&);
    Json& operator=(Json&&) noexcept;
    ~Json();

    static Json object(std::initializer_list<JsonMember> members = {});
    /// Makes an object of members in any order.  Returns `json_duplicate_member` if a name occurs
    /// twice.
    static Result<Json> object_of(Object members);

    /// Each of these returns null if the value has another type.
    [[nodiscard]] const bool* boolean() const { return std::get_if<bool>(&value_); }
    [[nodiscard]] const std::int64_t* integer() const { return std::get_if<std::int64_t>(&value_); }
    [[nodiscard]] const std::string* string() const { return std::get_if<std::string>(&value_); }
    [[nodiscard]] const Array* array() const { return std::get_if<Array>(&value_); }
    [[nodiscard]] Array* array() { return std::get_if<Array>(&value_); }
    [[nodiscard]] const Object* members() const { return std::get_if<Object>(&value_); }
    [[nodiscard]] bool is_null() const { return value_.index() == 0; }

    /// Returns the value of a member, or null if there is no such member or this is not an object.
    [[nodiscard]] const Json* find(std::string_view name) const;
    /// Does the same for a caller that changes the value, or moves it away.
    [[nodiscard]] Json* find_mutable(std::string_view name);
    /// Adds a member or replaces its value.  Requires: this is an object.
    void set(std::string name, Json value);
    /// Removes a member.  Returns false if there was none.  Requires: this is an object.
    bool erase(std::string_view name);

    bool operator==(const Json& other) const;

  private:
    friend class JsonReader;

    std::variant<std::monostate, bool, std::int64_t, std::string, Array, Object> value_;
};

struct JsonMember {
    std::string name;
    Json value;
    bool operator==(const JsonMember&) const = default;
};

inline constexpr std::int64_t kJsonIntegerMax = (std::int64_t{1} << 53) - 1;
inline constexpr int kJsonDepthMax = 32;

/// Parses exactly one value.  Refuses invalid UTF-8, U+0000 and unpaired surrogates, duplicate
/// members, numbers that do not match `-?(0|[1-9][0-9]*)`, -0, integers of more than 53 bits, and
/// more than 32 levels.
Result<Json> parse_json(std::string_view text);
/// Returns false if the text has more values.  A value of 2 bytes can need 100 bytes of memory, so
/// call this before `parse_json` for a text of many megabytes that anyone may have written.
bool has_at_most_values(std::string_view text, std::size_t count);
/// Returns the number of bytes before the mistake in a text that `parse_json` refuses.
std::size_t json_fault_position(std::string_view text);

/// Writes canonical JSON (RFC 8785).
std::string write_json(const Json& value);

/// Returns the text as a canonical JSON string with its quotes.
std::string quote_json(std::string_view text);

/// Returns whether the value is an object that has all `required` members and no others than these
/// and the `optional` ones.
bool has_members(const Json& value, std::initializer_list<std::string_view> required,
                 std::initializer_list<std::string_view> optional = {});

/// Counts the code points of valid UTF-8, which is the length of a string in JSON Schema.
std::size_t code_points(std::string_view utf8);
/// Returns whether the bytes are valid UTF-8: no overlong forms, no surrogates, at most U+10FFFF.
bool is_utf8(std::string_view bytes);
/// Returns whether the text contains a control character: C0, U+007F or C1.  Requires: valid UTF-8.
bool has_control(std::string_view utf8);

}  // namespace base
