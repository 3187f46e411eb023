// SPDX-License-Identifier: Apache-2.0
// Takes the three steps of design/retiring/table_edits.hpp.  The second follows the web
// application.
#include <string>

#include "client/client.hpp"
#include "lives/checks/checks.hpp"
#include "lives/steps.hpp"

namespace lives {

using base::Json;

namespace {

void erase_whole_record(const Step& step, const std::string& key) {
    auto& [model, story, product] = step.world;
    const auto act = draw_act_with_reason(step, model.find(key));
    story.push_back(act.user + " erases all of " + key);
    Json::Array names;
    for (const auto& column : model.declared.columns)
        if (column.is_private) names.emplace_back(column.name);
    check_answer(step.world, "an erasure in a closed table", Expected::accepted,
                 product.call(act, "erase_item", Json::object({{"erased", names}})));
    for (const auto& column : model.declared.columns)
        if (column.is_private) model.erase(act, column.id);
}

}  // namespace

void retire_register(const Step& step) {
    auto& [model, story, product] = step.world;
    list_record_steps().front().run(step);
    story.emplace_back("the admin closes the register");
    product.edit(design::CloseAllTables{});
    for (const auto& record : model.list_records(model.today))
        check_answer(
            step.world, "a change in a closed table", Expected::refused,
            product.update(
                draw_act_with_reason(step, record),
                {{"result", record.cell("result").text == "passed" ? "failed" : "passed"}}));
    const auto page = product.admin().node.get("/v1/unerased/items");
    const auto& records = client::list_of(page, "records");
    if (!records.empty())
        check_answer(step.world, "an early retirement", Expected::refused, product.retire());
    for (const Json& record : records) erase_whole_record(step, client::text_of(record, "key"));
    story.emplace_back("the admin retires the register");
    check_answer(step.world, "the retirement", Expected::accepted, product.retire());
    for (std::size_t index = 0; index < model.secrets.size(); ++index)
        if (model.fate_of({.secret = index}) == Fate::kept)
            throw BrokenPromise{"a retired table keeps a value", model.secrets[index].text};
}

}  // namespace lives
