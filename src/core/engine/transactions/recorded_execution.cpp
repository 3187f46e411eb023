// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/recorded_execution.hpp"

#include "ledger/actions.hpp"
#include "ledger/functions.hpp"

namespace engine {

namespace {

constexpr std::size_t kRecordedBytesPerTokenByte = 3;
constexpr std::size_t kRecordedKeyBytes = 160;  // for an entry of a map, without its texts

std::optional<base::Hash> hash_record(std::optional<std::string_view> text) {
    return text ? std::optional{base::sha256(*text)} : std::nullopt;
}

std::size_t count_recorded_bytes(const ReadSet& reads, const ledger::RecordDiff& writes) {
    const auto bytes_of = [](const ledger::RecordKey& key) {
        return kRecordedKeyBytes + key.collection.size() + key.key.size();
    };
    std::size_t bytes = 0;
    for (const auto& [key, hash] : reads) bytes += bytes_of(key);
    for (const auto& [key, text] : writes) bytes += bytes_of(key) + (text ? text->size() : 0);
    return bytes;
}

}  // namespace

std::optional<std::string_view> ReadRecorder::get(const ledger::RecordKey& key) const {
    const auto text = below_->get(key);
    // A record in `seqs` contains a height, so its text differs on each tip.
    if (key.collection != "seqs" && !reads_.contains(key)) reads_.emplace(key, hash_record(text));
    return text;
}

std::optional<RecordedExecution> RecordedExecution::record(const ledger::Transaction& tx,
                                                           ReadSet reads, ledger::Receipt receipt,
                                                           const ledger::State& before,
                                                           std::size_t spare_bytes,
                                                           ledger::ValidationCache& cache) {
    if (receipt.has_read_block || count_recorded_bytes(reads, receipt.changes) >
                                      spare_bytes + (kRecordedBytesPerTokenByte * tx.bytes))
        return std::nullopt;
    RecordedExecution execution;
    for (const auto& action : tx.actions) {
        const auto& name = *action.find("action")->string();
        if (ledger::find_protocol_action(name) != nullptr) return std::nullopt;
        execution.functions_.push_back(ledger::find_function(before, name, cache));
    }
    execution.sender_ = cache.wallets.find_by_key(before, tx.jws.kid);
    execution.seq_ = tx.seq;
    execution.iat_ = tx.iat;
    execution.exp_ = tx.exp;
    execution.reads_ = std::move(reads);
    execution.writes_ = std::move(receipt.changes);
    return execution;
}

bool RecordedExecution::repeat(const ledger::TxContext& block, ledger::Overlay& changes,
                               ledger::ValidationCache& cache) const {
    if (block.time < iat_ || block.time > exp_) return false;
    if (cache.wallets.find_by_key(block.before, sender_->key.id()) != sender_) return false;
    if (ledger::last_seq(changes, sender_->id).seq + 1 != seq_) return false;
    for (const auto& function : functions_)
        if (ledger::find_function(block.before, function->name, cache) != function) return false;
    for (const auto& [key, hash] : reads_)
        if (hash_record(changes.get(key)) != hash) return false;
    changes.apply(writes_);
    ledger::put_last_seq(changes, sender_->id, {seq_, block.height.value});
    return true;
}

}  // namespace engine
