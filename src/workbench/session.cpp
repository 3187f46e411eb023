// SPDX-License-Identifier: Apache-2.0
#include "workbench/session.hpp"

#include <algorithm>

#include "contract/formats.hpp"
#include "lang/types.hpp"
#include "registers/collection_description.hpp"

namespace workbench {

Functions make_functions(const lang::Contract& contract) {
    Functions functions;
    for (const auto& action : contract.actions)
        functions.emplace(action.name, make_function(action));
    return functions;
}

MadeCall Session::call(const Invocation& invocation) {
    const Caller caller{test_wallet_id(invocation.wallet), invocation.roles,
                        invocation.organisation};
    MadeCall made{{}, caller, block, records, {}};
    std::ranges::sort(made.caller.roles);
    auto action = invocation.arguments;
    action.set("action", invocation.action);
    auto sealed = values.seal_arguments(find_action(*contract_, invocation.action), action);
    if (!sealed) {
        made.report.result.status = contract::Status::refused;
        made.report.refusal = sealed.error().detail;
        return made;
    }
    made.action = std::move(*sealed);
    made.report = workbench::call(functions_->at(invocation.action), made.action, made.caller,
                                  block, records);
    records.apply(made.report.result.diff);
    return made;
}

std::optional<Value> Session::read(const contract::RecordKey& key) const {
    const auto text = records.get(key);
    const auto* collection = find_collection(key.collection);
    if (!text || collection == nullptr) return std::nullopt;
    auto record = base::parse_json(*text).value();
    if (const auto* entry = contract_->collections.find(key.collection))
        record = registers::CollectionDescription::parse(*entry).current_form(std::move(record));
    return Value::of_json(values.reveal(record), collection->type);
}

const lang::Collection* Session::find_collection(const std::string& name) const {
    const auto& collections = contract_->file.collections;
    const auto found = std::ranges::find(collections, name, &lang::Collection::name);
    return found == collections.end() || found->is_hidden ? nullptr : &*found;
}

lang::Type Session::arguments_type(const std::string& action) const {
    const auto& function =
        *std::ranges::find(contract_->file.functions, action, &lang::Function::name);
    std::vector<lang::Field> fields;
    fields.reserve(function.parameters.size());
    for (std::size_t i = 0; i < function.parameters.size(); ++i)
        fields.push_back({function.parameters[i].name, function.variables.at(i).type});
    return lang::make_record_type(std::move(fields), "the arguments");
}

lang::UtcOffset Session::offset() const {
    return contract().file.utc_offset.value_or(lang::UtcOffset{});
}

std::int64_t Session::today() const { return offset().day_of(block.time); }

}  // namespace workbench
