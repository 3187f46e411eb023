// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/result.hpp"

namespace base {

/// One bencoded value (BEP 3).
class Bencode {
  public:
    using List = std::vector<Bencode>;
    using Dict = std::map<std::string, Bencode, std::less<>>;

    Bencode();
    Bencode(std::int64_t value);
    Bencode(int value);
    Bencode(std::string value);
    Bencode(std::string_view value);
    Bencode(const char* value);
    Bencode(List value);
    Bencode(Dict value);
    // These are not inline, because each source file would need a second to compile them.
    Bencode(const Bencode&);
    Bencode(Bencode&&) noexcept;
    Bencode& operator=(const Bencode&);
    Bencode& operator=(Bencode&&) noexcept;
    ~Bencode();

    /// Each of these returns null if the value has another type.
    [[nodiscard]] const std::int64_t* integer() const { return std::get_if<std::int64_t>(&value_); }
    [[nodiscard]] const std::string* bytes() const { return std::get_if<std::string>(&value_); }
    [[nodiscard]] const List* list() const { return std::get_if<List>(&value_); }
    [[nodiscard]] const Dict* dict() const { return std::get_if<Dict>(&value_); }
    /// Returns the value of a member, or null if there is no such member or this is not a
    /// dictionary.
    [[nodiscard]] const Bencode* find(std::string_view name) const;
    bool operator==(const Bencode& other) const;

  private:
    std::variant<std::int64_t, std::string, List, Dict> value_;
};

inline constexpr int kBencodeDepthMax = 16;
/// Limits the memory that a hostile text can use: a value may have only two bytes of text, but
/// needs about sixty bytes of memory.
inline constexpr std::size_t kBencodeValuesMax = 65'536;
inline constexpr std::size_t kBencodeBytesMax = 16 * 1024 * 1024;

/// Reads one value.  Returns `bad_bencode` for any text that `write_bencode` would not write, or
/// that exceeds the limits above.
Result<Bencode> parse_bencode(std::string_view text);
std::string write_bencode(const Bencode& value);

}  // namespace base
