// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/admission.hpp"

#include "api/access/join_code.hpp"
#include "node/peers/join_message.hpp"

namespace node {

bool Admission::update() {
    if (const auto token = context_.renew_link()) peers_.identify(*token);
    peers_.greet(context_.network_id);
    if (!peers_.admitting().empty()) {
        context_.dir.remove_file(kAdmissionFile);
        context_.log.write("admitted", "The closed network has admitted the wallet of this node.");
        return true;
    }
    std::erase_if(asked_, [this](wire::PeerId peer) { return !peers_.contains(peer); });
    for (const auto& peer : peers_.refusing()) {
        if (!std::exchange(was_refused_, true)) report_refusal();
        if (!request_.empty() && asked_.insert(peer.peer).second)
            context_.network.torrents().send(peer.peer, encode_join_message(request_));
    }
    if (const auto origins = context_.network.tunnels().list_refusing();
        !origins.empty() && !over_https_) {
        if (!std::exchange(was_refused_, true)) report_refusal();
        if (!request_.empty())
            over_https_.emplace(std::set(origins.begin(), origins.end()), std::chrono::seconds{0},
                                make_join_request(request_));
    }
    if (!was_refused_ && std::chrono::steady_clock::now() >= next_report_) report_missing_peers();
    return false;
}

void Admission::report_missing_peers() {
    next_report_ = std::chrono::steady_clock::now() + kReportInterval;
    std::string text = "The node has not reached a peer yet. It keeps trying.";
    for (const auto& [origin, problem] : context_.network.tunnels().list_problems())
        text += "\nNo tunnel to " + origin + ": " + problem;
    context_.dir.write_file(kAdmissionFile, text, 0644);
}

void Admission::report_refusal() {
    request_ = context_.sign_join_request();
    std::string text = "The network is closed, and has not admitted the wallet of this node. ";
    auto values = base::Json::object();
    if (const auto applicant = api::read_applicant(request_)) {
        text += "The node has sent a request to join to its peers. Its code is " + applicant->code +
                ".\nTell the code to an admin or a manager who knows you, who runs `jotchain admit "
                "CODE` with one of those nodes. ";
        values.set("code", applicant->code);
    } else {
        text += "To send a request to join, run `jotchain join` with --name NAME. ";
    }
    text += "The node waits, and starts by itself after the admission. If the wallet is "
            "registered already, check that it is not revoked and that the clock is right.";
    context_.dir.write_file(kAdmissionFile, text, 0644);
    context_.log.write_lines("not_admitted", text, std::move(values), logging::Level::warning);
    context_.when_refused();
}

}  // namespace node
