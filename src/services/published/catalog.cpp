// SPDX-License-Identifier: Apache-2.0
#include "published/catalog.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "registers/table.hpp"

namespace published {

namespace {

Offers read_offers(const ledger::State& state) {
    Offers offers;
    for (base::Json& record : registers::read_contract_records(state)) {
        const auto shared = std::make_shared<const base::Json>(std::move(record));
        const auto owns = [&](const std::string& collection) {
            const auto owner = ledger::find_collection_owner(state, collection);
            return owner && owner->contract == base::loose::text_or_empty(*shared, "name");
        };
        for (const auto& view : registers::list_published_views(*shared))
            if (owns(view.collection))
                offers.views.push_back({{shared, {view.collection, view.name}}, view});
        for (const auto& form : registers::list_forms(*shared))
            if (owns(form.collection))
                offers.forms.push_back(std::make_shared<const OfferedForm>(shared, form));
    }
    return offers;
}

}  // namespace

std::shared_ptr<const OfferedForm> Offers::find_form(const ViewName& name) const {
    for (const auto& form : forms)
        if (form->name.collection == name.collection && form->name.view == name.view) return form;
    return nullptr;
}

std::shared_ptr<const Offers> Catalog::read(const engine::View& node) {
    const std::scoped_lock lock{mutex_};
    if (node.tip->id() == tip_) return offers_;
    if (const auto texts = registers::list_contract_texts(node.tip->state);
        !std::ranges::equal(texts, contracts_)) {
        offers_ = std::make_shared<const Offers>(read_offers(node.tip->state));
        contracts_.assign(texts.begin(), texts.end());
    }
    tip_ = node.tip->id();
    return offers_;
}

}  // namespace published
