// SPDX-License-Identifier: Apache-2.0
#include "certificates/publication.hpp"

#include <algorithm>

#include "api/request.hpp"
#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "certificates/check_page.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/proofs.hpp"
#include "jose/value_jwe.hpp"

namespace certificates {

using namespace client;

namespace {

using base::Json;

bool is_certificate_id(std::string_view id) {
    constexpr std::string_view kScheme = "urn:uuid:";
    return id.starts_with(kScheme) &&
           id.find_first_not_of("0123456789abcdef-", kScheme.size()) == id.npos;
}

bool lacks_private_value(const Json& certificate) {
    const auto is_missing = [](const Json& value) {
        return value.find("...") && *value.find("...") != Json{"erased"};
    };
    const auto* parts = member_of(certificate, "credential").array();
    return (parts && std::ranges::any_of(*parts, is_missing)) ||
           std::ranges::any_of(members_of(certificate), is_missing, &base::JsonMember::value);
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
bool is_final_pin(const std::string& url, const Json& pin) {
    const auto height = std::to_string(number_of(pin, "height"));
    const auto block = find(url, "/v1/blocks/" + height);
    const auto final = number_of(get(url, "/v1/collections"), "final");
    return block && text_of(*block, "id") == text_of(pin, "id") &&
           number_of(pin, "height") <= final;
}

bool has_grade_value(const Json* record) {
    const Json* grade = record ? record->find("grade") : nullptr;
    return grade && contract::digest_in(*grade);
}

/// Looks at the last version of the grade that is older than `time`, or not newer than the proof.
bool was_graded(const std::string& url, const Json& row, std::int64_t proven, std::int64_t time) {
    if (number_of(row, "height") <= proven) return has_grade_value(row.find("value"));
    const auto path = record_path("/v1/history", {"grades", text_of(row, "key")});
    bool had_value = false;
    for_each_page([&](const std::string& after) {
        auto page = get(url, path + "?limit=100" + after);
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

Publication::Publication(CommonOptions common, jose::Signer* wallet, Json site,
                         SiteDirectory& directory)
    : common_{std::move(common)},
      url_{node_url(common_)},
      wallet_{wallet},
      site_{std::move(site)},
      directory_{directory} {}

Publication::Summary Publication::write() {
    write_page();
    write_withdrawals();
    read("certificates", {.where = {{"state", "issued"}}},
         [this](const ListedRecord& record) { add_issued(record); });
    find_outdated("students", "name", names_);
    find_outdated("grades", "grade", grades_);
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
    const auto all = request_collections(url_);
    const auto listed = std::ranges::find(all, collection, &ListedCollection::name);
    if (listed == all.end() || listed->count == 0) return;
    RecordReader reader{common_, *listed, wallet_};
    if (values == Values::only_public) reader.skip_private_values();
    const auto require_access = [&] {
        if (values == Values::all && listed->has_private() && !reader.can_read_private())
            throw RefusedError{reader.note()};
    };
    require_access();
    reader.read(selection, [&](ListedRecord record) {
        summary_.last_change = std::max(summary_.last_change, record.height);
        visit(std::move(record));
    });
    require_access();  // The reader continues without private values if it loses the access.
}

void Publication::write_page() {
    const auto network = text_of(get(url_, "/v1/network"), "id");
    trusted_.insert(network);
    Json::Array pins;
    for (const Json& pin : list_of(site_, "pins")) {
        if (is_final_pin(url_, pin)) {
            pins.push_back(pin);
            trusted_.insert(text_of(pin, "id"));
        } else {
            summary_.false_pins.push_back(number_of(pin, "height"));
        }
    }
    const auto address = text_of(site_, "url");
    const auto description = Json::object(
        {{"name", text_of(site_, "name")}, {"network", network}, {"pins", pins}, {"url", address}});
    directory_.write_json("site.json", description);
    directory_.write("index.html", make_check_page(description));
    directory_.write_json("issuer.json", Json::object({{"id", address + "/issuer.json"},
                                                       {"name", text_of(site_, "name")},
                                                       {"type", Json::Array{Json{"Profile"}}},
                                                       {"url", address + '/'}}));
}

void Publication::write_withdrawals() {
    const auto add = [this](const ListedRecord& record) {
        if (!is_certificate_id(record.key)) return;
        withdrawn_.emplace(record.key, number_of(record.value, "withdrawn_at"));
        write_key(record.value);
    };
    read("certificates", {.where = {{"state", "withdrawn"}}}, add, Values::only_public);
    std::string unknown;
    if (const auto before = base::parse_json(directory_.read("withdrawn.json")))
        for (const Json& entry : list_of(*before, "revokedCredential"))
            if (withdrawn_.emplace(text_of(entry, "id"), number_of(entry, "revokedAt")).second)
                unknown = text_of(entry, "id");

    const auto address = text_of(site_, "url");
    Json::Array revoked;
    for (const auto& [id, time] : withdrawn_)
        revoked.push_back(Json::object({{"id", id}, {"revoked", true}, {"revokedAt", time}}));
    directory_.write_json("withdrawn.json", Json::object({{"id", address + "/withdrawn.json"},
                                                          {"issuer", address + "/issuer.json"},
                                                          {"revokedCredential", revoked}}));
    if (!unknown.empty())
        throw RefusedError{"The site lists " + unknown +
                           " as withdrawn, but this node does not. Wait until the node has "
                           "caught up, or withdraw the certificate again."};
}

bool Publication::write_key(const Json& certificate) {
    const auto kid = text_of(certificate, "kid");
    if (base::base64url_decode(kid).value_or("").size() != sizeof(base::Hash)) return false;
    if (!keys_.contains(kid)) {
        const auto record = find(url_, "/v1/state/keys/" + kid);
        if (!record) return false;
        const auto owner = get(url_, "/v1/state/wallets/" + text_of(*record, "wallet"));
        const bool is_replaced = record->find("jwk") != nullptr;
        keys_[kid] = {text_of(*record, "wallet"), member_of(is_replaced ? *record : owner, "jwk"),
                      !is_replaced && !owner.find("revoked")};
    }
    const SigningKey& key = keys_.at(kid);
    if (key.wallet != text_of(certificate, "issued_by")) return false;
    // Other verifiers believe each published key, so a stolen one must be able to leave the site.
    if (key.is_valid || text_of(certificate, "state") == "issued")
        directory_.write_json("key-" + kid + ".json", key.jwk);
    return true;
}

void Publication::add_issued(const ListedRecord& record) {
    const Json& value = record.value;
    const auto leave_out = [&](const char* reason) { summary_.left_out[record.key] = reason; };
    if (!is_certificate_id(record.key)) return leave_out("Its id is not valid.");
    if (!write_key(value)) return leave_out("Its key does not belong to its sender.");
    if (lacks_private_value(value)) return summary_.undelivered.push_back(record.key);
    IssuedCredential credential;
    try {
        credential = verify_certificate(value, trusted_, verifier_);
    } catch (const RefusedError&) {
        return leave_out("Its credential is not valid, or differs from its record.");
    }
    const auto* file = member_of(value, "file").string();
    const auto* secret = member_of(value, "key").string();
    const jose::Secret key{base::base64url_decode(secret ? *secret : "").value_or("")};
    if (!file || key.bytes.size() != 32) return leave_out("Its link is not valid.");

    // The signer chooses the block of the proof and the date, so neither can hide a grade here.
    const OpenBadge& badge = credential.badge;
    const auto time = std::max(number_of(value, "issued_at"), badge.time.seconds);
    if (std::ssize(badge.grades) + count_omitted_grades(credential, time) > badge.grades_recorded)
        return leave_out("The student had more grades than it says.");

    directory_.write("certificate-" + base::hex(base::sha256(record.key + '.' + *file)) + ".jwe",
                     encrypt_credential(credential.text, key));
    list_certificate(credential);
    if (const auto kid = text_of(value, "kid"); !keys_.at(kid).is_valid)
        ++summary_.invalid_keys[kid];
}

std::int64_t Publication::count_omitted_grades(const IssuedCredential& credential,
                                               std::int64_t time) {
    const auto path =
        "/v1/records/grades?limit=1000&where.student=" + api::percent_encode(credential.student);
    std::int64_t count = 0;
    for_each_page([&](const std::string& after) {
        auto page = get(url_, path + after);
        for (const Json& row : list_of(page, "records")) {
            const auto course = text_of(member_of(row, "value"), "course");
            if (std::ranges::count(credential.badge.grades, course, &OpenBadge::Grade::course) ==
                    0 &&
                was_graded(url_, row, credential.proven, time))
                ++count;
        }
        return page;
    });
    return count;
}

void Publication::list_certificate(const IssuedCredential& credential) {
    const OpenBadge& badge = credential.badge;
    issued_.emplace(badge.id, base::hex(base::sha256(credential.text)));
    names_[credential.student].push_back({badge.id, badge.student_name});
    for (const auto& grade : badge.grades)
        grades_[credential.grade_keys.at(grade.course)].push_back({badge.id, grade.value});
}

// Compares values, not digests: a corrected department gives the same name a new digest.  A value
// that is erased or not delivered counts as changed.
void Publication::find_outdated(const std::string& collection, const std::string& member,
                                const ShownValues& shown) {
    if (shown.empty()) return;
    RecordSelection selection;
    for (const auto& entry : shown) selection.keys.push_back(entry.first);
    std::map<std::string, Json> present;
    read(collection, selection, [&](const ListedRecord& record) {
        if (const Json* value = record.value.find(member)) present[record.key] = *value;
    });
    for (const auto& [key, values] : shown)
        for (const auto& [certificate, value] : values)
            if (value != present[key]) outdated_.insert(certificate);
}

void Publication::write_lists() {
    const Json::Array outdated(outdated_.begin(), outdated_.end());
    directory_.write_json("outdated.json", Json::object({{"outdated", outdated}}));
    for (const char digit : std::string_view{"0123456789abcdef"}) {
        auto hashes = Json::object();
        for (const auto& [id, hash] : issued_)
            if (hash.starts_with(digit)) hashes.set(id, hash);
        directory_.write_json(std::string{"issued-"} + digit + ".json", hashes);
    }
}

}  // namespace certificates
