// SPDX-License-Identifier: Apache-2.0
#include "node/vouching/outsider.hpp"

#include <fmt/core.h>

#include "base/base64.hpp"
#include "http/outside_request.hpp"
#include "os/random.hpp"
#include "vouchers/consistency.hpp"
#include "vouchers/time_stamp.hpp"

namespace node {

namespace {

constexpr const char* kOtherHistoryAdvice =
    "It has cosigned a history that this node does not continue, so it will refuse this log "
    "permanently. Final blocks were lost or replaced, or another node has the same log.key. Tell "
    "your auditors, and see \"After a restore\" in STORAGE.md.";

OutsiderRefusal unexpected_status(const http::HttpReply& reply) {
    const int seconds = reply.retry_after_seconds;
    return {
        fmt::format("It has answered with the HTTP status {}{}.", reply.status,
                    seconds > 0 ? fmt::format(", and has asked for a pause of {} s", seconds) : ""),
        seconds};
}

/// The request `add-checkpoint` of C2SP tlog-witness.
struct WitnessRequest {
    vouchers::WitnessPolicy::Witness witness;
    LogKey log;

    base::Json operator()(base::Height block, std::optional<base::Height> last,
                          const CurrentTip& tip, const std::stop_token& stop) const {
        const auto tree = vouchers::tree_up_to(*tip(), block);
        vouchers::Note note{log.key.name, tree.size, tree.root};
        sign_note(note, log.key, log.seed);
        auto reply = send(note, last && *last <= block ? last->value + 1 : 0, tip, stop);
        if (reply.status == 409) reply = send(note, known_size(reply, tree.size), tip, stop);
        if (reply.status == 409 || reply.status == 422)
            throw std::runtime_error{kOtherHistoryAdvice};
        if (reply.status == 400 || reply.status == 403 || reply.status == 404)
            throw std::runtime_error{fmt::format(
                "It does not know this node's log (HTTP status {}). Check the address, and give "
                "its operator the output of `jotchain network log-key`. If it has worked before, "
                "restore log.key from a backup.",
                reply.status)};
        if (reply.status != 200) throw unexpected_status(reply);
        const auto cosigned = vouchers::Note::parse(note.text() + reply.body);
        if (!cosigned)
            throw std::runtime_error{"Its answer is not a signature. Check the address."};
        return checkpoint_content(*cosigned, log.key, witness.key);
    }

    [[nodiscard]] http::HttpReply send(const vouchers::Note& note, std::int64_t old_size,
                                       const CurrentTip& tip, const std::stop_token& stop) const {
        auto body = fmt::format("old {}\n", old_size);
        for (const auto& hash : vouchers::prove_consistency(*tip(), old_size, note.size))
            body += base::base64(base::view(hash)) + '\n';
        body += '\n' + note.text();
        const auto* slash = witness.url.ends_with('/') ? "" : "/";
        return http::post_outside(witness.url + slash + "add-checkpoint", {"text/plain", body},
                                  stop);
    }

    static std::int64_t known_size(const http::HttpReply& reply, std::int64_t own_size) {
        const auto size = vouchers::parse_size(vouchers::split_at(reply.body, '\n').front());
        if (!size) throw unexpected_status(reply);
        if (*size <= own_size) return *size;
        throw std::runtime_error{fmt::format(
            "It has cosigned {} blocks, but only {} are final on this node. If the node is not "
            "catching up, blocks were lost or replaced.",
            *size, own_size)};
    }
};

}  // namespace

Outsider make_authority(const std::string& url) {
    const auto ask = [url](base::Height block, std::optional<base::Height>, const CurrentTip& tip,
                           const std::stop_token& stop) {
        const auto nonce = os::random_bytes(8);
        const auto request = vouchers::write_stamp_request(tip()->id_at(block).hash, nonce);
        const auto reply = http::post_outside(url, {"application/timestamp-query", request}, stop);
        if (reply.status != 200) throw unexpected_status(reply);
        const auto token = vouchers::take_stamp(reply.body, nonce);
        if (!token) throw std::runtime_error{token.error()};
        return vouchers::stamp_content(*token);
    };
    return {"authority", http::outside_host(url).value_or(""), base::hex(base::sha256(url)), ask};
}

Outsider make_witness(const vouchers::WitnessPolicy::Witness& witness, const LogKey& log) {
    return {"witness", http::outside_host(witness.url).value_or(""),
            witness.key.text() + ' ' + log.key.text(), WitnessRequest{witness, log}};
}

}  // namespace node
