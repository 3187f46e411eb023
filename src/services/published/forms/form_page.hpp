// SPDX-License-Identifier: Apache-2.0
// The pages of a form.  As those of a view, they have no script, load nothing, and link only to
// queries.
#pragma once
#include <map>
#include <string>
#include <string_view>

#include "published/forms/fields.hpp"
#include "published/forms/submission.hpp"

namespace published {

/// What differs between two pages of the same form.
struct FormState {
    const FormWords* words = &kEnglishForm;
    std::string retention = {};  // a sentence, or empty
    Submission sent = {};
    std::string_view refusal = {};                       // says why the entry was not saved
    std::map<std::string, std::string> mistakes = {};    // by the name of the field
    std::string office = {};                             // for a form that names none
    std::map<std::string, std::string> file_names = {};  // of the chosen files, by their field
};

std::string write_form_page(const Questionnaire& form, const FormState& state);
std::string write_receipt_page(const Questionnaire& form, const FormState& state,
                               std::string_view number);

}  // namespace published
