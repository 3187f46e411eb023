// SPDX-License-Identifier: Apache-2.0
#include "read_model/read_model.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <future>
#include <random>

#include "chain/test_network.hpp"
#include "contract/disclosure.hpp"
#include "lang/compiler.hpp"
#include "private_data/snapshot.hpp"
#include "read_model/reader.hpp"
#include "read_model/selection.hpp"
#include "read_model/terms.hpp"
#include "read_model/writer.hpp"

namespace read_model {

using base::Json;
using Texts = std::vector<std::string>;

namespace {

constexpr const char* kContract = R"(version 1;
type Person { town: string; age: int; name: private string; }
collection people: Person;
action put(id: string(1..20), town: string(1..20), age: int, name: private string(1..20)) {
    people[id] = { town, age, name };
}
action drop(id: string(1..20)) { delete people[id]; }
)";

struct Lists : testing::Test {
    Lists() {
        std::filesystem::create_directories(folder);
        values.key = net.key("founder").id();
        values.is_current = true;
        Json::Array actions{
            net.set_roles("founder", {"admin", "miner", "witness", "reads_people"})};
        register_contract(kContract, actions);
    }
    void register_contract(const char* source, Json::Array actions = {}) {
        const auto contract = lang::compile(source);
        for (const auto& action : contract.value().actions) {
            auto payload = lang::payload(action, "");
            payload.set("iat", 0);
            actions.push_back(testnet::register_function(net.signer("founder"), payload));
        }
        mine({actions});
    }
    ~Lists() override { std::filesystem::remove_all(folder); }

    Json put(const std::string& id, const std::string& town, int age, const std::string& name) {
        unsent.push_back(contract::make_disclosure(std::string(16, 's'), name));
        return Json::object({{"action", "put"},
                             {"age", age},
                             {"id", id},
                             {"town", town},
                             {"name", contract::sealed_value(unsent.back().digest)}});
    }
    /// Adds a block on `tip`, with one transaction for each list of actions.
    void mine(const std::vector<Json::Array>& transactions) {
        auto seq = ledger::last_seq(tip->state, {values.key.hash}).seq;
        Texts tokens;
        for (const auto& actions : transactions) {
            tokens.push_back(
                net.tx("founder",
                       {net.network(), ++seq, {chain::kStart}, {chain::kStart + 600}, actions}));
            for (const auto& disclosure : unsent) {
                private_data::StoredValue stored;
                stored.disclosure = disclosure.text;
                const auto id = ledger::value_id({base::sha256(tokens.back())}, disclosure.digest);
                values.values = values.values.put(id.hash, stored);
                ++values.count;
            }
        }
        unsent.clear();
        tip = net.add(net.block_on(tip, tokens)).value();
        ASSERT_EQ(tip->receipts.size(), tokens.size());
    }
    std::shared_ptr<engine::View> view() const {
        auto made = std::make_shared<engine::View>();
        made->tip = tip;
        made->blocks = net.chain->blocks();
        made->private_values = std::make_shared<private_data::Snapshot>(values);
        return made;
    }

    void read(const std::function<void(Reader&)>& use) {
        if (!writer) writer.emplace(path);
        while (writer->advance(*tip) < tip->height()) continue;
        try {
            Database database{path, Database::Mode::read};
            ASSERT_EQ(begin_reading(database), tip->id());
            index.update(database, *tip, tip->height(), *view());
            Reader reader{database, *tip, tip->height(), index};
            use(reader);
        } catch (const SortKeysMissing& missing) {
            writer->add_sorting(missing.collection, missing.member);
            read(use);
        }
    }
    /// Returns the keys of all pages.
    Texts list(api::RecordQuery query) {
        Texts keys;
        read([&](Reader& reader) {
            api::RecordPage page;
            do {
                page = reader.list_records(query).value();
                for (const auto& row : page.rows) keys.push_back(row.key);
            } while (!(query.after = page.next).empty());
            EXPECT_EQ(page.total.value_or(std::ssize(keys)), std::ssize(keys));
        });
        return keys;
    }
    Texts search_privately(const std::string& words) {
        return list({.collection = "people", .search = words, .reads_private = true});
    }
    /// Answers without the read model.
    static Texts keys_containing(const chain::ValidBlock& block, const std::string& part) {
        Texts keys;
        for (const auto& record : block.state.collection("people"))
            if (record.text.contains(part)) keys.push_back(record.key.key);
        return keys;
    }
    std::vector<std::int64_t> ages_of(const Texts& keys) const {
        std::vector<std::int64_t> ages;
        for (const auto& key : keys)
            ages.push_back(*parse_members(*tip->state.get({"people", key})).find("age")->integer());
        return ages;
    }

    std::string folder = testing::TempDir() + "read_model_" + std::to_string(getpid());
    std::string path = folder + "/read_model.db";
    chain::TestNetwork net;
    chain::ValidBlockPtr tip = net.chain->tip();
    std::vector<contract::Disclosure> unsent;
    private_data::Snapshot values;
    std::optional<Writer> writer;
    PrivateIndex index;
};

TEST(Terms, folding_removes_case_accents_and_punctuation) {
    EXPECT_EQ(fold("Zoë Ünal-Øster, ŁUKASZ Weiß"), "zoe unal oster lukasz weiss");
    EXPECT_EQ(fold("Nguyễn İpek Zoe\u0308"), "nguyen ipek zoe");
    EXPECT_EQ(fold("Νίκος"), fold("ΝΙΚΟΣ"));
    EXPECT_EQ(fold("\"a\"* OR (b:^"), "a or b");
}

TEST(Terms, numbers_sort_before_texts_and_missing_values) {
    const Json::Array values{-base::kJsonIntegerMax,
                             -10,
                             -9,
                             9,
                             10,
                             base::kJsonIntegerMax,
                             "",
                             "A+",
                             "A-",
                             "a b",
                             "Åb",
                             "B",
                             false,
                             true,
                             Json{}};
    for (std::size_t i = 1; i < values.size(); ++i)
        EXPECT_LT(sort_key_of(&values[i - 1]), sort_key_of(&values[i])) << i;
}

TEST_F(Lists, agree_with_the_state_through_reorganisations_and_restarts) {
    std::mt19937 random{1};
    const auto draw = [&](unsigned count) { return static_cast<int>(random() % count); };
    const auto change = [&] {
        const auto id = 'p' + std::to_string(draw(25));
        if (draw(4) == 0) return Json::object({{"action", "drop"}, {"id", id}});
        return put(id, draw(2) == 0 ? "Łódź" : "Oslo", draw(30) - 10, draw(2) == 0 ? "Zoë" : "Yan");
    };
    const auto zoe = contract::make_disclosure(std::string(16, 's'), "Zoë").digest;
    for (int round = 0; round < 120; ++round) {
        for (int back = draw(3) == 0 ? draw(5) : 0; back > 0 && tip->height().value > 3; --back)
            tip = tip->parent;
        for (int blocks = draw(3); blocks > 0; --blocks) mine({{change(), change()}, {change()}});
        if (draw(10) == 0) writer.reset();

        ASSERT_EQ(list({.collection = "people", .limit = 3}), keys_containing(*tip, ""));
        ASSERT_EQ(list({.collection = "people", .search = "lod", .limit = 3}),
                  keys_containing(*tip, "Łódź"));
        ASSERT_EQ(search_privately("zoe"), keys_containing(*tip, zoe));
        api::RecordQuery oslo{.collection = "people", .filters = {{"town", "Oslo"}}, .limit = 2};
        ASSERT_EQ(list(oslo), keys_containing(*tip, "Oslo"));
        oslo.at = tip->parent->height();
        ASSERT_EQ(list(oslo), keys_containing(*tip->parent, "Oslo"));
        for (const char* words : {"", "oslo"})
            ASSERT_TRUE(std::ranges::is_sorted(ages_of(list({.collection = "people",
                                                             .search = words,
                                                             .sort = "age",
                                                             .descending = true,
                                                             .limit = 2})),
                                               std::greater{}));
    }
}

TEST_F(Lists, sort_a_selection_that_is_too_large_for_memory) {
    for (int block = 0; block < 36; ++block) {
        Json::Array actions;
        for (int i = 0; i < 64; ++i)
            actions.push_back(
                put(std::to_string(block * 64 + i), i < 60 ? "Oslo" : "Rome", -i, "Yan"));
        mine({actions});
    }
    const auto ages =
        ages_of(list({.collection = "people", .search = "oslo", .sort = "age", .limit = 500}));
    EXPECT_EQ(ages.size(), 36U * 60);
    EXPECT_TRUE(std::ranges::is_sorted(ages));
}

TEST_F(Lists, have_a_version_for_each_transaction_and_the_reason_of_a_refusal) {
    mine({{put("a", "Oslo", 1, "Yan")},
          {put("a", "Rome", 1, "Yan")},
          {Json::object({{"action", "deny"}, {"text", "not today"}})}});
    read([&](Reader& reader) {
        const auto versions = reader.list_versions({"people", "a"}, INT64_MAX, 10);
        ASSERT_EQ(versions.size(), 2U);
        EXPECT_TRUE(versions[1].text->contains("Oslo"));
        EXPECT_EQ(versions[1].transaction, tip->receipts[0].id.hex());
        const auto refused = reader.list_transactions({.only_refused = true});
        ASSERT_EQ(refused.size(), 1U);
        EXPECT_EQ(refused[0].refusal, "not today");
        EXPECT_EQ(
            reader.list_versions({"wallets", refused[0].wallet}, INT64_MAX, 10).back().height.value,
            0);
    });
}

TEST_F(Lists, filter_by_a_member_that_another_contract_has_made_private) {
    mine({{put("a", "Köln", 1, "Yan")}});
    EXPECT_EQ(search_privately("koeln"), Texts{"a"});
    register_contract(R"(version 1;
type Person { town: private string; }
collection people: Person;
action hide(town: private string(1..20)) { people["b"] = { town }; })");
    mine({{Json::object({{"action", "hide"}, {"town", *put("", "", 0, "Köln").find("name")}})}});
    api::RecordQuery query{.collection = "people", .filters = {{"town", "Köln"}}};
    EXPECT_EQ(list(query), Texts{"a"});
    query.reads_private = true;
    EXPECT_EQ(list(query), (Texts{"a", "b"}));
}

// Threat: private-search
TEST_F(Lists, use_private_values_when_they_arrive_and_only_while_the_node_may_read_them) {
    auto without = values;
    mine({{put("a", "Oslo", 1, "Zoë"), put("b", "Oslo", 1, "Émile O’Brien")}});
    std::swap(values, without);
    EXPECT_EQ(search_privately("zoe"), Texts{});
    std::swap(values, without);
    EXPECT_EQ(search_privately("obri osl"), Texts{"b"});
    EXPECT_EQ(list({.collection = "people", .sort = "name", .limit = 1, .reads_private = true}),
              (Texts{"b", "a"}));
    EXPECT_EQ(list({.collection = "people", .search = "zoe"}), Texts{});
    mine({{net.set_roles("founder", {"admin", "miner", "witness"})}});
    EXPECT_EQ(search_privately("zoe"), Texts{});
}

// Threat: costly-query
TEST(Database, stops_a_query_that_takes_too_long) {
    Database database{":memory:", Database::Mode::write};
    database.limit_time(std::chrono::milliseconds{1});
    EXPECT_THROW(
        database.run("WITH n(i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT sum(i) FROM n"),
        TimeExceeded);
}

// Threat: costly-query
TEST_F(Lists, serve_a_member_while_a_stranger_occupies_its_thread) {
    std::promise<void> release;
    std::atomic<int> refusals = 0;
    ReadModel model{path, view(), [](const std::string&) {}};
    while (model.info().height < tip->height()) std::this_thread::yield();
    const api::Query blocking{[released = release.get_future().share()](auto&, auto&) {
                                  released.wait();
                                  return api::Response{};
                              },
                              true};
    api::Request request;
    for (int i = 0; i < 100; ++i)
        model.ask(request, blocking,
                  [&](const auto& response) { refusals += response.status == 503; });
    EXPECT_GE(refusals, 100 - 33);

    request.caller.has_api_key = true;
    std::promise<int> status;
    model.ask(request, {[](auto&, auto&) { return api::Response{}; }, true},
              [&](const auto& response) { status.set_value(response.status); });
    EXPECT_EQ(status.get_future().get(), 200);
    release.set_value();
    model.stop_answering();
}

}  // namespace

}  // namespace read_model
