// SPDX-License-Identifier: Apache-2.0
// Ports that convert dates, instants and decimals between strings and words, and make keys.  Their
// price is already paid.
#include <utility>

#include "contract/formats.hpp"
#include "contract/port_handler.hpp"

namespace contract {

using base::Json;
using oisc::PortAnswer;

PortAnswer PortHandler::read_quantity(Port port, Word v) {
    const auto* const text = find_string(v);
    if (text == nullptr) return PortAnswer::trapped;
    const bool is_date = port == Port::DATE;
    if (const auto word = is_date ? parse_date(*text) : parse_decimal(*text, y_))
        return set_result(*word);
    return trap_on(v, is_date ? "is not a date" : "is not a decimal with this number of decimals");
}

PortAnswer PortHandler::make_quantity(Port port, Word v) {
    const bool is_date = port == Port::MKDATE;
    if (auto text = is_date ? write_date(v) : write_decimal(v, y_))
        return set_result_value(Json{std::move(*text)});
    return trap(is_date ? "a date is in the years 1 to 9999"
                        : "a decimal has at most 18 digits, of which 1 to 17 are decimals");
}

PortAnswer PortHandler::read_instant(Word v) {
    const auto* const text = find_string(v);
    if (text == nullptr) return PortAnswer::trapped;
    const auto seconds = parse_instant(*text);
    return seconds ? set_result(*seconds) : trap_on(v, "is not an instant");
}

PortAnswer PortHandler::make_instant(Word v) {
    auto text = write_instant(v);
    if (!text) return trap("an instant is in the years 1 to 9999");
    return set_result_value(Json{std::move(*text)});
}

PortAnswer PortHandler::make_key(Word v) {
    const Json* const parts = find_value(v);
    if (parts == nullptr) return PortAnswer::trapped;
    if (parts->array() == nullptr) return trap_on(v, "is not an array");
    return set_result_value(Json{key_of_parts(*parts)});
}

}  // namespace contract
