// SPDX-License-Identifier: Apache-2.0
#include "certificates/publication.hpp"

#include <algorithm>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "certificates/check_page.hpp"
#include "certificates/record_publisher.hpp"
#include "certificates/transcript_publisher.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "jose/value_jwe.hpp"

namespace certificates {

using namespace client;
using base::Json;

namespace {

std::int64_t request_height(const Node& node) {
    return number_of(node.get("/v1/collections"), "height");
}

std::string request_block_id(const Node& node, std::int64_t height) {
    const auto block = node.find("/v1/blocks/" + std::to_string(height));
    return block ? text_of(*block, "id") : "";
}

/// Each run and each office must write the same file.  So the IV is a hash of the key and the text.
/// It repeats only if both are the same, which is safe for AES-GCM.
std::string encrypt_credential(const std::string& credential, const jose::Secret& key) {
    const auto hash = base::sha256_of({key.bytes, credential});
    return jose::encrypt_directly(credential, key, [&](std::size_t count) {
        return std::string{base::view(hash).substr(0, count)};
    });
}

/// The check page believes everything that follows from a pin.
bool is_final_pin(const Node& node, const Json& pin) {
    const auto height = std::to_string(number_of(pin, "height"));
    const auto block = node.find("/v1/blocks/" + height);
    const auto final = number_of(node.get("/v1/collections"), "final");
    return block && text_of(*block, "id") == text_of(pin, "id") &&
           number_of(pin, "height") <= final;
}

}  // namespace

bool is_certificate_id(std::string_view id) {
    constexpr std::string_view kScheme = "urn:uuid:";
    return id.starts_with(kScheme) &&
           id.find_first_not_of("0123456789abcdef-", kScheme.size()) == id.npos;
}

bool is_key_id(std::string_view kid) {
    return base::base64url_decode(kid).value_or("").size() == sizeof(base::Hash);
}

std::optional<CredentialFile> CredentialFile::of_link(const std::string& id, const Json& file,
                                                      const Json& key) {
    auto secret = base::base64url_decode(key.string() ? *key.string() : "").value_or("");
    if (!file.string() || secret.size() != 32) return std::nullopt;
    const auto hash = base::hex(base::sha256(id + '.' + *file.string()));
    return CredentialFile{"certificate-" + hash + ".jwe", std::move(secret)};
}

Publication::Publication(Node node, jose::Signer* wallet, SiteDirectory& directory)
    : node_{std::move(node)},
      network_{text_of(node_.get("/v1/network"), "id")},
      wallet_{wallet},
      directory_{directory},
      unknown_{node_, directory},
      trusted_{network_} {
    const auto before = directory_.read_json("outdated.json");
    for (auto& id : base::loose::list_texts(before, "outdated"))
        outdated_before_.insert(std::move(id));
    // A restored node reaches the same height with other blocks.  Release 0.4.0 has written no id.
    const auto height = base::loose::number_or(before, "block", 0);
    const auto id = base::loose::text_or_empty(before, "block_id");
    is_behind_ = request_height(node_) < height || (!id.empty() && !outdated_before_.empty() &&
                                                    request_block_id(node_, height) != id);
}

void Publication::withdraw_unknown(const std::string& id) {
    const bool is_listed = unknown_.listed().contains(id);
    unknown_.withdraw(id);
    if (is_listed) add_withdrawal(id, node_.clock().now().seconds);
}

Publication::Summary Publication::write(const std::vector<Site>& sites) {
    write_page(sites);
    std::optional<TranscriptPublisher> transcripts;
    std::vector<RecordPublisher> records;
    for (const Site& site : sites) {
        if (site.declared)
            records.emplace_back(*this, site).read_withdrawals();
        else
            transcripts.emplace(*this, site).read_withdrawals();
    }
    unknown_.save();
    write_withdrawals(sites.front().address());
    const auto signers = write_signer_keys(*this, sites);
    for (auto& publisher : records) publisher.write_status_list();
    if (transcripts) transcripts->publish();
    for (auto& publisher : records) publisher.publish(signers);
    write_outdated();
    write_lists();
    unknown_.save();
    // Without the private values of a certificate, it is not known which file belongs to it.
    if (summary_.undelivered.empty())
        for (const auto& name : directory_.list_unused())
            if (!unknown_.may_need_file(name)) directory_.remove(name);
    summary_.issued = std::ssize(issued_);
    summary_.outdated = std::ssize(outdated_);
    summary_.withdrawn = std::ssize(withdrawn_);
    return summary_;
}

void Publication::read(const std::string& collection, const RecordSelection& selection,
                       const std::function<void(ListedRecord)>& visit, Values values) {
    const auto note = [&](ListedRecord record) {
        summary_.last_change = std::max(summary_.last_change, record.height);
        visit(std::move(record));
    };
    reader().read(collection, selection, note, values);
}

void Publication::require_signing_time() {
    if (!signing_time_) return;
    const auto now = node_.clock().steady_now();
    if (!signing_end_) signing_end_ = now + *signing_time_;
    if (now <= *signing_end_) return;
    summary_.has_unsigned = true;
    throw RefusedError{"The next run continues with it."};
}

std::string Publication::read_credential(const CredentialFile& file) const {
    const auto jwe = directory_.read(file.name);  // which has its own limit
    return jose::decrypt_directly(jwe, jose::Secret{file.key}, jwe.size()).value_or("");
}

void Publication::write_credential(const CredentialFile& file, const std::string& credential) {
    unknown_.claim_file(file.name);
    directory_.write(file.name, encrypt_credential(credential, jose::Secret{file.key}));
}

void Publication::list(const std::string& id, std::string_view listed) {
    issued_.emplace(id, base::hex(base::sha256(listed)));
}

bool Publication::was_outdated(const std::string& id) const {
    return outdated_before_.contains(id);
}

void Publication::write_page(const std::vector<Site>& sites) {
    auto description = Json::object({{"name", text_of(sites.front().record, "name")},
                                     {"network", network_},
                                     {"url", sites.front().address()}});
    Json::Array pins;
    for (const Site& site : sites) {
        for (const Json& pin : list_of(site.record, "pins")) {
            if (!is_final_pin(node_, pin))
                summary_.false_pins.push_back(number_of(pin, "height"));
            else if (std::ranges::count(pins, pin) == 0)
                trusted_.insert(text_of(pins.emplace_back(pin), "id"));
        }
        if (!site.logo.empty() && !description.find("logo")) description.set("logo", site.logo);
        if (!site.organisation.empty()) description.set("organisation", site.organisation);
    }
    // The proof of an unknown certificate can begin with a pin that the node has lost too.
    const auto before = unknown_.listed().empty() ? Json{} : directory_.read_json("site.json");
    for (const Json& pin : base::loose::items_or_none(base::loose::member_or_null(before, "pins")))
        if (std::ranges::count(pins, pin) == 0) pins.push_back(pin);
    description.set("pins", std::move(pins));
    directory_.write_json("site.json", description);
    directory_.write("index.html", make_check_page(description));
}

void Publication::write_withdrawals(const std::string& address) {
    if (const auto before = base::parse_json(directory_.read("withdrawn.json")))
        for (const Json& entry : list_of(*before, "revokedCredential"))
            if (withdrawn_.emplace(text_of(entry, "id"), number_of(entry, "revokedAt")).second)
                summary_.kept[text_of(entry, "id")] =
                    "stays withdrawn, but this node does not know that. If the ledger has the "
                    "certificate, withdraw it again.";

    Json::Array revoked;
    for (const auto& [id, time] : withdrawn_)
        revoked.push_back(Json::object({{"id", id}, {"revoked", true}, {"revokedAt", time}}));
    directory_.write_json("withdrawn.json", Json::object({{"id", address + "/withdrawn.json"},
                                                          {"issuer", address + "/issuer.json"},
                                                          {"revokedCredential", revoked}}));
}

void Publication::write_outdated() {
    bool is_disputed = false;
    for (const auto& id : outdated_before_) {
        if (unknown_.listed().contains(id)) outdated_.insert(id);
        if (!is_behind_ || is_withdrawn(id) || !outdated_.insert(id).second) continue;
        is_disputed = true;
        summary_.kept[id] =
            "stays out of date, because this node lacks the change that made it so. "
            "After a restore, repeat that change, or withdraw the certificate.";
    }
    auto list = directory_.read_json("outdated.json");
    if (list.members() == nullptr) list = Json::object({{"block", 0}});
    if (!is_disputed && (is_behind_ || outdated_ != outdated_before_)) {
        const auto height = request_height(node_);
        list.set("block", height);
        list.set("block_id", request_block_id(node_, height));
    }
    list.set("outdated", Json::Array(outdated_.begin(), outdated_.end()));
    directory_.write_json("outdated.json", list);
}

void Publication::write_lists() {
    for (const auto& [id, hash] : unknown_.listed()) {
        issued_.emplace(id, hash);
        summary_.kept[id] = "stays on the site, but this node does not know it. If a restore has "
                            "lost it, only `jotchain site --withdraw ID` can withdraw it.";
    }
    for (const char digit : std::string_view{"0123456789abcdef"}) {
        auto hashes = Json::object();
        for (const auto& [id, hash] : issued_)
            if (hash.starts_with(digit)) hashes.set(id, hash);
        directory_.write_json(std::string{"issued-"} + digit + ".json", hashes);
    }
}

}  // namespace certificates
