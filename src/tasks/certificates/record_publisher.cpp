// SPDX-License-Identifier: Apache-2.0
#include "certificates/record_publisher.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "certificates/record_credential.hpp"
#include "certificates/status_list.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"

namespace certificates {

using namespace client;
using base::Json;

namespace {

/// Returns the JWK if this is the present key of a wallet that may sign for the site.
std::optional<Json> find_signer_key(const Node& node, const std::string& kid, const Site& site) {
    const auto wallet = is_key_id(kid) ? node.find("/v1/wallets/" + kid) : std::nullopt;
    if (!wallet || text_of(*wallet, "kid") != kid ||
        !site.declared.value().may_sign(*wallet, site.organisation))
        return std::nullopt;
    auto jwk = member_of(*wallet, "jwk");
    members_of(jwk);  // `set` requires an object
    jwk.set("kid", kid);
    return jwk;
}

std::optional<CredentialFile> find_credential_file(const ListedRecord& issued) {
    const auto link = issued.cells.text("link");
    const auto dot = link.find('.');
    return CredentialFile::of_link(issued.key, link.substr(0, dot), link.substr(dot + 1));
}

}  // namespace

std::set<std::string> write_signer_keys(const Publication& publication,
                                        const std::vector<Site>& sites) {
    const auto before = publication.directory().read_json(kSignerKeysFile);
    std::map<std::string, Json> keys;
    for (const Site& site : sites) {
        if (!site.declared) continue;
        const auto own = base::text(publication.wallet().key().id());
        const auto jwk = find_signer_key(publication.node(), own, site);
        if (!jwk)
            throw RefusedError{"This wallet may not sign the certificates of " +
                               site.declared->collection() +
                               ", so their status list is not updated. It needs the role "
                               "publisher, or one that issues them. Give the role with `jotchain "
                               "roles`, or pass another wallet with --wallet."};
        keys[own] = *jwk;
        for (const Json& old :
             base::loose::items_or_none(base::loose::part_or_null(before, {"jwks", "keys"}))) {
            const auto kid = base::loose::text_or_empty(old, "kid");
            if (const auto kept = find_signer_key(publication.node(), kid, site)) keys[kid] = *kept;
        }
    }
    std::set<std::string> signers;
    Json::Array list;
    for (const auto& [kid, jwk] : keys) {
        signers.insert(kid);
        list.push_back(jwk);
    }
    if (!keys.empty())
        publication.directory().write_json(
            kSignerKeysFile, Json::object({{"issuer", sites.front().address()},
                                           {"jwks", Json::object({{"keys", list}})}}));
    return signers;
}

RecordPublisher::RecordPublisher(Publication& publication, const Site& site)
    : publication_{publication}, site_{site}, declared_{site.declared.value()} {}

void RecordPublisher::read_withdrawals() {
    const auto add = [this](const ListedRecord& record) {
        const auto index = number_of(record.stored, "index");
        if (!is_certificate_id(record.key) || index < 0 || index >= kStatusIndexEnd) return;
        indexes_[record.key] = index;
        if (text_of(record.stored, "state") == "withdrawn")
            publication_.add_withdrawal(record.key, number_of(record.stored, "withdrawn_at"));
    };
    publication_.read(declared_.issued_collection(), select_certificates(site_), add,
                      Values::only_public);
    reserved_ = publication_.unknown().reserve_indexes(name_status_list(site_), indexes_);
}

void RecordPublisher::write_status_list() {
    auto statuses = reserved_;
    for (const auto& [id, index] : indexes_) {
        const bool is_outdated =
            is_published_ ? publication_.is_outdated(id) : publication_.was_outdated(id);
        if (!publication_.is_withdrawn(id) && !reserved_.contains(index))
            statuses[index] = is_outdated ? TokenStatus::suspended : TokenStatus::valid;
    }
    const auto name = name_status_list(site_);
    auto& directory = publication_.directory();
    directory.write(name,
                    sign_status_list(publication_.wallet(), site_.address(),
                                     site_.address() + '/' + name, describe_statuses(statuses),
                                     directory.read(name), publication_.node().clock().now()));
}

void RecordPublisher::publish(const std::set<std::string>& signers) {
    require_own_node();
    std::vector<ListedRecord> issued;
    const auto selection = select_certificates(site_, "issued");
    publication_.read(declared_.issued_collection(), selection, [&](ListedRecord record) {
        if (const auto file = find_credential_file(record))
            publication_.unknown().claim_file(file->name);
        if (publication_.is_withdrawn(record.key)) return;
        if (!is_certificate_id(record.key))
            leave_out(record.key, "Its id is not valid.");
        else if (reserved_.contains(number_of(record.stored, "index")))
            leave_out(record.key, "A lost certificate has its place in the status list. Withdraw "
                                  "it, and issue it again.");
        else if (indexes_.contains(record.key))  // Otherwise it is newer than the status list.
            issued.push_back(std::move(record));
    });
    const CertificateReview review{publication_.reader(), site_, issued};
    for (const auto& one : issued) add_issued(one, review, signers);
    is_published_ = true;
    write_status_list();
}

void RecordPublisher::require_own_node() const {
    if (declared_.is_owned() && base::loose::text_or_empty(publication_.node().get("/v1/status"),
                                                           "organisation") != site_.organisation)
        throw RefusedError{
            "Only the withdrawals are published, because this node does not have the "
            "private values of " +
            site_.organisation + ". Use one of its nodes."};
}

// A certificate that is out of date has no file, so an erased value also leaves the site.
void RecordPublisher::add_issued(const ListedRecord& issued, const CertificateReview& review,
                                 const std::set<std::string>& signers) {
    const auto result = review.review(issued);
    auto& summary = publication_.summary();
    const bool is_undecided = result.lacks_own_values || result.lacks_last_day;
    if (is_undecided) summary.undelivered.push_back(issued.key);
    if (result.is_outdated || (is_undecided && publication_.was_outdated(issued.key)))
        publication_.add_outdated(issued.key);
    if (publication_.is_outdated(issued.key)) {
        ++summary.outdated_by_table[declared_.collection()];
        summary.last_change = std::max(summary.last_change, result.last_change);
    } else {
        if (!result.lacks_own_values &&
            !write_credential(issued, result.content, review.records(), signers))
            return;
        if (find_expiry(issued.stored, declared_.contract()).value_or(INT64_MAX) <=
            publication_.node().clock().now().seconds)
            ++summary.expired;
    }
    publication_.list(issued.key, declared_.issued_collection() + '/' + issued.key);
}

bool RecordPublisher::write_credential(const ListedRecord& issued, const ShownContent& content,
                                       const SourceRecords& records,
                                       const std::set<std::string>& signers) {
    const auto file = find_credential_file(issued);
    if (!file) return leave_out(issued.key, "Its link is not valid.");
    if (!fits_one_proof(content, declared_.contract().has_parts))
        return leave_out(issued.key, "Its records do not fit into one proof.");
    auto credential = publication_.read_credential(*file);
    const auto reveals_key = [&records](const auto& source) {
        return records.contains(source.first) && has_file_key(records.at(source.first).stored);
    };
    if (credential.empty() && std::ranges::any_of(content.sources, reveals_key))
        return leave_out(issued.key,
                         "Its proof would reveal the key of a file that is not private.");
    try {
        if (!is_current_credential(credential, site_, signers)) {
            publication_.require_signing_time();
            credential = sign_record_credential(publication_, site_, issued, content, records);
        }
    } catch (const RefusedError& why) {
        auto& summary = publication_.summary();
        summary.postponed[issued.key] = why.what();
        if (credential.empty())
            summary.complete_until = std::min(summary.complete_until, issued.height - 1);
    }
    if (!credential.empty()) publication_.write_credential(*file, credential);
    return !credential.empty();
}

bool RecordPublisher::leave_out(const std::string& id, const char* reason) {
    publication_.summary().left_out[site_.record_action][id] = reason;
    return false;
}

}  // namespace certificates
