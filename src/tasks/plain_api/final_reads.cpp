// SPDX-License-Identifier: Apache-2.0
#include "plain_api/final_reads.hpp"

#include <chrono>
#include <optional>

#include "api/handler_checks.hpp"
#include "api/problems.hpp"
#include "api/records/read_notes.hpp"
#include "api/records/transaction_wait.hpp"
#include "base/json.hpp"
#include "plain_api/refusal.hpp"

namespace plain_api {

namespace {

using Read = std::function<api::Response(const Call&)>;

constexpr std::chrono::seconds kHoldTime{api::kLateFinalitySeconds};
constexpr std::chrono::milliseconds kHoldPause{2};

/// That a record is absent is data too.
bool shows_data(const api::Response& response) {
    return response.status == 200 || response.status == 404;
}

bool seems_stalled(const engine::View& view) {
    const auto& tip = *view.tip;
    return tip.last_transaction > view.final->height() &&
           view.now.seconds - tip.summary_at(tip.last_transaction).header().iat.seconds >
               api::kLateFinalitySeconds;
}

/// Waits for a short time, which begins with its construction.
class Hold {
  public:
    explicit Hold(const Call& call) : call_{call} {}

    [[nodiscard]] bool has_time() const { return call_.node.clock().steady_now() < deadline_; }

    /// Returns false if the time is over, or if other blocks have become final.
    [[nodiscard]] bool await_transactions_of(const chain::ValidBlock& tip) const {
        const auto height = tip.last_transaction;
        if (height <= tip.finality.final) return true;
        for (;; call_.node.clock().sleep_for(kHoldPause)) {
            const auto final = call_.views.get()->final;
            if (final->height() >= height) return final->id_at(height) == tip.id_at(height);
            if (!has_time()) return false;
        }
    }

    /// Does the same for all transactions that the node has now, also the pending ones.
    [[nodiscard]] bool await_known_transactions() const {
        const auto seen = call_.views.get();
        bool is_late = false;
        seen->pending.for_each([&](const base::Hash& id, const auto&) {
            while (!is_late && call_.views.get()->pending.find(id) != nullptr) {
                call_.node.clock().sleep_for(kHoldPause);
                is_late = !has_time();
            }
        });
        const auto tip = call_.views.get()->tip;
        return !is_late && tip->contains(*seen->tip) && await_transactions_of(*tip);
    }

  private:
    const Call& call_;
    client::Clock::Instant deadline_ = call_.node.clock().steady_now() + kHoldTime;
};

api::Response refuse_unfinal(const char* detail) {
    auto refusal = api::problem(api::kReadNotFinal, detail);
    refusal.headers.emplace_back("Retry-After", "5");
    return refusal;
}

class FinalRead {
  public:
    FinalRead(const Call& call, const Read& read) : call_{call}, read_{read} {}

    std::optional<api::Response> read_last_final() {
        const auto final = call_.views.get()->final;
        auto response = read_with(final->state, final->height());
        return shows_data(response) ? std::optional{std::move(response)} : std::nullopt;
    }

    /// Returns nullopt if what it has read is not final in time.
    std::optional<api::Response> read_newest_and_hold() {
        for (std::optional<Hold> hold; !hold || hold->has_time();) {
            const auto before = call_.views.get()->tip;
            auto response = read_with(before->state, std::nullopt);
            if (!shows_data(response)) return response;
            if (!hold) hold.emplace(call_);
            const auto after = call_.views.get()->tip;
            if (after->contains(*before) && hold->await_transactions_of(*after)) return response;
        }
        return std::nullopt;
    }

    /// The log of reads gets only what the caller sees.
    void forget_reads() const {
        if (const auto& reads = call_.request.caller.reads) *reads = {};
    }

  private:
    api::Response read_with(const ledger::State& state, std::optional<base::Height> at) try {
        forget_reads();
        return read_({call_.request, call_.node, state, call_.views, call_.sign, call_.turns,
                      call_.attempts, at});
    } catch (const Refusal& refusal) {
        return refusal.response;
    }

    const Call& call_;
    const Read& read_;
};

}  // namespace

api::Response read_final(const Call& call, const Read& read) {
    const auto view = call.views.get();
    const auto at = api::query_value(call.request.query, "at");
    if (at == kNewestBlock || (at && api::parse_number(*at) <= view->final->height().value))
        return read(call);
    FinalRead reader{call, read};
    const bool is_stalled = seems_stalled(*view);
    std::optional<api::Response> response;
    if (!at && is_stalled) response = reader.read_last_final();
    if (!response) response = reader.read_newest_and_hold();
    if (!response && !at && !is_stalled) response = reader.read_last_final();
    if (response) return std::move(*response);
    reader.forget_reads();
    return refuse_unfinal("The newest changes are not final, and this query cannot read an earlier "
                          "block. Try again later, or add at=newest to read changes that can still "
                          "be undone.");
}

api::Response confirm_refusal(const Call& call, api::Response refusal) {
    const auto problem = base::parse_json(refusal.body).value_or(base::Json{});
    const bool follows_records = refusal.status == 404 ||
                                 refusal.status == api::kStaleRevision.status ||
                                 problem.find("failure") != nullptr;
    if (!follows_records || Hold{call}.await_known_transactions()) return refusal;
    return refuse_unfinal("Nothing was written. The newest changes would refuse this write, but "
                          "they are not final. Try again later.");
}

}  // namespace plain_api
