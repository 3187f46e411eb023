// SPDX-License-Identifier: Apache-2.0
#include "workbench/session.hpp"

#include <algorithm>
#include <set>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "lang/types.hpp"
#include "registers/access/reader_sources.hpp"
#include "registers/catalog.hpp"

namespace workbench {

namespace {

namespace loose = base::loose;

std::string read_text_at(const base::Json& action, const std::string& path) {
    const auto& value = registers::find_argument(action, path);
    if (value.integer() != nullptr) return std::to_string(*value.integer());
    return value.string() != nullptr ? *value.string() : "";
}

}  // namespace

void add_readers(const lang::Contract& contract, const contract::RecordView& records,
                 base::Json& action) {
    const auto sources = registers::read_reader_sources(
        find_action(contract, loose::text_or_empty(action, "action")).params);
    if (sources.empty() || action.find(contract::kReadersArgument) != nullptr) return;
    std::set<std::string> readers;
    for (const auto& [argument, collection, key_path, member] : sources) {
        auto id = read_text_at(action, argument);
        if (const auto key = read_text_at(action, key_path);
            id.empty() && contract::is_record_key(key)) {
            const auto parsed = registers::parse_register(contract);
            const auto& lineage = parsed->table(collection).lineage;
            id = loose::text_or_empty(
                lineage.current_form(registers::read_record(records, {collection, key})), member);
        }
        if (contract::is_name(id)) readers.insert(std::move(id));
    }
    action.set(contract::kReadersArgument, base::Json::Array(readers.begin(), readers.end()));
}

Functions make_functions(const lang::Contract& contract) {
    Functions functions;
    for (const auto& action : contract.actions)
        functions.emplace(action.name, make_function(action));
    return functions;
}

MadeCall Session::call(const Invocation& invocation) {
    const Caller caller{test_wallet_id(invocation.wallet), invocation.roles,
                        invocation.organisation, invocation.is_key_held};
    MadeCall made{{}, caller, block, records, {}};
    std::ranges::sort(made.caller.roles);
    auto action = invocation.arguments;
    action.set("action", invocation.action);
    add_readers(*contract_, records, action);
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
    const auto record =
        register_->table(key.collection).lineage.current_form(base::parse_json(*text).value());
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
        fields.push_back({function.parameters[i].name, function.variables.at(i).type,
                          function.parameters[i].optional});
    return lang::make_record_type(std::move(fields), "the arguments");
}

lang::UtcOffset Session::offset() const {
    return contract().file.utc_offset.value_or(lang::UtcOffset{});
}

std::int64_t Session::today() const { return offset().day_of(block.time); }

}  // namespace workbench
