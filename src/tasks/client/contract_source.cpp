// SPDX-License-Identifier: Apache-2.0
#include "client/contract_source.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "base/nearest.hpp"
#include "client/client.hpp"
#include "client/contracts/needed_switch.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "log/notes.hpp"
#include "registers/time_zone.hpp"
#include "text/saved_text.hpp"
#include "workbench/testing.hpp"
#include "workbench/trace.hpp"
#include "zones/zones.hpp"

namespace client {

using base::Json;

namespace {

std::string describe_failure(const Source& source, const workbench::TestResult& test) {
    std::string text = "FAILED  " + test.name + '\n' +
                       lang::format_diagnostic(*test.failure, source.text, source.file);
    if (test.calls.empty()) return text;
    const auto& last = test.calls.back();
    text += "  Statements of the last call, " + base::write_json(last.action) + ':';
    for (const auto& line : trace_call(source, last)) text += "\n  " + line;
    return text + '\n';
}

std::string find_mismatch_in(int generation, lang::OperandOrder order, const Json& function,
                             const lang::Lineage& lineage) {
    const Json* source = function.find("source");
    if (source == nullptr || source->string() == nullptr) return "its token contains no source";
    const auto contract = lang::compile(*source->string(), generation, order, lineage);
    if (!contract) return "the source does not compile";
    const auto name = text_of(function, "name");
    const auto action = std::ranges::find(contract->actions, name, &lang::CompiledAction::name);
    if (action == contract->actions.end()) return "the source has no action with this name";
    const auto compiled = lang::payload(*action, {});
    for (const auto& member : *compiled.members()) {
        const Json* registered = function.find(member.name);
        if (registered == nullptr || *registered != member.value)
            return "member " + member.name + " differs";
    }
    return {};
}

/// The compiler takes any label.  Without its zone, each command would read times in its own.
void check_zone(const Source& source) {
    for (const auto& label : source.contract.file.labels)
        if (label.language == registers::kZoneLanguage && !zones::is_known_name(label.text))
            throw RefusedError{fmt::format(
                "{} names the unknown time zone {}. Write a name such as Europe/Berlin.",
                source.file, base::quote_json(label.text))};
}

Source compile_user_file(const std::string& file, int generation, bool may_be_old) {
    const auto bytes = read_bytes(file, text::kContractLimit);
    Source source{file, text::decode_source(bytes, text::Syntax::contract), {}};
    auto contract = lang::compile(source.text, generation);
    if (!contract && may_be_old)
        if (auto old = lang::compile(source.text, 1)) contract = std::move(old);
    if (contract) {
        source.contract = std::move(*contract);
        for (const auto& warning : source.contract.warnings)
            logging::write_note(lang::format_diagnostic(warning, source.text, file));
        if (!may_be_old) check_zone(source);
        return source;
    }
    std::string errors;
    for (const auto& error : contract.error())
        errors += lang::format_diagnostic(error, source.text, file);
    throw RefusedError{file + " does not compile.\n" + errors.substr(0, errors.size() - 1)};
}

}  // namespace

int request_generation(const Node& node) {
    return lang::choose_generation(request_protocol_version(node));
}

Source compile_file(const std::string& file, int generation) {
    return compile_user_file(file, generation, false);
}

Source compile_earlier_file(const std::string& file) {
    return compile_user_file(file, lang::kGeneration, true);
}

Source compile_template(std::string path, std::string_view text, lang::UtcOffset offset,
                        int generation) {
    Source source{std::move(path), std::string{text}, {}};
    if (const auto line = ('\n' + source.text).find("\ncontract ");
        line != std::string::npos && text.contains("today"))
        source.text.insert(source.text.find('\n', line) + 1, offset.write_declaration());
    auto contract = lang::compile(source.text, generation);
    if (!contract)  // the tests compile each template with the newest generation
        throw UsageError{"The template " + source.file + " needs a later protocol version."};
    source.contract = std::move(*contract);
    return source;
}

const lang::CompiledAction& find_action(const Source& source, const std::string& name) {
    const auto& actions = source.contract.actions;
    const auto found = std::ranges::find(actions, name, &lang::CompiledAction::name);
    if (found != actions.end()) return *found;
    std::vector<std::string> names;
    names.reserve(actions.size());
    for (const auto& action : actions) names.push_back(action.name);
    const auto meant = base::closest_match(name, names);
    throw UsageError{source.file + " has no action " + name + '.' +
                     (meant.empty() ? " Its actions are: " + join(names) + '.'
                                    : " Did you mean " + meant + '?')};
}

std::vector<std::string> trace_call(const Source& source, const workbench::MadeCall& call) {
    const auto& compiled = find_action(source, *call.action.find("action")->string());
    return workbench::trace(compiled, source.text, workbench::make_function(compiled), call.action,
                            call.caller, call.block, call.before, workbench::Detail::statements)
        .lines;
}

TestReport run_tests(const Source& source) {
    TestReport report;
    for (const auto& test : workbench::run_tests(source.contract)) {
        ++(test.failure ? report.failed : report.passed);
        report.text +=
            test.failure ? describe_failure(source, test) : "ok      " + test.name + '\n';
    }
    report.text += fmt::format("{} passed, {} failed", report.passed, report.failed);
    return report;
}

std::string find_source_mismatch(const Json& function, const lang::Lineage& lineage) {
    // The token of a function does not say which generation has compiled it.
    std::string newest;
    for (const auto order : lang::kOperandOrders)
        for (int generation = lang::kGeneration; generation >= 1; --generation) {
            auto mismatch = find_mismatch_in(generation, order, function, lineage);
            if (mismatch.empty()) return {};
            if (newest.empty()) newest = std::move(mismatch);
        }
    return newest;
}

std::string join(const std::vector<std::string>& words, const char* separator) {
    std::string text;
    for (const auto& word : words) text += (text.empty() ? "" : separator) + word;
    return text;
}

}  // namespace client
