// SPDX-License-Identifier: Apache-2.0
#include "certificates/certificate_draft.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "client/private_values.hpp"
#include "os/random.hpp"

namespace certificates {

using namespace client;
using base::Json;

namespace {

// These are limits of contracts/certificates.jot.
constexpr std::size_t kDraftGradesMax = 120;
constexpr std::size_t kDraftPartBytes = 11'900;
constexpr std::size_t kDraftPartsPerTransaction = 6;

bool is_certificate_request(const Json& request) {
    if (!base::has_members(request, {"student"}, {"courses", "replaces"})) return false;
    return std::ranges::all_of(*request.members(), [](const auto& member) {
        return member.name == "courses" ? member.value.array() != nullptr
                                        : member.value.string() != nullptr;
    });
}

/// Returns a random UUID (RFC 9562, version 4).
std::string make_certificate_id() {
    auto bytes = os::random_bytes(16);
    bytes[6] = static_cast<char>((bytes[6] & 0x0f) | 0x40);
    bytes[8] = static_cast<char>((bytes[8] & 0x3f) | 0x80);
    auto text = base::hex(bytes);
    for (const std::size_t position : {20U, 16U, 12U, 8U}) text.insert(position, 1, '-');
    return "urn:uuid:" + text;
}

/// A value must neither look like further lines of the question nor push them off the screen.
std::string quote_for_question(const std::string& text) {
    if (base::code_points(text) > 200)
        throw RefusedError{"A text of the certificate has more than 200 characters."};
    return base::quote_json(text);
}

bool proves_members(const Json& record, const ledger::RecordKey& key, const Json& members) {
    const Json* value = record.find("value");
    return text_of(record, "collection") == key.collection && text_of(record, "key") == key.key &&
           value != nullptr && std::ranges::all_of(members_of(members), [&](const auto& member) {
               const Json* proven = value->find(member.name);
               return proven != nullptr && *proven == member.value;
           });
}

std::vector<Json::Array> split_into_transactions(Json record, const std::string& credential) {
    std::vector<Json::Array> groups;
    std::size_t count = 0;
    for (; count * kDraftPartBytes < credential.size(); ++count) {
        if (count % kDraftPartsPerTransaction == 0) groups.emplace_back();
        groups.back().emplace_back(credential.substr(count * kDraftPartBytes, kDraftPartBytes));
    }
    record.set("parts", static_cast<std::int64_t>(count));
    record.set("credential", groups.front());
    std::vector<Json::Array> transactions(groups.size());
    transactions[0].push_back(
        Json::object({{"action", "issue_certificate"}, {"certificate", record}}));
    for (std::size_t i = 1; i < groups.size(); ++i)
        transactions[i].push_back(
            Json::object({{"action", "continue_certificate"},
                          {"after", static_cast<std::int64_t>(i * kDraftPartsPerTransaction)},
                          {"id", text_of(record, "id")},
                          {"parts", groups[i]}}));
    if (const Json* old = record.find("replaces"))
        transactions.back().push_back(
            Json::object({{"action", "withdraw_certificate"}, {"id", *old}}));
    return transactions;
}

}  // namespace

CertificateDraft::CertificateDraft(const Json& request, Node node, const Credential& reader,
                                   const jose::PublicKey& key)
    : node_{std::move(node)} {
    if (!is_certificate_request(request))
        throw RefusedError{
            "A request for a certificate has only `student`, `courses` and `replaces`."};
    student_ = text_of(request, "student");
    badge_.id = make_certificate_id();
    if (request.find("replaces") != nullptr) read_replaced(text_of(request, "replaces"));
    read_issuer(key);
    read_student(reader);
    read_grades(reader, request.find("courses"));
    read_proof();
}

void CertificateDraft::read_replaced(const std::string& id) {
    const auto old = node_.get(record_path("/v1/state", {"certificates", id}));
    if (text_of(old, "student") != student_ || text_of(old, "state") == "withdrawn")
        throw RefusedError{"A certificate can only replace a valid one of the same student."};
    replaces_ = id;
}

void CertificateDraft::read_issuer(const jose::PublicKey& key) {
    const auto member = node_.get("/v1/wallets/" + base::text(key.id()));
    if (std::ranges::none_of(texts_of(member, "roles"), is_issuer_role))
        throw RefusedError{"Only an admin or a registrar can issue certificates."};
    expect({"wallets", text_of(member, "id")},
           Json::object({{"jwk", jose::to_jwk(key)}, {"roles", member_of(member, "roles")}}));

    const auto site = node_.find("/v1/state/certificate_site/site");
    if (!site) throw RefusedError{"An admin must first set the address of the website."};
    badge_.site_url = text_of(*site, "url");
    badge_.issuer = text_of(*site, "name");
    expect({"certificate_site", "site"},
           Json::object({{"name", badge_.issuer}, {"url", badge_.site_url}}));
    if (const auto& pins = list_of(*site, "pins"); !pins.empty())
        pin_ = parse_pin(
            fmt::format("{}.{}", number_of(pins.back(), "height"), text_of(pins.back(), "id")));
}

void CertificateDraft::read_student(const Credential& reader) {
    const ledger::RecordKey key{"students", student_};
    const auto answer = reader.get(record_path("/v1/private", key));
    const Json& student = member_of(answer, "value");
    badge_.student_name = disclose(answer, member_of(student, "name"));
    badge_.department = text_of(student, "department");
    expect(key, student);
}

void CertificateDraft::read_grades(const Credential& reader, const Json* courses) {
    const auto page =
        reader.get("/v1/private/grades?limit=1000&where.student=" + base::percent_encode(student_));
    if (page.find("next") != nullptr)
        throw RefusedError{"The node has not listed all grades of the student."};
    for (const Json& row : list_of(page, "records")) {
        const Json& value = member_of(row, "value");
        const Json& grade = member_of(value, "grade");
        if (text_of(value, "student") != student_ || contract::digest_in(grade) == nullptr)
            continue;
        ++badge_.grades_recorded;
        const ledger::RecordKey course{"courses", text_of(value, "course")};
        if (courses != nullptr && std::ranges::count(*courses->array(), Json{course.key}) == 0)
            continue;
        const auto name = text_of(reader.get(record_path("/v1/state", course)), "name");
        badge_.grades.push_back({course.key, name, disclose(page, grade)});
        expect(course, Json::object({{"name", name}}));
        expect({"grades", text_of(row, "key")}, value);
    }
    if (courses != nullptr && courses->array()->size() != badge_.grades.size())
        throw RefusedError{"The student has no grade in one of these courses."};
    if (badge_.grades.empty() || badge_.grades.size() > kDraftGradesMax)
        throw RefusedError{fmt::format("A certificate needs 1 to {} grades.", kDraftGradesMax)};
    badge_.sort_grades();
}

void CertificateDraft::read_proof() {
    proof_ = request_proof(node_, subject_, pin_);
    for (std::size_t i = 0; i < expected_.size(); ++i)
        if (std::ranges::none_of(list_of(proof_, "records"), [&](const Json& record) {
                return proves_members(record, subject_.records[i], expected_[i]);
            }))
            throw RefusedError{"The record " + base::quote_json(record_name(subject_.records[i])) +
                               " is not final yet. Try again soon."};
}

void CertificateDraft::expect(const ledger::RecordKey& key, Json members) {
    subject_.records.push_back(key);
    expected_.push_back(std::move(members));
}

std::string CertificateDraft::disclose(const Json& answer, const Json& sealed) {
    const auto values = PrivateValues::from_answer(answer);
    const auto* digest = contract::digest_in(sealed);
    const auto* disclosure = digest == nullptr ? nullptr : values.find(*digest);
    if (disclosure == nullptr || disclosure->value.string() == nullptr)
        throw RefusedError{"The name or a grade was deleted, or has not reached this node yet."};
    disclosures_.push_back(*disclosure);
    return *disclosure->value.string();
}

std::vector<std::pair<std::string, std::string>> CertificateDraft::describe() const {
    const auto quote = quote_for_question;
    std::vector<std::pair<std::string, std::string>> rows{
        {"title", badge_.title()},
        {"issuer", quote(badge_.issuer)},
        {"website", quote(badge_.site_url)},
        {"student", quote(badge_.student_name) + ", ID " + quote(student_)},
        {"department", quote(badge_.department)}};
    for (const auto& grade : badge_.grades)
        rows.emplace_back("grade", fmt::format("{} in {}, ID {}", quote(grade.value),
                                               quote(grade.course_name), quote(grade.course)));
    if (!replaces_.empty()) rows.emplace_back("withdraws", quote(replaces_));
    return rows;
}

std::string CertificateDraft::question() const {
    return fmt::format("Certify {} of {} grades of {}{}? Type yes or no.", badge_.grades.size(),
                       badge_.grades_recorded, quote_for_question(badge_.student_name),
                       replaces_.empty() ? "" : ", and withdraw the old certificate");
}

std::vector<Json::Array> CertificateDraft::sign(jose::Signer& signer) {
    // Verifiers refuse a time that is in their future, or before that of the proof's block.
    constexpr std::int64_t kClockToleranceSeconds = 300;
    const auto proof = sign_proof(signer, proof_, subject_, pin_, node_.clock().now());
    const auto proven = proof.content.block.header.iat.seconds;
    if (proven > node_.clock().now().seconds + kClockToleranceSeconds)
        throw RefusedError{"The date of the certificate would be in the future. Check the clock."};
    badge_.time = {std::max(proven, node_.clock().now().seconds - kClockToleranceSeconds)};
    badge_.ledger_proof = contract::write_sd_jwt({proof.token, disclosures_});
    const auto credential = jose::sign_input(signer, badge_.signing_input(signer.key().id()));
    return split_into_transactions(write_record(credential, proof), credential);
}

Json CertificateDraft::write_record(const std::string& credential, const SignedProof& proof) const {
    auto record = badge_.summarise(credential, student_, proof.content.block.header.height.value,
                                   proof.content.iss);
    record.set("file", base::base64url(os::random_bytes(16)));
    record.set("key", base::base64url(os::random_bytes(32)));
    if (!replaces_.empty()) record.set("replaces", replaces_);
    return record;
}

}  // namespace certificates
