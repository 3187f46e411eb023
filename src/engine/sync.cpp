// SPDX-License-Identifier: Apache-2.0
#include "engine/sync.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "ledger/limits.hpp"
#include "ledger/protocol.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

PeerFault packet_loss(const char* what) { return {{Fault::bad_message, what}, true}; }

/// Returns true if the peer's chain may be preferred to ours.
bool may_be_better(const wire::Hello& hello, const chain::Chain& chain) {
    return hello.justified > chain.justified()->height() || hello.work >= chain.tip()->work();
}

/// The number of lines of an incomplete block that have arrived: its token and entries.
std::int64_t count_lines(const std::optional<chain::Block>& block) {
    return block ? static_cast<std::int64_t>(block->entries.size()) + 1 : 0;
}

/// Ids of our best chain from the tip back, with growing distances, and block 0 last.
std::vector<base::BlockId> locator_of(const chain::Chain& chain) {
    std::vector<base::BlockId> ids;
    const auto& tip = *chain.tip();
    auto height = tip.height().value;
    const auto final = chain.final()->height().value;
    for (std::int64_t step = 1; height > final && ids.size() + 2 < wire::kLocatorMax;
         height -= step) {
        ids.push_back(tip.ancestor({height})->id());
        if (ids.size() > 10) step *= 2;
    }
    if (final > 0) ids.push_back(chain.final()->id());
    ids.push_back(chain.genesis()->id());
    return ids;
}

}  // namespace

std::int64_t Sync::HeaderChain::block_bytes_max(base::Height height) const {
    return height <= params_known_up_to ? params.block_bytes_max : ledger::kBlockBytesCeiling;
}

void Sync::set_plan(wire::PeerId peer, Download::Plan plan) {
    auto& download = downloads_.at(peer);
    if (download.open == Download::Question::none) download.plan = plan;
}

void Sync::consider(wire::PeerId peer) { set_plan(peer, Download::Plan::consider); }

void Sync::want_headers(wire::PeerId peer) { set_plan(peer, Download::Plan::headers); }

void Sync::want_parents(wire::PeerId peer) { set_plan(peer, Download::Plan::parents); }

void Sync::stop(wire::PeerId peer) {
    const auto download = downloads_.find(peer);
    if (download == downloads_.end()) return;
    const bool file_failed = download->second.file_failed;
    download->second = {};
    download->second.file_failed = file_failed;
}

base::RuleResult<Sync::HeaderChain> Sync::begin_chain(const chain::BlockToken& first,
                                                      const chain::Chain& chain) {
    const auto parent = chain.find(first.header.prev);
    if (parent == nullptr) return Fault::unknown_parent;
    if (!parent->contains(*chain.final()))
        return Refusal{Fault::below_final, "block " + std::to_string(first.header.height.value)};
    return HeaderChain{chain::header_parent(*parent),
                       {},
                       parent->params(),
                       ledger::rules_known_up_to(parent->state, parent->height()),
                       {}};
}

Sync::HeadersResult Sync::receive_headers(wire::PeerId peer, const wire::Headers& message,
                                          const chain::Chain& chain, base::Time now) {
    auto& download = downloads_.at(peer);
    if (download.open != Download::Question::headers)
        return {packet_loss("headers that this node did not ask for"), {}};
    download.open = Download::Question::none;
    auto& headers = download.chain;
    bool more = message.more;
    for (const auto& text : message.tokens) {
        const auto token = chain::parse_block_token(text);
        if (!token) return {PeerFault{token.error()}, {}};
        if (!headers) {
            if (chain.find(token->id) != nullptr) continue;
            auto begun = begin_chain(*token, chain);
            if (!begun && begun.fault() == Fault::below_final) return {{}, begun.error()};
            if (!begun) return {PeerFault{begun.error()}, {}};
            headers = std::move(*begun);
        }
        const auto good =
            chain::validate_header(headers->last, *token, headers->params, now,
                                   token->header.height <= headers->params_known_up_to);
        if (!good && good.fault() == Fault::time_in_future) {
            // The headers before this one are valid.
            download.plan = Download::Plan::compare;
            return {{}, good.error()};
        }
        if (!good) {
            headers.reset();
            if (chain::may_pass_later(good.fault())) return {};
            return {PeerFault{good.error()}, {}};
        }
        if (chain.was_refused(token->id)) return {PeerFault{{Fault::block_shape}}, {}};
        headers->last = chain::header_parent(headers->last, *token);
        if (chain.find(token->id) == nullptr) headers->missing.push_back(token->id);
        if (headers->missing.size() > kHeadersKept) break;
    }
    if (headers) {
        const bool ask_more = more && headers->missing.size() < kHeadersKept;
        download.plan = ask_more ? Download::Plan::headers : Download::Plan::compare;
        if (ask_more) download.locator = {headers->last.id};
        return {};
    }
    if (!more || message.tokens.empty()) return {};
    download.plan = Download::Plan::headers;
    download.locator = {{base::sha256(message.tokens.back())}};
    return {packet_loss("headers that this node has"), {}};
}

Sync::BlocksResult Sync::receive_blocks(wire::PeerId peer, wire::Blocks message) {
    BlocksResult result;
    auto& download = downloads_.at(peer);
    auto& arriving = download.arriving;
    if (download.open != Download::Question::blocks || !download.chain ||
        message.first != download.chain->missing.front() || message.from != count_lines(arriving) ||
        message.lines.empty()) {
        result.fault = packet_loss("blocks that this node did not ask for");
        return result;
    }
    download.open = Download::Question::none;
    auto& missing = download.chain->missing;
    for (auto& line : message.lines) {
        const auto line_bytes = static_cast<std::int64_t>(line.size()) + 1;
        if (arriving) {
            download.arriving_bytes += line_bytes;
            arriving->entries.push_back(std::move(line));
        } else {
            auto token = chain::parse_block_token(line);
            if (!token) {
                result.fault = PeerFault{token.error()};
                return result;
            }
            if (missing.empty() || token->id != missing.front()) {
                result.fault = PeerFault{{Fault::bad_message, "another block than requested"}};
                return result;
            }
            arriving = chain::Block{std::move(*token), {}};
            download.arriving_bytes = line_bytes;
        }
        const auto height = arriving->token.header.height;
        if (download.arriving_bytes > download.chain->block_bytes_max(height)) {
            result.fault =
                PeerFault{{Fault::block_too_large, "block " + std::to_string(height.value)}};
            stop(peer);
            return result;
        }
        if (count_lines(arriving) <= arriving->token.header.entries_count) continue;
        result.blocks.push_back(std::move(*arriving));
        arriving.reset();
        missing.pop_front();
    }
    download.plan = Download::Plan::blocks;
    return result;
}

Sync::Step Sync::next_step(wire::PeerId peer, const wire::Hello& hello, const chain::Chain& chain,
                           base::Time now) {
    auto& download = downloads_.at(peer);
    if (download.open != Download::Question::none) return {};
    switch (std::exchange(download.plan, Download::Plan::none)) {
        case Download::Plan::none: return {};
        case Download::Plan::consider:
            if (waits_for_file(hello, chain, now) || chain.find(hello.head) != nullptr ||
                !may_be_better(hello, chain))
                return {};
            if (auto file = begin_file(peer, hello, chain, now)) return *file;
            return ask_headers(download, chain, now);
        case Download::Plan::parents:
            if (waits_for_file(hello, chain, now)) return {};
            return ask_headers(download, chain, now);
        case Download::Plan::headers: return ask_headers(download, chain, now);
        case Download::Plan::compare: return compare(peer, hello, chain, now);
        case Download::Plan::blocks: return ask_blocks(download, chain, now);
    }
    std::unreachable();
}

Sync::Step Sync::compare(wire::PeerId peer, const wire::Hello& hello, const chain::Chain& chain,
                         base::Time now) {
    auto& download = downloads_.at(peer);
    auto& headers = *download.chain;
    const bool has_votes = hello.justified > chain.justified()->height();
    const bool is_better = headers.last.work >= chain.tip()->work() || has_votes;
    if (!is_better || headers.missing.empty()) {
        download.chain.reset();
        return {};
    }
    if (auto file = begin_file(peer, hello, chain, now)) {  // offered since the question
        download.chain.reset();
        return *file;
    }
    if (has_votes) headers.claimed = hello.justified;
    return ask_blocks(download, chain, now);
}

Sync::Step Sync::ask_headers(Download& download, const chain::Chain& chain, base::Time now) {
    auto locator = std::exchange(download.locator, {});
    if (locator.empty()) locator = locator_of(chain);
    download.open = Download::Question::headers;
    download.asked_at = now;
    return wire::GetHeaders{std::move(locator)};
}

Sync::Step Sync::ask_blocks(Download& download, const chain::Chain& chain, base::Time now) {
    auto& missing = download.chain->missing;
    // If a block is incomplete, its rest must come next.  Otherwise, skip what other peers have
    // sent: these are the first blocks, because the chain contains the parents of each.
    while (!download.arriving && !missing.empty() && chain.find(missing.front()) != nullptr)
        missing.pop_front();
    if (missing.empty()) {
        const bool lacks_votes = download.chain->claimed > chain.justified()->height();
        download.chain.reset();
        if (!lacks_votes) return {};
        return packet_loss("a chain without the votes that the peer claimed");
    }
    const auto count = std::min(missing.size(), wire::kBlocksMax);
    download.open = Download::Question::blocks;
    download.asked_at = now;
    const auto end = missing.begin() + static_cast<std::ptrdiff_t>(count);
    return wire::GetBlocks{{missing.begin(), end}, count_lines(download.arriving)};
}

bool Sync::waits_for_file(const wire::Hello& hello, const chain::Chain& chain,
                          base::Time now) const {
    return file_ && file_->is_worth_waiting(chain.tip()->height(), hello.height, now);
}

std::optional<wire::FileOffer> Sync::begin_file(wire::PeerId peer, const wire::Hello& hello,
                                                const chain::Chain& chain, base::Time now) {
    if (file_ || downloads_.at(peer).file_failed) return std::nullopt;
    // The file that brings us furthest.  Other blocks follow by gossip.
    const auto ours = chain.tip()->height();
    const wire::FileOffer* best = nullptr;
    for (const auto& file : hello.files) {
        const bool is_useful = file.first <= ours.next() && file.last > ours;
        if (is_useful && (best == nullptr || file.last > best->last)) best = &file;
    }
    if (best == nullptr) return std::nullopt;
    file_.emplace(*best, peer, now);
    return *best;
}

FileDownload Sync::end_file(bool has_failed) {
    auto file = *std::exchange(file_, std::nullopt);
    if (const auto peer = downloads_.find(file.from()); has_failed && peer != downloads_.end())
        peer->second.file_failed = true;
    return file;
}

std::vector<wire::PeerId> Sync::in_order(const std::vector<wire::PeerId>& peers) const {
    std::vector<wire::PeerId> ordered;
    for (const bool failed : {false, true})
        std::ranges::copy_if(peers, std::back_inserter(ordered), [&](wire::PeerId peer) {
            return downloads_.at(peer).file_failed == failed;
        });
    return ordered;
}

bool Sync::is_catching_up(base::Time now) const {
    if (!last_advance_ || now.seconds >= last_advance_->at.seconds + kCatchUpSeconds) return false;
    if (file_ && file_->from() == last_advance_->peer) return true;
    const auto peer = downloads_.find(last_advance_->peer);
    return peer != downloads_.end() && peer->second.chain.has_value();
}

bool Sync::expects_blocks(wire::PeerId peer) const {
    const auto found = downloads_.find(peer);
    return found != downloads_.end() && found->second.chain &&
           !found->second.chain->missing.empty();
}

bool Sync::is_asking(wire::PeerId peer) const {
    return downloads_.at(peer).open != Download::Question::none;
}

bool Sync::is_late(wire::PeerId peer, base::Time now) const {
    return is_asking(peer) && now.seconds > downloads_.at(peer).asked_at.seconds + kAnswerSeconds;
}

}  // namespace engine
