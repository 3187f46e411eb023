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
#include "client/private_values.hpp"
#include "jose/value_jwe.hpp"
#include "log/notes.hpp"

namespace certificates {

using namespace client;
using base::Json;

namespace {

std::int64_t request_height(const Node& node) {
    return number_of(node.get("/v1/collections"), "height");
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

bool lacks_private_value(const Json& certificate) {
    const auto is_missing = [](const Json& value) {
        return value.find("...") && *value.find("...") != Json{"erased"};
    };
    const auto& parts = base::loose::member_or_null(certificate, "credential");
    return std::ranges::any_of(base::loose::items_or_none(parts), is_missing) ||
           std::ranges::any_of(members_of(certificate), is_missing, &base::JsonMember::value);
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
      trusted_{network_} {
    const auto before = directory_.read_json("outdated.json");
    for (auto& id : base::loose::list_texts(before, "outdated"))
        outdated_before_.insert(std::move(id));
    outdated_block_ = base::loose::number_or(before, "block", 0);
    if (request_height(node_) >= outdated_block_) return;
    outdated_ = outdated_before_;
    logging::write_note("warning: This node is behind the one that has written the directory. So "
                        "all certificates that are out of date stay so.");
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
    const auto unknown = write_withdrawals(sites.front().address());
    const auto signers = write_signer_keys(*this, sites);
    for (auto& publisher : records) publisher.write_status_list();
    if (!unknown.empty())
        throw RefusedError{"The site lists " + unknown +
                           " as withdrawn, but this node does not. Wait until the node has "
                           "caught up, or withdraw the certificate again."};
    if (transcripts) transcripts->publish();
    for (auto& publisher : records) publisher.publish(signers);
    write_lists();
    // Without the private values of a certificate, it is not known which file belongs to it.
    if (summary_.undelivered.empty()) directory_.delete_unused();
    summary_.issued = std::ssize(issued_);
    summary_.outdated = std::ssize(outdated_);
    summary_.withdrawn = std::ssize(withdrawn_);
    return summary_;
}

void Publication::read(const std::string& collection, const RecordSelection& selection,
                       const std::function<void(ListedRecord)>& visit, Values values) {
    auto all = request_collections(node_);
    const auto listed = std::ranges::find(all, collection, &ListedCollection::name);
    if (listed == all.end() || listed->count == 0) return;
    // A condition can name an optional member that no record has had yet.
    for (const auto& condition : selection.conditions)
        if (!listed->find(condition.member)) listed->members.push_back({condition.member});
    RecordReader reader{node_, *listed, wallet_};
    if (values == Values::only_public) reader.skip_private_values();
    bool has_private = listed->has_private();
    const auto require_access = [&] {
        if (values == Values::all && has_private && !reader.can_read_private())
            throw RefusedError{reader.note()};
    };
    require_access();
    reader.read(selection, [&](ListedRecord record) {
        summary_.last_change = std::max(summary_.last_change, record.height);
        has_private = has_private || has_digests(record.stored);
        visit(std::move(record));
    });
    require_access();  // The reader continues without private values if it loses the access.
}

std::string Publication::read_credential(const CredentialFile& file) const {
    return jose::decrypt_directly(directory_.read(file.name), jose::Secret{file.key}).value_or("");
}

void Publication::write_credential(const CredentialFile& file, const std::string& credential) {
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
    description.set("pins", std::move(pins));
    directory_.write_json("site.json", description);
    directory_.write("index.html", make_check_page(description));
}

std::string Publication::write_withdrawals(const std::string& address) {
    std::string unknown;
    if (const auto before = base::parse_json(directory_.read("withdrawn.json")))
        for (const Json& entry : list_of(*before, "revokedCredential"))
            if (withdrawn_.emplace(text_of(entry, "id"), number_of(entry, "revokedAt")).second)
                unknown = text_of(entry, "id");

    Json::Array revoked;
    for (const auto& [id, time] : withdrawn_)
        revoked.push_back(Json::object({{"id", id}, {"revoked", true}, {"revokedAt", time}}));
    directory_.write_json("withdrawn.json", Json::object({{"id", address + "/withdrawn.json"},
                                                          {"issuer", address + "/issuer.json"},
                                                          {"revokedCredential", revoked}}));
    return unknown;
}

void Publication::write_lists() {
    const Json::Array outdated(outdated_.begin(), outdated_.end());
    const auto block = outdated_ == outdated_before_
                           ? outdated_block_
                           : std::max(outdated_block_, request_height(node_));
    directory_.write_json("outdated.json",
                          Json::object({{"block", block}, {"outdated", outdated}}));
    for (const char digit : std::string_view{"0123456789abcdef"}) {
        auto hashes = Json::object();
        for (const auto& [id, hash] : issued_)
            if (hash.starts_with(digit)) hashes.set(id, hash);
        directory_.write_json(std::string{"issued-"} + digit + ".json", hashes);
    }
}

}  // namespace certificates
