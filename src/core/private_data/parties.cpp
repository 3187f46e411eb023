// SPDX-License-Identifier: Apache-2.0
#include "private_data/parties.hpp"

#include <algorithm>
#include <utility>

namespace private_data {

using base::Json;

std::size_t Parties::find(const Party& party) const {
    return static_cast<std::size_t>(std::ranges::find(*list_, party) - list_->begin());
}

std::size_t Parties::add_use(const Party& party) {
    auto number = find(party);
    if (number == uses_.size()) {
        number = static_cast<std::size_t>(std::ranges::find(uses_, 0) - uses_.begin());
        if (number == uses_.size()) uses_.push_back(0);
        auto changed = *list_;
        changed.resize(uses_.size());
        changed[number] = party;
        list_ = std::make_shared<const std::vector<Party>>(std::move(changed));
    }
    ++uses_[number];
    return number;
}

Json Parties::to_json() const {
    Json::Array rows;
    for (const auto& [wallet, opener] : *list_)
        rows.push_back(Json::object(
            {{"opener", opener.hex()}, {"uses", uses_[rows.size()]}, {"wallet", wallet.hex()}}));
    return rows;
}

Parties Parties::from_json(const Json& json) {
    Parties parties;
    std::vector<Party> saved;
    for (const auto& row : *json.array()) {
        saved.push_back({*base::id_from_hex<base::WalletId>(*row.find("wallet")->string()),
                         *base::id_from_hex<wire::ReaderId>(*row.find("opener")->string())});
        parties.uses_.push_back(*row.find("uses")->integer());
    }
    parties.list_ = std::make_shared<const std::vector<Party>>(std::move(saved));
    return parties;
}

}  // namespace private_data
