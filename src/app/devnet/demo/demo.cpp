// SPDX-License-Identifier: Apache-2.0
// Runs the steps that the prototype showed, in a real network.  Each peer is a separate process.
// The demo only submits transactions and reads the results back from the peers, and it prints a
// line when the peers have confirmed it.
#include "devnet/demo/demo.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <filesystem>
#include <functional>
#include <thread>

#include "chain/block.hpp"
#include "chain/segment.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/sign_in.hpp"
#include "client/user_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "contract/formats.hpp"
#include "http/http_client.hpp"
#include "ledger/tx.hpp"
#include "os/own_program.hpp"
#include "registers/cell.hpp"

#include "devnet/demo/actions.hpp"
#include "devnet/demo/closed_step.hpp"
#include "devnet/demo/machine_step.hpp"
#include "devnet/demo/peer.hpp"
#include "devnet/demo/tamper.hpp"
#include "devnet/sample.hpp"
#include "devnet/shell_word.hpp"
#include "store/data_dir.hpp"

namespace devnet {

using namespace client;
using base::Json;
using Clock = std::chrono::steady_clock;

namespace {

constexpr std::chrono::seconds kTimeout{180};  // a deletion needs up to nine blocks
constexpr int kSegmentBlocks = 4;  // small, so that the first segment is complete within the demo

/// Waits until the condition is true.
void wait_until(const std::string& what, const std::function<bool()>& condition) {
    const auto until = Clock::now() + kTimeout;
    while (!condition()) {
        if (Clock::now() > until)
            throw std::runtime_error{"The demo waited " + std::to_string(kTimeout.count()) +
                                     " s for this, without success: " + what + '.'};
        std::this_thread::sleep_for(std::chrono::milliseconds{50});
    }
}

struct Registrations {
    std::vector<std::string> tokens;  // of contracts and wallets
    int functions = 0;                // that the contracts have
};

Registrations read_registrations(const chain::Block& block) {
    Registrations found;
    for (const auto& entry : block.entries)
        if (const auto tx = ledger::parse_tx(entry))
            for (const auto& action : tx->actions) {
                if (action.find("token")) found.tokens.push_back(text_of(action, "token"));
                if (action.find("part") && action.find("part")->find("image")) ++found.functions;
            }
    return found;
}

class Demo {
  public:
    explicit Demo(const DemoOptions& options) : options_{options} {
        for (int number = 1; number <= 4; ++number) peers_.emplace_back(number, options.folder);
    }

    void run() {
        const auto& folder = options_.folder;
        remove_earlier_demo();
        line("jotchain demo: a network of three nodes on this machine. Their files are in " +
             std::string{folder.starts_with('/') ? "" : "./"} + folder + '.');
        create_wallets();
        create_network();
        share_network();
        join_peers();
        execute_contracts();
        show_machine();
        refuse_transactions();
        join_fourth_peer();
        decide_motion();
        show_private_values();
        compare_peers();
        if (!options_.json) {
            step("A stranger mirrors a closed network, and can read nothing");
            show_closed_network(options_, [this](const std::string& text) { line(text); });
        }
        if (!options_.keep) return line("\n   To let the nodes continue to run, add --keep.");
        add_sample();
        leave_running();
    }

  private:
    /// Deletes only the data directories of an earlier demo, because the user may have chosen a
    /// directory with other files.
    void remove_earlier_demo() const {
        namespace fs = std::filesystem;
        const auto& folder = options_.folder;
        // The data directory of a real node does not contain the passphrase.
        if (!fs::exists(peers_[0].home + "/passphrase") && fs::exists(folder) &&
            !fs::is_empty(folder))
            throw UsageError{folder + " contains files that are not from a demo. Choose another "
                                      "directory with --folder."};
        std::string running;
        for (const auto& peer : peers_)
            if (const auto process = store::find_lock_owner(peer.home))
                running += ' ' + std::to_string(*process);
        if (!running.empty())
            throw UsageError{
                "The nodes of an earlier demo are still running. Stop them with: kill" + running};
        for (const auto& peer : peers_) fs::remove_all(peer.home);
    }
    void line(const std::string& text) const {
        if (!options_.json) options_.report(text);
    }
    void step(const std::string& title) { line(fmt::format("\n{}  {}", ++steps_, title)); }
    /// Returns a function that prints what a node reports while it joins.
    std::function<void(const Json&)> print_progress(const DemoPeer& peer) const {
        return [this, &peer](const Json& event) {
            const auto kind = text_of(event, "event");
            if (kind == "downloading" || kind == "progress" || kind == "downloaded" ||
                kind == "checked" || kind == "registered")
                line("   " + peer.name + " │ " + text_of(event, "text"));
        };
    }

    void create_wallets() {
        step("Create wallets and keys for each peer");
        for (std::size_t i = 0; i < 3; ++i) create_wallet(peers_[i]);
        line("   The private keys are encrypted in the wallet.jwe of each peer, and never shown.");
    }
    void create_wallet(DemoPeer& peer) {
        peer.create_wallet();
        line(fmt::format(
            "   Peer {} Wallet:  Public Key: -----BEGIN RSA PUBLIC KEY----- {}   id {}…",
            peer.number, peer.short_key(), peer.wallet_id().substr(0, 8)));
    }

    void create_network() {
        step("Generate JWT tokens for function and wallet registration");
        const auto& home = peers_[0].home;
        // With a spacing of 2, the miners take turns, and each block has the full proof of work.
        const auto output = launch::run(
            {"network",
             "create",
             "--home",
             home,
             "--passphrase-file",
             home + "/passphrase",
             "--name",
             "demo",
             "--founder",
             "peer 1",
             "--single-admin",
             "--open",
             "--template",
             templates::kFacultyName,
             "--wallet",
             peers_[1].token_file +
                 "=miner,reads_results,reads_students,reads_students_certificates,registrar",
             "--wallet",
             peers_[2].token_file + "=miner,registrar",
             "--private-keep-seconds",
             "0",
             "--interval",
             "1",
             "--difficulty",
             std::to_string(options_.difficulty),
             "--miner-spacing",
             "2",
             "--segment-blocks",
             std::to_string(kSegmentBlocks)});
        const auto genesis = read_bytes(home + "/registration_blocks.txt", text::kBlocksLimit);
        std::string_view rest{genesis};
        (void)chain::read_next_block(rest);  // block 0 has no entries
        const auto contracts = read_registrations(*chain::read_next_block(rest));
        const auto wallets = read_registrations(*chain::read_next_block(rest)).tokens;
        line(fmt::format("   Function Registration Token: {}…   {} functions in block 1",
                         contracts.tokens.at(0).substr(0, 32), contracts.functions));
        line(fmt::format(
            "   Wallet Registration Token: {}…     {} wallets in block 2; the wallet of "
            "peer 1 is in block 0",
            wallets.at(0).substr(0, 32), wallets.size()));
        for (const auto& text : output)
            if (text.starts_with("Generated Block")) line("   " + text);
        line("   A nonce is mostly A, the zero of base64url, because the miner counts in only a "
             "few places.\n"
             "   The other places pad it to the length at which mining is fastest.");
    }

    void share_network() {
        step("Distribute JWT tokens using torrent");
        auto& first = peers_[0];
        first.start({}, options_, [&](const Json& event) {
            if (text_of(event, "event") == "shared")
                line("   Torrent file created at " + first.home + "/" + text_of(event, "name"));
        });
        line("   " + first.magnet + "\n   This link works only on this machine.");
        line("   The network is open (--open), so that any BitTorrent client can read its blocks.");
    }
    void join_peers() {
        step("Each peer downloads, decodes and registers");
        for (std::size_t i = 1; i < 3; ++i) {
            peers_[i].start(peers_[0].magnet, options_, print_progress(peers_[i]));
            check_download(peers_[i], "registration_blocks.txt");
        }
        line(fmt::format("   BitTorrent ports: {}, {}, {}", peers_[0].swarm_port,
                         peers_[1].swarm_port, peers_[2].swarm_port));
        running_ = 3;
        for (std::size_t i = 0; i < running_; ++i) peers_[i].process->drain_output();
        wait_until("the peers are connected with each other", [&] {
            return all_peers([](const DemoPeer& peer) {
                return number_of(peer.get("/v1/status"), "ready_peers") >= 2;
            });
        });
        check_same_state();
        line("   Records of peers 1, 2 and 3: " + peers_[0].records());
    }
    /// Checks that the peer has downloaded the file from another process.
    void check_download(const DemoPeer& peer, const std::string& file) const {
        wait_until(peer.name + " downloads " + file + " from another peer", [&] {
            const auto status = peer.get("/v1/status");
            return std::ranges::any_of(list_of(status, "downloads"), [&](const Json& done) {
                return text_of(done, "name") == file && number_of(done, "bytes") > 0 &&
                       number_of(done, "peers") >= 1;
            });
        });
    }

    void execute_contracts() {
        step("Executing smart contracts that different peers submit");
        for (std::size_t i = 0; i < 3; ++i)
            line("   Verifying and executing blocks for Peer with Public Key: " +
                 peers_[i].short_key());
        const auto registration = peers_[0].sign_transaction({student_action()});
        if (!options_.json) explanation_ = explain_call(peers_[0], registration);
        execute_transaction(peers_[0], "register_student", registration);
        execute_contract(1, course_action());
        first_vote_ = execute_contract(2, vote_action());
        execute_contract(0, vote_action());
        execute_contract(1, nft_action());
    }
    void show_machine() {
        step("The peers ran these contracts on a one-instruction machine");
        for (const auto& text : explanation_) line(text);
    }
    /// Returns the transaction.
    std::string execute_contract(std::size_t index, const Json& action) {
        const auto token = peers_[index].sign_transaction({action});
        execute_transaction(peers_[index], text_of(action, "action"), token);
        return token;
    }
    /// Submits a call, waits until all peers have executed it, and prints the result.
    void execute_transaction(const DemoPeer& peer, const std::string& name,
                             const std::string& token) {
        const auto transaction = submit(peer, token);
        const Json& receipt = member_of(transaction, "receipt");
        const auto block = peer.get("/v1/blocks/" + text_of(transaction, "block"));
        line(fmt::format(
            "   {} │ {:<18} Generated Block with Nonce: {}, Hash: {}…   block {} by {}", peer.name,
            name, text_of(block, "nonce"), text_of(block, "hash").substr(0, 12),
            number_of(transaction, "height"), miner_of(block)));
        const Json& event = list_of(receipt, "events").at(0);
        std::string text =
            text_of(event, "text") + ": " + base::write_json(member_of(event, "data"));
        if (name == "vote_proposal") text += fmt::format("   votes: {}", peer.votes());
        if (name == "generate_nft") text += "   holder: " + peer.name;
        line("          │ " + text);
        const auto root = check_same_state();
        line(fmt::format("          │ gas {}; all peers executed it and have the state root {}…",
                         number_of(receipt, "gas"), root.substr(0, 8)));
    }

    /// Submits a transaction, and waits until it is in the chain of all peers.
    Json submit(const DemoPeer& peer, const std::string& token) {
        return wait_for_transaction(peer, send(peer, token));
    }
    /// Returns the path of the transaction in the API.
    static std::string send(const DemoPeer& peer, const std::string& token) {
        const auto answer = peer.post(token);
        if (answer.status != 202)
            throw std::runtime_error{"The node of " + peer.name + " refused a transaction: " +
                                     base::write_json(answer.document)};
        return "/v1/transactions/" + text_of(answer.document, "id");
    }
    Json wait_for_transaction(const DemoPeer& peer, const std::string& path) const {
        wait_until("all peers have a block with " + path, [&] {
            return all_peers([&](const DemoPeer& other) {
                const auto reply = http::http_request("GET", other.api + path);
                const auto json = base::parse_json(reply.body);
                return reply.status == 200 && text_of(*json, "status") == "in_block";
            });
        });
        return peer.get(path);
    }

    std::string miner_of(const Json& block) const {
        for (const auto& peer : peers_)
            if (peer.signer != nullptr && peer.wallet_id() == text_of(block, "miner"))
                return peer.name;
        return "an unknown miner";
    }
    /// Returns true if the condition is true for all peers that run.
    bool all_peers(const std::function<bool(const DemoPeer&)>& condition) const {
        return std::all_of(peers_.begin(), peers_.begin() + static_cast<std::ptrdiff_t>(running_),
                           condition);
    }

    /// Waits until all peers have the same head.  Then their state roots must be the same, too,
    /// although each peer computes it from its own records.  Returns the state root.
    std::string check_same_state() {
        std::vector<Json> states;
        wait_until("all peers have the same head", [&] {
            states.clear();
            for (std::size_t i = 0; i < running_; ++i)
                states.push_back(peers_[i].get("/v1/status"));
            return std::ranges::all_of(states, [&](const Json& state) {
                return text_of(state, "head") == text_of(states[0], "head");
            });
        });
        const auto root = text_of(states[0], "state_root");
        for (const Json& state : states)
            if (text_of(state, "state_root") != root)
                throw RefusedError{"The peers have the same head, but different state roots."};
        return root;
    }

    void refuse_transactions() {
        step("Transactions that the peers refuse");
        const auto before = check_same_state();
        const auto& peer = peers_[2];
        check_refused("a second vote of peer 3 for P001", peer.sign_transaction({vote_action()}));
        check_refused("the first vote of peer 3 again", first_vote_);
        check_refused("this vote with one changed letter", change_letter(first_vote_));
        check_refused("this vote with \"alg\":\"none\"", remove_algorithm(first_vote_));
        const base::Time expiry{now().seconds - 3'600};
        const auto network = parse_network_id(text_of(peer.get("/v1/network"), "id"));
        const auto expired = ledger::tx_payload(
            {network, peer.next_seq(), {expiry.seconds - 600}, expiry, {vote_action()}});
        check_refused("a vote that expired an hour ago",
                      jose::sign_token(*peer.signer, jose::Typ::transaction, expired));
        const auto unknown = ledger::tx_payload({network,
                                                 peer.next_seq(),
                                                 now(),
                                                 {now().seconds + 600},
                                                 {Json::object({{"action", "delete_all"}})}});
        check_refused("an action that is not registered",
                      jose::sign_token(*peer.signer, jose::Typ::transaction, unknown));
        if (check_same_state() != before)
            throw RefusedError{"A refused transaction has changed a record."};
    }
    void check_refused(const std::string& what, const std::string& token) {
        const auto answer = peers_[2].post(token);
        if (answer.status < 400) throw RefusedError{"The node has not refused " + what + '.'};
        const auto message = text_of(answer.document, "detail");
        const Json* rule = answer.document.find("rule");
        line(fmt::format("   {:<34} {}{}", what, message,
                         rule == nullptr ? "" : " (rule " + *rule->string() + ")"));
        refusals_.push_back(Json::object(
            {{"message", message}, {"rule", rule == nullptr ? Json{} : *rule}, {"what", what}}));
    }

    void join_fourth_peer() {
        step("A fourth peer joins with the magnet link");
        const auto height = number_of(peers_[0].get("/v1/status"), "height");
        export_blocks(height);
        auto& peer = peers_[3];
        create_wallet(peer);
        peer.start(peers_[0].magnet, options_, print_progress(peer));
        peer.process->wait_for("downloaded", std::chrono::seconds{60}, print_progress(peer));
        peer.process->drain_output();
        running_ = 4;
        check_same_state();
        check_download(peer, "blocks.txt");
        line(fmt::format("   {} │ verified and executed blocks 0 to {}", peer.name, height));
        const auto network = parse_network_id(text_of(peer.get("/v1/network"), "id"));
        const auto token = sign_wallet_token(*peer.signer, peer.name, &network);
        const auto admitted = submit(
            peers_[0], peers_[0].sign_transaction({ledger::register_wallet_action(token, {})}));
        check_same_state();
        const auto voted = submit(peer, peer.sign_transaction({vote_action()}));
        check_same_state();
        line(fmt::format("   {} │ registered by peer 1 in block {}; voted for P001 in block {}; "
                         "votes: {}",
                         peer.name, number_of(admitted, "height"), number_of(voted, "height"),
                         peer.votes()));
    }
    /// Lets each peer write blocks.txt, and checks that the files are identical.
    void export_blocks(std::int64_t height) const {
        std::string id;
        for (std::size_t i = 0; i < 3; ++i) {
            const auto exported =
                operator_credential(peers_[i].node())
                    .post("/v1/exports", Json::object({{"from", 0}, {"to", height}}));
            if (i == 0) id = text_of(exported, "id");
            if (text_of(exported, "id") != id)
                throw RefusedError{"The peers have written different files of blocks."};
        }
        line("   Torrent file created at " + peers_[0].home +
             "/blocks.torrent   peers 2 and 3 share the same file");
    }

    void decide_motion() {
        step("Peers 2, 3 and 4 decide a motion as the senate");
        const auto& office = peers_[0];
        std::vector<Json> actions;
        for (std::size_t i = 1; i < 4; ++i)
            actions.push_back(add_voter_action(peers_[i].wallet_id()));
        actions.push_back(
            open_motion_action(contract::write_instant(now().seconds + 3'600).value()));
        submit(office, office.sign_transaction(std::move(actions)));
        const auto vote = office.get("/v1/state/votes/1");
        line(fmt::format("   {} │ opened \"{}\"   voters: {}, quorum: {}, majority: {}",
                         office.name, text_of(vote, "subject"), number_of(vote, "entitled"),
                         number_of(vote, "quorum"), text_of(vote, "majority")));
        std::vector<std::string> ballots;
        for (std::size_t i = 1; i < 4; ++i)
            ballots.push_back(send(peers_[i], peers_[i].sign_transaction({ballot_action(i < 3)})));
        for (const auto& ballot : ballots) wait_for_transaction(office, ballot);
        check_same_state();
        const auto options = office.get("/v1/records/options");
        for (const Json& record : list_of(options, "records")) {
            const Json& option = member_of(record, "value");
            line(fmt::format("          │ {:<8} {}", text_of(option, "answer"),
                             number_of(option, "votes")));
        }
        line("          │ All have voted, so the contract states the result: " +
             text_of(office.get("/v1/state/votes/1"), "state"));
    }

    void show_private_values() {
        step("Names are private, and can be deleted");
        const auto& office = peers_[0];
        const auto height =
            number_of(submit(office, office.sign_transaction({second_student_action()})), "height");
        check_same_state();
        const auto name = member_of(peers_[3].get("/v1/state/students/S002"), "name");
        const auto show = [this](const char* who, const Json& value) {
            line(fmt::format("   {:<46} name: {}", who, base::write_json(value)));
        };
        const auto wait_for_name = [&](const Json& expected) {
            for (std::size_t i = 0; i < 2; ++i)
                wait_until(
                    peers_[i].name + " shows the name as " + base::write_json(expected), [&] {
                        return registers::describe_markers(
                                   peers_[i].read_student("S002", height).reveal(name)) == expected;
                    });
            return expected;
        };
        line(fmt::format("   Peer 1 registered the student S002 in block {}.", height));
        show("peer 2 has the role reads_students and reads", wait_for_name("Jane Roe"));
        show("a stranger sees only the digest in the ledger", name);
        const auto erased =
            submit(office, office.sign_transaction({erase_second_student_action()}));
        line(fmt::format("   Peer 1 erased the student in block {}. This network deletes values as "
                         "soon as that is final.",
                         number_of(erased, "height")));
        show("peers 1 and 2 now read in the history",
             wait_for_name(
                 registers::describe_markers(mark_digests(name, registers::Cause::expired))));
    }

    void compare_peers() {
        step("The records of each peer, read from its own node");
        const auto root = check_same_state();
        for (const auto& peer : peers_)
            for (const auto& record : peer.record_lines()) line("   " + peer.name + " │ " + record);
        check_segment();
        const auto seconds = std::chrono::duration<double>(Clock::now() - begin_).count();
        line(fmt::format(
            "\n   All 4 state roots are equal: {}\n   The chain has {} blocks. The demo "
            "took {:.1f} s.",
            root, number_of(peers_[0].get("/v1/status"), "height") + 1, seconds));
        const auto block = peers_[0].get("/v1/blocks/0");
        line(fmt::format("\n   Verify the hash of block 0 without jotchain:\n     head -1 "
                         "{}/blocks.txt | sed 's/\\.[^.]*$//' | tr -d '\\n' | sha256sum\n   It "
                         "begins with {}.",
                         peers_[3].home, text_of(block, "hash").substr(0, 12)));
        if (options_.json) options_.report(base::write_json(document()));
    }
    /// Final blocks are shared in segment files, and a later block contains the info-hash of each.
    void check_segment() const {
        const auto file = chain::segment_name(0);
        std::string id;
        std::int64_t height = 0;
        wait_until("all peers share the first segment file", [&] {
            id = peers_[0].info_hash_of(file);
            return !id.empty() &&
                   all_peers([&](const auto& peer) { return peer.info_hash_of(file) == id; });
        });
        wait_until("a block contains the info-hash of the segment file", [&] {
            const auto head = number_of(peers_[0].get("/v1/status"), "height");
            while (++height <= head) {
                const auto block = peers_[0].get("/v1/blocks/" + std::to_string(height));
                const Json* segment = block.find("segment");
                if (segment != nullptr && *segment->string() == id) return true;
            }
            height = head;
            return false;
        });
        // A segment also lasts some seconds, so it can have more than kSegmentBlocks blocks.
        std::int64_t last = 0;
        const auto status = peers_[0].get("/v1/status");
        for (const Json& offer : list_of(status, "files"))
            if (text_of(offer, "name") == file) last = number_of(offer, "last");
        line(fmt::format("   All peers share blocks 0 to {} in the same file, {}/segments/{}.\n   "
                         "Block {} contains its info-hash.",
                         last, peers_[0].home, file, height));
    }
    Json document() const {
        Json::Array peers;
        for (const auto& peer : peers_) peers.push_back(peer.document());
        Json::Array blocks;
        const auto head = number_of(peers_[0].get("/v1/status"), "height");
        for (std::int64_t height = 0; height <= head; ++height) {
            const auto block = peers_[0].get("/v1/blocks/" + std::to_string(height));
            blocks.push_back(Json::object({{"hash", member_of(block, "hash")},
                                           {"height", height},
                                           {"id", member_of(block, "id")},
                                           {"miner", miner_of(block)},
                                           {"nonce", member_of(block, "nonce")}}));
        }
        return Json::object(
            {{"blocks", std::move(blocks)}, {"peers", std::move(peers)}, {"refused", refusals_}});
    }

    void add_sample() {
        step("Peer 1 imports the records of a small faculty");
        line("   " + import_sample(peers_[0].node(), *peers_[0].signer,
                                   *templates::find_built_in(templates::kFacultyName)));
    }

    void leave_running() {
        line("\n   The nodes continue to run:");
        std::string processes;
        for (const auto& peer : peers_) {
            line(fmt::format("     {}: web page {}, process {}", peer.name, peer.api,
                             peer.process->pid()));
            processes += fmt::format(" {}", peer.process->pid());
            peer.process->release();
        }
        const auto home = quote(peers_[1].home);
        const auto program = quote(os::own_program().string());
        line("   Commands to try:");
        line("     " + program + " state students --home " + home);
        line("     " + program + " submit --home " + home + " --passphrase-file " + home +
             "/passphrase '" + base::write_json(vote_action()) + "'");
        line("     " + program + " export students --in results --where course=CS101 --home " +
             home);
        line("     aria2c " + peers_[0].api + "/v1/torrents/" +
             std::filesystem::path{chain::segment_name(0)}.stem().string() + ".v1.torrent");
        line("   To stop the nodes: kill" + processes);
    }

    DemoOptions options_;
    std::deque<DemoPeer> peers_;
    std::size_t running_ = 0;  // number of peers whose nodes run
    int steps_ = 0;
    std::vector<std::string> explanation_;  // of the first call
    std::string first_vote_;
    Json::Array refusals_;
    Clock::time_point begin_ = Clock::now();
};

}  // namespace

void run_demo(const DemoOptions& options) { Demo{options}.run(); }

}  // namespace devnet
