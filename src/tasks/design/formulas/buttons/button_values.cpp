// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/buttons/button_values.hpp"

#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/lists/collections.hpp"
#include "contract/contract.hpp"
#include "contract/formats.hpp"
#include "design/file_survey.hpp"
#include "design/formulas/buttons/listed_inputs.hpp"
#include "design/json/optional_members.hpp"
#include "registers/access/readers.hpp"
#include "tables/preview_json.hpp"

namespace design {

using base::Json;

namespace {

constexpr std::size_t kButtonFormulasMax = 64;
constexpr std::size_t kButtonKeysMax = 100;
constexpr std::size_t kButtonFormulaBytesMax = 10'000;

ButtonFormula parse_button_formula(const Json& json) {
    const OptionalMembers given{json, {"collection", "column", "source", "text"}};
    const bool is_stored = given.has("source");
    ButtonFormula formula{given.text(is_stored ? "source" : "text"),
                          is_stored,
                          {client::text_of(json, "collection"), client::text_of(json, "column")}};
    if (is_stored == given.has("text") || formula.text.size() > kButtonFormulaBytesMax)
        throw client::RefusedError{"A formula has either a text or a source."};
    return formula;
}

Json describe_checked_formula(const std::expected<CheckedFormula, tables::Remark>& checked) {
    if (!checked) return Json::object({{"refusal", tables::describe_remark(checked.error())}});
    return Json::object(
        {{"private", checked->is_private}, {"source", checked->source}, {"text", checked->text}});
}

/// Lists each private input whose value the formula would give further readers.
Json::Array describe_exposures(const registers::Register& contract,
                               const registers::DerivedColumns& plan, const std::string& table,
                               const CheckedFormula& formula) {
    const auto list = [](const std::set<std::string>& names) {
        return Json::Array(names.begin(), names.end());
    };
    const auto* column = plan.find(table, formula.column);
    if (column == nullptr) return {};
    Json::Array exposures;
    for (const auto index : column->inputs) {
        const auto& input = plan.inputs().at(index);
        const auto further = registers::find_further_readers(
            contract, {input.collection, input.member}, formula.filled);
        const bool has_organisations =
            further.audience != registers::Audience::owner || further.has_named_organisations;
        if (has_organisations || !further.roles.empty() || !further.views.empty() ||
            !further.certificates.empty())
            exposures.push_back(Json::object({{"certificates", list(further.certificates)},
                                              {"collection", input.collection},
                                              {"column", input.member},
                                              {"organisations", has_organisations},
                                              {"roles", list(further.roles)},
                                              {"views", list(further.views)}}));
    }
    return exposures;
}

/// A formula that gives no value is null among the `columns`.
std::set<std::string> list_tables_with_private_inputs(
    const registers::Register& contract, const registers::DerivedColumns& plan,
    const std::vector<const registers::DerivedColumn*>& columns) {
    std::set<std::string> names;
    for (const auto* column : columns) {
        if (column == nullptr) continue;
        for (const auto index : column->inputs)
            if (const auto& input = plan.inputs().at(index);
                contract.table(input.collection).type_of(input.member).is_private)
                names.insert(input.collection);
    }
    return names;
}

Json::Array compute_records(const client::Node& node, const registers::Register& contract,
                            const ValuesRequest& request, const registers::DerivedColumns& plan,
                            const std::vector<std::string>& names,
                            const std::function<void()>& tick) {
    std::vector<const registers::DerivedColumn*> columns;
    columns.reserve(names.size());
    for (const auto& name : names) columns.push_back(plan.find(request.table, name));
    ListedInputs inputs{node, list_tables_with_private_inputs(contract, plan, columns)};
    inputs.load(request.table, request.keys);
    registers::DerivedEvaluator evaluator{
        plan, inputs, request.today.value_or(contract.utc_offset.day_of(node.clock().now()))};
    Json::Array records;
    for (const auto& key : request.keys) {
        tick();
        const auto* record = inputs.find(request.table, key);
        if (record == nullptr) continue;
        Json::Array values;
        for (const auto* column : columns) {
            const auto cell =
                column != nullptr ? evaluator.evaluate(*column, key) : registers::Cell{};
            values.push_back(cell ? Json::object({{"value", *cell}})
                                  : Json::object({{"cause", name_cause(cell.error().cause)}}));
        }
        records.push_back(
            Json::object({{"key", key},
                          {"revision", base::loose::number_or(record->stored, "revision", 0)},
                          {"values", std::move(values)}}));
    }
    return records;
}

}  // namespace

ValuesRequest ValuesRequest::parse(const Json& json) {
    const OptionalMembers given{json, {"collection", "formulas", "keys", "language", "today"}};
    ValuesRequest request{client::text_of(json, "collection"), given.text("language"),
                          contract::parse_date(given.text("today")), given.texts("keys")};
    for (const Json& formula : client::list_of(json, "formulas"))
        request.formulas.push_back(parse_button_formula(formula));
    if (request.formulas.size() > kButtonFormulasMax || request.keys.size() > kButtonKeysMax ||
        given.has("today") != request.today.has_value() || !contract::is_name(request.table))
        throw client::RefusedError{"The request exceeds a limit."};
    return request;
}

Json compute_button_values(const client::Node& node, const ValuesRequest& request,
                           const std::function<void()>& tick) {
    const auto contract = client::request_owning_register(node, request.table);
    if (!contract->table(request.table).is_declared)
        refuse("no_collection", "No contract declares the table " + request.table + '.');
    ButtonFormulas formulas{*contract, request.table, request.language};
    std::vector<std::expected<CheckedFormula, tables::Remark>> results;
    for (const auto& formula : request.formulas) {
        tick();
        results.push_back(formulas.add(formula));
    }
    const auto plan = formulas.plan();
    Json::Array described;
    std::vector<std::string> names;
    for (const auto& checked : results) {
        described.push_back(describe_checked_formula(checked));
        if (!checked) continue;
        names.push_back(checked->column);
        if (auto exposures = describe_exposures(*contract, plan, request.table, *checked);
            !exposures.empty())
            described.back().set("exposures", std::move(exposures));
    }
    const bool are_valid = names.size() == request.formulas.size();
    return Json::object(
        {{"formulas", std::move(described)},
         {"records", are_valid ? compute_records(node, *contract, request, plan, names, tick)
                               : Json::Array{}}});
}

}  // namespace design
