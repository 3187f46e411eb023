// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

#include "client/client.hpp"
#include "lives/checks/checks.hpp"

namespace lives {

bool is_in_view(const Model& model, const Column& column, const Version& record) {
    const auto text = record.cell(column.id).show();
    if (column.views_empty) return text.empty() && !record.cell(column.id).is_gone();
    if (column.type == Type::choice) return text == "passed";
    // All numbers of a life are above zero.
    return !text.empty() &&
           (column.type != Type::date || text < write_day(model.today + kViewDays));
}

void check_search(const World& world, const Column& column, const std::string& choice,
                  const std::string& label) {
    const auto& admin = world.product.admin();
    const auto page = admin.node.get_signed_in("/v1/private/items?limit=0&q=" + label, &admin.key);
    if (client::number_of(page, "total") !=
        std::ranges::count(world.model.list_records(world.model.today), choice,
                           [&](const Version& record) { return record.cell(column.id).show(); }))
        throw BrokenPromise{"a search misses the label of a choice", label};
}

void check_linked_search(const World& world) {
    const auto& declared = world.model.declared;
    if (!declared.has_tools) return;
    const auto expect = [&](const char* user, const char* title, std::int64_t count) {
        const auto page = world.product.node().user(user).node.get(
            fmt::format("/v1/records/items?limit=0&linked=true&titles=true&q=%22{}%22", title));
        if (client::number_of(page, "total") != count)
            throw BrokenPromise{"a search through references has a wrong count",
                                fmt::format("{} searches for {}", user, title)};
    };
    const auto records = world.model.list_records(world.model.today);
    expect("alice", "T1", std::ranges::count(records, "T1", [](const Version& one) {
               return one.cell("tool").text;
           }));
    expect("alice", declared.has_extras ? "81234" : "T2", std::ssize(records));
    if (declared.has_extras) expect(kPartialUser, "81234", 0);
}

void check_views(const World& world) {
    const auto& model = world.model;
    if (std::ranges::none_of(model.declared.columns, &Column::has_view)) return;
    const auto& admin = world.product.admin();
    const auto answer =
        admin.node.get_signed_in("/v1/attention/views?today=" + write_day(model.today), &admin.key);
    std::map<std::string, std::int64_t> counts;
    for (const auto& view : client::list_of(answer, "views"))
        counts[client::text_of(view, "name")] = client::number_of(view, "count");
    for (const auto& column : model.declared.columns) {
        const auto expected =
            std::ranges::count_if(model.list_records(model.today), [&](const Version& record) {
                return is_in_view(model, column, record);
            });
        if (column.has_view && counts[column.id] != expected)
            throw BrokenPromise{
                "a view has a wrong count",
                fmt::format("{} has {}, and not {}", column.name, counts[column.id], expected)};
    }
}

}  // namespace lives
