// SPDX-License-Identifier: Apache-2.0
#include "node/peers/join_report.hpp"

#include <algorithm>

#include "wire/magnet.hpp"
#include "wire/tunnels.hpp"

namespace node {

using base::Json;

std::string explain_waiting(const std::vector<swarm::DialAttempt>& attempts) {
    if (attempts.empty())
        return "The link contains no address of a node. Pass the address of a node of the network "
               "with --peer HOST:PORT.";
    std::string text = "No peer has sent the genesis file yet. Addresses tried:";
    for (const auto& attempt : attempts) text += "\n  " + attempt.address + ": " + attempt.outcome;
    const auto is_local = [](const auto& attempt) { return wire::is_loopback(attempt.address); };
    if (std::ranges::any_of(attempts, wire::is_https_origin, &swarm::DialAttempt::address))
        text += "\nThe firewall must allow outgoing HTTPS. If that goes through a proxy, set "
                "https_proxy. To try another address, use --peer.";
    else if (std::ranges::all_of(attempts, is_local))
        text +=
            "\nThe link contains only addresses of this machine. If the network runs on another "
            "machine, start its node with --listen 0.0.0.0 and use the link that it prints.";
    else
        text +=
            "\nCheck that a node of the network runs at these addresses, and that its TCP port can "
            "be reached. To try another address, use --peer HOST:PORT.";
    return text;
}

void JoinReport::update(const std::map<std::string, std::string>& over_https) {
    if (Clock::now() < next_) return;
    next_ = Clock::now() + std::chrono::minutes{1};
    auto attempts = torrents_.attempts();
    for (const auto& [origin, problem] : over_https) attempts.push_back({origin, problem});
    Json::Array addresses;
    for (const auto& [address, outcome] : attempts)
        addresses.push_back(Json::object({{"address", address}, {"outcome", outcome}}));
    dir_.write_file(kAdmissionFile, explain_waiting(attempts), 0644);
    log_.write_lines("waiting", explain_waiting(attempts),
                     Json::object({{"addresses", std::move(addresses)}}), logging::Level::warning);
}

}  // namespace node
