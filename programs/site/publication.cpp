// SPDX-License-Identifier: Apache-2.0
#include "programs/site/publication.hpp"

#include <algorithm>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "jose/value_jwe.hpp"
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/site/check_page.hpp"

namespace programs {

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
void require_final_pin(const std::string& url, const Json& pin) {
    const auto height = std::to_string(number_of(pin, "height"));
    const auto block = find(url, "/v1/blocks/" + height);
    const auto final = number_of(get(url, "/v1/collections"), "final");
    if (!block || text_of(*block, "id") != text_of(pin, "id") || number_of(pin, "height") > final)
        throw RefusedError{"The pin at height " + height +
                           " is not a final block of this node. "
                           "An admin can correct it with set_certificate_pins."};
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
    read_withdrawals();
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
                       const std::function<void(ListedRecord)>& visit) {
    const auto all = request_collections(url_);
    const auto listed = std::ranges::find(all, collection, &ListedCollection::name);
    if (listed == all.end() || listed->count == 0) return;
    RecordReader reader{common_, *listed, wallet_};
    const auto require_access = [&] {
        if (listed->has_private() && !reader.can_read_private()) throw RefusedError{reader.note()};
    };
    require_access();
    reader.read(selection, [&](ListedRecord record) {
        summary_.last_change = std::max(summary_.last_change, record.height);
        visit(std::move(record));
    });
    require_access();  // The reader continues without private values if it loses the access.
}

void Publication::write_page() {
    for (const Json& pin : list_of(site_, "pins")) require_final_pin(url_, pin);
    const auto address = text_of(site_, "url");
    const auto description = Json::object({{"name", text_of(site_, "name")},
                                           {"network", text_of(get(url_, "/v1/network"), "id")},
                                           {"pins", list_of(site_, "pins")},
                                           {"url", address}});
    directory_.write_json("site.json", description);
    directory_.write("index.html", make_check_page(description));
    directory_.write_json("issuer.json", Json::object({{"id", address + "/issuer.json"},
                                                       {"name", text_of(site_, "name")},
                                                       {"type", Json::Array{Json{"Profile"}}},
                                                       {"url", address + '/'}}));
}

void Publication::read_withdrawals() {
    read("certificates", {.where = {{"state", "withdrawn"}}}, [this](const ListedRecord& record) {
        if (!is_certificate_id(record.key)) return;
        withdrawn_.emplace(record.key, number_of(record.value, "withdrawn_at"));
        write_key(record.value);
    });
    const auto before = base::parse_json(directory_.read("withdrawn.json"));
    if (!before) return;
    for (const Json& entry : list_of(*before, "revokedCredential"))
        if (!withdrawn_.contains(text_of(entry, "id")))
            throw RefusedError{"The site lists " + text_of(entry, "id") +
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
    if (!is_certificate_id(record.key) || !write_key(record.value))
        return summary_.damaged.push_back(record.key);
    if (lacks_private_value(record.value)) return summary_.undelivered.push_back(record.key);
    try {
        write_certificate(record.key, record.value);
    } catch (const RefusedError&) {
        summary_.damaged.push_back(record.key);
    }
}

void Publication::write_certificate(const std::string& id, const Json& certificate) {
    std::string credential;
    for (const auto& part : texts_of(certificate, "credential")) credential += part;
    const auto hash = base::hex(base::sha256(credential));
    const jose::Secret key{base::base64url_decode(text_of(certificate, "key")).value_or("")};
    const auto student = text_of(certificate, "student");
    const auto courses = texts_of(certificate, "courses");
    const auto name = text_of(member_of(certificate, "shows"), "name");
    const auto grades = texts_of(member_of(certificate, "shows"), "grades");
    if (hash != text_of(certificate, "sha256") || key.bytes.size() != 32 ||
        grades.size() != courses.size())
        throw RefusedError{"The members of the record do not match."};

    const auto file =
        "certificate-" + base::hex(base::sha256(id + '.' + text_of(certificate, "file"))) + ".jwe";
    directory_.write(file, encrypt_credential(credential, key));

    issued_.emplace(id, hash);
    names_[student].push_back({id, name});
    for (std::size_t i = 0; i < courses.size(); ++i)
        grades_[courses[i] + '/' + student].push_back({id, grades[i]});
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
    const auto address = text_of(site_, "url");
    Json::Array revoked;
    for (const auto& [id, time] : withdrawn_)
        revoked.push_back(Json::object({{"id", id}, {"revoked", true}, {"revokedAt", time}}));
    directory_.write_json("withdrawn.json", Json::object({{"id", address + "/withdrawn.json"},
                                                          {"issuer", address + "/issuer.json"},
                                                          {"revokedCredential", revoked}}));
    const Json::Array outdated(outdated_.begin(), outdated_.end());
    directory_.write_json("outdated.json", Json::object({{"outdated", outdated}}));
    for (const char digit : std::string_view{"0123456789abcdef"}) {
        auto hashes = Json::object();
        for (const auto& [id, hash] : issued_)
            if (hash.starts_with(digit)) hashes.set(id, hash);
        directory_.write_json(std::string{"issued-"} + digit + ".json", hashes);
    }
}

}  // namespace programs
