// SPDX-License-Identifier: Apache-2.0
#include "certificates/transcript_publisher.hpp"

#include <algorithm>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/proofs.hpp"

namespace certificates {

using namespace client;
using base::Json;

namespace {

bool has_grade_value(const Json* record) {
    const Json* grade = record ? record->find("grade") : nullptr;
    return grade && contract::digest_in(*grade);
}

/// Looks at the last version of the grade that is older than `time`, or not newer than the proof.
bool was_graded(const Node& node, const Json& row, std::int64_t proven, std::int64_t time) {
    if (number_of(row, "height") <= proven) return has_grade_value(row.find("value"));
    const auto path = record_path("/v1/history", {"grades", text_of(row, "key")});
    bool had_value = false;
    for_each_page([&](const std::string& after) {
        auto page = node.get(path + "?limit=100" + after);
        for (const Json& version : list_of(page, "versions")) {
            if (number_of(version, "height") > proven && number_of(version, "iat") >= time)
                continue;
            had_value = has_grade_value(version.find("value"));
            return Json{};
        }
        return page;
    });
    return had_value;
}

}  // namespace

TranscriptPublisher::TranscriptPublisher(Publication& publication, const Site& site)
    : publication_{publication}, site_{site}, node_{publication.node()} {}

void TranscriptPublisher::read_withdrawals() {
    const auto address = site_.address();
    publication_.directory().write_json("issuer.json",
                                        Json::object({{"id", address + "/issuer.json"},
                                                      {"name", text_of(site_.record, "name")},
                                                      {"type", Json::Array{Json{"Profile"}}},
                                                      {"url", address + '/'}}));
    const auto add = [this](const ListedRecord& record) {
        if (!is_certificate_id(record.key)) return;
        const auto value = record.cells.to_record();
        publication_.add_withdrawal(record.key, number_of(value, "withdrawn_at"));
        write_key(value);
    };
    publication_.read("certificates", {.where = {{"state", "withdrawn"}}}, add,
                      Values::only_public);
}

void TranscriptPublisher::publish() {
    publication_.read("certificates", {.where = {{"state", "issued"}}},
                      [this](const ListedRecord& record) { add_issued(record); });
    find_outdated("students", "name", names_);
    find_outdated("grades", "grade", grades_);
}

bool TranscriptPublisher::write_key(const Json& certificate) {
    const auto kid = text_of(certificate, "kid");
    if (!is_key_id(kid)) return false;
    if (!keys_.contains(kid)) {
        const auto record = node_.find("/v1/state/keys/" + kid);
        if (!record) return false;
        const auto owner = node_.get("/v1/state/wallets/" + text_of(*record, "wallet"));
        const bool is_replaced = record->find("jwk") != nullptr;
        keys_[kid] = {text_of(*record, "wallet"), member_of(is_replaced ? *record : owner, "jwk"),
                      !is_replaced && !owner.find("revoked")};
    }
    const SigningKey& key = keys_.at(kid);
    if (key.wallet != text_of(certificate, "issued_by")) return false;
    // Other verifiers believe each published key, so a stolen one must be able to leave the site.
    if (key.is_valid || text_of(certificate, "state") == "issued")
        publication_.directory().write_json("key-" + kid + ".json", key.jwk);
    return true;
}

void TranscriptPublisher::add_issued(const ListedRecord& record) {
    const auto value = record.cells.to_record();
    auto& summary = publication_.summary();
    const auto leave_out = [&](const char* reason) {
        summary.left_out[site_.record_action][record.key] = reason;
    };
    if (!is_certificate_id(record.key)) return leave_out("Its id is not valid.");
    if (publication_.is_withdrawn(record.key)) return;
    if (!write_key(value)) return leave_out("Its key does not belong to its sender.");
    if (lacks_private_value(value)) return summary.undelivered.push_back(record.key);
    IssuedCredential credential;
    try {
        credential = verify_certificate(value, publication_.trusted(), verifier_);
    } catch (const RefusedError&) {
        return leave_out("Its credential is not valid, or differs from its record.");
    }
    const auto file =
        CredentialFile::of_link(record.key, member_of(value, "file"), member_of(value, "key"));
    if (!file) return leave_out("Its link is not valid.");

    // The signer chooses the block of the proof and the date, so neither can hide a grade here.
    const OpenBadge& badge = credential.badge;
    const auto time = std::max(number_of(value, "issued_at"), badge.time.seconds);
    if (std::ssize(badge.grades) + count_omitted_grades(credential, time) > badge.grades_recorded)
        return leave_out("The student had more grades than it says.");

    publication_.write_credential(*file, credential.text);
    list_certificate(credential);
    if (const auto kid = text_of(value, "kid"); !keys_.at(kid).is_valid)
        ++summary.invalid_keys[kid];
}

std::int64_t TranscriptPublisher::count_omitted_grades(const IssuedCredential& credential,
                                                       std::int64_t time) {
    const auto path =
        "/v1/records/grades?limit=1000&where.student=" + base::percent_encode(credential.student);
    std::int64_t count = 0;
    for_each_page([&](const std::string& after) {
        auto page = node_.get(path + after);
        for (const Json& row : list_of(page, "records")) {
            const auto course = text_of(member_of(row, "value"), "course");
            if (!std::ranges::contains(credential.badge.grades, course,
                                       &OpenBadge::Grade::course) &&
                was_graded(node_, row, credential.proven, time))
                ++count;
        }
        return page;
    });
    return count;
}

void TranscriptPublisher::list_certificate(const IssuedCredential& credential) {
    const OpenBadge& badge = credential.badge;
    publication_.list(badge.id, credential.text);
    names_[credential.student].push_back({badge.id, badge.student_name});
    for (const auto& grade : badge.grades)
        grades_[credential.grade_keys.at(grade.course)].push_back({badge.id, grade.value});
}

// Compares values, not digests: a corrected department gives the same name a new digest.  A value
// that is erased or not delivered counts as changed.
void TranscriptPublisher::find_outdated(const std::string& collection, const std::string& member,
                                        const ShownValues& shown) {
    if (shown.empty()) return;
    RecordSelection selection;
    for (const auto& entry : shown) selection.keys.push_back(entry.first);
    std::map<std::string, Json> present;
    publication_.read(collection, selection, [&](const ListedRecord& record) {
        const auto members = record.cells.to_record();
        if (const Json* value = members.find(member)) present[record.key] = *value;
    });
    for (const auto& [key, values] : shown)
        for (const auto& [certificate, value] : values)
            if (value != present[key]) publication_.add_outdated(certificate);
}

}  // namespace certificates
