// SPDX-License-Identifier: Apache-2.0
#include "inbox/inbox.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <stdexcept>
#include <system_error>
#include <utility>
#include <vector>

#include "api/respond.hpp"
#include "api/rights/read_rights.hpp"
#include "api/status/health.hpp"
#include "base/loose_json.hpp"
#include "base/no_space.hpp"
#include "inbox/mark.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/members.hpp"
#include "os/random.hpp"
#include "registers/catalog.hpp"

namespace inbox {

namespace {

constexpr std::size_t kInboxJobsMax = 256;
constexpr std::size_t kEntrySecretBytes = 32;
/// Files of strangers leave this much of the disk to the register and to entries without files.
constexpr std::int64_t kSparedDiskBytes = 256 << 20;
constexpr std::chrono::days kOverdueAge{30};

std::unexpected<api::Response> refuse_claim(std::string detail) {
    return std::unexpected{api::problem(409, "Conflict", std::move(detail))};
}

std::unexpected<api::Response> refuse_unchecked_claim(const engine::View& view,
                                                      const api::NodeInfo& info) {
    if (info.storage.is_disk_full || view.pauses.has(engine::Pause::low_disk))
        return std::unexpected{api::refused(base::Refusal{base::Fault::low_disk_space})};
    return refuse_claim("The node cannot tell yet whether this entry was accepted before. Look at "
                        "its status, and try again later.");
}

bool has_mark(const api::SubmitToken& submitted) { return find_mark(submitted.token).has_value(); }

void end_batch(api::SubmitBatch& batch, std::size_t count, api::Response refusal) {
    batch.tokens.resize(count);
    batch.refusal = std::move(refusal);
}

EntryPtr assign_organisation(Entry entry, const engine::View& node) {
    const auto table = registers::find_table(node.tip->state, entry.sent.collection);
    const auto linked = registers::find_table(node.tip->state, entry.sent.linked_collection);
    const auto own = api::find_node_wallet(node);
    if ((table->is_owned || linked->is_owned) && own) entry.organisation = own->organisation();
    entry.is_for_owner = table->is_for_owner();
    entry.is_linked_for_owner = linked->is_for_owner();
    return complete_entry(std::move(entry));
}

std::vector<std::string> list_private_paths(const NewEntry& sent, const engine::View& node) {
    std::vector<std::string> paths;
    for (const auto& member : base::loose::members_or_none(sent.values)) {
        const auto dot = member.name.find('.');
        const auto table = registers::find_table(
            node.tip->state, dot == std::string::npos ? sent.collection : sent.linked_collection);
        if (table->column(table->lineage.find_column(member.name.substr(dot + 1)))
                .has_private_part())
            paths.push_back(member.name);
    }
    return paths;
}

bool has_full_form(const Entries& entries) {
    std::set<std::pair<std::string_view, std::string_view>> forms;
    for (const auto& entry : entries)
        if (forms.emplace(entry->sent.collection, entry->sent.form).second &&
            is_full(entries, entry->sent))
            return true;
    return false;
}

}  // namespace

Inbox::Inbox(NodeAccess node)
    : node_{std::move(node)}, jobs_{{.name = "inbox writer", .jobs_max = kInboxJobsMax}} {
    info_.set(std::make_shared<api::InboxInfo>());
    if (node_.keys)
        worker_.start({"inbox", [this](const std::stop_token&) { return run_round(); }});
}

void Inbox::stop() {
    jobs_.stop();
    worker_.stop();
}

bool Inbox::try_with_files(const Task& task, bool throws_if_full) {
    const std::scoped_lock lock{mutex_};
    const auto node = node_.view.get();
    if (!node || !node_.keys) return false;
    try {
        if (!files_) {
            files_.emplace(node_.home, node_.keys->store);
            claims_.emplace(*files_, node->final->height());
        }
        task(*node);
        return true;
    } catch (const std::exception& error) {
        const auto* system = dynamic_cast<const std::system_error*>(&error);
        if (throws_if_full && system != nullptr && base::is_no_space(*system)) throw;
        if (std::exchange(last_failure_, error.what()) != error.what())
            node_.log.write("api", "The inbox has failed: " + last_failure_, base::Json::object(),
                            logging::Level::warning);
        return false;
    }
}

void Inbox::add(NewEntry sent, OnAdded done, std::vector<std::string> contents) {
    if (base::write_json(sent.values).size() > kEntryBytesMax)
        return done(std::unexpected{Refusal::too_large});
    const auto answer = std::make_shared<OnAdded>(std::move(done));
    auto job = [this, entry = std::move(sent), files = std::move(contents), answer](const auto&) {
        (*answer)(store(entry, files));
    };
    jobs_.start();
    if (!jobs_.push(std::move(job), {}, os::JobQueue::Priority::low))
        (*answer)(std::unexpected{Refusal::unavailable});
}

bool Inbox::has_space_for_files(const NewEntry& sent) const {
    auto weight = weigh_files(sent);
    if (std::cmp_less(std::filesystem::space(node_.home).available, weight + kSparedDiskBytes))
        return false;
    for (const auto& entry : files_.value().entries()) weight += weigh_files(entry->sent);
    return weight <= kFilesQuota;
}

std::expected<std::string, Refusal> Inbox::store(const NewEntry& sent,
                                                 const std::vector<std::string>& contents) {
    std::expected<std::string, Refusal> result = std::unexpected{Refusal::unavailable};
    try_with_files([&](const engine::View& node) {
        if (is_full(files_->entries(), sent)) {
            result = std::unexpected{Refusal::full};
        } else if (!contents.empty() && !has_space_for_files(sent)) {
            result = std::unexpected{Refusal::no_space_for_files};
        } else {
            const auto entry =
                assign_organisation({sent, list_private_paths(sent, node),
                                     base::hex(os::random_bytes(kEntrySecretBytes)), node.now},
                                    node);
            files_->add(entry, claims_->checked(), contents);
            result = entry->number;
        }
    });
    return result;
}

std::optional<std::string> Inbox::read_file(const Entry& entry, std::int64_t index) {
    std::optional<std::string> content;
    try_with_files([&](const engine::View&) { content = files_->read_sent(entry, index); });
    return content;
}

std::optional<base::Json> Inbox::find_outcome(const std::string& number) {
    std::optional<base::Json> closed;
    try_with_files([&](const engine::View&) {
        if (!files_->find(number)) closed = find_closed(node_.home, number);
    });
    return closed;
}

void Inbox::claim(api::SubmitBatch batch, const OnClaimed& done) {
    const auto unmarked = static_cast<std::size_t>(std::ranges::find_if(batch.tokens, has_mark) -
                                                   batch.tokens.begin());
    if (unmarked < batch.tokens.size()) {
        jobs_.start();
        if (jobs_.push([this, batch, done](const auto&) { claim_in_turn(batch, done); })) return;
        end_batch(batch, unmarked,
                  refuse_unchecked_claim(*node_.view.get(), *node_.info.get()).error());
    }
    done(std::move(batch), [](std::size_t) {});
}

void Inbox::claim_in_turn(api::SubmitBatch batch, const OnClaimed& done) {
    std::vector<Decision::value_type> flags;
    for (const auto& submitted : batch.tokens) {
        Decision decision;
        const auto decide = [&](const auto& node) {
            decision = decide_claim(submitted.token, node);
        };
        if (has_mark(submitted) && !try_with_files(decide))
            decision = refuse_unchecked_claim(*node_.view.get(), *node_.info.get());
        if (!decision) {
            end_batch(batch, flags.size(), std::move(decision.error()));
            break;
        }
        flags.push_back(*decision);
    }
    done(std::move(batch), [flags](std::size_t first) {
        for (auto index = first; index < flags.size(); ++index)
            if (flags[index]) *flags[index] = true;
    });
}

Inbox::Decision Inbox::decide_claim(std::string_view token, const engine::View& node) {
    const auto tx = ledger::parse_tx(token);
    if (!tx) return std::unexpected{api::refused(tx.error())};
    const auto wallet = ledger::find_wallet_by_key(node.tip->state, tx->jws.kid);
    // A client that has lost its answer sends the token again, and gets that of the engine.
    if (node.pending.find(tx->id.hash) != nullptr || node.tip->find_entry(tx->id) != nullptr ||
        (wallet && ledger::last_seq(node.final->state, wallet->id).seq >= tx->seq))
        return nullptr;
    if (!claims_->follow(node) || !api::is_current(node, *node_.info.get()))
        return refuse_unchecked_claim(node, *node_.info.get());
    const auto entry = wallet ? claims_->find_marked(token, wallet->id) : nullptr;
    if (!entry)
        return refuse_claim(
            "This entry is no longer in the inbox. It was accepted or rejected, or has expired.");
    const Claim wanted{tx->id, wallet->id, tx->seq, tx->exp};
    if (claims_->has_rival(entry->number, wanted))
        return refuse_claim("This entry is being accepted already. Its record is not final yet.");
    claims_->add(entry->number, wanted);
    return wanted.is_refused;
}

std::optional<Contents> Inbox::read() {
    // The staff can still read the entries if a full disk keeps an accepted one.
    try_with_files([&](const engine::View& node) { claims_->follow(node); });
    std::optional<Contents> contents;
    try_with_files([&](const engine::View&) {
        contents = Contents{files_->entries(), claims_->list_claimed()};
    });
    return contents;
}

std::optional<std::size_t> Inbox::reject(const std::set<std::string>& numbers,
                                         const std::string& person) {
    if (numbers.empty()) return 0;
    std::optional<std::size_t> count;
    const auto remove = [&](const engine::View& node) {
        const auto claimed = claims_->list_claimed();
        const auto before = files_->entries().size();
        files_->remove(
            [&](const std::string& number, base::Time) {
                return numbers.contains(number) && !claimed.contains(number);
            },
            claims_->checked(), {Closing::Outcome::rejected, node.now});
        count = before - files_->entries().size();
        node_.log.write("access", "Entries of the inbox that " + person +
                                      " has rejected: " + std::to_string(*count));
    };
    try_with_files(remove, true);
    return count;
}

/// Release 0.6.0 has not noted the organisation of an entry, so the first start of a later one
/// does.
void Inbox::assign_organisations(const engine::View& node) {
    const auto own = api::find_node_wallet(node);
    if (!own || !own->staff) return;
    std::map<std::string, registers::SharedTable> tables;  // null unless they are owned
    Entries changed;
    for (const auto& entry : files_->entries()) {
        if (!entry->organisation.empty()) continue;
        const auto& name = entry->sent.collection;
        const auto [table, is_new] = tables.try_emplace(name);
        const auto owner =
            is_new ? ledger::find_collection_owner(node.tip->state, name) : std::nullopt;
        if (owner && owner->has_owned_records)
            table->second = registers::find_table(node.tip->state, name);
        if (table->second && table->second->is_owned)
            changed.push_back(assign_organisation(*entry, node));
    }
    files_->replace(changed);
}

os::Worker::Pause Inbox::run_round() {
    api::InboxInfo latest;
    latest.is_failing = !try_with_files([&](const engine::View& node) {
        assign_organisations(node);
        const auto claimed = claims_->list_claimed();
        // The time of the view ignores a clock that has jumped ahead.
        files_->remove(
            [&](const std::string& number, base::Time received) {
                return find_expiry(received) <= node.now && !claimed.contains(number);
            },
            claims_->checked(), {Closing::Outcome::expired, node.now});
        claims_->follow(node);
        files_->save_checked(claims_->checked());
        latest.is_full = has_full_form(files_->entries());
        latest.has_overdue = std::ranges::any_of(files_->entries(), [&](const EntryPtr& entry) {
            return std::chrono::seconds{node.now.seconds - entry->received.seconds} > kOverdueAge;
        });
        latest.has_unreadable = files_->count_unreadable() > 0;
    });
    info_.set(std::make_shared<api::InboxInfo>(latest));
    return {std::chrono::seconds{1}};
}

}  // namespace inbox
