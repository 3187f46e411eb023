// SPDX-License-Identifier: Apache-2.0
#include "workbench/private_values.hpp"

#include <algorithm>

#include "contract/disclosure.hpp"
#include "workbench/test_values.hpp"

namespace workbench {

using base::Json;

std::string PrivateValues::next_salt() {
    auto salt = std::to_string(++salts_);
    salt.resize(contract::kSaltBytes);
    return salt;
}

base::RuleResult<Json> PrivateValues::seal_arguments(const lang::CompiledAction& action,
                                                     const Json& arguments) {
    std::vector<contract::Disclosure> disclosures;
    const auto salt = [this](std::size_t) { return next_salt(); };
    auto sealed = contract::seal(action.params, arguments, salt, disclosures);
    for (auto& disclosure : disclosures) values_[disclosure.digest] = std::move(disclosure.value);
    return sealed;
}

Json PrivateValues::seal_record(const lang::File& file, const std::string& collection,
                                const Json& record) {
    const auto found = std::ranges::find(file.collections, collection, &lang::Collection::name);
    return found == file.collections.end() ? record : seal(make_stored_type(*found, file), record);
}

Json PrivateValues::seal(const lang::Type& type, const Json& value) {
    if (!type.has_private) return value;
    if (type.is(lang::Type::Kind::sealed)) {
        if (contract::digest_in(value) || (value.array() && value.array()->empty())) return value;
        const auto digest = contract::make_disclosure(next_salt(), value).digest;
        values_[digest] = value;
        return contract::sealed_value(digest);
    }
    Json result = value;
    if (type.is(lang::Type::Kind::list) && result.array())
        for (Json& item : *result.array()) item = seal(*type.item, item);
    if (type.is(lang::Type::Kind::record) && value.members())
        for (const auto& field : *type.fields)
            if (const Json* member = value.find(field.name))
                result.set(field.name, seal(field.type, *member));
    return result;
}

Json PrivateValues::reveal(const Json& value) const {
    if (values_.empty()) return value;
    return contract::reveal(value, [this](const std::string& digest) -> std::optional<Json> {
        const auto found = values_.find(digest);
        if (found == values_.end()) return std::nullopt;
        return found->second;
    });
}

}  // namespace workbench
