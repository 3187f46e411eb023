// SPDX-License-Identifier: Apache-2.0
// Tests api::EventCursor, and ListenerGroup, which sends its events.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <sstream>

#include "chain/test_network.hpp"
#include "http/http_tls.hpp"
#include "node/serving/listener_group.hpp"

namespace node {

using testing::HasSubstr;
using Texts = std::vector<std::string>;

namespace {

/// Returns the values of the lines of a stream that have this field.
Texts fields(const std::string& stream, const std::string& name) {
    Texts values;
    std::istringstream lines{stream};
    for (std::string line; std::getline(lines, line);)
        if (line.starts_with(name + ": ")) values.push_back(line.substr(name.size() + 2));
    return values;
}

struct Events : testing::Test {
    chain::TestNetwork net;
    engine::View view;
    api::EventIndex index;
    base::WalletId bob{net.key("bob").id().hash};
    std::string everything = "blocks=true&finality=true&record=notes/k&wallet=" + base::text(bob);

    void publish() {
        view.tip = net.chain->tip();
        view.final = net.chain->final();
        view.blocks = net.chain->blocks();
        index.update(std::make_shared<const engine::View>(view), 0);
    }
    api::EventCursor open(const std::string& query, const std::string& id = "") {
        publish();
        return {api::parse_event_request(query + "&last_event_id=" + id).value(), view, 0};
    }
    std::string read(api::EventCursor& cursor) {
        publish();
        std::string text;
        while (const auto batch = cursor.read(index)) {
            EXPECT_LT(batch->size(), api::kEventBatchBytes + 1'000);
            text += *batch;
        }
        return text;
    }
    std::string replay(const std::string& id) {
        auto cursor = open(everything, id);
        return read(cursor);
    }
    void mine_notes(int count) {
        Texts entries;
        for (int seq = 1; seq <= count; ++seq)
            entries.push_back(net.tx("bob", seq, {chain::note("Zoë\n\nevent: reset")}));
        ASSERT_TRUE(net.mine(entries).has_value());
    }
    void make_final() {
        for (const auto height = net.chain->tip()->height();
             net.chain->final()->height() < height;) {
            Texts votes;
            if (net.chain->tip()->height().value % 4 == 0)
                votes.push_back(net.vote("founder", *net.chain->tip()));
            ASSERT_TRUE(net.mine(votes).has_value());
        }
    }
};

struct Listeners : Events {
    ListenerGroup group{3};
    std::vector<int> sockets;

    ~Listeners() override {
        for (const int socket : sockets) ::close(socket);
    }
    int connect(const std::string& client) {
        std::array<int, 2> pair{};
        EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM, 0, pair.data()), 0);
        group.add(client, open(everything),
                  std::make_unique<http::DetachedConnection>(pair[0], nullptr));
        return sockets.emplace_back(pair[1]);
    }
    void serve(std::chrono::seconds now, std::chrono::hours budget = std::chrono::hours{1}) {
        group.begin_round();
        publish();
        group.serve(index, ListenerGroup::Time{now}, budget);
    }
    /// Returns what has arrived, and then "END" if the connection is closed.
    static std::string receive(int socket) {
        std::string text;
        for (std::array<char, 4'096> piece{};;) {
            const auto got = ::recv(socket, piece.data(), piece.size(), MSG_DONTWAIT);
            if (got <= 0) return got == 0 ? text + "END" : text;
            text.append(piece.data(), static_cast<std::size_t>(got));
        }
    }
};

}  // namespace

TEST_F(Events, contain_only_what_was_selected) {
    auto all = open(everything);
    auto preset = open("");
    auto other = open("record=notes/other&collection=seqs");
    mine_notes(1);
    EXPECT_EQ(fields(read(all), "event"), (Texts{"record", "transaction", "block"}));
    EXPECT_EQ(fields(read(preset), "event"), Texts{"block"});
    EXPECT_EQ(read(other), "");
    EXPECT_EQ(fields(other.heartbeat(), "id"), fields(all.heartbeat(), "id"));
}

TEST_F(Events, continue_after_each_id_without_gaps_or_repetitions) {
    auto cursor = open(everything);
    mine_notes(70);
    make_final();
    const auto text = read(cursor);
    const auto names = fields(text, "event");
    EXPECT_EQ(std::ranges::count(names, "transaction"), 140);
    EXPECT_EQ(names.back(), "final");
    for (const auto& id : fields(text, "id"))
        ASSERT_EQ(replay(id), text.substr(text.find(id + "\n\n") + id.size() + 2));
}

TEST_F(Events, report_a_reorganisation_also_from_the_middle_of_a_block) {
    auto cursor = open(everything);
    auto branch = net.chain->tip();
    mine_notes(1);
    const auto ids = fields(read(cursor), "id");
    for (int i = 0; i < 2; ++i) branch = *net.add(net.block_on(branch, {}, "alice"));
    const auto text = read(cursor);
    EXPECT_EQ(fields(text, "event"), (Texts{"reorg", "block", "block"}));
    EXPECT_EQ(fields(text, "data").at(0), R"({"height":2})");
    for (const auto& id : ids) EXPECT_EQ(replay(id), text);
}

TEST_F(Events, report_each_state_outside_of_blocks_once) {
    auto cursor = open(everything);
    const auto pending = view.pending.put({}, {"", {}, bob, 1, 0, {}});
    for (int i = 0; i < 2; ++i) {
        view.pending = pending;
        EXPECT_THAT(read(cursor), HasSubstr(R"("status":"pending")"));
        EXPECT_EQ(read(cursor), "");
        view.pending = {};
        EXPECT_EQ(read(cursor), "");
    }
    const engine::LostTransaction lost{
        "", {}, bob, 1, {}, base::Refusal{base::Fault::unknown_wallet}, {}, {}, {}};
    view.lost =
        std::make_shared<engine::LostList>(1, std::make_shared<engine::LostTransaction>(lost));
    EXPECT_THAT(read(cursor), HasSubstr(R"("status":"lost")"));
    EXPECT_EQ(read(cursor), "");
}

// Threat: listener-flood
TEST_F(Events, begin_with_reset_after_an_unusable_or_old_id) {
    const auto tip = net.chain->tip()->id().hex();
    for (const auto& id : Texts{"x", tip, tip + ".0.0.", tip + ".0.-1.0", tip + ".0.9.0",
                                tip + ".0.0.0.0", std::string(64, '0') + ".0.0.0"})
        EXPECT_EQ(fields(replay(id), "event"), Texts{"reset"}) << id;
    EXPECT_EQ(fields(replay(tip + ".99999.0.99999"), "event").at(0), "block");
    for (int i = 0; i < api::kReplayBlocksMax; ++i) mine_notes(0);
    EXPECT_EQ(fields(replay(tip + ".0.0.0"), "event").at(0), "block");
    mine_notes(0);
    EXPECT_EQ(fields(replay(tip + ".0.0.0"), "event"), Texts{"reset"});
}

TEST_F(Listeners, get_a_heartbeat_when_nothing_happens) {
    const int socket = connect("a");
    serve({});
    EXPECT_THAT(receive(socket), HasSubstr("\nid: "));
    serve(ListenerGroup::kHeartbeat / 2);
    EXPECT_EQ(receive(socket), "");
    serve(ListenerGroup::kHeartbeat);
    EXPECT_THAT(receive(socket), HasSubstr(": heartbeat\nid: "));
}

// Threat: listener-flood
TEST_F(Listeners, displace_only_a_client_that_has_more_slots) {
    for (int i = 0; i < 3; ++i) connect("a");
    EXPECT_EQ(receive(connect("a")), "END");
    EXPECT_EQ(receive(connect("b")), "");
    EXPECT_EQ(receive(sockets[0]), "END");
    EXPECT_FALSE(group.has_slot("b"));
    ::shutdown(sockets[1], SHUT_RDWR);
    serve({});
    EXPECT_TRUE(group.has_slot("b"));
}

// Threat: listener-flood
TEST_F(Listeners, take_turns_when_the_budget_is_used_up) {
    const std::array both{connect("a"), connect("b")};
    mine_notes(1);
    for (std::size_t round = 0; round < 4; ++round) {
        serve({}, {});
        EXPECT_NE(receive(both.at(round % 2)), "");
        EXPECT_EQ(receive(both.at(1 - round % 2)), "");
    }
}

// Threat: listener-flood
TEST_F(Listeners, are_disconnected_if_they_do_not_read) {
    auto cursor = open(everything);
    const int stalled = connect("a");
    const int reader = connect("b");
    mine_notes(250);
    std::string text;
    for (int round = 0; round < 20; ++round) {
        serve({});
        text += receive(reader);
    }
    EXPECT_TRUE(text.ends_with(read(cursor)));
    serve(ListenerGroup::kSendTimeout);
    EXPECT_TRUE(receive(stalled).ends_with("END"));
    EXPECT_FALSE(receive(reader).ends_with("END"));
}

}  // namespace node
