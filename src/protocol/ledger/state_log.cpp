// SPDX-License-Identifier: Apache-2.0
#include "ledger/state_log.hpp"

namespace ledger {

struct StateLog::Step {
    Step(std::shared_ptr<const Step> before, std::uint64_t offset,
         std::shared_ptr<const std::string> content)
        : begin{offset},
          end{offset + content->size()},
          parent{std::move(before)},
          bytes{std::move(content)} {
        if (parent == nullptr) return;
        // Two skips of equal length are joined, as in a skew-binary random-access list.
        const Step* middle = parent->skip;
        const bool joins = parent->number - middle->number == middle->number - middle->skip->number;
        skip = joins ? middle->skip : parent.get();
        number = parent->number + 1;
    }
    Step(Step&&) = delete;
    /// Frees the earlier steps in a loop.  Nested destructors would overflow the stack.
    ~Step() {
        while (parent.use_count() == 1) parent = std::shared_ptr{parent->parent};
    }

    std::uint64_t begin;
    std::uint64_t end;
    const Step* skip = this;  // an earlier step, except in the first one
    std::shared_ptr<const Step> parent;
    std::shared_ptr<const std::string> bytes;
    std::uint64_t number = 0;
};

StateLog StateLog::with(std::shared_ptr<const std::string> step) const {
    StateLog longer{file_};
    longer.last_ = std::make_shared<const Step>(last_, size(), std::move(step));
    return longer;
}

std::uint64_t StateLog::size() const { return last_ == nullptr ? file_.size() : last_->end; }

std::shared_ptr<const std::string> StateLog::last_step() const {
    return last_ == nullptr ? nullptr : last_->bytes;
}

std::string_view LogReader::read_memory(std::uint64_t offset, std::uint64_t count) {
    if (step_ == nullptr || offset >= step_->end) step_ = log_->last_.get();
    if (step_ == nullptr || offset >= step_->end) report_damage();
    while (offset < step_->begin)
        step_ = offset < step_->skip->end ? step_->skip : step_->parent.get();
    if (count > step_->end - offset) report_damage();
    return {step_->bytes->data() + (offset - step_->begin), count};
}

}  // namespace ledger
