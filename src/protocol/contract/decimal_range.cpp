// SPDX-License-Identifier: Apache-2.0
#include "contract/decimal_range.hpp"

#include <string_view>

#include "contract/formats.hpp"
#include "contract/schema.hpp"

namespace contract {

using base::Json;

namespace {

constexpr std::string_view kRangeStart = "from ";
constexpr std::string_view kRangeSeparator = " to ";

/// Returns a JSON pointer, a colon and the reason.
std::optional<std::string> find_range_error(const Json& schema, const Json& value) {
    if (const auto* text = value.string()) {
        const auto range = DecimalRange::of_schema(schema);
        if (!range) return std::nullopt;
        const auto units = parse_decimal(*text, range->decimals);
        if (units && *units >= range->min && *units <= range->max) return std::nullopt;
        return ": must be " + range->describe();
    }
    if (const Json* items = schema.find("items"); items != nullptr && value.array() != nullptr)
        for (std::size_t i = 0; i < value.array()->size(); ++i)
            if (const auto error = find_range_error(*items, value.array()->at(i)))
                return '/' + std::to_string(i) + *error;
    const Json* properties = schema.find("properties");
    if (properties == nullptr || value.members() == nullptr) return std::nullopt;
    for (const auto& [name, member] : *value.members())
        if (const Json* property = properties->find(name))
            if (const auto error = find_range_error(*property, member))
                return json_pointer_step("", name) + *error;
    return std::nullopt;
}

}  // namespace

std::optional<DecimalRange> DecimalRange::of_schema(const Json& schema) {
    const Json* description = schema.find("description");
    if (description == nullptr || description->string() == nullptr) return std::nullopt;
    std::string_view text = *description->string();
    const auto format = Format::of_schema(schema);
    if (!format || format->kind != Format::Kind::decimal || !text.starts_with(kRangeStart))
        return std::nullopt;
    text.remove_prefix(kRangeStart.size());
    const auto middle = text.find(kRangeSeparator);
    if (middle == std::string_view::npos) return std::nullopt;
    const auto low = parse_decimal(text.substr(0, middle), format->decimals);
    const auto high = parse_decimal(text.substr(middle + kRangeSeparator.size()), format->decimals);
    if (!low || !high || *low > *high) return std::nullopt;
    return DecimalRange{format->decimals, *low, *high};
}

std::string DecimalRange::write_min() const { return write_decimal(min, decimals).value(); }

std::string DecimalRange::write_max() const { return write_decimal(max, decimals).value(); }

std::string DecimalRange::describe() const {
    return std::string{kRangeStart} + write_min() + std::string{kRangeSeparator} + write_max();
}

std::string DecimalRange::to_source() const {
    return "decimal(" + std::to_string(decimals) + ", " + write_min() + ".." + write_max() + ')';
}

base::RuleResult<void> check_decimal_ranges(const Json& schema, const Json& value) {
    const auto error = find_range_error(schema, value);
    if (!error) return {};
    return base::Refusal{base::Fault::bad_arguments, (error->starts_with('/') ? "" : "/") + *error};
}

}  // namespace contract
