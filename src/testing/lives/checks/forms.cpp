// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <map>
#include <string>

#include "base/percent.hpp"
#include "lives/checks/checks.hpp"

namespace lives {

void check_forms(const World& world) {
    const Dice dice{world.story.size()};
    std::map<std::string, std::string> bodies;
    for (auto column : world.model.declared.list_columns()) {
        std::erase(column.choices, "passed");  // the admin may have retired it
        for (const auto& form : column.forms) {
            const auto value = draw_value(dice.about(column.id), column, world.model.today);
            bodies[form] += fmt::format("{}={}&", column.name, base::percent_encode(value));
        }
    }
    if (!bodies.empty()) world.product.publish_views("forms");
    for (const auto& [form, body] : bodies) {
        api::Request request{"POST", "/published/items/" + form, "", body, "", "localhost"};
        request.content_type = "application/x-www-form-urlencoded";
        if (const auto page = world.product.node().send(request); page.status != 200)
            throw BrokenPromise{"a form refuses valid answers",
                                body + page.body.substr(page.body.rfind("</style>") + 1)};
    }
}

}  // namespace lives
