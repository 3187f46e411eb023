// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/sync.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/waits.hpp"
#include "engine/consensus/known_blocks.hpp"
#include "engine/peers/gate.hpp"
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
    // A peer that lacks our final block would otherwise answer from block 1 on.
    height = final;
    for (std::int64_t step = 1;
         height > 0 && ids.size() + 1 < wire::kLocatorMax && !is_before_snapshot(chain, {height});
         height -= std::exchange(step, step * 4))
        ids.push_back(tip.id_at({height}));
    ids.push_back(chain.genesis()->id());
    return ids;
}

}  // namespace

void Sync::HeaderChain::add(const chain::BlockToken& token) {
    const auto& header = token.header;
    const auto bytes_max = header.height <= rules_known_up_to ? rules.params.block_bytes_max
                                                              : ledger::kBlockBytesCeiling;
    last = chain::header_parent(last, token);
    missing.push_back({token.id, header.height, header.entries_count, bytes_max});
}

/// Known blocks are the first ones, because the chain contains the parent of each of its blocks.
void Sync::HeaderChain::skip_known(const chain::Chain& chain) {
    while (!missing.empty() && is_known(chain, missing.front().id, missing.front().height))
        missing.pop_front();
}

void Sync::remove_peer(wire::PeerId peer) {
    downloads_.erase(peer);
    blocks_.remove_peer(peer);
    has_changed_ = true;
}

void Sync::set_member(wire::PeerId peer, bool is_member) {
    downloads_.at(peer).is_member = is_member;
    has_changed_ = true;
    if (is_closed_ && !is_member) stop(peer);
}

void Sync::consider(wire::PeerId peer) { has_changed_ = downloads_.at(peer).reasons.hello = true; }

void Sync::want_headers(wire::PeerId peer) {
    has_changed_ = downloads_.at(peer).reasons.incomplete_block = true;
}

void Sync::want_parents(wire::PeerId peer) {
    has_changed_ = downloads_.at(peer).reasons.unknown_parent = true;
}

void Sync::stop(wire::PeerId peer) {
    const auto found = downloads_.find(peer);
    if (found == downloads_.end()) return;
    auto& download = found->second;
    download.open.reset();
    download.chain.reset();
    download.locator.clear();
    download.search.reset();
    download.is_leader = false;
    download.lacks_blocks = true;
    blocks_.remove_peer(peer);
    has_changed_ = true;
}

void Sync::block_refused(const base::BlockId& id, wire::PeerId from, Fault fault) {
    stop(from);
    // Another peer may have the right entries.
    if (!chain::is_proven_by_id(fault) && !chain::may_pass_later(fault)) return;
    for (const auto& [peer, download] : downloads_)
        if (download.chain && std::ranges::count(download.chain->missing, id, &WantedBlock::id) > 0)
            stop(peer);
}

base::RuleResult<Sync::HeaderChain> Sync::begin_chain(const chain::BlockToken& first,
                                                      const chain::Chain& chain, base::Time now,
                                                      ledger::ValidationCache& cache) {
    const auto parent = chain.find(first.header.prev);
    if (parent == nullptr && !has_outdated_parent(chain, first.header))
        return Fault::unknown_parent;
    if (parent == nullptr || !parent->contains(*chain.final()))
        return Refusal{Fault::below_final, "block " + std::to_string(first.header.height.value)};
    if (const auto valid = chain::validate_signed_header(*parent, first, now, cache); !valid)
        return valid.error();
    return HeaderChain{chain::header_parent(*parent),
                       {},
                       parent->rules,
                       ledger::rules_known_up_to(parent->state, parent->height()),
                       {}};
}

Sync::HeadersResult Sync::receive_headers(wire::PeerId peer, const wire::Headers& message,
                                          const chain::Chain& chain, base::Time now,
                                          ledger::ValidationCache& cache) {
    auto& download = downloads_.at(peer);
    if (!download.open || download.open->kind != Question::Kind::headers)
        return {packet_loss("headers that this node did not ask for"), {}};
    download.open.reset();
    has_changed_ = true;
    if (download.search) return continue_search(download, message, chain, cache);
    auto& headers = download.chain;
    if (headers) headers->has_more = false;
    const auto refuse = [&](const Refusal& why) -> HeadersResult {
        if (why.fault == Fault::below_final) download.reasons.fork = true;
        // The headers before this one are valid.
        if (why.fault == Fault::time_in_future || why.fault == Fault::below_final) return {{}, why};
        // The peer may have changed its chain since its last answer.
        if (std::exchange(headers, std::nullopt) && chain::may_pass_later(why.fault)) return {};
        return {PeerFault{why}, {}};
    };
    for (const auto& text : message.tokens) {
        const auto token = chain::parse_block_token(text);
        if (!token) return refuse(token.error());
        if (!headers) {
            // The peer lacks the block of our snapshot, so it has nothing that we can use.
            if (is_before_snapshot(chain, token->header.height)) return {};
            if (is_known(chain, *token)) continue;
            auto begun = begin_chain(*token, chain, now, cache);
            if (!begun) return refuse(begun.error());
            headers = std::move(*begun);
        }
        const auto valid =
            chain::validate_header(headers->last, *token, headers->rules, now,
                                   token->header.height <= headers->rules_known_up_to);
        if (!valid) return refuse(valid.error());
        if (chain.was_refused(token->id)) return refuse(Fault::block_shape);
        headers->add(*token);
    }
    if (!message.more || message.tokens.empty()) return {};
    if (headers) {
        headers->has_more = true;
        // An honest peer fills its answer.
        if (message.tokens.size() < wire::kBlocksMax) download.is_leader = false;
        return {};
    }
    download.locator = {{base::sha256(message.tokens.back())}};
    download.reasons.fork = true;
    return {packet_loss("headers that this node has"), {}};
}

Sync::HeadersResult Sync::continue_search(Download& download, const wire::Headers& message,
                                          const chain::Chain& chain,
                                          ledger::ValidationCache& cache) {
    if (const auto last = download.search->read(message, chain, cache)) {
        download.locator = {*last};
        return {};
    }
    const auto search = *std::exchange(download.search, std::nullopt);
    if (!download.conflict) download.conflict = search.conflict(chain, download.is_member);
    return {{}, {}, search.way_to_pin()};
}

std::map<wire::PeerId, ledger::Checkpoint> Sync::conflicts() const {
    std::map<wire::PeerId, ledger::Checkpoint> found;
    for (const auto& [peer, download] : downloads_)
        if (download.conflict) found.emplace(peer, *download.conflict);
    return found;
}

std::optional<PeerFault> Sync::receive_blocks(wire::PeerId peer, wire::Blocks message) {
    auto& download = downloads_.at(peer);
    if (!download.open || !blocks_.is_answer(peer, message))
        return packet_loss("blocks that this node did not ask for");
    download.open.reset();
    has_changed_ = true;
    if (message.lines.empty()) {
        const bool had_sent_headers = download.chain.has_value();
        stop(peer);
        if (!had_sent_headers) return std::nullopt;
        download.is_slow = true;
        return packet_loss("no blocks for the headers that the peer has sent");
    }
    auto fault = blocks_.receive(peer, std::move(message));
    if (fault) stop(peer);
    return fault;
}

void Sync::receive_progress(wire::PeerId peer, std::int64_t bytes, base::Time now) {
    auto& open = downloads_.at(peer).open;
    if (!open) return;
    open->progress_at = now;
    open->bytes = std::max(open->bytes, bytes);
}

void Sync::check_speed(base::Time now) {
    for (auto& [peer, download] : downloads_) {
        const auto& open = download.open;
        if (!open || now.seconds <=
                         open->asked_at.seconds + kSlowSeconds + open->bytes / kSlowBytesPerSecond)
            continue;
        download.is_slow = true;
        blocks_.mark_slow(peer);
    }
    has_changed_ = true;  // also, peers wait for a file only for some time
}

/// The oldest connections come first, so that nobody gets ahead by connecting again.
std::vector<wire::PeerId> Sync::take_due_peers() {
    std::vector<wire::PeerId> due;
    if (!std::exchange(has_changed_, false)) return due;
    for (const auto& [peer, download] : downloads_)
        if (!download.open && (download.reasons.any() || download.chain || download.is_leader ||
                               !download.locator.empty()))
            due.push_back(peer);
    std::ranges::stable_sort(due, {}, [this](wire::PeerId peer) {
        const auto& download = downloads_.at(peer);
        return std::tuple{!download.is_member, !download.is_leader, download.file_failed};
    });
    return due;
}

Sync::Step Sync::next_step(wire::PeerId peer, const wire::Hello& hello, const chain::Chain& chain,
                           base::Time now) {
    auto& download = downloads_.at(peer);
    if (download.open) return {};
    const Turn turn{peer, download, hello, chain, now};
    // A leader whose headers have brought nothing must not make the others wait again.
    if (download.is_leader && !download.chain) download.is_slow = true;
    Step step = download.chain ? continue_chain(turn) : Step{};
    if (!download.chain) {
        download.is_leader = false;
        if (std::holds_alternative<std::monostate>(step)) step = begin(turn);
    }
    if (!download.open || download.open->kind != Question::Kind::blocks) blocks_.cancel(peer);
    return step;
}

bool Sync::begin_search(const Turn& turn) {
    const auto& [peer, download, hello, chain, now] = turn;
    const bool has_forked = std::exchange(download.reasons.fork, false);
    if (download.search || base::is_waiting_until(download.next_search, kForkSearchSeconds, now))
        return false;
    const bool has_head = is_known(chain, hello.head, hello.height);
    // Otherwise the ordinary download shows where the chains part.
    if (!has_forked && !has_head && !download.conflict && may_be_better(hello, chain)) return false;
    const auto pin = chain.missing_pin();
    const bool may_have_pin = pin && hello.height >= pin->height;
    const bool may_conflict =
        !download.conflict && !has_head && std::min(hello.final, chain.final()->height()).value > 0;
    if (!may_have_pin && !may_conflict) return false;
    download.search.emplace(hello.final);
    download.next_search = {now.seconds + kForkSearchSeconds};
    return true;
}

/// Blocks and files are requested only when the stranger has shown headers that this node lacks.
Sync::Step Sync::begin_blinded(const Turn& turn) {
    auto& download = turn.download;
    // This is the id of a header that the peer has sent.
    if (!download.locator.empty()) return ask_headers(turn, std::exchange(download.locator, {}));
    if (file_ || !std::exchange(download.reasons, {}).hello || is_blank(turn.hello)) return {};
    return ask_headers(turn, blind_locator(turn.chain, turn.now));
}

Sync::Step Sync::begin(const Turn& turn) {
    const auto& [peer, download, hello, chain, now] = turn;
    if (is_closed_ && !download.is_member) return begin_blinded(turn);
    if (begin_search(turn)) {
        // The download that the search interrupts begins again afterwards.
        if (!download.locator.empty()) download.reasons.hello = true;
        download.locator = locator_of(chain);
    }
    if (!download.locator.empty()) return ask_headers(turn, std::exchange(download.locator, {}));
    auto& reasons = download.reasons;
    if (!may_be_better(hello, chain)) reasons.hello = false;
    if (download.conflict || is_known(chain, hello.head, hello.height)) reasons = {};
    if (!reasons.any() || (!reasons.incomplete_block && waits_for_file(turn))) return {};
    // If there are members to ask, a stranger must show headers before its file is downloaded.
    const auto is_member = [](const auto& other) { return other.second.is_member; };
    if (reasons.hello && (download.is_member || std::ranges::none_of(downloads_, is_member)))
        if (auto file = begin_file(turn)) return *file;
    const bool is_far_ahead = hello.height.value > chain.tip()->height().value + kFewBlocks;
    if (auto* leader = is_far_ahead && !download.lacks_blocks ? find_leader(download) : nullptr)
        return leader->chain && leader->chain->is_better ? ask_blocks(turn, *leader->chain)
                                                         : Step{};
    reasons = {};
    download.lacks_blocks = false;
    download.is_leader = is_far_ahead;
    return ask_headers(turn, locator_of(chain));
}

Sync::Download* Sync::find_leader(const Download& follower) {
    for (auto& [peer, other] : downloads_)
        if (other.is_leader && !other.is_slow && (other.is_member || !follower.is_member))
            return &other;
    return nullptr;
}

Sync::Step Sync::continue_chain(const Turn& turn) {
    const auto& [peer, download, hello, chain, now] = turn;
    auto& headers = *download.chain;
    headers.skip_known(chain);
    if (!headers.missing.empty() && headers.missing.front().height <= chain.final()->height()) {
        download.chain.reset();  // another branch has become final meanwhile
        return {};
    }
    if (!headers.is_better) {
        const bool has_votes = hello.justified > chain.justified()->height();
        headers.is_better = headers.last.work >= chain.tip()->work() || has_votes;
        if (has_votes) headers.claimed = hello.justified;
        if (!headers.is_better && download.is_leader) download.is_slow = true;
        const bool needs_blocks = headers.is_better && !headers.missing.empty();
        if (auto file = needs_blocks ? begin_file(turn) : std::nullopt) {
            download.chain.reset();
            return *file;
        }
    }
    if (headers.is_better && !headers.missing.empty()) return ask_blocks(turn, headers);
    if (headers.has_more && headers.missing.size() < kHeadersKept)
        return ask_headers(turn, {headers.last.id});
    const bool lacks_votes = headers.claimed > chain.justified()->height();
    download.chain.reset();
    if (!lacks_votes) return {};
    return packet_loss("a chain without the votes that the peer claimed");
}

Sync::Step Sync::ask_headers(const Turn& turn, std::vector<base::BlockId> locator) {
    turn.download.open = Question{Question::Kind::headers, turn.now, turn.now};
    return wire::GetHeaders{std::move(locator)};
}

Sync::Step Sync::ask_blocks(const Turn& turn, HeaderChain& headers) {
    auto& download = turn.download;
    headers.skip_known(turn.chain);
    const auto height = download.chain ? download.chain->last.height : turn.hello.height;
    auto request = blocks_.request(turn.peer, download.is_member, height, headers.missing);
    if (!request) return {};
    if (download.is_slow) blocks_.mark_slow(turn.peer);
    download.open = Question{Question::Kind::blocks, turn.now, turn.now};
    return std::move(*request);
}

bool Sync::waits_for_file(const Turn& turn) const {
    if (!file_) return false;
    const auto source = downloads_.find(file_->from());
    const bool is_of_stranger = source == downloads_.end() || !source->second.is_member;
    // Otherwise strangers could take turns, and make the node wait for one false file after
    // another.
    if (is_of_stranger && (turn.download.is_member || last_file_failed_)) return false;
    return file_->is_worth_waiting(turn.chain.tip()->height(), turn.hello.height, turn.now);
}

std::optional<wire::FileOffer> Sync::begin_file(const Turn& turn) {
    if (file_ || turn.download.file_failed) return std::nullopt;
    // After a snapshot, the files are left to the validation of the history.
    if (!turn.chain.tip()->segments.is_known) return std::nullopt;
    // The file that brings us furthest.  Other blocks follow by gossip.
    const auto ours = turn.chain.tip()->height();
    const wire::FileOffer* best = nullptr;
    for (const auto& file : turn.hello.files) {
        const bool is_useful = file.first <= ours.next() && file.last > ours;
        if (is_useful && (best == nullptr || file.last > best->last)) best = &file;
    }
    if (best == nullptr) return std::nullopt;
    file_.emplace(*best, turn.peer, turn.now);
    return *best;
}

FileDownload Sync::end_file(bool has_failed) {
    auto file = *std::exchange(file_, std::nullopt);
    last_file_failed_ = has_failed;
    if (const auto peer = downloads_.find(file.from()); has_failed && peer != downloads_.end())
        peer->second.file_failed = true;
    for (const auto& [peer, download] : downloads_) consider(peer);
    return file;
}

void Sync::tip_advanced(wire::PeerId peer, base::Time now) {
    last_advance_ = {peer, now};
    if (const auto found = downloads_.find(peer); found != downloads_.end())
        found->second.is_slow = false;
}

bool Sync::is_catching_up(base::Time now) const {
    if (!last_advance_ || base::seconds_since(last_advance_->at, now) >= kCatchUpSeconds)
        return false;
    // A file that has not arrived proves nothing: its peer may send it slowly on purpose.
    if (file_ && file_->is_being_read() && file_->from() == last_advance_->peer) return true;
    const auto sender = downloads_.find(last_advance_->peer);
    if (sender == downloads_.end()) return false;
    // A stranger must not stop the miner with one valid block and a header of its own.
    const bool has_members =
        std::ranges::any_of(downloads_, [](const auto& entry) { return entry.second.is_member; });
    return std::ranges::any_of(downloads_, [&](const auto& entry) {
        const auto& [peer, download] = entry;
        return download.chain && (peer == sender->first || download.is_leader) &&
               (download.is_member || !has_members);
    });
}

bool Sync::is_last(const base::BlockId& id) const {
    return std::ranges::any_of(downloads_, [&](const auto& entry) {
        const auto& headers = entry.second.chain;
        return headers && headers->last.id == id && !headers->has_more;
    });
}

bool Sync::is_late(wire::PeerId peer, base::Time now) const {
    const auto& open = downloads_.at(peer).open;
    return open && base::seconds_since(open->progress_at, now) > kAnswerSeconds;
}

std::int64_t Sync::bytes() const {
    std::size_t headers = 0;
    for (const auto& [peer, download] : downloads_)
        headers += download.chain ? download.chain->missing.size() : 0;
    return static_cast<std::int64_t>(headers * sizeof(WantedBlock)) + blocks_.bytes();
}

}  // namespace engine
