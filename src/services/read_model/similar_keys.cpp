// SPDX-License-Identifier: Apache-2.0
#include "read_model/similar_keys.hpp"

#include <algorithm>

#include "text/normal_form.hpp"

namespace read_model {

std::vector<ledger::RecordKey> list_similar_keys(Database& database, const std::string& text) {
    constexpr int kOthersMax = 20;
    std::vector<ledger::RecordKey> keys;
    int others = 0;
    auto row =
        database.query("SELECT name, key FROM looks CROSS JOIN records ON records.id = record "
                       "CROSS JOIN collections ON collections.id = collection WHERE look = ?",
                       {text::look_alike_key(text)});
    while (row.next())
        if (row.view(1) == text || ++others <= kOthersMax)
            keys.push_back({row.text(0), row.text(1)});
    return keys;
}

bool is_one_of_two_keys(Database& database, const std::string& text) {
    const auto keys = list_similar_keys(database, text);
    return std::ranges::any_of(keys, [&](const ledger::RecordKey& other) {
        return other.key != text && text::clean(other.key) == text::clean(text) &&
               std::ranges::contains(keys, ledger::RecordKey{other.collection, text});
    });
}

}  // namespace read_model
