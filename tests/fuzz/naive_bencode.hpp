// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace naive {

/// A simple reader of bencode (BEP 3), to which the tests compare base/bencode.
class Bencode {
  public:
    explicit Bencode(std::string_view text) : text_{text} {}

    /// Returns whether the text is exactly one canonical value with at most 16 levels and 65,536
    /// values.
    bool is_canonical() { return value(0) && at_ == text_.size(); }

    /// Returns the text of a member's value, or nullopt if `text` is not a dictionary with this
    /// member.
    static std::optional<std::string_view> member(std::string_view text, std::string_view name) {
        Bencode reader{text};
        if (!reader.consume('d')) return std::nullopt;
        while (!reader.consume('e')) {
            std::string_view key;
            if (!reader.bytes(key)) return std::nullopt;
            const auto from = reader.at_;
            if (!reader.value(1)) return std::nullopt;
            if (key == name) return text.substr(from, reader.at_ - from);
        }
        return std::nullopt;
    }

  private:
    [[nodiscard]] char peek() const { return at_ < text_.size() ? text_[at_] : '\0'; }
    bool consume(char c) {
        if (at_ == text_.size() || text_[at_] != c) return false;
        ++at_;
        return true;
    }
    /// Reads digits.  Returns an empty string if they begin with an unnecessary zero.
    std::string digits() {
        std::string read;
        while (peek() >= '0' && peek() <= '9') read += text_[at_++];
        return read.size() > 1 && read[0] == '0' ? "" : read;
    }
    static bool at_most(const std::string& digits, const std::string& bound) {
        return digits.size() < bound.size() || (digits.size() == bound.size() && digits <= bound);
    }
    bool bytes(std::string_view& out) {
        const auto length = digits();
        if (length.empty() || !consume(':') || !at_most(length, std::to_string(text_.size() - at_)))
            return false;
        out = text_.substr(at_, std::stoul(length));
        at_ += out.size();
        return true;
    }
    bool integer() {
        const bool minus = consume('-');
        const auto number = digits();
        const bool fits = at_most(number, minus ? "9223372036854775808" : "9223372036854775807");
        return !number.empty() && fits && !(minus && number == "0") && consume('e');
    }
    bool value(int depth) {
        std::string_view ignored;
        if (depth > 16 || ++values_ > 65'536) return false;
        if (consume('i')) return integer();
        if (consume('l')) {
            while (!consume('e'))
                if (!value(depth + 1)) return false;
            return true;
        }
        if (!consume('d')) return bytes(ignored);
        std::optional<std::string_view> before;
        while (!consume('e')) {
            std::string_view key;
            if (!bytes(key) || (before && !(*before < key)) || !value(depth + 1)) return false;
            before = key;
        }
        return true;
    }

    std::string_view text_;
    std::size_t at_ = 0;
    std::size_t values_ = 0;
};

}  // namespace naive
