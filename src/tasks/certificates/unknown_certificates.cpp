// SPDX-License-Identifier: Apache-2.0
#include "certificates/unknown_certificates.hpp"

#include <algorithm>
#include <vector>

#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "certificates/declared_certificate.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"

namespace certificates {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr const char* kUnknownFile = "unknown.json";

std::string hash_file_name(const std::string& name) { return base::hex(base::sha256(name)); }

/// It reads all kinds, because a certificate whose site has moved is still known.
void remove_known_ids(const client::Node& node, std::set<std::string>& ids) {
    std::set<std::string> names{"certificates"};
    for (const auto& kind : DeclaredCertificate::request_all(node))
        names.insert(kind.issued_collection());
    for (const auto& [name, count] : client::request_record_counts(node)) {
        if (ids.empty() || count == 0 || !names.contains(name)) continue;
        client::RecordReader reader{node, client::request_collection(node, name), nullptr};
        reader.skip_private_values();
        reader.read({}, [&](const client::ListedRecord& record) {
            const auto state = loose::text_or_empty(record.stored, "state");
            if (state == "issued" || state == "withdrawn") ids.erase(record.key);
        });
    }
}

}  // namespace

UnknownCertificates::UnknownCertificates(const client::Node& node, SiteDirectory& directory)
    : directory_{directory} {
    load();
    ids_ = listed_before_;
    ids_.insert(withdrawn_before_.begin(), withdrawn_before_.end());
    remove_known_ids(node, ids_);
    std::erase_if(listed_, [this](const auto& one) {
        return !ids_.contains(one.first) || withdrawn_before_.contains(one.first);
    });
    const auto is_new = [this](const auto& one) { return !unknown_before_.contains(one.first); };
    if (std::ranges::any_of(listed_, is_new))
        for (const auto& name : directory_.list_unused()) files_.insert(hash_file_name(name));
    if (ids_.empty()) reserved_.clear();
}

void UnknownCertificates::load() {
    for (const char digit : std::string_view{"0123456789abcdef"}) {
        const auto hashes = directory_.read_json(std::string{"issued-"} + digit + ".json");
        for (const auto& entry : loose::members_or_none(hashes)) {
            listed_[entry.name] = loose::text_or_empty(hashes, entry.name);
            listed_before_.insert(entry.name);
        }
    }
    const auto withdrawn = directory_.read_json("withdrawn.json");
    for (const Json& entry :
         loose::items_or_none(loose::member_or_null(withdrawn, "revokedCredential")))
        withdrawn_before_.insert(loose::text_or_empty(entry, "id"));
    const auto saved = directory_.read_json(kUnknownFile);
    for (const auto& id : loose::list_texts(saved, "ids")) unknown_before_.insert(id);
    for (const auto& hash : loose::list_texts(saved, "files")) files_.insert(hash);
    for (const Json& entry : loose::items_or_none(loose::member_or_null(saved, "reserved")))
        if (const auto index = loose::number_or(entry, "idx", -1);
            index >= 0 && index < kStatusIndexEnd)
            reserved_[loose::text_or_empty(entry, "list")][index] =
                to_token_status(loose::number_or(entry, "status", -1));
}

void UnknownCertificates::withdraw(const std::string& id) {
    if (!ids_.contains(id))
        throw client::UsageError{base::quote_json(id) +
                                 " is not among the certificates that only the "
                                 "site knows. If the ledger has it, withdraw it there."};
    if (listed_.erase(id) > 0) withdraws_ = true;
}

UnknownCertificates::Statuses UnknownCertificates::reserve_indexes(
    const std::string& list, const std::map<std::string, std::int64_t>& indexes) {
    auto& reserved = reserved_[list];
    std::int64_t next = 0;
    for (const auto& [id, index] : indexes) {
        if (unknown_before_.contains(id)) reserved.erase(index);  // The node has caught up.
        if (listed_before_.contains(id) || withdrawn_before_.contains(id))
            next = std::max(next, index + 1);
    }
    if (!std::ranges::includes(unknown_before_, ids_)) {
        // An unused index looks like a withdrawn one, so only their number shows where the list
        // ends.
        auto withdrawals = std::ranges::count_if(ids_, [this](const std::string& id) {
            return withdrawn_before_.contains(id) && !unknown_before_.contains(id);
        });
        for (const auto published = read_statuses(directory_.read(list));; ++next) {
            if (reserved.contains(next)) continue;
            const auto found = published.find(next);
            if (next >= kStatusIndexEnd || (found == published.end() && withdrawals-- == 0)) break;
            reserved[next] = found == published.end() ? TokenStatus::invalid : found->second;
        }
    }
    if (withdraws_)
        for (auto& entry : reserved) entry.second = TokenStatus::invalid;
    return reserved;
}

void UnknownCertificates::claim_file(const std::string& name) {
    files_.erase(hash_file_name(name));
}

bool UnknownCertificates::may_need_file(const std::string& name) const {
    return !listed_.empty() && files_.contains(hash_file_name(name));
}

void UnknownCertificates::save() {
    if (ids_.empty()) return directory_.remove(kUnknownFile);
    if (listed_.empty()) files_.clear();
    Json::Array reserved;
    for (const auto& [list, statuses] : reserved_)
        for (const auto& [index, status] : statuses)
            reserved.push_back(Json::object(
                {{"idx", index}, {"list", list}, {"status", static_cast<std::int64_t>(status)}}));
    directory_.write_json(kUnknownFile,
                          Json::object({{"files", Json::Array(files_.begin(), files_.end())},
                                        {"ids", Json::Array(ids_.begin(), ids_.end())},
                                        {"reserved", reserved}}));
}

}  // namespace certificates
