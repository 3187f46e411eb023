// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "base/json.hpp"
#include "engine/view.hpp"
#include "published/forms/fields.hpp"
#include "published/offer.hpp"
#include "registers/register.hpp"

namespace published {

/// A form in the present version of the contract that owns its collection.
struct OfferedForm : Offer {
    const registers::Form& form;    // of `contract`
    const registers::Table& table;  // of `contract`
    Questionnaire english;
    Questionnaire german;
    std::string fingerprint;  // of all that a stranger reads

    /// `declared` is one of the forms of `owner`.
    OfferedForm(const registers::SharedRegister& owner, const registers::Form& declared);

    [[nodiscard]] const Questionnaire& choose_language(const FormWords& words) const {
        return &words == &kGermanForm ? german : english;
    }
    /// Says why nobody on this node could accept an entry.  The sentence is not for strangers.
    [[nodiscard]] std::optional<std::string> find_obstacle(const engine::View& node) const;
    /// Returns the table of the linked record that it fills, or an empty text.
    [[nodiscard]] std::string find_linked_collection() const;
    /// Returns a PublishedView of openapi/schemas.json.
    [[nodiscard]] base::Json describe(const engine::View& node) const;
};

}  // namespace published
