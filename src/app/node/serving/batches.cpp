// SPDX-License-Identifier: Apache-2.0
#include "node/serving/batches.hpp"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "api/records/old_blocks.hpp"
#include "api/respond.hpp"

namespace node {

namespace {

/// Collects the answers of the engine, which can arrive in any order and on any thread.
class BatchAnswers : public std::enable_shared_from_this<BatchAnswers> {
  public:
    BatchAnswers(const api::SubmitBatch& batch, http::Respond respond, bool has_backups,
                 std::function<void(std::size_t)> on_refusal)
        : count_{batch.tokens.size()},
          refusal_{batch.refusal},
          respond_{std::move(respond)},
          has_backups_{has_backups},
          on_refusal_{std::move(on_refusal)} {}

    [[nodiscard]] bool has_refusal() const { return has_refusal_; }

    void add(std::size_t index, engine::Answer answer) {
        const std::scoped_lock lock{mutex_};
        if (index >= count_) return;
        if (!std::holds_alternative<engine::Acceptance>(answer)) {
            has_refusal_ = true;
            if (on_refusal_) on_refusal_(index);
            count_ = index + 1;
            answers_.erase(answers_.upper_bound(index), answers_.end());
        }
        answers_.insert_or_assign(index, std::move(answer));
        if (answers_.size() == count_) respond();
    }

    /// To explain a failure, the node compiles the contract.  The loop thread must not do that.
    void respond() {
        respond_(http::Reply{std::function<api::Response()>{[self = shared_from_this()] {
            return api::answer_if_readable([&self] { return self->write_response(); });
        }}});
    }

  private:
    api::Response write_response() {
        const std::scoped_lock lock{mutex_};
        std::string accepted;
        auto refusal = refusal_;
        for (const auto& [index, answer] : answers_) {
            if (std::holds_alternative<engine::Acceptance>(answer))
                accepted += (index == 0 ? "" : ",") + api::to_response(answer, has_backups_).body;
            else
                refusal = api::to_response(answer);
        }
        auto body = R"({"accepted":[)" + accepted + ']';
        if (refusal) body += R"(,"refusal":)" + refusal->body;
        std::erase(body, '\n');
        return {200, "application/json", body + "}\n", {}};
    }

    std::mutex mutex_;
    std::size_t count_;  // of the answers that the response needs
    std::map<std::size_t, engine::Answer> answers_;
    std::atomic<bool> has_refusal_ = false;
    std::optional<api::Response> refusal_;  // of the transaction after those for the engine
    http::Respond respond_;
    bool has_backups_;
    std::function<void(std::size_t)> on_refusal_;
};

}  // namespace

void submit_batch(api::SubmitBatch batch, EventQueue& queue, http::Respond respond,
                  bool has_backups, std::function<void(std::size_t)> on_refusal) {
    const auto answers = std::make_shared<BatchAnswers>(batch, std::move(respond), has_backups,
                                                        std::move(on_refusal));
    if (batch.tokens.empty()) answers->respond();
    for (std::size_t i = 0; i < batch.tokens.size(); ++i) {
        if (queue.push(ApiCommand{std::move(batch.tokens[i]),
                                  std::bind_front(&BatchAnswers::add, answers, i),
                                  std::bind_front(&BatchAnswers::has_refusal, answers)}))
            continue;
        answers->add(i, base::Refusal{base::Fault::pool_full});
        return;
    }
}

}  // namespace node
