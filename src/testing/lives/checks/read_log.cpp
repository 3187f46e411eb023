// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "lives/checks/checks.hpp"
#include "lives/expected_reads.hpp"
#include "test_node/service_account.hpp"

namespace lives {

namespace {

std::string find_column_id(const Register& declared, const std::string& name) {
    for (const auto& column : declared.columns)
        if (column.name == name || std::ranges::contains(column.former_names, name))
            return column.id;
    return name;
}

/// Asks about each record alone, because the answer joins the columns of several.
std::set<LoggedCell> read_logged_cells(const World& world, const std::string& wallet,
                                       std::int64_t since) {
    const auto list = [&](const std::string& query) {
        auto reads = client::list_of(
            world.product.admin().node.get("/v1/reads?wallet=" + wallet + query), "reads");
        std::erase_if(reads,
                      [&](const auto& one) { return client::number_of(one, "time") < since; });
        return reads;
    };
    std::set<LoggedCell> cells;
    const auto add = [&](const base::Json& read, const std::string& key) {
        for (const auto& name : client::texts_of(read, "columns"))
            cells.insert(
                {client::text_of(read, "way"), key, find_column_id(world.model.declared, name)});
    };
    std::set<std::string> keys;
    for (const auto& read : list("")) {
        if (base::loose::text_or_empty(read, "collection") != "items" ||
            client::list_of(read, "columns").empty())
            throw BrokenPromise{"the log of reads names another table", base::write_json(read)};
        const auto named = client::texts_of(read, "keys");
        if (named.empty()) add(read, "");
        keys.insert(named.begin(), named.end());
    }
    for (const auto& key : keys)
        for (const auto& read : list("&collection=items&key=" + key))
            if (!client::list_of(read, "keys").empty()) add(read, key);
    return cells;
}

/// Lets one user read in each way.  The model decides what that sends, also if the node refuses.
class LoggedReader {
  public:
    LoggedReader(const World& world, const Dice& dice, const std::string& user)
        : world_{world},
          dice_{dice.about(user)},
          user_{world.product.node().user(user)},
          expected_{world.model, user} {}

    void run() {
        ask_for_no_values();
        compare();
        read_rows();
        read_versions();
        read_totals();
        compare();
    }

  private:
    void compare() const { expected_.compare(read_logged_cells(world_, user_.wallet(), since_)); }

    std::string send(const std::string& path, const char* method = "GET") {
        return user_.node.send(method, path).body;
    }

    [[nodiscard]] std::string draw_key(const char* topic) const {
        return dice_.pick(topic, model_.list_records(model_.today), &Version::key).key;
    }

    void ask_for_no_values() {
        const auto key = draw_key("unread");
        send(dice_.pick<std::string>("head", {"/v1/tables/items", "/v1/tables/items/" + key,
                                              "/v1/private/items", "/v1/change-log/private"}),
             "HEAD");
        send("/v1/records/items");
    }

    void read_rows() {
        const auto listed = draw_key("listed");
        send(
            dice_.pick<std::string>("list", {"/v1/private/items?", "/v1/tables/items?earlier=true&",
                                             "/v1/tables/items?format=csv&"}) +
            "key=" + listed);
        expected_.add_record("list", listed);
        expected_.add_formulas(listed);

        const auto key = draw_key("record");
        const bool is_flat = dice_.chance("is flat", 50);
        send((is_flat ? "/v1/tables/items/" : "/v1/private/items/") + key);
        expected_.add_record("record", key);
        if (is_flat) expected_.add_formulas(key);
    }

    void read_versions() {
        if (dice_.chance("has one history", 75)) {
            const auto key = draw_key("history");
            expected_.add_history("history", key, send("/v1/private/items/" + key + "/history"));
            return;
        }
        const auto answer = send("/v1/change-log/private?collection=items&limit=200");
        for (const auto& [key, versions] : model_.histories)
            expected_.add_history("change_log", key, answer);
    }

    void read_totals() {
        const auto& declared = model_.declared;
        auto columns = declared.list_columns();
        std::erase_if(columns, [](const Column& one) { return !one.is_private; });
        if (!columns.empty()) {
            const auto column = dice_.pick("group", columns, &Column::id);
            send("/v1/totals/items/private?group=" + column.name);
            expected_.add_total(column, true);
        }
        if (!declared.has_derived || !declared.has_tools) return;
        send("/v1/totals/tools?of=earned&linked=true");
        expected_.add_total(declared.column("price"), false);
    }

    const World& world_;
    const Model& model_ = world_.model;
    Dice dice_;
    const test_node::User& user_;
    ExpectedReads expected_;
    std::int64_t since_ = user_.node.clock().now().seconds;
};

/// A program that may read everything is sent no value by a refused change or by a deletion.
void check_writes_of_program(World& world, const Version& record) {
    const auto account =
        test_node::add_service_account(world.product.admin(), "program", {"clerk", "reads_items"});
    const auto send = [&](const char* method, std::string body) {
        world.story.push_back(fmt::format("a program sends {} for {}", method, record.key));
        api::Request request;
        request.set_target(method, "/v1/tables/items/" + record.key);
        request.authorization = "Bearer " + account.key;
        request.content_type = "application/json";
        request.body = std::move(body);
        const auto response = world.product.node().send(request);
        return response.status < 300 ? Refusal{} : response.body;
    };
    check_answer(world, "a stale change", Expected::refused, send("PATCH", R"({"revision":999})"));
    auto& model = world.model;
    const Act act{"program", "alpha", record.key,
                  model.declared.needs_reasons ? model.make_unique_number() : ""};
    const auto body = act.reason.empty() ? "{}" : fmt::format(R"({{"_reason":"{}"}})", act.reason);
    if (check_answer(world, "a deletion", expect_change(model, record), send("DELETE", body)))
        model.remove(act);
    ExpectedReads{model, act.user}.compare(read_logged_cells(world, account.wallet, 0));
}

}  // namespace

void check_read_log(World& world, const Dice& dice) {
    const auto records = world.model.list_records(world.model.today);
    if (records.empty() || !world.model.declared.has_private) return;
    world.story.emplace_back("the users read, and the admin looks at the log of reads");
    // The log would join these reads with those of the other checks.
    world.product.admin().node.clock().sleep_for(std::chrono::minutes{10});
    for (const char* user : {"alice", kPartialUser, kJudge}) LoggedReader{world, dice, user}.run();
    // An account needs an organisation, and its key takes long to make.
    if (const auto record = dice.pick("deleted", records, &Version::key);
        world.model.declared.is_owned && record.owner == "alpha" && dice.chance("program", 50))
        check_writes_of_program(world, record);
}

}  // namespace lives
