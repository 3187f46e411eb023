// SPDX-License-Identifier: Apache-2.0
#include "read_model/read_model.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <future>
#include <random>

#include "api/records/totals_query.hpp"
#include "chain/test_network.hpp"
#include "contract/disclosure.hpp"
#include "lang/compiler.hpp"
#include "private_data/snapshot.hpp"
#include "private_data/store_fixture.hpp"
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
                const auto id = ledger::value_id({base::sha256(tokens.back())}, disclosure.digest);
                store.add(private_data::Content::of_value(id, {}, disclosure.text, {}, true));
            }
        }
        unsent.clear();
        store.write();
        values.values = store.items();
        values.count = store.totals().values;
        tip = net.add(net.block_on(tip, tokens)).value();
        ASSERT_EQ(tip->receipts.size(), tokens.size());
    }
    std::shared_ptr<engine::View> view() const {
        auto made = std::make_shared<engine::View>();
        made->tip = tip;
        made->final = net.chain->final();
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
            index.update(database, *tip, tip->height(), *view(), records_per_update);
            Reader reader{database, *tip, tip->height(), index};
            use(reader);
        } catch (const SortKeysMissing& missing) {
            writer->add_sorting(missing.collection, missing.members);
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
    disk::MemoryDisk disk;
    private_data::Store store = private_data::open_test_store(disk);
    private_data::Snapshot values;
    std::size_t records_per_update = SIZE_MAX;
    std::optional<Writer> writer;
    PrivateIndex index;
};

TEST(Terms, numbers_sort_before_texts_and_missing_values) {
    const Json::Array values{-base::kJsonIntegerMax,
                             -10,
                             -9,
                             9,
                             10,
                             base::kJsonIntegerMax,
                             "",
                             "a b",
                             "A-",
                             "A+",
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
        api::RecordQuery oslo{.collection = "people",
                              .filters = {{"town", registers::Operator::eq, "Oslo"}},
                              .limit = 2};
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

TEST_F(Lists, search_public_and_private_texts_alike_in_every_script) {
    const Texts names{"राम शर्मा", "मीरा",      "مُحَمَّد",        "OBrien", "O’Brien",  "O Brien",
                      "山田太郎", "山田 花子", "สมชายใจดีมาก", "김민수", "Jean-Luc", "Müller"};
    Json::Array in_public;
    Json::Array in_private;
    for (const auto& name : names) {
        const std::string key{static_cast<char>('p' + in_public.size() / 10),
                              static_cast<char>('0' + in_public.size() % 10)};
        in_public.push_back(put(key, name, 1, "x"));
        in_private.push_back(put(key, "x", 1, name));
    }
    const auto disclosures = unsent;
    for (const bool is_private : {false, true}) {
        unsent = disclosures;
        mine({is_private ? in_private : in_public});
        const std::pair<const char*, Texts> cases[] = {{"राम", {"p0"}},
                                                       {"محمد", {"p2"}},
                                                       {"O'Brien", {"p3", "p4", "p5"}},
                                                       {"obrien", {"p3", "p4"}},
                                                       {"太郎", {"p6"}},
                                                       {"田", {"p6", "p7"}},
                                                       {"山田花子", {"p7"}},
                                                       {"山田　太郎", {"p6"}},
                                                       {"郎太", {}},
                                                       {"\"山田\"", {"p7"}},
                                                       {"ใจดี", {"p8"}},
                                                       {"มชายใจดีมาก", {"p8"}},
                                                       {"มชายใจดีมาย", {}},
                                                       {"민수", {"p9"}},
                                                       {"jeanluc", {"q0"}},
                                                       {"luc p", {}},
                                                       {"luc q", {"q0"}},
                                                       {"mueller", {"q1"}},
                                                       {"\"a\"* OR (b:^", {}},
                                                       {"?", {}}};
        for (const auto& [search, keys] : cases)
            EXPECT_EQ(list({.collection = "people", .search = search, .reads_private = is_private}),
                      keys)
                << search << (is_private ? " in private" : " in public");
    }
}

TEST_F(Lists, sort_by_the_collation_unless_they_follow_the_bytes_of_the_keys) {
    mine({{put("CAL-10", "Яна", 1, "Яна"), put("CAL-2", "Іван", 1, "Іван"),
           put("cal-3", "Ärger", 1, "Ärger"), put("CAL-02", "Zug", 1, "Zug")}});
    for (const char* search : {"", "cal"}) {
        const auto sort = [&](const char* member, bool descending) {
            return list({.collection = "people",
                         .search = search,
                         .sort = member,
                         .descending = descending,
                         .limit = 1,
                         .reads_private = true});
        };
        EXPECT_EQ(sort("", false), (Texts{"CAL-02", "CAL-10", "CAL-2", "cal-3"}));
        EXPECT_EQ(sort("", true), (Texts{"cal-3", "CAL-2", "CAL-10", "CAL-02"}));
        EXPECT_EQ(sort("key", false), (Texts{"CAL-02", "CAL-2", "cal-3", "CAL-10"}));
        EXPECT_EQ(sort("key", true), (Texts{"CAL-10", "cal-3", "CAL-2", "CAL-02"}));
        for (const char* member : {"town", "name"})
            EXPECT_EQ(sort(member, false), (Texts{"cal-3", "CAL-02", "CAL-2", "CAL-10"}));
    }
    mine({{put("CAL-4", "x", 1, "x"), Json::object({{"action", "drop"}, {"id", "CAL-2"}})}});
    EXPECT_EQ(list({.collection = "people", .sort = "key"}),
              (Texts{"CAL-02", "cal-3", "CAL-4", "CAL-10"}));
}

TEST_F(Lists, filter_by_every_form_of_a_text_unless_the_forms_are_two_keys) {
    const Texts towns{"Köln", "Ko\u0308ln", "Köln\u00a0", "köln", "Koln", "Köln 1"};
    Json::Array actions;
    for (const auto& town : towns)
        actions.push_back(put(std::to_string(actions.size()), town, 1, town));
    mine({actions});
    const auto expect = [&](const std::string& value, const Texts& keys) {
        api::RecordQuery query{.collection = "people",
                               .filters = {{"name", registers::Operator::eq, value}}};
        query.reads_private = true;
        EXPECT_EQ(list(query), keys) << value;
        query.filters = {{"town", registers::Operator::eq, value}};
        EXPECT_EQ(list(query), keys) << value;
        query.at = tip->height();
        EXPECT_EQ(list(query), keys) << value;
    };
    for (const auto& town : std::span{towns}.first(3)) expect(town, {"0", "1", "2"});
    mine({{put(towns[0], "x", 1, "x"), put(towns[1], "x", 1, "x")}});
    expect(towns[0], {"0"});
    expect(towns[1], {"1"});
    EXPECT_EQ(list({.collection = "people", .keys = {towns[1]}}), Texts{towns[1]});
}

TEST_F(Lists, find_the_keys_that_look_like_a_text) {
    mine({{put("S1", "x", 1, "x"), put("s1", "x", 1, "x"), put("S2", "x", 1, "x")},
          {Json::object({{"action", "drop"}, {"id", "s1"}})}});
    read([](Reader& reader) {
        std::map<std::string, bool> found;
        for (const auto& [record, exists] : reader.find_similar_keys("Ѕ1 "))
            found[record.collection + '/' + record.key] = exists;
        EXPECT_EQ(found, (std::map<std::string, bool>{{"people/S1", true}, {"people/s1", false}}));
    });
}

TEST_F(Lists, are_made_again_if_another_version_has_made_their_words) {
    mine({{put("a", "Oslo", 1, "Yan")}});
    ASSERT_EQ(search_privately("oslo"), Texts{"a"});
    writer.reset();
    Database{path, Database::Mode::write}.execute(
        "UPDATE terms SET version = '1, ICU 50.1';"
        "INSERT INTO search (search) VALUES ('delete-all')");
    {
        const ReadModel model{path, view(), [](const std::string&) {}};
        while (model.info().height < tip->height()) std::this_thread::yield();
    }
    EXPECT_EQ(search_privately("oslo"), Texts{"a"});
}

TEST_F(Lists, give_back_the_space_of_a_large_log_when_no_reader_needs_it) {
    mine({{put("a", "Oslo", 1, "Yan")}});
    const auto log_bytes = [this] { return std::filesystem::file_size(path + "-wal"); };
    read([&](Reader&) {
        Database{path, Database::Mode::write}.execute(
            "CREATE TABLE large AS SELECT zeroblob(2000000)");
        writer->shrink_log();
        EXPECT_GT(log_bytes(), 2'000'000U);
    });
    {
        const ReadModel model{path, view(), [](const std::string&) {}};
        while (log_bytes() > 0) std::this_thread::sleep_for(std::chrono::milliseconds{10});
    }
    EXPECT_EQ(search_privately("oslo"), Texts{"a"});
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
    api::RecordQuery query{.collection = "people",
                           .filters = {{"town", registers::Operator::eq, "Köln"}}};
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

TEST_F(Lists, answer_other_queries_while_private_values_are_still_read) {
    records_per_update = 1;
    const auto count_attempts = [this](const char* word, const Texts& expected) {
        for (int attempts = 1;; ++attempts) try {
                EXPECT_EQ(search_privately(word), expected);
                return attempts;
            } catch (const PrivateTermsMissing&) {
                EXPECT_FALSE(index.is_complete());
            }
    };
    mine({{put("a", "Oslo", 1, "Zoë"), put("b", "Oslo", 1, "Yan"), put("c", "Oslo", 1, "Zoe")}});
    EXPECT_EQ(list({.collection = "people", .reads_private = true}), (Texts{"a", "b", "c"}));
    EXPECT_EQ(count_attempts("zoe", {"a", "c"}), 2);
    mine({{put("a", "Oslo", 1, "Yan"), put("b", "Oslo", 1, "Zoe")}});
    EXPECT_EQ(count_attempts("zoe", {"b", "c"}), 2);
}

TEST_F(Lists, sort_by_a_private_column_before_all_values_are_read) {
    records_per_update = 1;
    mine({{put("a", "Oslo", 1, "Zoe"), put("b", "Oslo", 1, "Yan"), put("c", "Oslo", 1, "Xia"),
           put("d", "Oslo", 1, "Wen"), put("e", "Oslo", 1, "Vic"), put("f", "Oslo", 1, "Uma")}});
    const auto sort_by_name = [this] {
        while (true) try {
                return list({.collection = "people", .sort = "name", .reads_private = true});
            } catch (const PrivateTermsMissing& missing) {
                EXPECT_TRUE(missing.members.contains("name"));
                index.prefer(missing);
            }
    };
    EXPECT_EQ(sort_by_name(), (Texts{"f", "e", "d", "c", "b", "a"}));
    EXPECT_THROW(search_privately("zoe"), PrivateTermsMissing) << "these terms have no words";
    mine({{put("a", "Oslo", 1, "Ada")}});
    EXPECT_EQ(sort_by_name(), (Texts{"a", "f", "e", "d", "c", "b"}));
    EXPECT_FALSE(index.is_complete());
    records_per_update = SIZE_MAX;
    EXPECT_EQ(search_privately("ada"), Texts{"a"});
}

// Threat: costly-query
TEST(Database, stops_a_query_that_takes_too_long) {
    Database database{":memory:", Database::Mode::write};
    database.limit_time(std::chrono::milliseconds{1});
    EXPECT_THROW(
        database.run("WITH n(i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT sum(i) FROM n"),
        TimeExceeded);
}

TEST_F(Lists, are_not_answered_from_a_branch_that_has_lost_to_a_final_block) {
    const auto common = tip;
    mine({{put("a", "Oslo", 1, "Yan")}});
    ReadModel model{path, view(), [](const std::string&) {}};
    while (model.info().height < tip->height()) std::this_thread::yield();
    const auto ask_without_waiting = [&] {
        std::promise<int> status;
        model.ask({}, {[](auto&, auto&) { return api::Response{}; }, true},
                  [&](const auto& response) { status.set_value(response.status); });
        return status.get_future().get();
    };
    Database other_writer{path, Database::Mode::write};
    other_writer.execute("BEGIN IMMEDIATE");  // so the read model stays on the first branch

    tip = common;
    mine({{put("a", "Rome", 1, "Yan")}});
    model.follow(view());
    EXPECT_EQ(ask_without_waiting(), 200);
    const auto with_final_tip = view();
    with_final_tip->final = tip;
    model.follow(with_final_tip);
    EXPECT_EQ(ask_without_waiting(), 503);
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

// Threat: published-flood
TEST_F(Lists, and_previews_are_answered_while_strangers_read_a_published_view) {
    std::promise<void> has_begun;
    std::promise<void> release;
    std::promise<int> list;
    std::promise<int> preview;
    ReadModel model{path, view(), [](const std::string&) {}};
    while (model.info().height < tip->height()) std::this_thread::yield();
    const auto block = [&](api::Queries&, const engine::View&) {
        has_begun.set_value();
        release.get_future().wait();
        return api::Response{};
    };
    model.ask_published("", false, {block, true}, [](const auto&) {});
    has_begun.get_future().wait();

    const api::Query quick{[](auto&, auto&) { return api::Response{}; }, true};
    api::Request request;
    request.caller.has_api_key = true;
    model.ask(request, quick, [&](const auto& response) { list.set_value(response.status); });
    model.ask_published("", true, quick,
                        [&](const auto& response) { preview.set_value(response.status); });
    EXPECT_EQ(list.get_future().get(), 200);
    EXPECT_EQ(preview.get_future().get(), 200);
    release.set_value();
    model.stop_answering();
}

TEST_F(Lists, are_answered_while_a_total_of_private_values_runs) {
    mine({{put("a", "Oslo", 1, "Yan"), put("b", "Rome", 2, "Yan")}});
    std::promise<void> has_begun;
    std::promise<void> release;
    std::promise<std::string> total;
    std::promise<std::string> found;
    ReadModel model{path, view(), [](const std::string&) {}};
    while (model.info().height < tip->height()) std::this_thread::yield();
    const api::RecordQuery all{.collection = "people", .search = "yan", .reads_private = true};
    const auto add_up = [&](api::Queries& queries, const engine::View&) {
        const auto totals = queries.compute_totals({all, api::Grouping{"name"}, {"age"}}).value();
        has_begun.set_value();
        release.get_future().wait();
        return api::Response{200, {}, base::write_json(totals.groups.at(0).members.at(0).sum), {}};
    };
    const auto search = [&](api::Queries& queries, const engine::View&) {
        return api::Response{200, {}, queries.list_records(all).value().rows.at(1).key, {}};
    };
    api::Request request;
    request.caller.has_api_key = true;
    model.ask(request, {.answer = add_up, .is_long = true},
              [&](const auto& response) { total.set_value(response.body); });
    has_begun.get_future().wait();
    model.ask(request, {search}, [&](const auto& response) { found.set_value(response.body); });
    EXPECT_EQ(found.get_future().get(), "b");
    release.set_value();
    EXPECT_EQ(total.get_future().get(), "3");
    model.stop_answering();
}

}  // namespace

}  // namespace read_model
