// SPDX-License-Identifier: Apache-2.0
#include "read_model/outdated.hpp"

#include <gtest/gtest.h>

#include "read_model/pages.hpp"
#include "read_model/records_fixture.hpp"

namespace read_model {

namespace {

using base::Json;

struct Outdated : testing::Test, RecordsFixture {
    Outdated() : RecordsFixture{"null"} {
        database.run("INSERT INTO collections (id, name) VALUES (2, 'epochs')");
        database.run("INSERT INTO records VALUES (?, 2, 'contract.club')", {kContractRecord});
    }

    /// Returns the version of the contract that has these formulas.
    Json describe(const std::map<std::string, std::string>& formulas) {
        auto computed = Json::object();
        auto schemas = Json::object();
        for (const auto& [column, source] : formulas) {
            computed.set(column, source);
            schemas.set(column, Json::object({{"type", "integer"}}));
        }
        const auto entry =
            Json::object({{"computed", computed},
                          {"schema", Json::object({{"properties", schemas}, {"type", "object"}})}});
        index.write();
        index.describe(1, entry);
        writer->describe(1, "fees", {"epochs", "contract.club"}, *read_description(database, 1));
        return Json::object({{"collections", Json::object({{"fees", entry}})}});
    }
    void add_contract(const Json& contract) {
        database.run("INSERT INTO stored_versions (id, record, position, actions, value) VALUES "
                     "(NULL, ?, ?, NULL, ?)",
                     {kContractRecord, ++position, base::write_json(contract)});
    }
    void change(const std::string& key, const std::optional<std::string>& text = "{}") {
        put(key, text);
        writer->note(ids.at(key));
    }
    /// Returns the keys of the outdated records, side by side.
    std::string list() {
        index.write();
        writer->write();
        const auto page =
            read_page({database, 1}, {.collection = "fees", .only_outdated = true}).value();
        std::string keys;
        for (const auto& row : page.rows) keys += row.key;
        EXPECT_EQ(page.outdated.value_or(0), std::ssize(keys));
        return keys;
    }

    static constexpr std::int64_t kContractRecord = 2 * kRecordsPerCollection;
    std::optional<OutdatedWriter> writer{database};
};

TEST_F(Outdated, are_the_records_that_are_older_than_a_new_or_changed_formula) {
    add_contract(describe({}));
    for (const char* key : {"a", "b", "c"}) change(key);
    EXPECT_EQ(list(), "");
    add_contract(describe({{"net", "x"}}));
    change("b");
    change("d");
    EXPECT_EQ(list(), "ac");
    add_contract(describe({{"net", "x"}}));
    change("c", std::nullopt);
    EXPECT_EQ(list(), "a");
    add_contract(describe({{"net", "x"}, {"tax", "y"}}));
    EXPECT_EQ(list(), "abd");
    add_contract(describe({{"net", "x"}}));
    EXPECT_EQ(list(), "a");
    add_contract(describe({{"net", "z"}}));
    change("a");
    add_contract(describe({{"net", "x"}}));
    EXPECT_EQ(list(), "abd");
    add_contract(describe({}));
    EXPECT_EQ(list(), "");
}

TEST_F(Outdated, stay_so_after_an_erasure_or_a_withdrawn_sign_off) {
    const auto write = [this](const std::string& key, const char* actions) {
        change(key);
        database.run("UPDATE stored_versions SET actions = ? WHERE position = ?",
                     {actions, position});
    };
    add_contract(describe({}));
    for (const char* key : {"a", "b", "c", "d"}) change(key);
    add_contract(describe({{"net", "x"}}));
    write("a", R"([{"name":"erase_fee"}])");
    write("b", R"([{"name":"unsign_fee_seen","reason":"update_fee"}])");
    write("c", R"([{"name":"erase_fee"},{"name":"update_fee"}])");
    write("d", R"([{"name":"recompute_fee"}])");
    write("d", R"([{"name":"erase_fee"}])");
    EXPECT_EQ(list(), "ab");
}

TEST_F(Outdated, follow_a_file_that_is_behind_a_restart_and_an_undone_write) {
    const auto first = describe({});
    const auto second = describe({{"net", "x"}});
    add_contract(first);
    change("a");
    change("b");
    EXPECT_EQ(list(), "ab");
    add_contract(second);
    change("c");
    EXPECT_EQ(list(), "ab");
    writer.emplace(database);
    describe({{"net", "x"}});
    change("a");
    EXPECT_EQ(list(), "b");
    database.run("DELETE FROM stored_versions WHERE position = ?", {position});
    writer->note(ids.at("a"));
    EXPECT_EQ(list(), "ab");
}

}  // namespace

}  // namespace read_model
