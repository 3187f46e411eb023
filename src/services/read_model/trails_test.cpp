// SPDX-License-Identifier: Apache-2.0
// Trails, the change log and lists of earlier days, through their endpoints.
#include "read_model/trails.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <random>
#include <sstream>

#include "api/respond.hpp"
#include "base/hash.hpp"
#include "chain/test_network.hpp"
#include "contract/formats.hpp"
#include "lang/compiler.hpp"
#include "read_model/reader.hpp"
#include "read_model/writer.hpp"

namespace read_model {

using base::Json;

namespace {

constexpr const char* kToolSource = R"(version 1;
type Tool { owner: string; place: string; }
collection tools: Tool;
action move(id: string(1..20), owner: string(1..20), place: string(1..20), reason: string(1..40)) {
    tools[id] = { owner, place };
}
action scrap(id: string(1..20)) { delete tools[id]; }
)";

/// The function `wipe` erases the earlier places of the tool t1.
Json make_wipe_payload() {
    const auto port = [](contract::Port one) { return static_cast<std::int64_t>(one); };
    oisc::Image image{.ports = 3, .code = 15, .cells = {}, .constants = {}};
    image.cells = {12,
                   port(contract::Port::X),
                   3,
                   13,
                   port(contract::Port::Y),
                   6,
                   14,
                   port(contract::Port::ERASE),
                   9,
                   15,
                   15,
                   -1,
                   1,
                   2,
                   3,
                   0};
    image.constants = {"tools", "t1",
                       *base::parse_json(R"({"members":["place"],"owner":"alpha"})")};
    auto payload = chain::TestNetwork::note_payload(1, false);
    payload.set("name", "wipe");
    payload.set("collections", Json::Array{"tools"});
    payload.set("image", base::base64url(oisc::encode(image)));
    return payload;
}

/// A network of protocol version 2, whose blocks are a second apart.
struct Histories : testing::Test {
    Histories() {
        std::filesystem::create_directories(folder);
        Json::Array actions;
        const auto contract = lang::compile(kToolSource);
        for (const auto& action : contract.value().actions) {
            auto payload = lang::payload(action, "");
            payload.set("iat", 0);
            actions.push_back(testnet::register_function(net.signer("founder"), payload));
        }
        mine({actions});
    }
    ~Histories() override { std::filesystem::remove_all(folder); }

    static Json move(const std::string& id, const std::string& place,
                     const std::string& reason = "tidying", const std::string& owner = "alpha") {
        return Json::object({{"action", "move"},
                             {"id", id},
                             {"owner", owner},
                             {"place", place},
                             {"reason", reason}});
    }
    static Json scrap(const std::string& id) {
        return Json::object({{"action", "scrap"}, {"id", id}});
    }
    static Json wipe() { return Json::object({{"action", "wipe"}, {"text", ""}}); }
    static Json propose(const Json& action) {
        return Json::object({{"action", "propose_change"}, {"actions", Json::Array{action}}});
    }
    std::string wallet_of(const std::string& who) { return base::text(net.key(who).id()); }

    /// Adds a block on `tip`, with one transaction for each list of actions.
    void mine(const std::vector<Json::Array>& transactions, const std::string& who = "founder") {
        auto seq = ledger::last_seq(tip->state, {net.key(who).id().hash}).seq;
        const auto now = tip->header().iat;
        std::vector<std::string> entries;
        entries.reserve(transactions.size());
        for (const auto& actions : transactions)
            entries.push_back(
                net.tx(who, {net.network(), ++seq, now, {now.seconds + 600}, actions}));
        tip = net.add(net.block_on(tip, entries)).value();
        ASSERT_EQ(tip->receipts.size(), entries.size());
    }
    void approve_last_proposal() {
        const auto id = tip->receipts.back().id.hex();
        mine({{Json::object({{"action", "approve_change"}, {"change", id}})}}, "alice");
    }
    void make_final() {
        for (const auto height = tip->height(); tip->finality.final < height;) {
            std::vector<std::string> votes;
            if (tip->height().value % 4 == 0) votes.push_back(net.vote("founder", *tip));
            tip = net.add(net.block_on(tip, votes)).value();
        }
    }
    /// Stops at the last block without trails.
    void plan_version_3() {
        mine({{*base::parse_json(
            R"({"action":"set_params","after":64,"changes":{"protocol_version":3}})")}});
        while (tip->rules.version < 3) mine({});
    }

    template <class Use>
    auto read(const Use& use) {
        if (!writer) writer.emplace(path);
        while (writer->advance(*tip) < tip->height()) continue;
        Database database{path, Database::Mode::read};
        begin_reading(database);
        const PrivateIndex index;
        Reader reader{database, *tip, tip->height(), index};
        return use(reader);
    }
    api::Response get(const std::string& endpoint, const std::string& query = "") {
        engine::View view;
        view.genesis = net.chain->genesis();
        view.tip = tip;
        view.final = net.chain->find(tip->id_at(tip->finality.final));
        const auto outcome =
            api::respond({"GET", endpoint, query, "", "127.0.0.1", "127.0.0.1:1", true}, view, {});
        if (const auto* response = std::get_if<api::Response>(&outcome)) return *response;
        return read(
            [&](Reader& reader) { return std::get<api::Query>(outcome).answer(reader, view); });
    }
    Json get_json(const std::string& endpoint, const std::string& query = "") {
        return base::parse_json(get(endpoint, query).body).value();
    }

    static void add_lines(ledger::TrailHead& head, const std::string& lines) {
        std::istringstream stream{lines};
        for (std::string label, body; getline(stream, label, '\t') && getline(stream, body);)
            head.add(base::sha256(label), base::sha256(body));
    }
    /// Reads short pages, and includes the blocks that are not final.
    void expect_heads_of_tip() {
        for (const char* name : {"tools", "notes", "wallets", "roles", "epochs"}) {
            auto head = ledger::TrailHead::start(name);
            read([&](Reader& reader) {
                for (const auto count = reader.count_trail(name, tip->height());
                     head.count < count;)
                    add_lines(head, reader.read_trail({name, head.count, count, 1'000}));
            });
            ASSERT_EQ(head, ledger::read_trail_head(tip->state, name)) << name;
        }
    }
    /// Returns `KEY:ACTION` for the changes of all pages, the oldest first.
    std::string list_log(const std::string& query) {
        std::string listed;
        for (std::string after;;) {
            const auto page = get_json("/v1/change-log", "limit=2&" + query + after);
            for (const auto& change : *page.find("changes")->array())
                listed.insert(0,
                              *change.find("key")->string() + ':' +
                                  *change.find("actions")->array()->back().find("name")->string() +
                                  (listed.empty() ? "" : " "));
            if (page.find("next") == nullptr) return listed;
            after = "&after=" + *page.find("next")->string();
        }
    }
    Json newest_change(const std::string& query) {
        return get_json("/v1/change-log", query).find("changes")->array()->at(0);
    }
    std::string time_of_tip() const {
        return contract::write_instant(tip->header().iat.seconds).value();
    }

    std::string folder = testing::TempDir() + "trails_" + std::to_string(getpid());
    std::string path = folder + "/read_model.db";
    chain::TestNetwork net{{}, 2};
    chain::ValidBlockPtr tip = net.chain->tip();
    std::optional<Writer> writer;
};

TEST_F(Histories, give_the_heads_of_the_trails_through_a_switch_and_reorganisations) {
    std::mt19937 random{3};
    const auto draw = [&](unsigned count) { return random() % count; };
    const auto change = [&] {
        const auto id = (draw(5) == 0 ? "\"ü" : "t") + std::to_string(draw(6));
        if (draw(4) == 0) return scrap(id);
        if (draw(8) == 0) return chain::note(id);
        return move(id, draw(2) == 0 ? "Łódź" : "Oslo", "a\t\"tab\"", draw(2) == 0 ? "beta" : "No");
    };
    const auto mine_changes = [&] { mine({{change(), change(), change()}, {change()}}); };
    for (int block = 0; block < 8; ++block) mine_changes();
    EXPECT_EQ(*get_json("/v1/trails/tools").find("code"), Json{"no_trails"});
    plan_version_3();
    for (int branch = 0; branch < 3; ++branch) {
        while (tip->rules.version == 3) tip = tip->parent;
        mine_changes();  // other seeds
        for (int block = 0; block < branch + 1; ++block) mine_changes();
        ASSERT_TRUE(ledger::read_trails_beginning(tip->state));
        expect_heads_of_tip();
    }
    mine({{testnet::register_function(net.signer("founder"), make_wipe_payload())},
          {net.set_roles("alice", {"admin", "miner"})}});
    mine({{propose(net.set_roles("bob", {"admin"}))}});
    approve_last_proposal();
    const auto floor = tip->height();
    for (int round = 0; round < 30; ++round) {
        for (auto back = draw(3); back > 0 && tip->height() > floor; --back) tip = tip->parent;
        mine_changes();
        mine({{wipe(), change(), wipe()},
              {change(), *base::parse_json(R"({"action":"deny","text":""})")}});
        ASSERT_EQ(tip->receipts[0].status, contract::Status::applied) << tip->receipts[0].trap;
        if (draw(5) == 0) writer.reset();
        expect_heads_of_tip();
    }

    EXPECT_EQ(get("/v1/trails/tools").body, "");
    make_final();
    const auto final = tip->state;
    mine({{move("late", "Rome")}});
    for (const std::string name : {"tools", "wallets", "roles", "epochs"}) {
        auto head = ledger::TrailHead::start(name);
        const auto expected = ledger::read_trail_head(final, name);
        add_lines(head,
                  get("/v1/trails/" + name, "until=" + std::to_string(expected.count / 2)).body);
        add_lines(head, get("/v1/trails/" + name, "after=" + std::to_string(head.count)).body);
        EXPECT_EQ(head, expected) << name;
    }
    EXPECT_TRUE(get("/v1/trails/wallets").body.contains(R"("proposer":")" + wallet_of("founder")));
    const auto count = ledger::read_trail_head(tip->state, "tools").count;
    EXPECT_EQ(get("/v1/trails/tools", "until=" + std::to_string(count)).status, 400);
    for (const std::string name : {"tool", "keys", "seqs"})
        EXPECT_EQ(get("/v1/trails/" + name).status, 404) << name;
}

TEST_F(Histories, list_the_changes_of_a_period_by_collection_person_and_action) {
    mine({{move("t1", "Oslo"), chain::note("hello"), move("t2", "Oslo")}});
    const auto first = time_of_tip();
    mine({{move("t1", "Rome", "repair")}, {move("t2", "Oslo")}, {scrap("t2")}}, "bob");
    const auto second = time_of_tip();
    mine({{net.set_roles("alice", {"admin", "miner"})}});
    mine({{propose(net.set_roles("bob", {"admin"}))}});
    approve_last_proposal();

    EXPECT_EQ(list_log("collection=tools"), "t1:move t2:move t1:move t2:scrap");
    EXPECT_EQ(list_log("from=" + first + "&until=" + first), "k:note t1:move t2:move");
    EXPECT_EQ(list_log("from=" + second + "&until=" + second), "t1:move t2:scrap");
    EXPECT_EQ(list_log("wallet=" + wallet_of("bob")), "t1:move t2:scrap");
    EXPECT_EQ(list_log("action=scrap"), "t2:scrap");
    EXPECT_EQ(list_log("action=mov"), "");
    EXPECT_TRUE(list_log("collection=functions").ends_with(" scrap:register_function"));
    const auto moved = newest_change("action=move");
    EXPECT_EQ(base::write_json(*moved.find("actions")), R"([{"name":"move","reason":"repair"}])");
    EXPECT_EQ(*moved.find("before")->find("place"), Json{"Oslo"});
    EXPECT_EQ(*moved.find("changed"), Json{Json::Array{"place"}});
    EXPECT_EQ(*moved.find("name"), Json{"bob"});
    for (const char* admin : {"alice", "founder"}) {
        const auto approved = newest_change("collection=wallets&wallet=" + wallet_of(admin));
        EXPECT_EQ(*approved.find("key"), Json{wallet_of("bob")});
        EXPECT_EQ(*approved.find("proposer")->find("name"), Json{"founder"});
        EXPECT_EQ(approved.find("approvals")->array()->size(), 2U);
        EXPECT_EQ(*approved.find("after")->find("jwk"), Json{wallet_of("bob")});
    }
    const auto history = get_json("/v1/history/notes/k");
    EXPECT_EQ(base::write_json(*history.find("versions")->array()->at(0).find("actions")),
              R"([{"name":"note"}])");
    for (const auto& query : {"from=" + second + "&until=" + first, std::string{"from=March"},
                              std::string{"after=7"}, std::string{"utc_offset=900"}})
        EXPECT_EQ(get("/v1/change-log", query).status, 400) << query;
    for (const char* query : {"collection=tool", "collection=seqs", "organisation=alpha"})
        EXPECT_EQ(get("/v1/change-log", query).status, 404) << query;
}

TEST_F(Histories, list_an_erasure_of_a_record_that_does_not_exist) {
    plan_version_3();
    mine({{testnet::register_function(net.signer("founder"), make_wipe_payload())}});
    mine({{wipe(), move("t2", "Oslo"), wipe(), move("t3", "Oslo")}});
    EXPECT_EQ(list_log("collection=tools"), "t2:move t3:move t1:wipe t1:wipe");
    EXPECT_EQ(*newest_change("").find("erased"), Json{Json::Array{"place"}});
    tip = tip->parent;
    mine({{move("t4", "Oslo")}});
    EXPECT_EQ(list_log("collection=tools"), "t4:move");
}

TEST_F(Histories, list_the_records_at_the_end_of_a_day_in_a_time_zone) {
    // Block 0 is from 2023-11-14 22:13:20 UTC.
    mine({{move("t1", "Oslo")}});
    const auto early = time_of_tip();
    while (tip->header().iat.seconds < chain::kStart + 38) mine({});
    mine({{move("t1", "Rome")}});
    mine({{move("t1", "Bern")}});
    const auto place = [&](const std::string& query) {
        const auto page = get_json("/v1/records/tools", query);
        if (page.find("records") == nullptr) return *page.find("detail")->string();
        return *page.find("records")->array()->at(0).find("value")->find("place")->string();
    };
    EXPECT_EQ(place("at=" + early), "Oslo");
    EXPECT_EQ(place("at=2023-11-14&utc_offset=106"), "Rome");
    EXPECT_EQ(place("at=2023-11-15&utc_offset=106"), "Bern");
    EXPECT_EQ(place("at=2023-11-14"), "Bern");
    EXPECT_EQ(place("at=2023-11-15"), "That is in the future. It is now 2023-11-14 22:14:00 UTC.");
    EXPECT_EQ(place("at=2023-11-14&utc_offset=120"),
              "The network did not exist then. It began on 2023-11-15 00:13:20 UTC+02:00.");
    EXPECT_EQ(base::write_json(
                  *get_json("/v1/records/tools", "at=2023-11-14&utc_offset=106").find("as_of")),
              R"({"time":1700000039,"utc_offset":106})");
}

}  // namespace

}  // namespace read_model
