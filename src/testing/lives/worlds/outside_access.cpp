// SPDX-License-Identifier: Apache-2.0
#include "lives/worlds/outside_access.hpp"

#include "base/json.hpp"
#include "client/client.hpp"
#include "design/edit.hpp"
#include "test_node/service_account.hpp"
#include "testnet/testnet.hpp"

namespace lives {

using base::Json;

namespace {

void declare_published_views(const World& world) {
    const auto name = [&](const char* id) { return world.model.declared.column(id).name; };
    using registers::Operator;
    const design::AddView shown{.name = "shown",
                                .where = {{name("district"), Operator::eq, "passed"}},
                                .sort = name("price"),
                                .published = {"id", name("tool"), name("person"), name("visit")}};
    auto declared = shown;
    declared.name = "declared";
    declared.where.front().op = Operator::ne;
    // T1 refers to T2, whose private values differ between the worlds.
    auto linked = shown;
    linked.name = "linked";
    linked.where = {{name("tool"), Operator::eq, "T1"}};
    linked.published = {"id", name("tool") + ".maker", name("tool") + ".kit.serial"};
    world.product.edit_together({shown, declared, linked});
}

void offer_form(const World& world) {
    const auto& declared = world.model.declared;
    design::SetForm form{
        "apply", {declared.column("person").name, declared.column("tool").name + ".maker", "scan"}};
    form.declaration = "It is true.";
    if (!declared.is_numbered) form.columns.emplace_back("id");
    world.product.edit(form);
    world.product.publish_views("forms");
}

/// Empty pages would be equal in both worlds too.
void require_published_value(const World& world) {
    const auto page = world.product.node().send({"GET", "/published/items/shown", "", "", "", ""});
    for (const auto& record : world.model.list_records(world.model.today))
        if (const auto person = record.cell("person").show();
            !person.empty() && page.body.contains(person))
            return;
    throw BrokenPromise{"the published view has no private value", page.body};
}

void require_referenced_value(const World& world) {
    const auto page = world.product.node().send({"GET", "/published/items/linked", "", "", "", ""});
    for (const auto& record : world.model.list_records(world.model.today))
        if (record.owner == "alpha" && record.cell("tool").text == "T1" &&
            !page.body.contains("51234"))
            throw BrokenPromise{"the published view lacks a referenced value", page.body};
}

void create_own_organisation(const test_node::User& admin) {
    const Json::Array roles{"cashier",     "clerk",       "inspector",
                            "reads_items", "reads_tools", "trainee"};
    const auto consent =
        testnet::sign_staff(admin.key, "founder", "alpha", client::request_network_id(admin.node),
                            admin.node.clock().now(), ledger::Post::first_manager);
    const auto action = Json::object({{"action", "organisation.create"},
                                      {"id", "alpha"},
                                      {"name", "alpha"},
                                      {"roles", roles},
                                      {"token", consent}});
    admin.submit(base::write_json(Json::Array(1, action)));
}

}  // namespace

void publish_views(const World& world) {
    declare_published_views(world);
    offer_form(world);
    const auto& node = world.product.admin().node;
    const auto version = client::number_of(node.get("/v1/contracts/life"), "version");
    for (const char* view : {"shown", "linked"}) {
        const auto body = base::write_json(Json::object(
            {{"collection", "items"}, {"on", true}, {"version", version}, {"view", view}}));
        const auto reply = node.send("POST", "/v1/published", {"application/json", body});
        if (reply.status != 200) throw BrokenPromise{"a view cannot be published", reply.body};
    }
    require_published_value(world);
    require_referenced_value(world);
}

AccountKeys add_accounts(const World& world) {
    const auto& admin = world.product.admin();
    if (!world.model.declared.is_owned) create_own_organisation(admin);
    const auto add = [&](const std::string& role) {
        return test_node::add_service_account(admin, role, {role, "inspector", "trainee"}).key;
    };
    return {add("cashier"), add("clerk")};
}

}  // namespace lives
