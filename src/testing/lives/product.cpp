// SPDX-License-Identifier: Apache-2.0
#include "lives/product.hpp"

#include <fmt/format.h>

#include <chrono>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "client/sign_in.hpp"
#include "design/edited_collection.hpp"
#include "design/member_uses.hpp"
#include "design/source_edits.hpp"
#include "tables/import.hpp"

namespace lives {

using base::Json;

namespace {

test_node::Register describe_network(const Register& declared) {
    test_node::Register wanted{.source = write_source(declared), .users = {}};
    if (declared.is_whole) wanted.protocol_version = 3;
    const auto add_staff = [&](const std::string& organisation) {
        for (const auto& user : list_staff(organisation)) {
            wanted.users[user] = {"clerk", "reviewer", "officer", "reads_items"};
            if (declared.has_certificate) wanted.users[user].insert("reads_items_certificates");
            if (declared.has_extras) wanted.users[user].insert("reads_tools");
            if (declared.is_owned) wanted.organisations[organisation].push_back(user);
        }
    };
    if (declared.is_owned) {
        wanted.organisations["alpha"] = {"founder"};
        add_staff("beta");
    }
    add_staff("alpha");
    wanted.users[kPartialUser] = {"cashier", "inspector", "trainee"};
    wanted.users[kJudge] = {"judge"};
    if (declared.is_owned)
        for (const char* user : {kPartialUser, kJudge})
            wanted.organisations["alpha"].emplace_back(user);
    return wanted;
}

Json encode_value(Type type, const std::string& text) {
    if (text.empty()) return {};
    if (type == Type::integer) return std::stoi(text);
    return type == Type::boolean ? Json{text == "true"} : Json{text};
}

design::Kind find_kind(Type type) {
    switch (type) {
        case Type::string: return design::Kind::string;
        case Type::text: return design::Kind::text;
        case Type::choice: return design::Kind::choice;
        case Type::integer: return design::Kind::integer;
        case Type::decimal: return design::Kind::decimal;
        case Type::date: return design::Kind::date;
        case Type::time: return design::Kind::time;
        case Type::boolean: return design::Kind::boolean;
        case Type::reference: return design::Kind::ref;
        case Type::organisation: return design::Kind::organisation;
    }
    std::unreachable();
}

template <class Task>
Refusal catch_refusal(const Task& task) {
    try {
        task();
        return std::nullopt;
    } catch (const client::RefusedError& error) {
        return error.what();
    } catch (const client::UsageError& error) {
        return error.what();
    }
}

void require_accepted(const Refusal& refusal) {
    if (refusal) throw std::runtime_error{*refusal};
}

}  // namespace

std::vector<std::string> list_staff(const std::string& organisation) {
    if (organisation == "beta") return {"dave", "erin"};
    return {"alice", "bob", "carol"};
}

bool is_refusal_at_limit(const std::exception& error) {
    const std::string_view text = error.what();
    return dynamic_cast<const client::RefusedError*>(&error) != nullptr &&
           text.contains("does not fit into a transaction of 64 KiB") &&
           text.contains("move some columns to another table");
}

design::NewType make_new_type(const Column& column) {
    design::NewType type{.kind = find_kind(column.type), .is_private = column.is_private};
    if (column.type == Type::choice) type.choices = column.choices;
    return type;
}

Product::Product(const Register& declared, Disguise disguise)
    : declared_{declared}, disguise_{std::move(disguise)}, node_{describe_network(declared)} {
    if (declared.has_tools) create_tools();
    if (declared.has_certificate)
        require_accepted(submit({declared.is_owned ? "alice" : "founder", "alpha", ""},
                                "set_item_site",
                                Json::object({{"name", "Site"}, {"url", "https://site.invalid"}})));
}

void Product::create_tools() const {
    auto first = Json::object({{"id", "T1"}, {"kit", "T2"}, {"serial", "1"}});
    auto second = Json::object({{"id", "T2"}, {"serial", "2"}});
    if (declared_.has_extras) {
        first.set("maker", "51234");
        first.set("site", "North");
        second.set("maker", write_value("T2", {.id = "maker", .is_private = true}, "81234"));
        second.set("site", write_value("T2", {.id = "site", .is_private = true}, "84321"));
    }
    for (const Json& record : {second, first})
        require_accepted(
            submit({"alice", "alpha", ""}, "create_tool", Json::object({{"record", record}})));
    if (!declared_.has_search) return;
    for (const auto& [tool, visitor] : {std::pair{"T1", kPartialUser}, {"T2", "alice"}}) {
        const auto record =
            Json::object({{"id", tool}, {"tool", tool}, {"visitor", node_.user(visitor).wallet()}});
        require_accepted(
            submit({"alice", "alpha", ""}, "create_visit", Json::object({{"record", record}})));
    }
}

std::int64_t Product::request_height() const {
    return client::number_of(client::member_of(admin().node.get("/v1/chain"), "head"), "height");
}

std::string Product::request_source() const {
    return client::text_of(admin().node.get("/v1/contracts/life"), "source");
}

void Product::wait(int days) { node_.clock().sleep_for(std::chrono::days{days}); }

Refusal Product::create(const Act& act, const Values& values) const {
    auto record = Json::object();
    if (!declared_.is_numbered) record.set("id", act.key);
    set_values(record, act.key, values);
    if (declared_.has_extras) record.set("scan", make_scan(act.key));
    return submit(act, "create_item", Json::object({{"record", record}}));
}

Refusal Product::update(const Act& act, const Values& changes, const std::string& cleared) const {
    const auto old = request_record("items", act.key);
    auto record = Json::object({{"id", act.key}});
    for (const auto& column : declared_.list_columns())
        if (const Json* value = old.find(column.name);
            value != nullptr && !column.is_private && !column.is_computed())
            record.set(column.name, *value);
    set_values(record, act.key, changes);
    if (!cleared.empty()) record.set(cleared, Json::Array{});
    return submit(
        act, "update_item",
        Json::object({{"record", record}, {"revision", client::number_of(old, "revision")}}));
}

Refusal Product::import_row(const Act& act, const Values& values) const {
    std::string header = "id";
    auto row = act.key;
    for (const auto& column : declared_.list_columns()) {
        if (!values.contains(column.id) || column.is_computed()) continue;
        header += ',' + column.name;
        row += ',' + write_value(act.key, column, values.at(column.id));
    }
    const auto csv = header + '\n' + row + '\n';
    const auto& user = node_.user(act.user);
    return catch_refusal([&] {
        const auto fields = tables::request_import_fields(user.node, "items");
        const tables::ImportFile file{csv, fields, {}, user.node.clock()};
        tables::ImportSettings settings{.action = fields.action(),
                                        .prints_warning = false,
                                        .restores_erased = true,
                                        .allows_revert = true};
        if (!act.reason.empty()) settings.reason = write_reason(act);
        tables::Import task{user.node, settings, file, {}};
        task.check(user.key, {});
        if (!task.rows().at(0).is_unsaved()) throw client::RefusedError{task.rows().at(0).note};
        task.send(user.key, {});
    });
}

Refusal Product::sign(const Act& act, const std::string& verb, const std::string& sign_off) const {
    const auto revision = client::number_of(request_record("items", act.key), "revision");
    return call(act, verb + "_item_" + sign_off, Json::object({{"revision", revision}}));
}

Refusal Product::certify(const Act& act) const {
    return submit(act, "certify_item",
                  Json::object({{"id", fmt::format("{:045}", request_height())},
                                {"link", std::string(66, 'a')},
                                {"record", act.key},
                                {"shows", std::string(64, 'a')}}));
}

Refusal Product::change_tool(const Act& act, const std::string& serial) const {
    const auto revision = client::number_of(request_record("tools", act.key), "revision");
    auto record = Json::object({{"id", act.key}, {"serial", serial}});
    if (act.key == "T1") record.set("kit", "T2");
    return submit(act, "update_tool", Json::object({{"record", record}, {"revision", revision}}));
}

Refusal Product::skip_numbers(const Act& act, int next) const {
    return submit(act, "skip_items_numbers",
                  Json::object({{"continue_at", next}, {"reason", "A restore"}}));
}

Refusal Product::call(const Act& act, const std::string& action, Json arguments) const {
    arguments.set("id", act.key);
    return submit(act, action, std::move(arguments));
}

Refusal Product::retire() const {
    return catch_refusal(
        [&] { admin().submit(R"([{"action":"contract.retire","name":"life"}])"); });
}

void Product::publish_views(const char* list) const {
    const auto answer = admin().node.get("/v1/published");
    for (const Json& view : client::list_of(answer, list)) {
        if (client::text_of(view, "state") == "on") continue;
        auto body = Json::object({{"on", true}});
        for (const char* name : {"collection", "version", "view"})
            body.set(name, client::member_of(view, name));
        client::sign_in(admin().node, "private", &admin().key).post("/v1/published", body);
    }
}

void Product::register_source(const std::string& source) const {
    const auto height = request_height();
    try {
        admin().register_source(source, "values_unconverted");
    } catch (const client::RefusedError& error) {
        if (request_height() == height) throw;
        throw std::runtime_error{
            fmt::format("A refused version has left blocks: {}", error.what())};
    }
}

void Product::edit(const design::Change& change) const { edit_together({change}); }

void Product::edit_together(const std::vector<design::Change>& changes) const {
    std::vector<design::Edit> edits;
    edits.reserve(changes.size());
    for (const auto& change : changes) edits.push_back({"items", change});
    register_source(design::edit_source(request_source(), edits));
}

void Product::change_default(const Column& column, const std::string& value) const {
    auto source = request_source();
    const auto old = " default " + write_literal(column.type, column.default_value);
    source.replace(source.find(old, source.find(' ' + column.name + ':')), old.size(),
                   " default " + write_literal(column.type, value));
    register_source(design::edit_source(source, {}));
}

void Product::store_formula(const std::string& column, const std::string& formula,
                            bool is_new) const {
    design::EditedCollection items{request_source(), "items"};
    auto& text = items.text();
    if (is_new)
        text.add_after(items.list_members().back(), fmt::format("{} = {};", column, formula));
    else
        text.replace(design::find_formula(text, items.find_member(column)), formula);
    register_source(design::edit_source(text.finish(), {}));
}

std::string Product::begin_conversion(const Column& next) const {
    edit(design::ConvertColumn{next.name, next.name + " (old)", make_new_type(next),
                               "It needs a value"});
    return client::request_table(admin().node, "items")->lineage.find_successor(next.name);
}

Refusal Product::submit(const Act& act, const std::string& action, Json arguments) const {
    // The reason for an erasure is public.
    if (!act.reason.empty())
        arguments.set("reason", action == "erase_item" ? act.reason : write_reason(act));
    // The only node takes no values that its own organisation cannot read.
    const bool has_values =
        arguments.find("record") != nullptr || (!act.reason.empty() && action != "erase_item");
    if (act.organisation == "beta" && declared_.readers != Readers::all && has_values)
        arguments.set("@readers", Json::Array{"alpha"});
    arguments.set("action", action);
    return catch_refusal(
        [&] { node_.user(act.user).submit('[' + base::write_json(arguments) + ']', "true"); });
}

Json Product::request_record(const std::string& collection, const std::string& key) const {
    const auto page = admin().node.get("/v1/records/" + collection + "?key=" + key);
    return client::member_of(client::list_of(page, "records").at(0), "value");
}

std::string Product::write_value(const std::string& key, const Column& column,
                                 const std::string& text) const {
    return disguise_ && column.is_private && !text.empty() ? disguise_(key, column, text) : text;
}

std::string Product::write_reason(const Act& act) const {
    return write_value(act.key, {.id = "", .is_private = declared_.has_private}, act.reason);
}

/// All members can get the encrypted bytes of a file, so only its value needs a test.
Json Product::make_scan(const std::string& key) const {
    const auto name = write_value(key, {.id = "scan", .is_private = true}, "91234");
    const auto secret = Json::object({{"key", name + std::string(38, 'A')},
                                      {"name", name + ".pdf"},
                                      {"sha256", name + std::string(59, 'a')},
                                      {"type", "application/pdf"}});
    return Json::object({{"@file", std::string(64, 'a')}, {"secret", secret}, {"size", 9}});
}

void Product::set_values(Json& record, const std::string& key, const Values& values) const {
    for (const auto& [id, text] : values) {
        const auto& column = declared_.column(id);
        if (text.empty() && !column.is_private)
            record.erase(column.name);
        else
            record.set(column.name, encode_value(column.type, write_value(key, column, text)));
    }
}

}  // namespace lives
