// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/uploads.hpp"

#include <algorithm>
#include <utility>

#include "ledger/approvals.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/part_uploads.hpp"
#include "ledger/functions.hpp"
#include "ledger/protocol.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

static_assert(kUploadSeconds > kChangeSeconds + kReusedUploadSeconds);

namespace {

/// The record epochs/uploads.WALLET, which lists the uploads of an admin, the oldest first.
class UploadList {
  public:
    UploadList(const base::WalletId& admin, Overlay& changes)
        : admin_{base::text(admin)}, changes_{changes} {
        if (const auto text = changes.get(list_key()))
            items_ = *base::parse_json(*text)->find("uploads")->array();
    }

    void add(const std::string& id, const Json& record, base::Time now) {
        remove(id);
        while (!items_.empty() &&
               (items_.size() >= kUploadsMax || has_expired(items_.front(), now)))
            remove(std::string{*items_.front().find("id")->string()});
        items_.push_back(Json::object({{"iat", now.seconds}, {"id", id}}));
        changes_.put(record_key(id), record);
        write();
    }

    std::optional<Json> take(const std::string& id, base::Time now) {
        const auto item = find(id);
        if (item == items_.end() || has_expired(*item, now)) return std::nullopt;
        auto record = *base::parse_json(changes_.get(record_key(id)).value());
        remove(id);
        write();
        return record;
    }

  private:
    static bool has_expired(const Json& item, base::Time now) {
        return now.seconds - *item.find("iat")->integer() > kUploadSeconds;
    }
    [[nodiscard]] RecordKey list_key() const { return {kContractsCollection, "uploads." + admin_}; }
    [[nodiscard]] RecordKey record_key(const std::string& id) const {
        return {kContractsCollection, "upload." + admin_ + '.' + id};
    }
    Json::Array::iterator find(const std::string& id) {
        return std::ranges::find_if(
            items_, [&](const Json& item) { return *item.find("id")->string() == id; });
    }
    void remove(const std::string& id) {
        const auto item = find(id);
        if (item == items_.end()) return;
        items_.erase(item);
        changes_.erase(record_key(id));
    }
    void write() {
        if (items_.empty()) return changes_.erase(list_key());
        changes_.put(list_key(), Json::object({{"uploads", items_}}));
    }

    std::string admin_;
    Overlay& changes_;
    Json::Array items_;
};

}  // namespace

base::RuleResult<void> upload_part(const Json& arguments, const TxContext& context,
                                   Overlay& changes, ValidationCache& cache) {
    if (base::has_members(arguments, {"action", "part"}) &&
        rules_at(context.before, context.height).version >= contract::kPartsVersion)
        return store_uploaded_part(*arguments.find("part"), context, changes);
    UploadList uploads{context.sender, changes};
    if (base::has_members(arguments, {"action", "source"})) {
        const auto* source = arguments.find("source")->string();
        if (source == nullptr) return Refusal{Fault::bad_arguments, "/source"};
        uploads.add(base::hex(base::sha256(*source)), Json::object({{"source", *source}}),
                    context.time);
        return {};
    }
    if (!base::has_members(arguments, {"action", "token"}))
        return Refusal{Fault::bad_arguments,
                       "contract.upload takes the argument source or token, or from protocol "
                       "version 4 on part"};
    const auto record = check_function_token(*arguments.find("token"), context, cache);
    if (!record) return record.error();
    uploads.add(*record->find("token")->string(), *record, context.time);
    return {};
}

std::optional<Json> take_upload(const base::WalletId& admin, const std::string& id, base::Time now,
                                Overlay& changes) {
    return UploadList{admin, changes}.take(id, now);
}

}  // namespace ledger
