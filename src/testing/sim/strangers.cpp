// SPDX-License-Identifier: Apache-2.0
#include "sim/strangers.hpp"

#include <algorithm>
#include <utility>

#include "engine/peers/answers.hpp"

namespace sim {

namespace {

constexpr std::int64_t kPollsPerSecond = 200;

}  // namespace

Strangers::Strangers(SimNetwork& network, Node& target, const Attack& attack, Forger& forger,
                     std::string member_address)
    : network_{network},
      target_{target},
      attack_{attack},
      forger_{forger},
      random_{forger.random()},
      member_address_{std::move(member_address)} {
    for (std::size_t i = 0; std::cmp_less(i, attack.strangers); ++i) {
        const auto name = std::string{kStrangerPrefix} + std::to_string(i);
        auto& stranger = strangers_[name];
        stranger.behaviour = attack.behaviours[i % attack.behaviours.size()];
        stranger.swarm = std::make_unique<wire::MemorySwarm>(
            network.connections(), name,
            [this, &stranger](const wire::SwarmEvent& event) { on_event(stranger, event); });
        connect(stranger);
    }
    network_.schedule(1, [this] { poll(); });
    if (std::ranges::count(attack.behaviours, Behaviour::slow_file) > 0) send_file_part();
}

void Strangers::send_file_part() {
    network_.schedule(kSeconds, [this] { send_file_part(); });
    file_bytes_ += 2 * engine::kStallBytes / engine::kStallSeconds;
    target_.report_download(file_bytes_);
}

void Strangers::poll() {
    network_.schedule(kSeconds / kPollsPerSecond, [this] { poll(); });
    const auto tip = forger_.best_chain().tip()->id();
    if (std::exchange(announced_, tip) != tip)
        for (auto& [name, stranger] : strangers_)
            if (stranger.peer) announce(stranger, false);
    if (random_.between(1, kPollsPerSecond) > attack_.attempts_per_second) return;
    std::vector<Stranger*> closed;
    for (auto& [name, stranger] : strangers_)
        if (!stranger.peer) closed.push_back(&stranger);
    if (!closed.empty()) connect(*closed[random_.next() % closed.size()]);
}

void Strangers::connect(Stranger& stranger) {
    const auto address = attempts_++ % attack_.addresses;
    stranger.swarm->address_group = address == 0 && attack_.shares_address
                                        ? member_address_
                                        : "address " + std::to_string(address);
    network_.connections().connect(*stranger.swarm, target_.swarm());
}

void Strangers::on_event(Stranger& stranger, const wire::SwarmEvent& event) {
    if (const auto* up = std::get_if<wire::PeerUp>(&event)) {
        stranger.peer = up->peer;
        stranger.window = wire::kWindowBytes;
        announce(stranger, true);
        flood(stranger);
    }
    if (std::holds_alternative<wire::PeerDown>(event)) stranger.peer.reset();
    const auto* received = std::get_if<wire::MessageReceived>(&event);
    // Longer messages are not questions.  Decoding them would only slow down the simulation.
    if (received == nullptr || received->bytes.size() > 4'096) return;
    const auto message = *wire::decode(received->bytes);
    if (const auto* question = std::get_if<wire::GetHeaders>(&message)) answer(stranger, *question);
    if (const auto* question = std::get_if<wire::GetBlocks>(&message)) answer(stranger, *question);
}

void Strangers::announce(Stranger& stranger, bool is_new) {
    auto head = engine::announcement_of(*forger_.best_chain().tip());
    switch (stranger.behaviour) {
        case Behaviour::handshakes:
            if (is_new)
                send(stranger, random_.one_in(4) ? wire::Message{forger_.copied_identity()}
                                                 : forger_.false_hello());
            return;
        case Behaviour::idle:
            if (is_new && random_.one_in(2)) send(stranger, forger_.true_hello());
            return;
        case Behaviour::false_entries:
            if (!is_new && random_.one_in(100)) send(stranger, forger_.forged_entry());
            [[fallthrough]];
        case Behaviour::votes:
        case Behaviour::questions:
            if (is_new) send(stranger, forger_.true_hello());
            return;
        case Behaviour::offers:
        case Behaviour::slow_file:
            send(stranger, forger_.false_offer());
            head.entries.clear();  // so that the target downloads the block from this stranger
            return send(stranger, head);
        case Behaviour::withheld_data:
            send(stranger, forger_.false_hello());
            for (auto& id : head.entries) id = {forger_.random_hash()};
            return send(stranger, head);
        case Behaviour::false_blocks: return send(stranger, forger_.true_hello());
        case Behaviour::oversized_blocks:
        case Behaviour::low_work: return send(stranger, forger_.false_hello());
    }
}

void Strangers::release(const std::string& name, std::int64_t bytes) {
    auto& stranger = strangers_.at(name);
    stranger.window += wire::window_bytes(static_cast<std::size_t>(bytes));
    flood(stranger);
}

void Strangers::flood(Stranger& stranger) {
    const auto fill_window = [&](const std::vector<std::string>& messages) {
        while (send_bytes(stranger, messages[random_.next() % messages.size()])) {
        }
    };
    if (stranger.behaviour == Behaviour::false_entries) fill_window(forger_.useless_entries());
    if (stranger.behaviour == Behaviour::votes) fill_window(forger_.useless_votes());
    if (stranger.behaviour == Behaviour::questions) fill_window(forger_.questions());
}

void Strangers::answer(Stranger& stranger, const wire::GetHeaders& question) {
    switch (stranger.behaviour) {
        case Behaviour::withheld_data:
            if (random_.one_in(2)) return;
            [[fallthrough]];
        case Behaviour::offers:
        case Behaviour::slow_file:
        case Behaviour::false_blocks:
            return send(stranger, engine::answer(question, forger_.best_chain()));
        case Behaviour::oversized_blocks:
            stranger.header = forger_.oversized_header(target_.view().tip);
            return send(stranger, wire::Headers{{stranger.header}, false});
        case Behaviour::low_work:
            return send(stranger, forger_.low_work_headers(target_.view().final));
        case Behaviour::false_entries:
        case Behaviour::votes:
        case Behaviour::questions:
        case Behaviour::handshakes:
        case Behaviour::idle: return;
    }
}

void Strangers::answer(Stranger& stranger, const wire::GetBlocks& question) {
    switch (stranger.behaviour) {
        case Behaviour::offers:
        case Behaviour::slow_file:
            return send(stranger, engine::answer(question, forger_.best_chain()));
        case Behaviour::false_blocks: return send(stranger, forger_.false_blocks(question));
        case Behaviour::oversized_blocks: {
            std::vector<std::string> lines(5, std::string(60'000, 'x'));
            if (question.from == 0) lines.front() = stranger.header;
            return send(stranger,
                        wire::Blocks{question.ids.front(), question.from, std::move(lines)});
        }
        case Behaviour::low_work: return send(stranger, forger_.low_work_blocks(question));
        case Behaviour::withheld_data:
        case Behaviour::false_entries:
        case Behaviour::votes:
        case Behaviour::questions:
        case Behaviour::handshakes:
        case Behaviour::idle: return;
    }
}

bool Strangers::send_bytes(Stranger& stranger, const std::string& bytes) {
    const auto needed = wire::window_bytes(bytes.size());
    if (!stranger.peer || needed > stranger.window) return false;
    stranger.window -= needed;
    stranger.swarm->send(*stranger.peer, bytes);
    return true;
}

void Strangers::send(Stranger& stranger, const wire::Message& message) {
    send_bytes(stranger, wire::encode(message));
}

}  // namespace sim
