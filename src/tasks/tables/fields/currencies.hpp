// SPDX-License-Identifier: Apache-2.0
// Finds the currency in an amount, such as `89,90 €`, and in the label of its column.
#pragma once
#include <string>
#include <string_view>

namespace tables {

struct Amount {
    std::string figure;         // with its sign
    std::string_view currency;  // empty if the text has none; `figure` is then the whole text
};

/// The currency can stand before or after the figure, and after its sign.  Parentheses around
/// both mean a negative amount.
Amount split_amount(std::string_view text);
/// Returns the text without a currency at its beginning.
std::string_view remove_currency(std::string_view text);
/// Returns the first word of a label that is a currency, as in `Fee (EUR)`, or an empty text.
std::string_view find_currency(std::string_view label);
/// Whether both are the same text, or a sign and a code that it can mean, such as `€` and `EUR`.
bool is_same_currency(std::string_view one, std::string_view other);

}  // namespace tables
