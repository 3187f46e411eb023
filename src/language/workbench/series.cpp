// SPDX-License-Identifier: Apache-2.0
#include "workbench/series.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "contract/formats.hpp"
#include "registers/table.hpp"
#include "workbench/random_values.hpp"
#include "workbench/testing.hpp"

namespace workbench {

using base::Json;
using contract::RecordKey;

namespace {

std::optional<RecordKey> find_named_record(const lang::Collection& collection,
                                           const Json& members) {
    std::vector<std::string> columns;
    for (const auto& member : collection.declared.value().members)
        if (member.is_key) columns.push_back(member.name);
    const auto key = registers::make_record_key(columns, members);
    return key ? std::optional{RecordKey{collection.name, *key}} : std::nullopt;
}

std::string write_call(const Session& session, const Invocation& call) {
    const auto arguments = Value::of_json(call.arguments, session.arguments_type(call.action));
    std::vector<std::string> sources;
    for (const auto& name : find_action(session.contract(), call.action).parameters) {
        const auto* given = arguments.find(name);
        sources.push_back(given != nullptr ? given->to_source() : kOmittedArgument);
    }
    while (!sources.empty() && sources.back() == kOmittedArgument) sources.pop_back();
    auto text = fmt::format("{}({}) by \"{}\"", call.action, fmt::join(sources, ", "), call.wallet);
    for (const auto wallet : kRandomWallets) {
        const auto id = base::quote_json(base::text(test_wallet_id(wallet)));
        for (auto at = text.find(id); at != std::string::npos; at = text.find(id))
            text.replace(at, id.size(), fmt::format("wallet(\"{}\")", wallet));
    }
    if (!call.organisation.empty()) text += " of " + base::quote_json(call.organisation);
    if (!call.roles.empty()) text += fmt::format(" as {}", fmt::join(call.roles, ", "));
    return text;
}

}  // namespace

std::optional<RecordKey> find_target(const Session& session, const Invocation& invocation) {
    const Json& arguments = invocation.arguments;
    if (const auto& described = session.described().action(invocation.action);
        described.verb != registers::Verb::written) {
        const Json* members =
            described.takes_record() ? arguments.find(registers::kRecordArgument) : &arguments;
        if (members == nullptr) return std::nullopt;
        return find_named_record(*session.find_collection(described.collection), *members);
    }
    const auto& action = find_action(session.contract(), invocation.action);
    for (const auto& name : action.parameters) {
        const auto format =
            contract::Format::of_schema(*action.params.find("properties")->find(name));
        const Json* key = arguments.find(name);
        if (format && format->kind == contract::Format::Kind::ref && key != nullptr)
            return RecordKey{format->collection, *key->string()};
    }
    return std::nullopt;
}

MadeCall make_planned_call(Session& session, PlannedCall& plan) {
    session.block.time = plan.time;
    if (plan.has_right_revision) {
        const auto target = find_target(session, plan.invocation);
        const auto record = target ? session.read(*target) : std::nullopt;
        if (const Value* revision = record ? record->find("revision") : nullptr)
            plan.invocation.arguments.set("revision", revision->to_json());
    }
    return session.call(plan.invocation);
}

std::optional<Defect> find_defect(const Session& session, const MadeCall& call) {
    using enum contract::Status;
    const auto& result = call.report.result;
    if (result.status == refused) return std::nullopt;
    if (result.status != applied) {
        const auto& action = find_action(session.contract(), *call.action.find("action")->string());
        return Defect{fmt::format("{} {}", action.name, result.status == trapped ? result.pc : -1),
                      "stopped the program: " + describe_refusal(action, call.report)};
    }
    const auto broken = find_broken_invariant(session);
    if (!broken) return std::nullopt;
    const auto name = base::quote_json(broken->name);
    return Defect{name, "broke the invariant " + name + ": " + broken->reason};
}

Session begin_series(const lang::Contract& contract, const Functions& functions) {
    Session session{contract, functions};
    for (const auto wallet : kRandomWallets) session.records.add_wallet(test_wallet_id(wallet));
    return session;
}

std::string write_test(const Session& session, const Series& series, const std::string& name) {
    std::string text = "test " + base::quote_json(name) + " {\n";
    auto seconds = BlockContext{}.time.seconds;
    for (const auto& [invocation, time, has_right_revision] : series) {
        // Only a `contract` has dates.  A later time is always the start of a day.
        if (time.seconds != seconds && session.contract().file.name.empty())
            text += fmt::format("    at time + {};\n", time.seconds - seconds);
        else if (time.seconds != seconds)
            text += fmt::format("    at {};\n",
                                contract::write_date(session.offset().day_of(time)).value());
        seconds = time.seconds;
        text += "    " + write_call(session, invocation) + ";\n";
    }
    return text + "}";
}

}  // namespace workbench
