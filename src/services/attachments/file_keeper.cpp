// SPDX-License-Identifier: Apache-2.0
#include "attachments/file_keeper.hpp"

#include <filesystem>
#include <utility>

namespace attachments {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds kTickInterval{1'000};
constexpr milliseconds kBusyPause{5};        // in which requests can use the index
constexpr milliseconds kReviewInterval{50};  // so that the inboxes of members do not overflow
constexpr std::int64_t kHandOverSeconds = 60;
constexpr std::int64_t kRescanSeconds = std::int64_t{24} * 60 * 60;

std::optional<ledger::Checkpoint> read_scan_position(FileIndex& index) {
    const auto id = base::id_from_hex<base::BlockId>(index.setting("block"));
    if (!id) return std::nullopt;
    return ledger::Checkpoint{{std::stoll(index.setting("height"))}, *id};
}

}  // namespace

FileKeeper::FileKeeper(FileOptions options, swarm::ServiceChannel& channel,
                       swarm::AttachmentTorrents& torrents,
                       std::shared_ptr<const engine::View> view, const logging::Logger& log)
    : options_{std::move(options)},
      channel_{channel},
      torrents_{torrents},
      log_{log},
      inventory_{options_, index_, workers_, log, [this](const FileId& file) {
                     seeds_.unload(file);
                     members_.say_to_all(Verb::lacks, file.torrent());
                 }} {
    const auto now = view->now;
    view_.set(std::move(view));
    info_.set(std::make_shared<api::AttachmentInfo>());
    try {
        open_index(now);  // so that the first request finds it
    } catch (const std::exception&) {
        index_.close();  // the thread tries again, and reports the problem
    }
    channel_.open(kFileService, [this] { wake(); });
    torrents_.open([this] { wake(); });
    worker_.start({"files", [this](const std::stop_token&) { return run_round(); }});
}

FileKeeper::~FileKeeper() {
    worker_.stop();
    channel_.close(kFileService);
    torrents_.close();
}

void FileKeeper::follow(std::shared_ptr<const engine::View> view) {
    const auto before = view_.get();
    const bool has_new_blocks =
        view->tip->id() != before->tip->id() || view->final->id() != before->final->id();
    const bool has_new_transactions = view->tip->last_transaction != before->tip->last_transaction;
    view_.set(std::move(view));
    if (has_new_transactions)
        wake();
    else if (has_new_blocks)
        worker_.wake_after(milliseconds{engine::kFinalityHeadStartMs});
}

void FileKeeper::set_listener(std::function<void()> listener) {
    listener_.set(std::make_shared<const std::function<void()>>(std::move(listener)));
}

void FileKeeper::run_job(std::function<std::function<void(Inventory&)>()> job) {
    workers_.run(Workers::Lane::quick, [this, job = std::move(job)](const std::stop_token&) {
        return [this, result = job()] { result(inventory_); };
    });
}

void FileKeeper::wake() { worker_.wake(); }

bool FileKeeper::use_parts(const std::function<void(const Parts&)>& use, bool may_wait) {
    const auto lock =
        may_wait ? std::unique_lock{mutex_} : std::unique_lock{mutex_, std::try_to_lock};
    if (!lock.owns_lock()) return false;
    try {
        use({index_, inventory_, members_, seeds_, fetches_, copies_,
             scanned_transactions_ == view_.get()->tip->last_transaction});
        return true;
    } catch (const read_model::DamagedFile& error) {
        damage_ = error.what();
    } catch (const std::runtime_error&) {
        return false;  // the thread reports what lasts
    }
    return false;
}

os::Worker::Pause FileKeeper::run_round() {
    const bool is_busy = try_step();
    if (const auto listener = listener_.get()) (*listener)();
    if (is_busy) return {kBusyPause};
    return {problem_.empty() ? milliseconds{0} : kTickInterval, kTickInterval};
}

bool FileKeeper::try_step() {
    try {
        const bool is_busy = step(*view_.get());
        problem_.clear();
        return is_busy;
    } catch (const read_model::DamagedFile& error) {
        const std::scoped_lock lock{mutex_};
        index_.close();
        damage_ = error.what();
    } catch (const ledger::DamagedFile&) {
        fail("a file with blocks or records is damaged");  // the node reports and repairs it
    } catch (const std::exception& error) {
        fail(error.what());
    }
    return false;
}

void FileKeeper::fail(const std::string& problem) {
    const std::scoped_lock lock{mutex_};
    index_.close();
    auto info = std::make_shared<api::AttachmentInfo>(*info_.get());
    info->has_problem = true;
    if (std::exchange(problem_, problem) != problem)
        log_.write("file_index", "The node cannot update its index of attached files: " + problem,
                   base::Json::object(),
                   info->stored > 0 ? logging::Level::warning : logging::Level::info);
    info_.set(std::move(info));
}

void FileKeeper::open_index(base::Time now) {
    index_.close();
    if (!is_prepared_ || !std::filesystem::exists(folder().index_path())) folder().prepare();
    is_prepared_ = true;
    if (const auto damage = std::exchange(damage_, {}); !damage.empty()) {
        log_.write("file_index", "The index of attached files is made again: " + damage,
                   base::Json::object(), logging::Level::warning);
        for (const char* ending : {"", "-wal"})
            std::filesystem::remove(folder().index_path() + ending);
    }
    inventory_.set_now(now);
    index_.open(folder().index_path());
    members_.load();
    scanner_ = ChainScanner{read_scan_position(index_)};
    checked_tip_ = {};
    scanned_transactions_.reset();
}

/// Returns true if more work is due.
bool FileKeeper::step(const engine::View& view) {
    std::unique_lock lock{mutex_};
    if (!index_.is_open() || !damage_.empty()) open_index(view.now);
    inventory_.set_now(view.now);
    const bool is_tick = Clock::now() >= next_tick_;
    if (is_tick || !options_.keeps_all || checked_tip_ == base::BlockId{}) follow_policy(view);
    lock.unlock();
    const auto findings = scanner_.scan(*view.tip, *view.final);
    lock.lock();

    index_.begin();
    add_findings(findings);
    bool is_busy = inventory_.list_folder() || !scanner_.is_current();
    scanned_transactions_ =
        scanner_.is_current() ? std::optional{view.tip->last_transaction} : std::nullopt;
    if (!is_busy && view.tip->first_height().value == 0)
        is_busy =
            inventory_.erase_private(*view.tip, *view.final) || inventory_.expire(*view.final);
    handle_transfers();
    // A node that catches up would ask for files that later blocks erase.
    if (scanner_.is_current()) {
        const bool is_early = Clock::now() < next_review_;
        if (!is_early && copies_.review_due()) next_review_ = Clock::now() + kReviewInterval;
        is_busy = is_busy || Clock::now() < next_review_;
    }
    if (is_tick) tick();
    index_.commit();
    members_.flush();
    publish_info();
    return is_busy;
}

void FileKeeper::follow_policy(const engine::View& view) {
    if (std::exchange(checked_tip_, view.tip->id()) == view.tip->id()) return;
    const auto& state = view.tip->state;
    index_.begin();
    members_.forget_revoked(state);
    organisation_.reset();
    if (options_.key && !options_.keeps_all)
        if (const auto own = ledger::find_wallet_by_key(state, *options_.key))
            organisation_ = own->organisation();
    const std::string other = options_.key && options_.keeps_all ? "all" : "none";
    const auto policy = organisation_ ? "of " + *organisation_ : other;
    if (index_.setting("policy") != policy) {
        index_.set("policy", policy);
        read_blocks_again();
        scanner_ = ChainScanner{std::nullopt};
    }
    index_.commit();
}

void FileKeeper::read_blocks_again() {
    index_.forget_blocks(inventory_.now() + kRescanSeconds);
    index_.set("block", "");
    members_.replace_store();
}

void FileKeeper::add_findings(const Findings& findings) {
    if (findings.has_left_chain) read_blocks_again();
    for (const auto& naming : findings.namings)
        inventory_.add_naming(naming, options_.keeps_all
                                          ? options_.key.has_value()
                                          : organisation_ && naming.organisation == organisation_);
    for (const auto& digest : findings.removed_digests) index_.note_removal(digest);
    const auto position = scanner_.position();
    if (!position || !findings.must_save_position) return;
    index_.set("height", std::to_string(position->height.value));
    index_.set("block", position->id.hex());
}

void FileKeeper::handle_transfers() {
    // Each result ends a transfer in memory, so a failing index must not keep the others from it.
    std::exception_ptr failure;
    for (const auto& result : workers_.take_results()) {
        try {
            result();
        } catch (const std::exception&) {
            failure = std::current_exception();
        }
    }
    if (failure) std::rethrow_exception(failure);
    const auto events = torrents_.take_events();
    seeds_.note_ready(events.ready);
    fetches_.handle(events);
    for (const auto& hash : events.requested)
        if (const auto row = index_.find_by_short_hash(hash);
            row && row->is_stored && row->is_named)
            seeds_.load_for_mirror(row->file, TorrentVersion::v2);
    for (const auto& heard : members_.receive(inventory_.now())) copies_.handle(heard);
    fetches_.begin_waiting();
}

void FileKeeper::tick() {
    next_tick_ = Clock::now() + kTickInterval;
    if (index_.was_deleted()) throw read_model::DamagedFile{"it was deleted or replaced"};
    inventory_.scrub();
    if (seeds_.count() + fetches_.count() == 0) return;
    const auto progress = torrents_.progress();
    seeds_.unload_idle(progress);
    fetches_.end_stalled(progress);
}

void FileKeeper::publish_info() {
    const auto totals = index_.totals();
    const auto files = [&](FileKind kind) { return totals.at(std::to_underlying(kind)).files; };
    const auto oldest = index_.find_oldest(FileKind::only_here);
    const auto missing = files(FileKind::missing);
    info_.set(std::make_shared<api::AttachmentInfo>(api::AttachmentInfo{
        .stored = count_stored(totals).files,
        .bytes = count_stored(totals).bytes,
        .quota = options_.quota_bytes,
        .unclaimed = files(FileKind::unclaimed),
        .only_here = files(FileKind::only_here),
        .cached = files(FileKind::cached),
        .missing = missing,
        .damaged = files(FileKind::damaged),
        .torrents = static_cast<std::int64_t>(seeds_.count() + fetches_.count()),
        .has_members = members_.is_anyone_present(),
        .lacks_copies = oldest && members_.has_met_anyone() &&
                        inventory_.now() - oldest->since > kHandOverSeconds,
        .lacks_room = missing > 0 && fetches_.lacks_room()}));
}

}  // namespace attachments
