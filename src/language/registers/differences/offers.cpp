// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/offers.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "registers/differences/column_facts.hpp"
#include "registers/differences/column_renames.hpp"

namespace registers {

namespace {

/// One version of an offer, with the names that its columns have in `newest`.
class OfferVersion {
  public:
    OfferVersion(const ContractDraft& version, const Register& newest, const OfferName& offer)
        : names_{*version.parsed, newest}, facts_{version, names_} {
        for (const auto& view : version.parsed->published_views) {
            if (offer != OfferName{view.collection, view.name, false}) continue;
            add_columns(view);
            view_ = names_.rename(view);
            view_labels_ = version.parsed->find_view(view.collection, view.name)->labels;
        }
        for (auto form : version.parsed->forms) {
            if (offer != OfferName{form.collection, form.name, true}) continue;
            for (auto& column : form.columns) {
                const auto end = version.parsed->follow_path(form.collection, column);
                facts_.add_column(form.collection, column.substr(0, column.find('.')));
                facts_.add_column(end.collection, end.name);
                column = names_.rename(form.collection, column);
            }
            form_ = std::move(form);
        }
    }
    OfferVersion(OfferVersion&&) = delete;

    [[nodiscard]] bool is_same_as(const OfferVersion& other) const {
        return (view_ || form_) && view_ == other.view_ && form_ == other.form_ &&
               view_labels_ == other.view_labels_ && facts_.is_same_as(other.facts_);
    }

  private:
    void add_columns(const PublishedView& view) {
        for (const auto* columns : {&view.shown_inputs, &view.tested_inputs, &view.derived})
            for (const auto& column : *columns) facts_.add_column(view.collection, column);
        for (const auto& linked : view.linked) add_columns(linked);
    }

    ColumnRenames names_;
    ColumnFacts facts_;
    std::optional<PublishedView> view_;
    std::optional<Form> form_;
    Labels view_labels_;
};

}  // namespace

std::vector<OfferName> list_offers(const Register& contract) {
    std::vector<OfferName> offers;
    offers.reserve(contract.published_views.size() + contract.forms.size());
    for (const auto& view : contract.published_views)
        offers.push_back({view.collection, view.name, false});
    for (const auto& form : contract.forms) offers.push_back({form.collection, form.name, true});
    return offers;
}

bool keeps_offer(const ContractDraft& before, const ContractDraft& after, const OfferName& offer) {
    const OfferVersion seen{before, *after.parsed, offer};
    return seen.is_same_as({after, *after.parsed, offer});
}

void describe_ended_offers(const ContractDraft& before, const ContractDraft& after,
                           ContractDifference& result) {
    const auto remaining = list_offers(*after.parsed);
    for (const auto& offer : list_offers(*before.parsed)) {
        if (!std::ranges::contains(remaining, offer) || keeps_offer(before, after, offer)) continue;
        result.say(offer.is_form ? Wording{"form.switched_off",
                                           "This version switches the form {} off, until a "
                                           "manager switches it on again."}
                                 : Wording{"view.switched_off",
                                           "This version switches the published view {} off, until "
                                           "a manager switches it on again."},
                   base::quote_json(offer.name));
    }
}

}  // namespace registers
