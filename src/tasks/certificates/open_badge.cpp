// SPDX-License-Identifier: Apache-2.0
// A verifier writes the credential again and compares the texts.  So this file must write the same
// bytes as clients/js/src/credential.js, which tests/browser/office_certificates_hsm.py checks.
#include "certificates/open_badge.hpp"

#include <algorithm>

#include "api/request.hpp"
#include "base/hash.hpp"
#include "base/percent.hpp"
#include "base/time_text.hpp"

namespace certificates {

using base::Json;

namespace {

std::string badge_standard_url(const std::string& path) {
    return "https://purl.imsglobal.org/spec/ob/v3p0/" + path;
}

/// Does the same as `encodeURIComponent` of JavaScript.
std::string encode_uri_component(std::string_view text) {
    std::string encoded;
    for (const char c : text) {
        const std::string byte{c};
        encoded += std::string_view{"!'()*"}.contains(c) ? byte : base::percent_encode(byte);
    }
    return encoded;
}

Json write_badge_context() {
    const auto jti =
        Json::object({{"@id", "https://www.iana.org/assignments/jwt#jti"}, {"@type", "@id"}});
    return Json::Array{"https://www.w3.org/ns/credentials/v2",
                       badge_standard_url("context-3.0.3.json"),
                       badge_standard_url("extensions.json"),
                       Json::object({{"gradesRecorded", "urn:jotchain:gradesRecorded"},
                                     {"jti", jti},
                                     {"ledgerProof", "urn:jotchain:ledgerProof"}})};
}

Json write_badge_subject(const OpenBadge& badge) {
    Json::Array descriptions;
    Json::Array results;
    for (const auto& grade : badge.grades) {
        const auto url = badge.site_url + "/courses/" + encode_uri_component(grade.course);
        descriptions.push_back(Json::object({{"id", url},
                                             {"name", grade.course_name},
                                             {"resultType", "LetterGrade"},
                                             {"type", Json::Array{"ResultDescription"}}}));
        results.push_back(Json::object(
            {{"resultDescription", url}, {"type", Json::Array{"Result"}}, {"value", grade.value}}));
    }
    const auto achievement = Json::object(
        {{"achievementType", badge.is_transcript() ? "LearningProgram" : "Certificate"},
         {"criteria",
          Json::object({{"narrative", "The register of the issuer contains these grades."}})},
         {"description", badge.department + ", " + badge.issuer},
         {"id", badge.id + "#achievement"},
         {"name", badge.title()},
         {"resultDescription", descriptions},
         {"type", Json::Array{"Achievement"}}});
    const auto identifier = Json::object({{"hashed", false},
                                          {"identityHash", badge.student_name},
                                          {"identityType", "name"},
                                          {"type", "IdentityObject"}});
    return Json::object({{"achievement", achievement},
                         {"id", badge.id + "#holder"},
                         {"identifier", Json::Array{identifier}},
                         {"result", results},
                         {"type", Json::Array{"AchievementSubject"}}});
}

Json write_badge_payload(const OpenBadge& badge) {
    const auto issuer = badge.site_url + "/issuer.json";
    const auto schema = Json::object(
        {{"id", badge_standard_url("schema/json/ob_v3p0_achievementcredential_schema.json")},
         {"type", "1EdTechJsonSchemaValidator2019"}});
    return Json::object(
        {{"@context", write_badge_context()},
         {"credentialSchema", Json::Array{schema}},
         {"credentialStatus", Json::object({{"id", badge.site_url + "/withdrawn.json"},
                                            {"type", "1EdTechRevocationList"}})},
         {"credentialSubject", write_badge_subject(badge)},
         {"gradesRecorded", badge.grades_recorded},
         {"id", badge.id},
         {"iss", issuer},
         {"issuer", Json::object({{"id", issuer},
                                  {"name", badge.issuer},
                                  {"type", Json::Array{"Profile"}},
                                  {"url", badge.site_url + '/'}})},
         {"jti", badge.id},
         {"ledgerProof", badge.ledger_proof},
         {"name", badge.title()},
         {"nbf", badge.time.seconds},
         {"sub", badge.id + "#holder"},
         {"type", Json::Array{"VerifiableCredential", "OpenBadgeCredential"}},
         {"validFrom", base::utc_text(badge.time)}});
}

}  // namespace

void OpenBadge::sort_grades() {
    // JavaScript compares UTF-16, in which U+E000 to U+FFFF follow all other characters.
    std::ranges::sort(grades, {}, [](const Grade& grade) {
        auto key = grade.course;
        std::ranges::replace(key, '\xee', '\xfe');
        std::ranges::replace(key, '\xef', '\xff');
        return key;
    });
}

std::string OpenBadge::title() const {
    return is_transcript() ? "Transcript of records" : "Certificate";
}

std::string OpenBadge::signing_input(const base::KeyId& key) const {
    const auto header = Json::object({{"alg", "RS256"},
                                      {"kid", site_url + "/key-" + base::text(key) + ".json"},
                                      {"typ", "JWT"}});
    return base::base64url(base::write_json(header)) + '.' +
           base::base64url(base::write_json(write_badge_payload(*this)));
}

Json OpenBadge::summarise(const std::string& credential, const std::string& student,
                          std::int64_t proven, const base::KeyId& key) const {
    Json::Array courses;
    Json::Array values;
    for (const auto& grade : grades) {
        courses.emplace_back(grade.course);
        values.emplace_back(grade.value);
    }
    return Json::object({{"courses", courses},
                         {"id", id},
                         {"kid", base::text(key)},
                         {"proven", proven},
                         {"sha256", base::hex(base::sha256(credential))},
                         {"shows", Json::object({{"grades", values}, {"name", student_name}})},
                         {"student", student},
                         {"transcript", is_transcript()}});
}

}  // namespace certificates
