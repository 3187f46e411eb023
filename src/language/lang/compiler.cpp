// SPDX-License-Identifier: Apache-2.0
#include "lang/compiler.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <tuple>

#include "base/base64url.hpp"
#include "contract/contract.hpp"
#include "contract/disclosure.hpp"
#include "lang/checker.hpp"
#include "lang/clearing.hpp"
#include "lang/derived/derived_columns.hpp"
#include "lang/description.hpp"
#include "lang/generator.hpp"
#include "lang/lexer.hpp"
#include "lang/parser.hpp"
#include "lang/parts/part_limits.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/emptied_cells.hpp"
#include "lang/registers/expansion.hpp"
#include "lang/registers/faults.hpp"
#include "lang/registers/readers.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/registers/signed_writes.hpp"
#include "lang/registers/whole_quotients.hpp"
#include "lang/rights/columns.hpp"
#include "lang/rights/rights_checker.hpp"

namespace lang {

using base::Json;

namespace {

constexpr const char* kProtocol4Advice =
    "protocol version 4 has room for this contract, and the admins switch to it with `jotchain "
    "network params --protocol-version 4`";

/// Sorts by position and drops what exceeds kDiagnosticsMax.
std::vector<Diagnostic> sorted(std::vector<Diagnostic> diagnostics) {
    std::ranges::sort(diagnostics, {}, [](const Diagnostic& d) {
        return std::tuple{d.position.line, d.position.column, d.message};
    });
    // Generated code can repeat a fault of its declaration.
    const auto repeated = std::ranges::unique(
        diagnostics, {}, [](const Diagnostic& d) { return std::tie(d.position, d.message); });
    diagnostics.erase(repeated.begin(), repeated.end());
    if (diagnostics.size() > kDiagnosticsMax) diagnostics.resize(kDiagnosticsMax);
    return diagnostics;
}

/// The parameters of an action as one object type.
TypeExpr arguments_type(const Function& action) {
    TypeExpr type;
    type.position = action.position;
    type.name = "{}";
    for (const auto& parameter : action.parameters)
        type.members.push_back(
            {parameter.position, parameter.name, parameter.type_expr, parameter.optional});
    return type;
}

/// Returns the protocol version whose limits the file gets.
std::int64_t choose_limits(const File& file) { return file.generation >= 5 ? 4 : 3; }

/// The schema of a private value is only a description, so the rules for registration ignore it.
bool has_valid_private_schemas(const Json& schema, std::int64_t version) {
    if (const auto plain = contract::plain_schema(schema))
        return contract::Schema::parse(*plain, version).has_value();
    if (const Json* items = schema.find("items")) return has_valid_private_schemas(*items, version);
    const Json* properties = schema.find("properties");
    return properties == nullptr ||
           std::ranges::all_of(*properties->members(), [version](const auto& property) {
               return has_valid_private_schemas(property.value, version);
           });
}

/// Clients take the readers from the schema, because the state keeps that of each version.
void add_readers_argument(Json& params, const Json::Array& readers) {
    const auto text = readers.empty() ? "Further organisations that may read the private values."
                                      : "readers " + base::write_json(readers);
    auto properties = *params.find("properties");
    properties.set(
        contract::kReadersArgument,
        Json::object(
            {{"description", text},
             {"items", Json::object({{"maxLength", 64}, {"minLength", 1}, {"type", "string"}})},
             {"maxItems", contract::kFurtherReadersMax},
             {"minItems", 0},
             {"type", "array"}}));
    params.set("properties", std::move(properties));
}

Diagnostic describe_large_program(const Function& action) {
    return {action.position, "the program of " + quoted(action.name) + " is too large",
            action.generated_for.empty()
                ? "split it into several actions"
                : "give " + quoted(action.generated_for) +
                      " fewer members or rules; each `unique` and `ref` adds much"};
}

std::expected<CompiledAction, Diagnostic> compile_action(const File& file, const Function& action,
                                                         const TypeTable& types) {
    auto params = types.schema(arguments_type(action));
    if (!params)
        return std::unexpected{
            Diagnostic{action.position,
                       "the types of the parameters of " + quoted(action.name) + " are too large",
                       "their JSON Schema has more than 64 KiB"}};
    if (!has_valid_private_schemas(*params, choose_limits(file)))
        return std::unexpected{Diagnostic{
            action.position, "nodes could not check a private parameter of " + quoted(action.name),
            file.generation >= 5
                ? "its type is nested too deeply, or has more than 256 allowed values"
                : "its type is nested too deeply, or has more than 64 allowed values"}};
    if (action.takes_own_values())
        add_readers_argument(*params, describe_readers(action, file).value());
    auto generated = generate(file, action);
    if (!generated) return std::unexpected{describe_large_program(action)};
    CompiledAction compiled;
    compiled.name = action.name;
    compiled.version = file.version;
    compiled.params = std::move(*params);
    compiled.collections.assign(generated->collections.begin(), generated->collections.end());
    compiled.roles = action.roles;
    std::ranges::sort(compiled.roles);
    compiled.gas_max = action.gas.value_or(kDefaultGas);
    compiled.cells = generated->program.cells;
    compiled.image = std::move(generated->program.image);
    compiled.lines = std::move(generated->program.lines);
    compiled.variables = std::move(generated->variables);
    for (const auto& parameter : action.parameters) compiled.parameters.push_back(parameter.name);
    return compiled;
}

/// Returns the first line that a token could not contain, or 0.  Tokens are JSON, so a source must
/// be valid UTF-8 without NUL.
int find_invalid_line(std::string_view source) {
    const auto is_valid = [](std::string_view text) {
        return base::is_utf8(text) && text.find('\0') == std::string_view::npos;
    };
    if (is_valid(source)) return 0;
    int line = 1;
    while (is_valid(line_of(source, line))) ++line;
    return line;
}

/// Returns an error if every network would refuse to register the action.  The language allows some
/// things that a function token cannot contain, such as very deep nesting.
std::optional<Diagnostic> check_registration(const CompiledAction& action, const Function& source,
                                             const File& file) {
    const auto position = source.position;
    auto token = payload(action, {});
    token.set("iat", 0);
    const auto explain = [&](const base::Refusal& refusal) {
        if (refusal.detail == "collections")
            return Diagnostic{position, quoted(action.name) + " uses too many collections",
                              "split it into several actions"};
        if (refusal.detail == "image") return describe_large_program(source);
        if (refusal.detail == "roles")
            return Diagnostic{position, quoted(action.name) + " has too many roles", ""};
        return Diagnostic{position, "no network would register " + quoted(action.name),
                          std::string{base::rule(refusal.fault).text} +
                              (refusal.detail.empty() ? "" : ": " + refusal.detail)};
    };
    const auto text = base::write_json(token);
    const auto read = base::parse_json(text);
    if (!read) return explain({read.fault(), ""});
    const contract::Limits limits{.cells_max = 65'536,
                                  .gas_per_tx_max = base::kJsonIntegerMax,
                                  .protocol_version = choose_limits(file)};
    const auto function = contract::parse_function(*read, limits);
    if (!function) return explain(function.error());
    if (file.has_parts() && text.size() > kPartBytesWithAnyKey)
        return describe_large_program(source);
    return std::nullopt;
}

/// `only`: the name of the only action to compile; all if it is empty.
void compile_actions(Contract& contract, const TypeTable& types, std::string_view only,
                     std::vector<Diagnostic>& diagnostics) {
    for (const auto& function : contract.file.functions) {
        if (!function.is_action || (!only.empty() && function.name != only)) continue;
        if (contract.actions.size() == limit_actions(contract.file))
            return diagnostics.push_back({function.position,
                                          "this file has more than " +
                                              std::to_string(limit_actions(contract.file)) +
                                              " actions",
                                          "move some of them to another file"});
        auto compiled = compile_action(contract.file, function, types);
        if (!compiled) return diagnostics.push_back(std::move(compiled.error()));
        if (auto error = check_registration(*compiled, function, contract.file))
            diagnostics.push_back(*error);
        contract.actions.push_back(std::move(*compiled));
    }
}

/// Gives the contract the description that a node gets by joining its parts.
void describe_as_joined(Contract& contract, std::string_view source,
                        std::vector<Diagnostic>& diagnostics) {
    const auto parts = split_contract(contract, source);
    if (auto error = find_exceeded_part_limit(parts, contract.file))
        return diagnostics.push_back(std::move(*error));
    Json::Array described;
    for (const auto& one : parts.description_parts) described.push_back(one.part);
    contract.description = *contract::join_parts(parts.token, described).find("description");
}

void inherit_lineage(File& file, const Lineage& lineage) {
    for (auto& collection : file.collections) {
        if (!collection.declared || collection.is_foreign) continue;
        auto& declared = *collection.declared;
        if (lineage.contains(collection.name)) declared.lineage = lineage.at(collection.name);
        declared.lineage.add_version(describe_names(declared));
    }
}

std::expected<Contract, std::vector<Diagnostic>> compile(std::string_view source, int generation,
                                                         OperandOrder order, const Lineage& lineage,
                                                         std::string_view only) {
    std::vector<Diagnostic> diagnostics;
    if (const int line = find_invalid_line(source))
        return std::unexpected{std::vector<Diagnostic>(
            1, {{line, 1}, "this line is not valid UTF-8 text", "save the file as UTF-8"})};
    Contract contract;
    const auto fail = [&] {
        explain_derived_uses(contract.file, diagnostics);
        return std::unexpected{sorted(std::move(diagnostics))};
    };
    contract.file = parse(source, diagnostics);
    // After a syntax error the tree is incomplete, and the checker would report unknown names.
    if (!diagnostics.empty()) return fail();
    contract.file.generation = generation;
    contract.file.operand_order = order;
    if (!contract.file.has_parts() && source.size() > kWholeSourceBytesMax)
        return std::unexpected{std::vector(1, describe_large_source(source, kWholeSourceBytesMax))};
    if (generation >= 4) inherit_lineage(contract.file, lineage);
    check_generation(contract.file, diagnostics);
    TypeTable types{contract.file, diagnostics};
    resolve_collections(contract.file, types);
    if (diagnostics.empty()) resolve_derived_columns(contract.file, diagnostics);
    std::vector<RightsFault> faults;
    if (generation >= 2 && diagnostics.empty()) faults = find_rights_faults(contract.file);
    std::erase_if(faults, [](const auto& one) { return one.kind == RightsFault::Kind::old_code; });
    contract.expansion = expand(contract.file, types, diagnostics);
    // The checker would miss the generated actions.
    if (!contract.file.name.empty() && !diagnostics.empty()) return fail();
    contract.warnings = check(contract.file, types, diagnostics);
    if (diagnostics.empty())
        for (const auto& fault : faults)
            (fault.diagnostic.is_warning ? contract.warnings : diagnostics)
                .push_back(fault.diagnostic);
    if (!diagnostics.empty()) return fail();
    compile_actions(contract, types, only, diagnostics);
    if (!contract.file.name.empty() && only.empty() && diagnostics.empty()) {
        contract.collections = describe_collections(contract.file, source, types, diagnostics);
        contract.description =
            describe_contract(contract.file, contract.collections, types, diagnostics);
        if (contract.file.has_parts() && diagnostics.empty())
            describe_as_joined(contract, source, diagnostics);
    }
    if (!diagnostics.empty()) return fail();
    if (contract.actions.empty())
        return std::unexpected{std::vector<Diagnostic>(
            1, {{}, "this file has no action", "add one: `action name(parameter: Type) { … }`"})};
    contract.tests = contract.file.tests;
    return contract;
}

}  // namespace

int line_at(const std::vector<int>& lines, std::int64_t pc) {
    const auto at = static_cast<std::size_t>(pc / 3);
    return pc >= 0 && at < lines.size() ? lines[at] : 0;
}

std::expected<Contract, std::vector<Diagnostic>> compile(std::string_view source, int generation,
                                                         OperandOrder order,
                                                         const Lineage& lineage) {
    auto contract = compile(source, generation, order, lineage, {});
    if (!contract && generation == 4 && compile(source, 5, order, lineage, {})) {
        auto& first = contract.error().front();
        first.hint += (first.hint.empty() ? "" : "; ") + std::string{kProtocol4Advice};
    }
    if (!contract) return contract;
    auto& warnings = contract->warnings;
    std::ranges::move(find_uncleared_members(contract->file), std::back_inserter(warnings));
    std::ranges::move(find_lost_reasons(contract->file), std::back_inserter(warnings));
    std::ranges::move(find_expiring_reasons(contract->file), std::back_inserter(warnings));
    std::ranges::move(find_sign_off_gaps(contract->file), std::back_inserter(warnings));
    std::ranges::move(find_whole_quotients(contract->file), std::back_inserter(warnings));
    std::ranges::move(find_unbound_writes(contract->file), std::back_inserter(warnings));
    std::ranges::move(find_tests_of_emptied_cells(contract->file), std::back_inserter(warnings));
    warnings = sorted(std::move(warnings));
    return contract;
}

std::string with_version(std::string_view source, std::int64_t version) {
    std::vector<Diagnostic> diagnostics;
    const auto tokens = lex(source, diagnostics);
    const std::string number = std::to_string(version);
    // If the file declares several versions, the parser uses the last one.
    for (std::size_t i = tokens.size(); i-- > 1;) {
        if (tokens[i].kind != Token::Kind::integer || tokens[i - 1].kind != Token::Kind::name ||
            tokens[i - 1].text != "version")
            continue;
        const auto line = line_of(source, tokens[i].position.line);
        const auto from = static_cast<std::size_t>(line.data() - source.data()) +
                          static_cast<std::size_t>(tokens[i].position.column - 1);
        return std::string{source.substr(0, from)} + number +
               std::string{source.substr(from + tokens[i].size)};
    }
    return "version " + number + "; " + std::string{source};
}

Json payload(const CompiledAction& action, std::string_view source) {
    auto payload = Json::object(
        {{"cells", action.cells},
         {"collections", Json::Array(action.collections.begin(), action.collections.end())},
         {"gas_max", action.gas_max},
         {"image", base::base64url(oisc::encode(action.image))},
         {"name", action.name},
         {"params", action.params},
         {"roles", Json::Array(action.roles.begin(), action.roles.end())},
         {"version", action.version}});
    if (!source.empty()) payload.set("source", std::string{source});
    return payload;
}

Json contract_payload(const Contract& contract, std::string_view source,
                      const std::vector<std::string>& function_ids) {
    auto token = Json::object({{"collections", contract.collections},
                               {"description", contract.description},
                               {"functions", Json::Array(function_ids.begin(), function_ids.end())},
                               {"name", contract.file.name},
                               {"source", base::hex(base::sha256(source))},
                               {"version", contract.file.version}});
    const auto roles = list_powerful_roles(contract.file);
    if (contract.file.generation >= 3 && !roles.empty())
        token.set("powerful_roles", Json::Array(roles.begin(), roles.end()));
    return token;
}

ContractParts split_contract(const Contract& contract, std::string_view source) {
    Json::Array functions;
    for (const auto& action : contract.actions) functions.push_back(payload(action, {}));
    return {contract_payload(contract, source, {}), functions, source};
}

std::vector<int> source_lines(const Json& function_payload, const Lineage& lineage) {
    const Json* source = function_payload.find("source");
    const Json* name = function_payload.find("name");
    const Json* image = function_payload.find("image");
    if (source == nullptr || name == nullptr || image == nullptr) return {};
    // Only the record of the newest version of a contract says which generation has compiled it.
    for (const auto order : kOperandOrders)
        for (int generation = kGeneration; generation >= 1; --generation) {
            auto contract = compile(*source->string(), generation, order, lineage, *name->string());
            if (contract &&
                base::base64url(oisc::encode(contract->actions.front().image)) == *image->string())
                return std::move(contract->actions.front().lines);
        }
    return {};
}

int read_generation(const Json& contract) {
    const Json* description = contract.find("description");
    const Json* number = description == nullptr ? nullptr : description->find("compiler");
    if (number == nullptr || number->integer() == nullptr) return 1;
    return static_cast<int>(std::clamp<std::int64_t>(*number->integer(), 1, kGeneration + 1));
}

}  // namespace lang
