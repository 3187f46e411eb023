// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/history_worker.hpp"

#include "disk/disk.hpp"
#include "node/tick.hpp"
#include "os/thread.hpp"

namespace node {

namespace {

constexpr int kHistoryNiceness = 5;

HistoryWorker::Report report_old_block(base::Height height, const base::BlockId& id,
                                       const base::Refusal& why) {
    const auto& rule = base::rule(why.fault);
    const auto text = "Block " + std::to_string(height.value) + " with the id " + id.hex() +
                      " breaks rule " + std::string{rule.number} + ' ' + std::string{rule.name} +
                      ". " + std::string{rule.text} + " (" + why.detail + ").";
    // Both the block and its parent are proven, so no other parent can arrive later.
    if (chain::may_pass_later(why.fault) && why.fault != base::Fault::unknown_parent)
        return {.problem = text + " Check the clock of this machine and the version of jotchain."};
    return {.failure = api::InvalidOldBlock{height, id.hex(), std::string{rule.number}, text}};
}

}  // namespace

void HistoryWorker::start(Source source) {
    std::promise<Report> report;
    report_ = report.get_future();
    thread_ = std::jthread{[this, source = std::move(source),
                            report = std::move(report)](const std::stop_token& stop) mutable {
        os::set_up_thread("history", kHistoryNiceness);
        const auto next = [&](base::Height height) {
            return stop.stop_requested() ? std::nullopt : source(height);
        };
        try {
            report.set_value(with_store([&] {
                auto result = validate(next);
                source = nullptr;  // it may keep deleted files alive
                if (!result.failure) write_base(stop);
                return result;
            }));
        } catch (...) {
            report.set_exception(std::current_exception());
        }
        options_.on_report();
    }};
}

std::optional<HistoryWorker::Report> HistoryWorker::take_report() {
    if (!is_busy() || report_.wait_for(std::chrono::seconds{0}) != std::future_status::ready)
        return std::nullopt;
    return report_.get();
}

HistoryWorker::Report HistoryWorker::finish(const Source& source,
                                            const std::vector<chain::ValidBlockPtr>& not_final) {
    return with_store([&] {
        auto report = validate(source);
        if (report.failure || !report.problem.empty()) return report;
        for (const auto& block : not_final)
            if (block->height() > validated()) store_->keep(block->content);
        return report;
    });
}

HistoryWorker::Report HistoryWorker::with_store(const std::function<Report()>& job) {
    try {
        if (store_ == nullptr)
            store_ = std::make_unique<chain_store::HistoryStore>(disk_, options_.genesis,
                                                                 options_.store, &verifiers_);
        auto report = job();
        report.last = store_->last();
        return report;
    } catch (const disk::NoSpace&) {
        store_.reset();
        return {.problem = "The disk is full. Delete files that you do not need."};
    } catch (const ledger::DamagedFile& error) {
        // Otherwise the file belongs to the provisional store, which the loop repairs.
        const bool is_own = store_ == nullptr || store_->is_damaged();
        store_.reset();
        if (is_own) chain_store::ChainStore::delete_derived(disk_, "");
        return {.problem = error.what()};
    }
}

HistoryWorker::Report HistoryWorker::validate(const Source& source) {
    Report report;
    validated_ = store_->last().height().value;
    while (auto block = source(validated().next())) {
        const auto id = block->token.id;
        if (const auto valid = store_->add(std::move(*block), wall_clock()); !valid) {
            report = report_old_block(validated().next(), id, valid.error());
            break;
        }
        ++validated_;
    }
    store_->save();
    return report;
}

void HistoryWorker::write_base(const std::stop_token& stop) {
    const auto space = [this] {
        return static_cast<std::int64_t>(disk_.free_bytes()) - options_.disk_reserve;
    };
    while (!stop.stop_requested() && store_->write_base_step(space())) continue;
}

}  // namespace node
