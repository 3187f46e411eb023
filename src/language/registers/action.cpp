// SPDX-License-Identifier: Apache-2.0
#include "registers/action.hpp"

#include <algorithm>

#include "base/loose_json.hpp"
#include "registers/enum_names.hpp"

namespace registers {

namespace {

constexpr auto kVerbNames = name_enumerators<Verb>({{Verb::written, "written"},
                                                    {Verb::create, "create"},
                                                    {Verb::update, "update"},
                                                    {Verb::remove, "delete"},
                                                    {Verb::erase, "erase"},
                                                    {Verb::recompute, "recompute"},
                                                    {Verb::sign, "sign"},
                                                    {Verb::unsign, "unsign"}});

}  // namespace

std::string_view name_verb(Verb verb) { return kVerbNames.name(verb); }

Verb parse_verb(std::string_view name) { return kVerbNames.parse(name).value_or(Verb::written); }

const Argument& Action::argument(std::string_view path) const {
    static const Argument kUndescribed;
    const auto found = std::ranges::find(arguments, path, &Argument::path);
    return found == arguments.end() ? kUndescribed : *found;
}

ColumnRight Action::make_right(const base::Json& function) const {
    return {.roles = base::loose::list_texts(function, "roles"),
            .condition = condition,
            .needs_reason = reason == Reason::required,
            .needs_own_key = needs_own_key};
}

}  // namespace registers
