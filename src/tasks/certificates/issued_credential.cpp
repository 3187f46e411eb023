// SPDX-License-Identifier: Apache-2.0
#include "certificates/issued_credential.hpp"

#include <algorithm>

#include "base/base64url.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/proving/disclosed_values.hpp"

namespace certificates {

using namespace client;
using base::Json;

namespace {

using ProvenCollection = std::map<std::string, Json>;  // by key, with the disclosed values
struct ProvenRecords {
    std::map<std::string, ProvenCollection> collections;
    std::int64_t height = 0;
    base::Time time;
};

void require_of_credential(bool condition) {
    if (!condition) throw RefusedError{"The credential is not valid, or differs from its record."};
}

/// Reads the proof and the three statements of the signer.
OpenBadge read_signer_statements(std::string_view signing_input) {
    constexpr std::int64_t kEndOfYear9999 = 253'402'300'799;
    const auto payload = base::base64url_decode(signing_input.substr(signing_input.find('.') + 1));
    const auto claims = base::parse_json(payload.value_or("")).value_or(Json{});
    OpenBadge badge;
    badge.id = text_of(claims, "id");
    badge.time = {number_of(claims, "nbf")};
    badge.grades_recorded = number_of(claims, "gradesRecorded");
    badge.ledger_proof = text_of(claims, "ledgerProof");
    require_of_credential(badge.time.seconds <= kEndOfYear9999);
    return badge;
}

ProvenRecords verify_ledger_proof(const std::string& text, const std::set<std::string>& trusted,
                                  jose::Verifier& verifier) {
    const auto parts = contract::parse_sd_jwt(text);
    if (!parts) throw RefusedError{parts.error()};
    const auto proof = chain::check_proof(parts->token, verifier);
    if (!proof) throw RefusedError{proof.error()};
    const auto values = DisclosedValues::check(*proof, parts->disclosures);
    const auto* records = std::get_if<std::vector<chain::RecordProof>>(&proof->proof.facts);
    require_of_credential(values && records && trusted.contains(proof->start.id.hex()));
    ProvenRecords proven{{}, proof->block.header.height.value, proof->block.header.iat};
    for (const auto& record : *records)
        proven.collections[record.key.collection][record.key.key] =
            values->reveal(record.text.value_or("null"));
    return proven;
}

ProvenCollection::value_type only_proven_record(const ProvenCollection& collection) {
    require_of_credential(collection.size() == 1);
    return *collection.begin();
}

void add_proven_facts(IssuedCredential& credential, ProvenRecords& proven) {
    const auto [id, student] = only_proven_record(proven.collections["students"]);
    const Json& site = proven.collections["certificate_site"]["site"];
    OpenBadge& badge = credential.badge;
    credential.student = id;
    credential.proven = proven.height;
    badge.student_name = text_of(student, "name");
    badge.department = text_of(student, "department");
    badge.site_url = text_of(site, "url");
    badge.issuer = text_of(site, "name");
    for (const auto& [key, grade] : proven.collections["grades"]) {
        require_of_credential(text_of(grade, "student") == id);
        const auto course = text_of(grade, "course");
        const auto name = text_of(proven.collections["courses"][course], "name");
        badge.grades.push_back({course, name, text_of(grade, "grade")});
        credential.grade_keys[course] = key;
    }
    badge.sort_grades();
    require_of_credential(badge.time.seconds >= proven.time.seconds &&
                          badge.grades_recorded >= std::ssize(badge.grades));
}

jose::PublicKey read_issuing_key(const Json& wallet) {
    const auto key = jose::PublicKey::from_jwk(member_of(wallet, "jwk"));
    require_of_credential(key && !wallet.find("revoked") &&
                          std::ranges::any_of(texts_of(wallet, "roles"), is_issuer_role));
    return *key;
}

}  // namespace

IssuedCredential verify_certificate(const Json& record, const std::set<std::string>& trusted,
                                    jose::Verifier& verifier) {
    IssuedCredential credential;
    for (const auto& part : texts_of(record, "credential")) credential.text += part;
    const auto last_dot = credential.text.rfind('.');
    const auto input = credential.text.substr(0, last_dot);
    const auto signature = base::base64url_decode(credential.text.substr(last_dot + 1));
    credential.badge = read_signer_statements(input);
    auto proven = verify_ledger_proof(credential.badge.ledger_proof, trusted, verifier);
    add_proven_facts(credential, proven);
    const auto key = read_issuing_key(only_proven_record(proven.collections["wallets"]).second);
    require_of_credential(signature && verifier.verify(input, *signature, key) &&
                          input == credential.badge.signing_input(key.id()));

    const auto expected =
        credential.badge.summarise(credential.text, credential.student, proven.height, key.id());
    for (const auto& member : members_of(expected))
        require_of_credential(member_of(record, member.name) == member.value);
    return credential;
}

}  // namespace certificates
