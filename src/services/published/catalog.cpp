// SPDX-License-Identifier: Apache-2.0
#include "published/catalog.hpp"

#include <algorithm>

#include "ledger/contracts/ownership.hpp"
#include "registers/catalog.hpp"

namespace published {

namespace {

Offers read_offers(const ledger::State& state) {
    Offers offers;
    for (const auto& shared : registers::list_registers(state)) {
        const auto owns = [&](const std::string& collection) {
            const auto owner = ledger::find_collection_owner(state, collection);
            return owner && owner->contract == shared->name;
        };
        for (const auto& view : shared->published_views)
            if (owns(view.collection))
                offers.views.push_back({{shared, {view.collection, view.name}}, view});
        for (const auto& form : shared->forms)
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
