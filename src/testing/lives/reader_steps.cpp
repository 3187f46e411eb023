// SPDX-License-Identifier: Apache-2.0
// What users do with the values that they have read.
#include <fmt/format.h>

#include "base/json.hpp"
#include "client/sign_in.hpp"
#include "lives/checks/checks.hpp"
#include "lives/steps.hpp"
#include "tables/import.hpp"

namespace lives {

using base::Json;

namespace {

bool run_export(const Step& step) {
    auto& [model, story, product] = step.world;
    if (model.list_records(model.today).empty()) return false;
    const bool is_partial = model.declared.has_read_rights && step.dice.chance("is partial", 50);
    story.push_back(is_partial ? "frank saves the CSV file of the API" : "alice exports the table");
    model.exported_file =
        is_partial
            ? product.node().user(kPartialUser).node.send("GET", "/v1/tables/items?format=csv").body
            : product.node().user("alice").export_table("items");
    return true;
}

/// Nobody has edited the file, so each row is unchanged or refused, whatever has happened since.
bool run_import_export(const Step& step) try {
    auto& [model, story, product] = step.world;
    if (model.exported_file.empty() && !run_export(step)) return false;
    story.emplace_back("alice checks the import of that file");
    const auto& alice = product.node().user("alice");
    const auto fields = tables::request_import_fields(alice.node, "items");
    const tables::ImportFile file{model.exported_file, fields, {}, alice.node.clock()};
    tables::Import task{
        alice.node, {.action = fields.action(), .prints_warning = false, .reason = "7"}, file, {}};
    task.check(alice.key, {});
    for (const auto& row : task.rows())
        if (row.is_unsaved())
            throw BrokenPromise{"an old export changes a record",
                                row.record + ' ' + row.note + '\n' + model.exported_file};
    return true;
} catch (const tables::ImportError&) {
    step.world.story.back() += ", which is refused";
    return false;
}

bool run_save_filter(const Step& step) {
    auto& [model, story, product] = step.world;
    if (!model.declared.has_read_rights) return false;
    for (const auto& record : model.list_records(model.today)) {
        const auto cell = record.cell("person");
        const auto& column = model.declared.column("person");
        if (!cell.secret ||
            expect_reading(model, record.key, model.histories.at(record.key).size() - 1, column) !=
                Expected::accepted)
            continue;
        story.push_back("frank saves a filter for the person of " + record.key);
        const auto& frank = product.node().user(kPartialUser);
        const auto view =
            fmt::format(R"({{"base":"","collection":"items","id":"a","name":"","query":"",
            "filters":[{{"member":"{}","op":"in","values":["{}"]}}]}})",
                        column.name, cell.text);
        client::sign_in(frank.node, "private", &frank.key)
            .post("/v1/own-views", base::parse_json(view).value());
        model.saved_secret = cell.secret;
        return true;
    }
    return false;
}

}  // namespace

std::vector<StepKind> list_reader_steps() {
    return {{"export", 3, run_export},
            {"import an earlier export", 6, run_import_export},
            {"save a filter", 4, run_save_filter}};
}

}  // namespace lives
