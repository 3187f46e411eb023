// SPDX-License-Identifier: Apache-2.0
#include "contract/values.hpp"

#include <algorithm>
#include <array>

#include "base/plain_text.hpp"

namespace contract {

using base::Json;

namespace {

constexpr std::int64_t kContainerSize = 32;
constexpr std::int64_t kMemberSize = 16;

/// Includes the sign.
std::int64_t digits(std::int64_t number) {
    std::int64_t count = number < 0 ? 2 : 1;
    while ((number /= 10) != 0) ++count;
    return count;
}

/// The length of each byte in a JSON string, where some are escaped.
constexpr auto kEscapedLength = [] {
    std::array<std::uint8_t, 256> lengths{};
    lengths.fill(1);
    for (std::size_t byte = 0; byte < 0x20; ++byte) lengths.at(byte) = 6;
    for (const char c : {'"', '\\', '\b', '\f', '\n', '\r', '\t'})
        lengths.at(static_cast<unsigned char>(c)) = 2;
    return lengths;
}();

std::int64_t quoted_length(std::string_view text) {
    const auto plain = base::skip_plain_words(text);
    auto length = 2 + static_cast<std::int64_t>(plain);
    for (const char c : text.substr(plain)) length += kEscapedLength[static_cast<unsigned char>(c)];
    return length;
}

}  // namespace

std::int64_t size_of(const Json& value) {
    std::int64_t sum = 8;
    if (const auto* text = value.string()) {
        sum += static_cast<std::int64_t>(text->size());
    } else if (const auto* items = value.array()) {
        sum = kContainerSize;
        for (const Json& item : *items) sum += size_of(item);
    } else if (const auto* members = value.members()) {
        sum = kContainerSize;
        for (const auto& [name, member] : *members)
            sum += kMemberSize + static_cast<std::int64_t>(name.size()) + size_of(member);
    }
    return sum;
}

std::int64_t text_length(const Json& value) {
    if (value.is_null()) return 4;
    if (const auto* flag = value.boolean()) return *flag ? 4 : 5;
    if (const auto* number = value.integer()) return digits(*number);
    if (const auto* text = value.string()) return quoted_length(*text);
    std::int64_t sum = 1;  // n parts have 2 brackets and n - 1 commas; 0 parts have no comma
    if (const auto* items = value.array()) {
        for (const Json& item : *items) sum += 1 + text_length(item);
        return std::max<std::int64_t>(sum, 2);
    }
    for (const auto& [name, member] : *value.members())
        sum += 2 + quoted_length(name) + text_length(member);
    return std::max<std::int64_t>(sum, 2);
}

int depth_of(const Json& value) {
    int deepest = 0;
    if (const auto* items = value.array())
        for (const Json& item : *items) deepest = std::max(deepest, 1 + depth_of(item));
    if (const auto* members = value.members())
        for (const auto& member : *members) deepest = std::max(deepest, 1 + depth_of(member.value));
    return deepest;
}

std::int64_t Values::add_reference(const Json& value) {
    if (others_.size() >= kHandlesMax) return 0;
    others_.push_back(&value);
    return static_cast<std::int64_t>(constants_.size() + others_.size());
}

std::int64_t Values::add(Json value) {
    const auto size = size_of(value);
    if (size > kMadeBytesMax - made_bytes_) return 0;
    made_bytes_ += size;
    return add_reference(made_.emplace_back(std::move(value)));
}

}  // namespace contract
