// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/contract_call.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

#include "cli/common_options.hpp"
#include "client/changes/node_records.hpp"
#include "client/clock.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "registers/period.hpp"
#include "workbench/given.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

bool is_hidden(const lang::Contract& contract, const std::string& name) {
    return std::ranges::any_of(contract.file.collections, [&](const lang::Collection& collection) {
        return collection.is_hidden && collection.name == name;
    });
}

void read_records(const std::string& file, workbench::Session& session) {
    const auto records = workbench::Records::from_json(read_json(file, text::kRecordsLimit));
    if (!records)
        throw RefusedError{
            file + " does not contain records in the form {\"collection\": {\"key\": value}}."};
    for (const auto& key : records->keys())
        if (!is_hidden(session.contract(), key.collection))
            workbench::put_given(session, key, *base::parse_json(*records->get(key)));
}

/// Reads `2027-03-01` or `2027-03-01T08:30:00Z`.
base::Time parse_call_time(const std::string& text, lang::UtcOffset offset) {
    if (text.empty()) return now();
    const auto moment = registers::Moment::parse(text);
    if (!moment || moment->first({}).seconds < 0)
        throw UsageError{"--at must be a date from 1970 on, such as 2027-03-01, or a time in UTC, "
                         "such as 2027-03-01T08:30:00Z."};
    return moment->first(offset);
}

workbench::Trace trace_action(const CallOptions& options, const Source& source,
                              workbench::Detail detail, workbench::Session& session) {
    session.block.time = parse_call_time(options.time, session.offset());
    const auto& action = find_action(source, options.action);
    auto json = parse_user_json(options.arguments.empty() ? "{}" : options.arguments, "arguments");
    if (json.members() == nullptr)
        throw UsageError{"The arguments must be a JSON object, for example {\"id\":\"B1\"}."};
    json.set("action", action.name);
    workbench::Caller caller{workbench::test_wallet_id(options.caller), options.roles,
                             options.organisation};
    if (const auto id = base::id_from_text<base::WalletId>(options.caller)) caller.id = *id;
    std::ranges::sort(caller.roles);
    const auto run = [&](const contract::RecordView& records) {
        workbench::add_readers(source.contract, records, json);
        const auto sealed = session.values.seal_arguments(action, json);
        if (!sealed) throw RefusedError{sealed.error().detail};
        return workbench::trace(action, source.text, workbench::make_function(action), *sealed,
                                caller, session.block, records, detail);
    };
    const auto& common = options.common;
    if (!options.records.empty()) {
        read_records(options.records, session);
        return run(session.records);
    }
    if (common.node_url.empty() && !std::filesystem::exists(common.home + "/api.url"))
        return run(workbench::Records{});
    return run(NodeRecords{common.node()});
}

}  // namespace

void add_call_options(cli::Command& command, CallOptions& options) {
    command.add_text("file", options.file, "source of the contract").required();
    command.add_text("action", options.action, "action to call").required();
    command.add_text("arguments", options.arguments,
                     "JSON object with the arguments of the action, by name");
    command.add_text("--as WALLET", options.caller,
                     "wallet that calls the action: a name as in tests, or an id");
    command.add_text("--of ORGANISATION", options.organisation,
                     "id of the organisation of this wallet");
    command.add_list("--role ROLE", options.roles,
                     "role of this wallet. Repeat the option for each role.");
    command.add_text(
        "--at TIME", options.time,
        "time of the block in UTC, as 2027-03-01 or 2027-03-01T08:30:00Z (default: now)");
    command.add_text("--state FILE", options.records,
                     "file with the records, as {\"collection\": {\"key\": value}} (default: the "
                     "records of the node, or none without a node)");
    add_common_options(command, options.common, {.node = true});
}

void call_contract(const CallOptions& options, workbench::Detail detail) {
    const auto source = compile_file(options.file);
    const workbench::Functions none;  // the trace makes the call
    workbench::Session session{source.contract, none};
    const auto trace = trace_action(options, source, detail, session);
    const auto& values = session.values;
    for (const auto& line : trace.lines) print(line);
    const auto& [result, refusal] = trace.report;
    if (!refusal.empty()) {
        const int line =
            result.pc == 0 ? 0 : find_action(source, options.action).line_of(result.pc);
        throw RefusedError{line == 0 ? refusal
                                     : fmt::format("{}:{}: {}", options.file, line,
                                                   workbench::describe_trap(trace.report))};
    }
    auto records = Json::object();
    for (const auto& [key, text] : result.diff)
        if (!is_hidden(source.contract, key.collection))
            records.set(key.collection + '/' + key.key,
                        text ? values.reveal(*base::parse_json(*text)) : Json{});
    if (options.common.json) {
        Json::Array events;
        for (const auto& event : result.events)
            events.push_back(
                Json::object({{"data", values.reveal(event.data)}, {"text", event.text}}));
        return print_json(Json::object({{"events", std::move(events)},
                                        {"gas", result.gas},
                                        {"instructions", trace.instructions},
                                        {"records", std::move(records)}}));
    }
    for (const auto& event : result.events)
        print(event.text + ": " + base::write_json(values.reveal(event.data)));
    for (const auto& record : *records.members())
        print(record.name + " = " + base::write_json(record.value));
    print(fmt::format("gas {}, {} instructions; nothing was sent", result.gas, trace.instructions));
}

}  // namespace programs
