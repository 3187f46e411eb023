// SPDX-License-Identifier: Apache-2.0
#include "design/service.hpp"

#include <chrono>
#include <optional>
#include <utility>
#include <variant>

#include "api/json_response.hpp"
#include "client/changes/compared_contract.hpp"
#include "client/client.hpp"
#include "client/contracts/needed_switch.hpp"
#include "client/contracts/role_limit.hpp"
#include "client/contracts/upload_plan.hpp"
#include "client/lists/collections.hpp"
#include "client/node.hpp"
#include "design/contract_room.hpp"
#include "design/formulas/buttons/button_values.hpp"
#include "design/formulas/formula_edits.hpp"
#include "design/json/design_json.hpp"
#include "design/json/edit_json.hpp"
#include "design/second_workbook/extension.hpp"
#include "design/source_edits.hpp"
#include "design/upgrading/corrections.hpp"
#include "lang/parser.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/registers/signed_writes.hpp"
#include "registers/period.hpp"
#include "registers/register_json.hpp"
#include "registers/sentence.hpp"
#include "tables/preview_json.hpp"
#include "templates/catalog.hpp"

namespace design {

using base::Json;

namespace {

constexpr std::size_t kChoicesBytesMax = 1 << 20;
constexpr std::size_t kCellsBytesMax = 4 << 20;
constexpr std::size_t kCompiledBodyBytesMax = 4 << 20;
constexpr std::size_t kGrantsMax = 100;
constexpr std::chrono::seconds kDesignTimeMax{120};

/// The result sends a sign of life, and throws once the time is up.  It also throws if the client
/// has left.  Reading a sheet and compiling are not interrupted: the limits of size bound them.
std::function<void()> start_time_limit(const tables::TableCall& call) {
    call.stream("{}\n");
    return [&call, end = call.node.clock().steady_now() + kDesignTimeMax] {
        if (call.node.clock().steady_now() > end)
            refuse("too_slow", "The node has given up after 2 minutes. Use a smaller file, or "
                               "`jotchain contract new --from FILE`.");
        call.stream("{}\n");
    };
}

api::Response refuse_design_body(const std::string& expected) {
    return api::problem(400, "Bad Request",
                        "The body must be " + expected + ", which /v1/openapi.json describes.");
}

/// Does what `start_time_limit` does, and refuses a network that must switch first.
std::function<void()> start_design(const tables::TableCall& call) {
    auto tick = start_time_limit(call);
    if (const auto refusal =
            client::describe_needed_switch(client::request_protocol_version(call.node)))
        refuse("needs_switch", *refusal);
    return tick;
}

/// A register that is too large is no refusal, because the page needs its form to leave columns
/// out.
api::Response answer_proposal(const tables::TableCall& call) {
    const std::string_view body = call.body;
    const auto end = body.find('\n');
    Choices choices;
    try {
        choices = parse_choices(
            base::parse_json(end <= kChoicesBytesMax ? body.substr(0, end) : "").value_or(Json{}));
    } catch (const client::RefusedError&) {
        return refuse_design_body("a line of at most 1 MiB, and then the file. The line has "
                                  "DesignChoices");
    }
    const auto tick = start_design(call);
    choices.retired = request_retired_names(call.node);
    const auto surveys = survey_file(body.substr(end + 1), choices, tick);
    Json described;
    if (choices.add_to.empty()) {
        auto proposal = propose(surveys, choices, tick);
        fit_into_contract(surveys, proposal, choices, tick);
        described = describe_proposal(surveys, proposal, choices);
    } else {
        const auto extension = extend_register(request_register(call.node, choices.add_to, tick),
                                               surveys, choices, tick);
        described = describe_proposal(extension.surveys, extension.proposal, extension.choices);
        described.set("register", extension.description);
    }
    return api::json_response(Json::object({{"proposal", std::move(described)}}));
}

Json describe_errors(const std::vector<lang::Diagnostic>& diagnostics, const std::string& source) {
    Json::Array list;
    for (const auto& one : diagnostics) {
        list.push_back(Json::object({{"hint", one.hint},
                                     {"line", one.position.line},
                                     {"message", one.message},
                                     {"text", lang::line_of(source, one.position.line)}}));
    }
    return Json::object({{"errors", std::move(list)}, {"source", source}});
}

std::vector<registers::Sentence> list_draft_warnings(const lang::File& file) {
    std::vector<registers::Sentence> warnings;
    for (const auto& collection : file.collections)
        if (lang::has_expiring_reasons(collection))
            warnings.push_back(registers::make_sentence(
                {"reasons.expire", "The required reasons of {} are deleted after a week, because "
                                   "it keeps no history."},
                collection.name));
    for (const auto& gap : lang::find_sign_off_gaps(file))
        warnings.push_back(registers::make_sentence(
            {"source.warning", "In line {} of the source, {}."}, gap.position.line,
            registers::make_english_sentence(gap.message)));
    return warnings;
}

/// What a request wants beside the compiled contract.
struct DraftOptions {
    /// Throws RefusedError for a wrong member.
    explicit DraftOptions(const Json& request) {
        if (request.find("signer") != nullptr) signer = client::text_of(request, "signer");
        if (request.find("labels") != nullptr) language = client::text_of(request, "labels");
        if (signer && !base::id_from_text<base::WalletId>(*signer))
            throw client::RefusedError{"`signer` is no id."};
    }

    std::optional<std::string> signer;
    std::optional<std::string> language;
};

Json describe_draft(const client::Node& node, const registers::ContractDraft& contract,
                    const DraftOptions& options) {
    auto draft = Json::object({{"functions", Json::Array{}}});
    if (options.signer) {
        const lang::ContractParts parts{contract.payload, contract.functions, contract.source};
        draft.set("contract", parts.token);
        draft.set("uploads", client::plan_uploads(node, *options.signer, parts));
    } else {
        draft.set("contract", contract.payload);
        draft.set("functions", contract.functions);
    }
    if (options.language)
        draft.set("register", registers::write_register(*contract.parsed, *options.language));
    return draft;
}

/// Does what `jotchain contract register` does before it signs, except that it runs no tests.
Json compile_draft(const client::Node& node, const std::string& source, const DraftOptions& options,
                   const std::function<void()>& tick) try {
    auto compiled = lang::compile(source);
    tick();
    if (!compiled) return describe_errors(compiled.error(), source);
    if (compiled->file.name.empty())
        refuse("no_contract", "The source must begin with `contract NAME`.");
    auto answer = Json::object({{"source", source}});
    registers::set_sentences(answer, "warnings", list_draft_warnings(compiled->file));
    const client::ComparedContract contract{node, {"", source, std::move(*compiled)}};
    const auto& difference = contract.difference;
    auto draft = describe_draft(node, contract.draft, options);
    draft.set("guards", difference.guards);
    registers::set_sentences(draft, "new_readers", difference.new_readers);
    registers::set_sentences(draft, "obstacles", difference.obstacles);
    registers::set_sentences(draft, "sentences", difference.sentences);
    registers::set_sentences(draft, "takeovers", difference.takeovers);
    answer.set("draft", std::move(draft));
    return answer;
} catch (const client::NextVersionError& error) {
    return describe_errors(error.diagnostics, source);
}

/// The template gets the time zone of the other contracts, so that the days of reports stay.
api::Response answer_template(const tables::TableCall& call, const Json& name,
                              const DraftOptions& options) {
    const auto* found = templates::find_built_in(name.string() != nullptr ? *name.string() : "");
    if (found == nullptr || found->sources.size() != 1) return refuse_design_body("a DesignSource");
    const auto tick = start_design(call);
    const auto zone = registers::choose_utc_offset(client::request_registers(call.node), {});
    const auto& file = found->sources.front();
    const auto source = client::compile_template(file.path, file.text, zone, lang::kGeneration);
    return api::json_response(
        Json::object({{"compiled", compile_draft(call.node, source.text, options, tick)}}));
}

client::RoleGrants parse_grants(const Json::Array& list) {
    if (list.size() > kGrantsMax) throw client::RefusedError{"The list is too long."};
    client::RoleGrants grants;
    for (const Json& grant : list)
        for (auto& role : client::texts_of(grant, "give"))
            grants[client::text_of(grant, "wallet")].insert(std::move(role));
    return grants;
}

void check_grants(const client::Node& node, const client::RoleGrants& grants) {
    const auto excess = client::find_role_excess(node, grants);
    if (!excess) return;
    throw tables::ImportError{{"too_many_roles", excess->describe(),
                               Json::object({{"count", static_cast<std::int64_t>(excess->count)},
                                             {"limit", static_cast<std::int64_t>(excess->limit)},
                                             {"name", excess->name}})}};
}

api::Response answer_compiler(const tables::TableCall& call) {
    if (call.body.size() > kCompiledBodyBytesMax)
        return api::problem(413, "Payload Too Large", "The body has more than 4 MiB.");
    const auto json = base::parse_json(call.body).value_or(Json{});
    const bool is_template = base::has_members(json, {"template"}, {"labels", "signer"});
    std::optional<DraftOptions> options;
    std::string source;
    std::string language;
    std::vector<Edit> edits;
    client::RoleGrants grants;
    try {
        if (!is_template && !base::has_members(json, {"source"},
                                               {"edits", "grants", "labels", "language", "signer"}))
            return refuse_design_body("a DesignSource");
        options.emplace(json);
        if (!is_template) source = client::text_of(json, "source");
        if (json.find("language") != nullptr) language = client::text_of(json, "language");
        if (json.find("grants") != nullptr) grants = parse_grants(client::list_of(json, "grants"));
        if (json.find("edits") != nullptr)
            for (const Json& edit : client::list_of(json, "edits"))
                edits.push_back(parse_edit(edit));
    } catch (const client::RefusedError&) {
        return refuse_design_body("a DesignSource");
    }
    if (is_template) return answer_template(call, *json.find("template"), *options);
    if (source.size() > lang::kSourceBytesMax)
        return api::problem(413, "Payload Too Large",
                            "The source is larger than 1 MiB. Split the contract.");
    const auto tick = start_design(call);
    check_grants(call.node, grants);
    for (auto& edit : edits)
        if (auto* added = std::get_if<AddTable>(&edit.change))
            added->retired = request_retired_names(call.node);
    const auto next =
        edits.empty() ? CorrectedSource{source, {}} : correct_source(edit_source(source, edits));
    tick();
    auto compiled = compile_draft(call.node, next.source, *options, tick);
    if (compiled.find("draft") != nullptr)
        compiled.set("formulas", describe_formulas(next.source, language));
    registers::set_sentences(compiled, "corrections", next.sentences);
    return api::json_response(Json::object({{"compiled", std::move(compiled)}}));
}

api::Response answer_cells(const tables::TableCall& call) {
    if (call.body.size() > kCellsBytesMax)
        return api::problem(413, "Payload Too Large", "The cells have more than 4 MiB.");
    try {
        auto checked =
            check_requested_cells(base::parse_json(call.body).value_or(Json{}), call.node.clock());
        call.stream("{}\n");
        return api::json_response(Json::object({{"cells", std::move(checked)}}));
    } catch (const client::RefusedError&) {
        return refuse_design_body("DesignCells");
    }
}

api::Response answer_values(const tables::TableCall& call) {
    ValuesRequest request;
    try {
        request = ValuesRequest::parse(base::parse_json(call.body).value_or(Json{}));
    } catch (const client::RefusedError&) {
        return refuse_design_body("a DesignValuesRequest with at most 64 formulas and 100 keys");
    }
    const auto tick = start_time_limit(call);
    return api::json_response(
        Json::object({{"values", compute_button_values(call.node, request, tick)}}));
}

api::Response answer_or_refuse(auto answer, const tables::TableCall& call) {
    try {
        return answer(call);
    } catch (const tables::ImportError& error) {
        return api::json_response(
            Json::object({{"refusal", tables::describe_remark(error.remark())}}));
    }
}

}  // namespace

api::Response serve_proposal(const tables::TableCall& call) {
    return answer_or_refuse(answer_proposal, call);
}

api::Response serve_compiler(const tables::TableCall& call) {
    return answer_or_refuse(answer_compiler, call);
}

api::Response serve_values(const tables::TableCall& call) {
    return answer_or_refuse(answer_values, call);
}

api::Response serve_cells(const tables::TableCall& call) {
    return answer_or_refuse(answer_cells, call);
}

}  // namespace design
