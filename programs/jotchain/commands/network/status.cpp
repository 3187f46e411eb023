// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <ranges>
#include <utility>

#include "base/loose_json.hpp"
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "hosting/pending_setup.hpp"
#include "http/http_client.hpp"
#include "ledger/protocol_version.hpp"
#include "node/snapshot/admission.hpp"
#include "os/whole_file.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/status_sites.hpp"
#include "store/data_dir.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

std::string count(std::int64_t number, const char* noun) {
    return fmt::format("{} {}{}", number, noun, number == 1 ? "" : "s");
}

std::string describe_head(const Json& status) {
    const auto age = number_of(status, "head_age");
    return fmt::format(
        "block {}  {}  {}", number_of(status, "height"), text_of(status, "head").substr(0, 16),
        age < 0 ? base::duration_text(-age) + " in the future" : base::duration_text(age) + " old");
}

std::string describe_finality(const Json& status) {
    const Json& finality = member_of(status, "finality");
    const auto final = number_of(member_of(finality, "final"), "height");
    const auto checkpoint = number_of(member_of(finality, "checkpoint"), "height");
    const auto next = number_of(finality, "next_checkpoint");
    const auto missing = number_of(finality, "missing");
    std::string text =
        fmt::format("block {}, {} below the head; ", final, number_of(status, "height") - final);
    if (checkpoint == 0)
        text += fmt::format("the witnesses first vote for block {}", next);
    else
        text +=
            fmt::format("{} of {} witnesses have voted for block {}", number_of(finality, "votes"),
                        number_of(finality, "voters"), checkpoint);
    if (missing > 0)
        text += fmt::format(", at least {} more must vote", missing);
    else if (checkpoint > 0)
        text += fmt::format(", which becomes final with the votes for block {}", next);
    const auto witness = text_of(finality, "witness");
    return witness == "none" ? text : text + "; this node: " + witness;
}

std::string name_of_leader(const Json& leader) {
    const auto wallet = text_of(leader, "wallet");
    if (leader.find("name") == nullptr) return wallet;
    return fmt::format("{} ({}…)", text_of(leader, "name"), wallet.substr(0, 8));
}

/// A line for the leader, and one for each leader that has failed.  Version 1 has no leaders.
std::vector<std::string> describe_leaders(const Json& status) {
    if (status.find("protocol_version") == nullptr || number_of(status, "protocol_version") < 2)
        return {};
    std::vector<std::string> lines{"none; the next block needs the full proof of work"};
    if (const Json* leader = status.find("leader"))
        lines.front() =
            name_of_leader(*leader) + (flag_of(*leader, "late") ? ", which is late" : "");
    for (const Json& failed : list_of(status, "failed_leaders"))
        lines.push_back(
            fmt::format("{} has failed {} in the last hour{}{}", name_of_leader(failed),
                        count(number_of(failed, "failures"), "time"),
                        flag_of(failed, "equivocated") ? ", and has signed conflicting blocks" : "",
                        flag_of(failed, "distrusted") ? "; this node prefers other leaders" : ""));
    return lines;
}

std::string describe_program(const Json& peer) {
    if (peer.find("protocol_version") == nullptr) return "";
    const auto version = number_of(peer, "protocol_version");
    if (version >= ledger::highest_protocol_version()) return "";
    return fmt::format("  older program, up to protocol {}", version);
}

std::string describe_sync(const Json& status) {
    if (flag_of(status, "fetching")) return "downloading blocks";
    if (number_of(status, "ready_peers") == 0) return "unknown, because no peer is connected";
    const auto behind = number_of(status, "best_peer_height") - number_of(status, "height");
    return behind > 0 ? count(behind, "block") + " behind the best peer" : "up to date";
}

/// Lines for a node that has started from a snapshot and has not validated all blocks yet.
std::vector<std::string> describe_history_validation(const Json& status) {
    const Json* history = status.find("history");
    if (history == nullptr) return {};
    std::vector<std::string> lines{
        fmt::format("validated up to block {} of {}; this node started from a snapshot of block {}",
                    number_of(*history, "validated"), number_of(status, "height"),
                    number_of(*history, "snapshot"))};
    const auto state = text_of(*history, "state");
    if (state == "waits_for_peer")
        lines.emplace_back("waiting for a peer that has the older blocks");
    if (state == "paused") lines.emplace_back("paused; the log of the node says why");
    if (const Json* block = history->find("invalid_block"))
        lines.push_back(fmt::format("stopped, because block {} breaks rule {}",
                                    number_of(*block, "height"), text_of(*block, "rule")));
    std::string tasks;
    for (const auto& task : texts_of(*history, "postponed"))
        tasks += (tasks.empty() ? "" : ", ") + task;
    std::ranges::replace(tasks, '_', ' ');
    lines.push_back("not available until all blocks are validated: " + tasks);
    return lines;
}

std::string describe_peers(const Json& status) {
    const auto& peers = list_of(status, "peers");
    const auto silent = std::ssize(peers) - number_of(status, "ready_peers");
    std::string text = fmt::format("{} connected", number_of(status, "connected_nodes"));
    if (silent > 0) text += fmt::format(", {} of them not ready yet", silent);
    return text;
}

/// A line for each member, and one for all strangers.
std::vector<std::string> list_peers(const Json& status) {
    constexpr std::size_t kAddressesShown = 4;
    std::map<std::string, std::string> members;    // by wallet and node
    std::map<std::string, std::string> strangers;  // by node
    for (const Json& peer : list_of(status, "peers")) {
        const auto address = text_of(peer, "address");
        if (peer.find("name") == nullptr)
            strangers.emplace(text_of(peer, "node"), address);
        else
            members.emplace(text_of(peer, "wallet") + text_of(peer, "node"),
                            fmt::format("{} ({}…)  {}{}", text_of(peer, "name"),
                                        text_of(peer, "wallet").substr(0, 8), address,
                                        describe_program(peer)));
    }
    std::vector<std::string> lines;
    for (const auto& [key, line] : members) lines.push_back(line);
    std::ranges::sort(lines);
    if (strangers.empty()) return lines;
    lines.push_back(count(std::ssize(strangers), "stranger"));
    for (const auto& [node, address] : strangers | std::views::take(kAddressesShown))
        lines.back() += "  " + address;
    if (strangers.size() > kAddressesShown) lines.back() += "  …";
    return lines;
}

std::string describe_mining(const Json& status) {
    const bool pending = number_of(status, "pending") > 0;
    if (status.find("history") != nullptr) return "off: the history is not validated";
    if (!flag_of(status, "mine_option")) return "off";
    if (status.find("second_copy") != nullptr) return "off until `jotchain resume`";
    if (status.find("clock_jump") != nullptr) return "off until the clock is set or confirmed";
    if (!flag_of(status, "may_mine")) return "off: the wallet may not mine the next block";
    if (flag_of(status, "mining"))
        return fmt::format("{} attempts/s at difficulty {}",
                           number_of(status, "attempts_per_second"),
                           number_of(status, "difficulty"));
    if (pending && number_of(status, "ready_peers") == 0)
        return "waiting for a peer; to mine without one, start the node with --alone";
    if (pending && status.find("leader") != nullptr && number_of(status, "clock_error") == 0)
        return "idle, because the leader adds blocks without a search";
    if (pending) return "paused: the node is catching up, or its clock is wrong";
    return "idle, because no transaction is pending";
}

std::string describe_difficulty(const Json& status) {
    const auto difficulty = number_of(status, "difficulty");
    const bool lowest = difficulty == number_of(status, "difficulty_min");
    return std::to_string(difficulty) + (lowest ? " (the lowest of this network)" : "");
}

std::string describe_clock(const Json& status) {
    if (const Json* jump = status.find("clock_jump"))
        return base::duration_text(number_of(*jump, "seconds")) + " ahead of the expected time";
    const auto error = number_of(status, "clock_error");
    if (error == 0) return "no difference from the other miners is known";
    return fmt::format("{} s {} the other miners", std::abs(error),
                       error > 0 ? "ahead of" : "behind");
}

std::string describe_refusal(const Json& status) {
    const Json* last = status.find("last_refusal");
    if (last == nullptr) return "nothing since the node started";
    return fmt::format("{}: rule {} {}, {} ago", text_of(*last, "what"), text_of(*last, "rule"),
                       text_of(*last, "name"), base::duration_text(number_of(*last, "age")));
}

/// A line for the number of lost transactions, and one for each of the newest.
std::vector<std::string> describe_lost(const Json& status) {
    const Json& lost = member_of(status, "lost");
    const auto number = number_of(lost, "count");
    if (number == 0) return {};
    std::vector<std::string> lines{
        count(number, "transaction") +
        ". To submit those of your wallet again, run `jotchain resubmit`."};
    for (const Json& transaction : list_of(lost, "newest")) {
        const std::string block =
            transaction.find("was_in_block") == nullptr
                ? ""
                : fmt::format(", was in block {}", number_of(transaction, "was_in_block"));
        lines.push_back(fmt::format("  {}{}: {}", text_of(transaction, "id"), block,
                                    text_of(transaction, "reason")));
    }
    return lines;
}

/// Lines about the private values that this node holds, and about their deletion.
std::vector<std::string> describe_private_values(const Json& status) {
    const Json* held = status.find("private");
    if (held == nullptr) return {};
    std::string reads;
    for (const auto& name : texts_of(*held, "reads")) reads += (reads.empty() ? "" : ", ") + name;
    std::vector<std::string> lines{count(number_of(*held, "values"), "value") +
                                   "; this node may read " + (reads.empty() ? "none" : reads)};
    for (const auto& [copies, text] : {std::pair{"second_node", "have a copy on a second node"},
                                       {"backup", "depend on the backup of this node"},
                                       {"once", "exist only once"}})
        if (status.find("organisation_copies") && text_of(status, "organisation_copies") == copies)
            lines.push_back("values of " + text_of(status, "organisation") + ' ' + text);
    if (!flag_of(*held, "is_current"))
        lines.emplace_back("not shown until this node has caught up with the network");
    for (const auto& [member, text] :
         {std::pair{"missing", "not delivered yet"},
          {"only_here", "only on this node, or without a recoverable copy confirmed within a day"},
          {"cleared", "cleared, but not deleted yet"},
          {"held_for_others", "kept encrypted for other members"}})
        if (const auto number = number_of(*held, member); number > 0)
            lines.push_back(fmt::format("{} {}", number, text));
    if (const Json* backup = held->find("backup"))
        lines.push_back(fmt::format("last backup at {}; newer values without another copy: {}",
                                    base::utc_text({number_of(*backup, "time")}),
                                    number_of(*backup, "values_since")));
    lines.push_back(fmt::format("this node has deleted the values that were cleared up to block {}",
                                number_of(*held, "deleted_up_to")));
    for (const Json& member : list_of(*held, "members")) {
        const auto height = number_of(member, "deleted_up_to");
        lines.push_back(
            text_of(member, "name") + " (" + text_of(member, "wallet").substr(0, 8) +
            (height == 0 ? "…) has not stated any deletion since this node started"
                         : "…) states that it has deleted up to block " + std::to_string(height)));
    }
    return lines;
}

/// No lines for a node that knows no files.
std::vector<std::string> describe_attachments(const Json& status) {
    const Json* files = status.find("attachments");
    if (files == nullptr) return {};
    std::vector<std::string> lines{fmt::format(
        "{}, {} of {} MiB", count(number_of(*files, "stored"), "attached file"),
        (number_of(*files, "bytes") + (1 << 20) - 1) >> 20, number_of(*files, "quota") >> 20)};
    for (const auto& [member, text] : {std::pair{"only_here", "only on this node"},
                                       {"missing", "not delivered yet"},
                                       {"damaged", "damaged"},
                                       {"cached", "in the cache"},
                                       {"unclaimed", "uploaded, but in no block"}})
        if (const auto number = number_of(*files, member); number > 0)
            lines.push_back(fmt::format("{} {}", number, text));
    if (lines.size() == 1 && number_of(*files, "stored") == 0) return {};
    return lines;
}

/// Lines about the loss of the founder's node.  They are no advice, because the node works.
std::vector<std::string> describe_survival(const Json& status) {
    const Json* survival = status.find("survival");
    if (survival == nullptr) return {};
    if (survival->find("backed_up"))
        return {"the backups would bring this node back after its loss"};
    const auto gaps = texts_of(*survival, "gaps");
    const auto founder = base::quote_json(text_of(*survival, "founder"));
    std::vector lines{gaps.empty() ? "the network would survive the loss of the node " + founder
                                   : fmt::format("the loss of the node {} would affect: {}",
                                                 founder, fmt::join(gaps, ", "))};
    if (number_of(*survival, "witnesses") == 2)
        lines.emplace_back("with two witnesses, nothing becomes final while either is offline");
    if (const Json* next = survival->find("next"))
        lines.push_back("next step: " + text_of(*next, "text"));
    for (const Json& step :
         base::loose::items_or_none(base::loose::member_or_null(*survival, "own_steps")))
        lines.push_back("for your organisation: " + text_of(step, "text"));
    return lines;
}

std::string describe_outsider(const Json& outsider) {
    const auto* height = outsider.find("height");
    return fmt::format("{} {}: {}{}", text_of(outsider, "kind"), text_of(outsider, "host"),
                       height ? "up to block " + base::write_json(*height) : "nothing yet",
                       outsider.find("problem") ? "; it fails now" : "");
}

std::string describe_webhook_row(const Json& webhook) {
    const char* trouble = webhook.find("paused") ? "; it is paused" : "; it fails now";
    return fmt::format("{}: at block {}{}", text_of(webhook, "name"), number_of(webhook, "height"),
                       webhook.find("problem") ? trouble : "");
}

std::string describe_mail(const Json& mail) {
    return fmt::format(
        "{}, {} sent since the start{}", count(number_of(mail, "subscribers"), "subscriber"),
        count(number_of(mail, "sent"), "mail"), mail.find("problem") ? "; it fails now" : "");
}

std::string describe_sign_on(const Json& sign_on) {
    return fmt::format("{}: {}, {}{}{}", text_of(sign_on, "label"),
                       count(number_of(sign_on, "people"), "wallet"),
                       count(number_of(sign_on, "sessions"), "session"),
                       number_of(sign_on, "waiting") > 0 ? "; changes wait for a manager" : "",
                       text_of(sign_on, "state") == "ready" ? "" : "; it is not ready");
}

std::string describe_backups(const Json& backups) {
    const auto* problem = backups.find("problem");
    const std::string advice =
        flag_of(backups, "has_place")
            ? "`jotchain backups run` makes the first, and the service runs it within ten minutes"
            : "see `jotchain backups --help`";
    return (backups.find("last") != nullptr
                ? "the last one that has left this machine is from " +
                      base::readable_minute({number_of(backups, "last")})
                : "none has left this machine; " + advice) +
           (backups.find("sent") != nullptr
                ? fmt::format("; changes are sent up to block {}",
                              number_of(*backups.find("sent"), "height"))
                : "") +
           (problem != nullptr ? "; problem: " + text_of(backups, "problem") : "");
}

std::string describe_storage(const Json& storage) {
    auto text = fmt::format("saved up to block {}, base file at block {}",
                            number_of(storage, "saved"), number_of(storage, "base"));
    if (flag_of(storage, "writing_base")) text += "; writing a new base file";
    if (storage.find("rebuilt_percent") != nullptr)
        text += fmt::format("; rebuilding, about {} % done", number_of(storage, "rebuilt_percent"));
    if (const auto repairs = number_of(storage, "repairs"); repairs > 0)
        text += "; repaired " + count(repairs, "time") + " after damage (see the log)";
    if (const auto damaged = std::ssize(list_of(storage, "damaged")); damaged > 0)
        text += "; " + count(damaged, "damaged file");
    if (flag_of(storage, "low_disk")) text += "; paused until the disk has space";
    return text;
}

std::string describe_disk(const Json& status) {
    const auto free = fmt::format("{} MiB free", number_of(status, "disk_free") >> 20);
    if (status.find("disk_full_days") == nullptr) return free;
    return free + ", enough for " + count(number_of(status, "disk_full_days"), "day");
}

void print_status(const Json& status, const std::vector<std::string>& sites) {
    print_row("network", text_of(status, "name") + "  " + text_of(status, "network"));
    if (status.find("closed") != nullptr && flag_of(status, "closed"))
        print_row("", "closed: only members can read it");
    print_row("program", "jotchain " + text_of(status, "version"));
    print_row("head", describe_head(status));
    print_row("final", describe_finality(status));
    if (status.find("protocol_version") != nullptr)
        print_row("protocol", fmt::format("version {}", number_of(status, "protocol_version")));
    for (const char* name = "leader"; const auto& line : describe_leaders(status))
        print_row(std::exchange(name, ""), line);
    print_row("sync", describe_sync(status));
    for (const char* name = "history"; const auto& line : describe_history_validation(status))
        print_row(std::exchange(name, ""), line);
    print_row(
        "this node",
        status.find("member") != nullptr
            ? "is the member " + text_of(status, "member") +
                  (status.find("organisation") ? " of " + text_of(status, "organisation") : "")
            : "is a stranger to its peers; it needs a registered wallet, and --member or --mine");
    print_row(
        "port",
        std::to_string(number_of(status, "swarm_port")) +
            (flag_of(status, "listens_locally") ? ", only for this machine; see --listen" : ""));
    if (const Json* tls = status.find("tls"))
        print_row("certificate", "SHA-256 " + text_of(*tls, "fingerprint"));
    for (const char* name = "sites"; const auto& line : sites)
        print_row(std::exchange(name, ""), line);
    print_row("peers", describe_peers(status));
    for (const auto& line : list_peers(status)) print_row("", line);
    for (const char* name = "survival"; const auto& line : describe_survival(status))
        print_row(std::exchange(name, ""), line);
    print_row("pending", count(number_of(status, "pending"), "transaction"));
    for (const auto& line : describe_lost(status)) print_row("dropped", line);
    if (const auto open = number_of(status, "open_changes"); open > 0)
        print_row("changes", fmt::format("{} open; `jotchain proposals` shows the details", open));
    for (const char* name = "private"; const auto& line : describe_private_values(status))
        print_row(std::exchange(name, ""), line);
    for (const char* name = "files"; const auto& line : describe_attachments(status))
        print_row(std::exchange(name, ""), line);
    if (status.find("outsiders") != nullptr)
        for (const char* name = "vouchers"; const auto& outsider : list_of(status, "outsiders"))
            print_row(std::exchange(name, ""), describe_outsider(outsider));
    if (status.find("webhooks") != nullptr)
        for (const char* name = "webhooks"; const auto& webhook : list_of(status, "webhooks"))
            print_row(std::exchange(name, ""), describe_webhook_row(webhook));
    if (const Json* mail = status.find("mail")) print_row("mail", describe_mail(*mail));
    if (const Json* sign_on = status.find("sign_on"))
        print_row("sign-on", describe_sign_on(*sign_on));
    print_row("mining", describe_mining(status));
    print_row("difficulty", describe_difficulty(status));
    if (const auto wallet = text_of(status, "wallet"); !wallet.empty()) print_row("wallet", wallet);
    if (const Json* storage = status.find("storage"))
        print_row("state", describe_storage(*storage));
    if (const Json* backups = status.find("backups"))
        print_row("backups", describe_backups(*backups));
    print_row("disk", describe_disk(status));
    print_row("clock", describe_clock(status));
    print_row("refused", describe_refusal(status));
    for (const Json& torrent : list_of(status, "torrents"))
        print_row("torrent", fmt::format("{} v{}  {} of {} bytes, {}", text_of(torrent, "name"),
                                         number_of(torrent, "version"), number_of(torrent, "done"),
                                         number_of(torrent, "total"),
                                         count(number_of(torrent, "peers"), "peer")));
}

/// If the node of the data directory does not answer, says how to start it.
Json request_status(const cli::CommonOptions& common) {
    if (common.node_url.empty() &&
        std::filesystem::exists(common.home + '/' + node::kAdmissionFile) &&
        store::find_lock_owner(common.home))
        throw RefusedError{os::read_file(common.home + '/' + node::kAdmissionFile, 4'096)
                               .value_or("The node has just been admitted.")};
    if (common.node_url.empty() && hosting::read_pending_setup(common.home))
        throw RefusedError{
            "The setup of this server is not finished. Open the link that `jotchain setup "
            "--domain` has printed, or run that command again for a new one."};
    const auto& node = common.node();
    try {
        return node.get("/v1/status");
    } catch (const http::ConnectionError&) {
        std::ifstream own{common.home + "/api.url"};
        if (std::string line; !std::getline(own, line) || line != node.address()) throw;
        const auto log = common.home + "/node.log";
        throw RefusedError{
            fmt::format("The node in {} does not answer at {}. If it is not running, start it with "
                        "`jotchain node --detach --home {}`.{}",
                        common.home, node.address(), common.home,
                        std::filesystem::exists(log) ? " Its log is " + log + '.' : "")};
    }
}

/// A node that rebuilds its state answers only with its status.
base::Json find_network(const cli::CommonOptions& common) {
    try {
        return common.node().get("/v1/network");
    } catch (const RefusedError&) {
        return base::Json::object();
    }
}

void print_undecided_histories(const Json& network) {
    const Json& undecided = base::loose::member_or_null(network, "undecided_histories");
    for (const Json& one : base::loose::items_or_none(undecided))
        print_error(fmt::format(
            "note: These tables keep no history, so nodes delete their replaced private values "
            "after a week: {0}. An admin gives them one with `jotchain contract keep-history {1}`, "
            "or adds --decline if they need none.",
            fmt::join(texts_of(one, "tables"), ", "), text_of(one, "contract")));
}

void show_status(const cli::CommonOptions& common) {
    const auto status = request_status(common);
    const auto advice = texts_of(status, "advice");
    if (common.json) {
        print_json(status);
    } else {
        print(advice.empty() ? "The node works normally."
                             : "The node needs attention. The end of this output says what to do.");
        print_status(status, describe_sites(common.node()));
    }
    const auto network = find_network(common);
    if (network.find("contract_notices"))
        for (const auto& text : texts_of(network, "contract_notices")) print_error("note: " + text);
    print_undecided_histories(network);
    if (const Json* restore = status.find("restore"))
        print_error(
            "note: A restore may have lost the changes from " +
            base::readable_time({number_of(*restore, "began")}) + " to " +
            base::readable_time({number_of(*restore, "ended")}) +
            ". Check running numbers, certificates, withdrawals, erasures and revoked wallets. "
            "An admin then records it on the page Home, or with `jotchain incident --restore "
            "DESCRIPTION`.");
    if (status.find("warnings"))
        for (const auto& text : texts_of(status, "warnings")) print_error("warning: " + text);
    for (const auto& text : advice) print_error("error: " + text);
    if (!advice.empty()) throw ExitCode{1};
}

}  // namespace

void add_status(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "status",
         .summary = "Show whether the node works, and what to do if it does not.",
         .details = "The exit status is 0 if the node works normally, and 1 if it needs attention.",
         .example = "jotchain status"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {.node = true});
    command.set_action([&common] { show_status(common); });
}

}  // namespace programs
