// SPDX-License-Identifier: Apache-2.0
#include "workbench/calls.hpp"

#include <algorithm>
#include <stdexcept>

namespace workbench {

using base::Json;
using contract::RecordKey;
using contract::Status;

std::optional<std::string_view> Records::get(const RecordKey& key) const {
    const auto at = records_.find(key);
    if (at != records_.end()) return at->second;
    if (key.collection == "wallets" && wallets_.contains(key.key)) return "{}";
    if (key.collection == "roles" && key.key.starts_with("organisation.") &&
        key.key != "organisation.unknown")
        return R"({"managers":[],"name":"test"})";
    return std::nullopt;
}

void Records::put(const RecordKey& key, const Json& value) {
    records_[key] = base::write_json(value);
}

void Records::apply(const contract::RecordDiff& diff) {
    for (const auto& [key, text] : diff) {
        if (text)
            records_[key] = *text;
        else
            records_.erase(key);
    }
}

std::vector<RecordKey> Records::keys() const {
    std::vector<RecordKey> keys;
    keys.reserve(records_.size());
    for (const auto& [key, text] : records_) keys.push_back(key);
    return keys;
}

std::vector<RecordKey> Records::keys(const std::string& collection) const {
    std::vector<RecordKey> keys;
    for (auto at = records_.lower_bound({collection, ""});
         at != records_.end() && at->first.collection == collection; ++at)
        keys.push_back(at->first);
    return keys;
}

Json Records::to_json() const {
    auto all = Json::object();
    for (const auto& [key, text] : records_) {
        const Json* before = all.find(key.collection);
        auto collection = before == nullptr ? Json::object() : *before;
        collection.set(key.key, *base::parse_json(text));
        all.set(key.collection, std::move(collection));
    }
    return all;
}

base::Result<Records> Records::from_json(const Json& json) {
    Records records;
    if (json.members() == nullptr) return base::Fault::payload_value;
    for (const auto& collection : *json.members()) {
        if (collection.value.members() == nullptr) return base::Fault::payload_value;
        for (const auto& record : *collection.value.members())
            records.put({collection.name, record.name}, record.value);
    }
    return records;
}

base::WalletId test_wallet_id(std::string_view name) { return {base::sha256(name)}; }

std::string describe_trap(const CallReport& report) {
    const auto& text = report.refusal;
    const bool has_port = report.result.status == Status::trapped && text.ends_with(')');
    return has_port ? text.substr(0, text.rfind(" (")) : text;
}

std::string describe_refusal(const lang::CompiledAction& action, const CallReport& report) {
    const int line = report.result.status == Status::refused ? 0 : action.line_of(report.result.pc);
    if (line == 0) return report.refusal;
    return describe_trap(report) + " (line " + std::to_string(line) + ')';
}

const lang::CompiledAction& find_action(const lang::Contract& contract, std::string_view name) {
    return *std::ranges::find(contract.actions, name, &lang::CompiledAction::name);
}

contract::Function make_function(const lang::CompiledAction& action) {
    auto payload = lang::payload(action, {});
    payload.set("iat", 0);
    auto function = contract::parse_function(payload, contract::Limits{});
    if (!function)
        throw RegistrationError{action.name + ": " +
                                std::string{base::rule(function.fault()).text} + ": " +
                                function.error().detail};
    return std::move(*function);
}

CallReport call(const contract::Function& function, const Json& action, const Caller& caller,
                const BlockContext& block, const contract::RecordView& before,
                const contract::Interpreter& interpreter) {
    CallReport report;
    report.result.status = Status::refused;
    if (const auto missing = contract::missing_role(function, caller.roles)) {
        report.refusal = *missing;
        return report;
    }
    if (const auto good = contract::check_arguments(function, action); !good) {
        report.refusal = good.error().detail;
        return report;
    }
    contract::Call context{&action,      caller.id,  caller.roles,
                           block.height, block.time, function.gas_max};
    context.organisation = caller.organisation;
    context.is_key_held = caller.is_key_held;
    report.result = interpreter ? contract::call(function, context, before, interpreter)
                                : contract::call(function, context, before);
    switch (report.result.status) {
        case Status::applied: break;
        case Status::refused:
            report.refusal = report.result.message;
            if (report.refusal.empty()) report.refusal = "refused without a message";
            break;
        case Status::out_of_gas: report.refusal = "out of gas"; break;
        case Status::trapped: report.refusal = report.result.trap; break;
    }
    return report;
}

}  // namespace workbench
