// SPDX-License-Identifier: Apache-2.0
#include "certificates/record_credential.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "certificates/status_list.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/private_values.hpp"
#include "client/proofs.hpp"
#include "contract/formats.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"

namespace certificates {

using namespace client;
using base::Json;

namespace {

std::set<std::string> list_read_collections(const DeclaredCertificate& declared,
                                            const ShownContent& content) {
    std::set collections{declared.collection()};
    if (!declared.row_collection().empty()) collections.insert(declared.row_collection());
    for (const auto& source : content.sources) collections.insert(source.first.collection);
    return collections;
}

/// Makes the proof of a credential.  The final records must be those that the publication has read.
class CredentialProver {
  public:
    CredentialProver(const Publication& publication, const Site& site, const ShownContent& content)
        : publication_{publication}, site_{site}, declared_{site.declared.value()} {
        add_description(list_read_collections(declared_, content));
        expect(site.key, site.record, {"name", "url"});
        add_signer();
    }

    /// Without `members`, the whole record must be the same.
    void expect(const ledger::RecordKey& key, Json value, std::vector<std::string> members = {}) {
        expected_.insert({key, {std::move(value), std::move(members)}});
    }

    void add_wallet(const std::string& id) {
        add_state({"wallets", id}, {"jwk", "organisation", "revoked", "roles"});
    }

    void disclose(const ledger::RecordKey& key, const std::set<std::string>& digests) {
        if (digests.empty()) return;
        const auto values = PrivateValues::request(publication_.node(), key.collection, key.key,
                                                   std::nullopt, &publication_.wallet());
        for (const auto& digest : digests) {
            if (!values.find(digest)) refuse(key, "has just changed");
            disclosures_.push_back(*values.find(digest));
        }
    }

    [[nodiscard]] std::string prove() const {
        ProofSubject subject;
        for (const auto& one : expected_) subject.records.push_back(one.first);
        const auto pin = find_pin();
        const auto payload = request_proof(publication_.node(), subject, pin);
        for (const Json& record : list_of(payload, "records")) require_final(record);
        const auto proof = sign_proof(publication_.wallet(), payload, subject, pin,
                                      publication_.node().clock().now());
        return contract::write_sd_jwt({proof.token, disclosures_});
    }

  private:
    [[noreturn]] static void refuse(const ledger::RecordKey& key, const char* reason) {
        throw RefusedError{
            fmt::format("The record {} {}.", base::quote_json(record_name(key)), reason)};
    }

    void add_state(const ledger::RecordKey& key, std::vector<std::string> members) {
        expect(key, publication_.node().get(record_path("/v1/state", key)), std::move(members));
    }

    /// Proves the whole contract, or the parts that describe these collections.
    void add_description(const std::set<std::string>& collections) {
        const auto& contract = declared_.contract();
        const auto head = ledger::contract_key(contract.name);
        if (!contract.has_parts) {
            expect(ledger::collection_owner_key(declared_.collection()),
                   Json::object({{"contract", contract.name}}), {"contract"});
            return expect(head, Json::object({{"version", contract.version}}), {"version"});
        }
        for (const auto& collection : collections) {
            const auto key = ledger::collection_owner_key(collection);
            add_state(key, {"contract", "part"});
            if (const Json* part = expected_.at(key).first.find("part"))
                expect(ledger::description_part_key(*part->string()),
                       Json::object({{"name", contract.name}}), {"name"});
        }
        if (number_of(publication_.node().get(record_path("/v1/state", head)), "version") !=
            contract.version)
            refuse(head, "has just changed");
    }

    void add_signer() {
        const auto signer =
            publication_.node().get("/v1/wallets/" + base::text(publication_.wallet().key().id()));
        add_wallet(text_of(signer, "id"));
        if (signer.find("organisation"))
            add_state({"roles", "organisation." + text_of(signer, "organisation")},
                      {"roles", "suspended"});
    }

    [[nodiscard]] std::optional<ledger::Checkpoint> find_pin() const {
        std::optional<ledger::Checkpoint> last;
        for (const Json& pin : list_of(site_.record, "pins"))
            if (publication_.trusted().contains(text_of(pin, "id")))
                last =
                    parse_pin(fmt::format("{}.{}", number_of(pin, "height"), text_of(pin, "id")));
        return last;
    }

    void require_final(const Json& record) const {
        const ledger::RecordKey key{text_of(record, "collection"), text_of(record, "key")};
        const auto found = expected_.find(key);
        if (found == expected_.end() || !record.find("value")) refuse(key, "is not final yet");
        const Json& proven = *record.find("value");
        const Json& value = found->second.first;
        const auto& members = found->second.second;
        const auto is_same = [&](const std::string& member) {
            return base::loose::member_or_null(proven, member) ==
                   base::loose::member_or_null(value, member);
        };
        if (members.empty() ? declared_.current_form(key.collection, proven) != value
                            : !std::ranges::all_of(members, is_same))
            refuse(key, "is not final yet");
        // A member that a later version has removed is still in the stored record.
        if (has_file_key(proven)) refuse(key, "contains the key of a file");
    }

    const Publication& publication_;
    const Site& site_;
    const DeclaredCertificate& declared_;
    std::map<ledger::RecordKey, std::pair<Json, std::vector<std::string>>> expected_;
    std::vector<contract::Disclosure> disclosures_;
};

}  // namespace

std::string name_status_list(const Site& site) {
    return "status-" + site.declared.value().collection() + ".jwt";
}

std::optional<std::int64_t> find_expiry(const Json& issued, const registers::Register& declaring) {
    const auto day = contract::parse_date(base::loose::text_or_empty(issued, "expires"));
    return day ? std::optional{declaring.utc_offset.start_of(*day + 1).seconds} : std::nullopt;
}

bool fits_one_proof(const ShownContent& content, bool has_parts) {
    // The rest is for the contract, its collection, the site, the certificate and those who sign.
    constexpr std::size_t kSourcesMax = chain::kProofRecordsMax - 7;
    constexpr std::size_t kQueryBytesMax = 14'500;
    std::string query;
    std::set<std::string> collections;
    for (const auto& source : content.sources) {
        query += "&record=" + base::percent_encode(record_name(source.first));
        collections.insert(source.first.collection);
    }
    // Each further collection needs its owner and its part.
    const auto further = has_parts && !collections.empty() ? collections.size() - 1 : 0;
    return content.sources.size() + (2 * further) <= kSourcesMax &&
           query.size() + (256 * further) <= kQueryBytesMax;
}

std::string sign_record_credential(const Publication& publication, const Site& site,
                                   const ListedRecord& issued, const ShownContent& content,
                                   const SourceRecords& records) {
    const auto& declared = site.declared.value();
    const ledger::RecordKey own{declared.issued_collection(), issued.key};
    CredentialProver prover{publication, site, content};
    prover.expect(own, issued.stored);
    prover.add_wallet(text_of(issued.stored, "issued_by"));
    if (const auto* digest = contract::digest_in(member_of(issued.stored, "shows")))
        prover.disclose(own, {*digest});
    for (const auto& [key, digests] : content.sources) {
        prover.expect(key, records.contains(key) ? records.at(key).stored : Json{});
        prover.disclose(key, digests);
    }
    const auto status = Json::object({{"idx", number_of(issued.stored, "index")},
                                      {"uri", site.address() + '/' + name_status_list(site)}});
    auto claims = Json::object(
        {{"iat", number_of(issued.stored, "issued_at")},
         {"iss", site.address()},
         {"issuer_name", text_of(site.record, "name")},
         {"jti", issued.key},
         {"ledger_proof", prover.prove()},
         {"record", text_of(issued.stored, "record")},
         {"status", Json::object({{"status_list", status}})},
         {"title", declared.title()},
         {"values", content.values},
         {"vct", "urn:jotchain:" + publication.network() + ':' + declared.collection()}});
    if (const auto expiry = find_expiry(issued.stored, site.declared.value().contract()))
        claims.set("exp", *expiry);
    return sign_jwt(publication.wallet(), "dc+sd-jwt", claims) + '~';
}

bool is_current_credential(const std::string& credential, const Site& site,
                           const std::set<std::string>& signers) {
    const auto claims = read_jwt_part(credential, 1);
    return signers.contains(base::loose::text_or_empty(read_jwt_part(credential, 0), "kid")) &&
           base::loose::text_or_empty(claims, "iss") == site.address() &&
           base::loose::text_or_empty(claims, "issuer_name") == text_of(site.record, "name");
}

}  // namespace certificates
