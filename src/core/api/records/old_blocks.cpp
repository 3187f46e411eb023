// SPDX-License-Identifier: Apache-2.0
#include "api/records/old_blocks.hpp"

#include <algorithm>

#include "api/problems.hpp"
#include "api/respond.hpp"
#include "base/no_space.hpp"

namespace api {

namespace {

std::size_t archived_bytes(const chain::ExecutedBlock& block) {
    constexpr std::size_t kSummaryBytes = 4'096;
    std::size_t bytes = kSummaryBytes;
    for (const auto& entry : block.content.entries) bytes += entry.size();
    for (const auto& receipt : block.receipts)
        for (const auto& [key, text] : receipt.changes)
            bytes += key.key.size() + (text ? text->size() : 0);
    return bytes;
}

}  // namespace

base::Height first_with_receipts(const chain::ValidBlock& tip) {
    const auto first = tip.first_height();
    return first.value == 0 ? first : first.next();
}

chain::ExecutedBlock read_executed_block(const chain::ValidBlock& tip, base::Height height) {
    if (height < first_with_receipts(tip)) throw chain::BeforeSnapshot{height};
    return tip.block_at(height);
}

std::optional<base::Height> find_archived(const chain::ValidBlock& tip, const base::BlockId& id) {
    const auto height = tip.archive ? tip.archive->find(id) : std::nullopt;
    // The archive can have grown since this block was the tip.
    return height && *height <= tip.height() && tip.id_at(*height) == id ? height : std::nullopt;
}

const chain::ExecutedBlock* LimitedBlocks::read(base::Height height) {
    if (height < tip_.first_height()) throw chain::BeforeSnapshot{height};
    if (const auto* block = tip_.ancestor(height)) return block;
    if (last_ && last_->height() == height) return &*last_;
    if (bytes_left_ == 0) return nullptr;
    last_.emplace(tip_.block_at(height));
    bytes_left_ -= std::min(bytes_left_, archived_bytes(*last_));
    return &*last_;
}

std::optional<Response> catch_unreadable(const std::function<void()>& read) {
    try {
        read();
        return std::nullopt;
    } catch (const ledger::DamagedFile&) {
        // The message of the exception has a path of this machine.
        auto response = problem(503, "Service Unavailable",
                                "A file of this node is damaged, and the node is repairing it. Try "
                                "again later, or ask another node.");
        response.headers.emplace_back("Retry-After", "5");
        return response;
    } catch (const chain::BeforeSnapshot& error) {
        return problem(kBeforeSnapshot,
                       std::string{error.what()} + " Try again later, or ask another node.");
    } catch (const std::system_error& error) {
        if (!base::is_no_space(error)) throw;
        return refused(base::Refusal{base::Fault::low_disk_space});
    }
}

Response answer_if_readable(const std::function<Response()>& answer) {
    Response response;
    if (auto error = catch_unreadable([&] { response = answer(); })) return std::move(*error);
    return response;
}

Response refuse_old_state(base::Height height, const std::string& advice) {
    return problem(kStateNotKept, "This node no longer has the state after block " +
                                      std::to_string(height.value) + ". " + advice);
}

}  // namespace api
