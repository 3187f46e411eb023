// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/buttons/button_values.hpp"

#include <map>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/lists/collections.hpp"
#include "contract/contract.hpp"
#include "contract/formats.hpp"
#include "design/file_survey.hpp"
#include "design/formulas/buttons/edited_inputs.hpp"
#include "design/formulas/buttons/listed_inputs.hpp"
#include "design/json/optional_members.hpp"
#include "registers/access/readers.hpp"
#include "tables/preview_json.hpp"
#include "zones/zones.hpp"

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

Json describe_button_cell(const registers::Cell& cell) {
    return cell ? Json::object({{"value", *cell}})
                : Json::object({{"cause", name_cause(cell.error().cause)}});
}

/// Returns those of the columns whose cells differ, by name.
Json describe_derived_changes(const std::vector<const registers::DerivedColumn*>& columns,
                              const std::string& key, registers::DerivedEvaluator& before,
                              registers::DerivedEvaluator& after) {
    auto changes = Json::object({});
    for (const auto* column : columns) {
        const auto old = before.evaluate(*column, key);
        if (const auto next = after.evaluate(*column, key); next != old)
            changes.set(column->name, Json::object({{"after", describe_button_cell(next)},
                                                    {"before", describe_button_cell(old)}}));
    }
    return changes;
}

Json::Array compute_records(const client::Node& node, const registers::Register& contract,
                            const ValuesRequest& request, const registers::DerivedColumns& plan,
                            const std::vector<CheckedFormula>& formulas,
                            const std::function<void()>& tick) {
    std::vector<const registers::DerivedColumn*> columns;
    std::set<std::string> edited;
    for (const auto& formula : formulas) {
        if (columns.size() < request.edits) edited.insert(formula.filled.name);
        columns.push_back(plan.find(request.table, formula.column));
    }
    const auto following =
        list_following_columns(plan, contract.table(request.table), edited, request.adds_to);
    auto with_private = list_tables_with_private_inputs(contract, plan, columns);
    with_private.merge(list_tables_with_private_inputs(contract, plan, following));
    ListedInputs inputs{node, std::move(with_private)};
    inputs.load(request.table, request.keys);
    const auto today = request.today.value_or(contract.utc_offset.day_of(node.clock().now()));
    const auto zone = zones::find(contract.time_zone);
    registers::DerivedEvaluator evaluator{plan, inputs, today, zone};
    Json::Array records;
    for (const auto& key : request.keys) {
        tick();
        const auto* record = inputs.find(request.table, key);
        if (record == nullptr) continue;
        Json::Array values;
        std::map<std::string, registers::Cell> edits;
        for (const auto* column : columns) {
            const auto cell =
                column != nullptr ? evaluator.evaluate(*column, key) : registers::Cell{};
            if (values.size() < request.edits)
                edits.emplace(formulas[values.size()].filled.name, cell);
            values.push_back(describe_button_cell(cell));
        }
        records.push_back(
            Json::object({{"key", key},
                          {"revision", base::loose::number_or(record->stored, "revision", 0)},
                          {"values", std::move(values)}}));
        if (following.empty()) continue;
        EditedInputs changed{inputs, request.table, key, std::move(edits)};
        registers::DerivedEvaluator afterwards{plan, changed, today, zone};
        records.back().set("derived",
                           describe_derived_changes(following, key, evaluator, afterwards));
    }
    return records;
}

}  // namespace

ValuesRequest ValuesRequest::parse(const Json& json) {
    const OptionalMembers given{
        json, {"adds_to", "collection", "edits", "formulas", "keys", "language", "today"}};
    ValuesRequest request{client::text_of(json, "collection"), given.text("language"),
                          contract::parse_date(given.text("today")), given.texts("keys")};
    for (const Json& formula : client::list_of(json, "formulas"))
        request.formulas.push_back(parse_button_formula(formula));
    request.edits = given.number("edits", std::ssize(request.formulas));
    request.adds_to = given.texts("adds_to");
    if (request.formulas.size() > kButtonFormulasMax ||
        request.adds_to.size() > kButtonFormulasMax || request.keys.size() > kButtonKeysMax ||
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
    std::vector<CheckedFormula> valid;
    for (const auto& checked : results) {
        described.push_back(describe_checked_formula(checked));
        if (!checked) continue;
        valid.push_back(*checked);
        if (auto exposures = describe_exposures(*contract, plan, request.table, *checked);
            !exposures.empty())
            described.back().set("exposures", std::move(exposures));
    }
    const bool are_valid = valid.size() == request.formulas.size();
    return Json::object(
        {{"formulas", std::move(described)},
         {"records", are_valid ? compute_records(node, *contract, request, plan, valid, tick)
                               : Json::Array{}}});
}

}  // namespace design
