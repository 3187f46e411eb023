// SPDX-License-Identifier: Apache-2.0
#include "registers/form.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/rights/forms.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

bool is_valid_form(const Form& form, const Json& contract) {
    const Json& entry = loose::part_or_null(contract, {"collections", form.collection});
    return !lang::find_form_mistake(form.name, form.columns.size(), form.introduction) &&
           std::ranges::all_of(form.columns, [&](const std::string& column) {
               return std::ranges::count(form.columns, column) == 1 &&
                      !lang::find_asking_obstacle(entry, column);
           });
}

}  // namespace

std::vector<Form> list_forms(const Json& contract) {
    std::vector<Form> forms;
    if (contract.find("retired") != nullptr) return forms;
    std::set<std::string> names;
    for (const Json& view :
         loose::items_or_none(loose::part_or_null(contract, {"description", "views"})))
        names.insert(loose::text_or_empty(view, "name"));
    for (const Json& item :
         loose::items_or_none(loose::part_or_null(contract, {"description", "forms"}))) {
        Form form{loose::text_or_empty(item, "collection"), loose::text_or_empty(item, "name"),
                  loose::list_texts(item, "columns"), loose::text_or_empty(item, "introduction")};
        if (is_valid_form(form, contract) && names.insert(form.name).second)
            forms.push_back(std::move(form));
    }
    return forms;
}

std::vector<std::string> list_askable_columns(const Json& entry) {
    auto columns = loose::list_texts(entry, "members");
    std::erase_if(columns, [&](const std::string& column) {
        return lang::find_asking_obstacle(entry, column).has_value();
    });
    return columns;
}

}  // namespace registers
