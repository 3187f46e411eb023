// SPDX-License-Identifier: Apache-2.0
#include "workbench/random_values.hpp"

#include <algorithm>

#include "contract/decimal_range.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "workbench/test_files.hpp"

namespace workbench {

using base::Json;
using contract::Format;

namespace {

constexpr std::array<std::string_view, 8> kLetters{"a", "b", "1", "/", "\"", "ä", "学", " "};
constexpr std::int64_t kUsualLengthRange = 6;  // from the minimum to the longest usual length
constexpr std::size_t kSeenMax = 32;
constexpr std::int64_t kPartsMax = std::int64_t{32} * 1024;  // that fit in a transaction
constexpr std::int64_t kWalletIdLength = 43;

std::int64_t read_bound(const Json& schema, const char* keyword, std::int64_t otherwise = 0) {
    const Json* bound = schema.find(keyword);
    const auto* number = bound == nullptr ? nullptr : bound->integer();
    return number == nullptr ? otherwise : *number;
}

}  // namespace

std::uint64_t Random::next() {
    auto z = state_ += 0x9e3779b97f4a7c15;
    z = (z ^ (z >> 30U)) * 0xbf58476d1ce4e5b9;
    z = (z ^ (z >> 27U)) * 0x94d049bb133111eb;
    return z ^ (z >> 31U);
}

std::int64_t Random::between(std::int64_t least, std::int64_t most) {
    const auto width = static_cast<std::uint64_t>(most) - static_cast<std::uint64_t>(least);
    if (width == UINT64_MAX) return static_cast<std::int64_t>(next());
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(least) + below(width + 1));
}

std::optional<Json> RandomValues::make_arguments(const Json& schema,
                                                 std::vector<std::string> keys) {
    parts_ = 0;
    keys_ = std::move(keys);
    auto arguments = make_value(schema);
    if (parts_ > kPartsMax) return std::nullopt;
    arguments.erase(contract::kReadersArgument);  // a test cannot pass it
    return arguments;
}

/// Stops at kPartsMax, even if the schema requires more items or characters.
Json RandomValues::make_value(const Json& schema) {
    if (++parts_ > kPartsMax) return {};
    if (const auto plain = contract::plain_schema(schema))
        return random_.one_in(8) ? Json::Array{} : make_value(*plain);
    if (const auto limits = contract::read_file_limits(schema)) return make_file(*limits);
    if (const Json* choices = schema.find("enum")) return random_.pick(*choices->array());
    const auto& type = *schema.find("type")->string();
    if (type == "boolean") return random_.one_in(2);
    if (type == "integer")
        return make_integer(read_bound(schema, "minimum"), read_bound(schema, "maximum"));
    if (type == "string") return make_string(schema);
    if (type == "object") return make_object(schema);
    Json::Array items;
    const auto count = make_length(read_bound(schema, "minItems"), read_bound(schema, "maxItems"));
    while (std::ssize(items) < count && parts_ <= kPartsMax)
        items.push_back(make_value(*schema.find("items")));
    return items;
}

Json RandomValues::make_object(const Json& schema) {
    auto object = Json::object();
    const auto& required = *schema.find("required")->array();
    for (const auto& [name, property] : *schema.find("properties")->members())
        if (std::ranges::contains(required, Json{name}) || random_.one_in(2))
            object.set(name, make_value(property));
    return object;
}

Json RandomValues::make_file(const contract::FileLimits& limits) {
    auto type = limits.media_types.empty() ? "text/plain" : random_.pick(limits.media_types);
    if (type.ends_with('*')) type.back() = 'x';
    const auto name = make_text(1, 255);
    const auto file = make_test_file(name, type, make_integer(1, limits.bytes_max));
    return limits.is_private ? make_file_private(file) : file;
}

std::int64_t RandomValues::make_integer(std::int64_t least, std::int64_t most) {
    switch (random_.below(6)) {
        case 0: return least;
        case 1: return most;
        case 2: return random_.between(least, most);
        default: return std::clamp(random_.between(-2, 12), least, most);
    }
}

std::int64_t RandomValues::make_length(std::int64_t least, std::int64_t most) {
    if (random_.one_in(8)) return std::min(most, least + 200);
    return random_.between(least, std::min(most, least + kUsualLengthRange));
}

std::string RandomValues::make_date() {
    if (random_.one_in(32)) return random_.one_in(2) ? "0001-01-01" : "9999-12-31";
    const auto days = random_.one_in(2) ? random_.between(-2, 2) : random_.between(-100, 400);
    return contract::write_date(session_.today() + days).value();
}

std::string RandomValues::make_decimal(int decimals) {
    const auto one = contract::power_of_ten(decimals);
    auto units = random_.one_in(2) ? random_.between(0, 4) * one : random_.between(0, 200 * one);
    if (random_.one_in(32)) units = contract::power_of_ten(contract::kDecimalDigitsMax) - 1;
    return contract::write_decimal(random_.one_in(8) ? -units : units, decimals).value();
}

std::string RandomValues::make_string(const Json& schema) {
    const auto format = Format::of_schema(schema);
    const auto is = [&](Format::Kind kind) { return format && format->kind == kind; };
    if (is(Format::Kind::date)) return make_date();
    if (is(Format::Kind::instant))
        return make_date() + random_.pick(std::array{"T00:00:00Z", "T12:00:00Z", "T23:59:59Z"});
    if (is(Format::Kind::organisation))
        return std::string{random_.one_in(16) ? "unknown" : random_.pick(kRandomOrganisations)};
    if (is(Format::Kind::wallet))
        return base::text(
            test_wallet_id(random_.one_in(16) ? "unknown" : random_.pick(kRandomWallets)));
    if (const auto range = contract::DecimalRange::of_schema(schema))
        return contract::write_decimal(make_integer(range->min, range->max), range->decimals)
            .value();
    if (is(Format::Kind::decimal)) return make_decimal(format->decimals);
    if (is(Format::Kind::ref) && !random_.one_in(16))
        if (const auto keys = session_.records.keys(format->collection); !keys.empty())
            return random_.pick(keys).key;
    const auto least = read_bound(schema, "minLength");
    if (least == kWalletIdLength && !random_.one_in(8))
        return base::text(test_wallet_id(random_.pick(kRandomWallets)));
    auto text = make_text(least, read_bound(schema, "maxLength", contract::kKeyBytesMax));
    if (is(Format::Kind::text) && text.contains(' ')) text[text.find(' ')] = '\n';
    if (format && !format->find_error(text).empty())  // a key has at most 128 bytes
        text.assign(static_cast<std::size_t>(std::clamp<std::int64_t>(least, 1, kPartsMax)), 'k');
    return text;
}

/// Returns a string again, so that several calls use the same record.
std::string RandomValues::find_known_text() {
    if (!keys_.empty() && random_.one_in(2)) return random_.pick(keys_);
    if (seen_.empty() || random_.one_in(8)) return std::string{random_.pick(kRandomOrganisations)};
    return random_.pick(seen_);
}

std::string RandomValues::make_text(std::int64_t least, std::int64_t most) {
    if (!random_.one_in(4)) {
        auto known = find_known_text();
        const auto size = static_cast<std::int64_t>(base::code_points(known));
        if (size >= least && size <= most) return known;
    }
    const auto size = make_length(least, most);
    parts_ += size;
    std::string text;
    for (std::int64_t i = 0; i < size && parts_ <= kPartsMax; ++i) text += random_.pick(kLetters);
    if (seen_.size() < kSeenMax)
        seen_.push_back(text);
    else
        seen_[random_.below(kSeenMax)] = text;
    return text;
}

}  // namespace workbench
