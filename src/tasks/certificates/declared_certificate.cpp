// SPDX-License-Identifier: Apache-2.0
#include "certificates/declared_certificate.hpp"

#include <algorithm>
#include <utility>

#include "api/request.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/proofs.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "contract/formats.hpp"
#include "lang/utc_offset.hpp"
#include "ledger/contracts/ownership.hpp"
#include "registers/table.hpp"

namespace certificates {

using namespace client;
using base::Json;
namespace loose = base::loose;

namespace {

Json show_member_value(Json value) {
    if (value.find(contract::kFileRootMember)) {
        const Json* details = contract::find_file_details(value);
        if (!details) return {};
        return Json::object({{"name", loose::member_or_null(*details, "name")},
                             {"sha256", loose::member_or_null(*details, "sha256")}});
    }
    if (auto* items = value.array())
        for (Json& item : *items) item = show_member_value(item);
    if (!value.members()) return value;
    auto shown = Json::object();
    for (const auto& [name, member] : *value.members()) shown.set(name, show_member_value(member));
    return shown;
}

void add_disclosed_digests(const Json& stored, std::set<std::string>& digests) {
    if (stored.find(contract::kFileRootMember)) return;
    if (const auto* digest = contract::digest_in(stored)) digests.insert(*digest);
    for (const Json& item : loose::items_or_none(stored)) add_disclosed_digests(item, digests);
    for (const auto& member : loose::members_or_none(stored))
        add_disclosed_digests(member.value, digests);
}

}  // namespace

std::string ShownContent::hash() const { return base::hex(base::sha256(base::write_json(values))); }

bool ShownContent::is_as_signed(const Json& issued) const {
    const auto is_same = [this](const Json& one) {
        const Json* value = values.find(loose::text_or_empty(one, "path"));
        return base::hex(base::sha256(value != nullptr ? base::write_json(*value) : "[]")) ==
               loose::text_or_empty(one, "hash");
    };
    return std::ranges::all_of(loose::items_or_none(loose::member_or_null(issued, "signed")),
                               is_same);
}

bool has_file_key(const Json& stored) {
    // The schema of a file has the same members, but they are no texts.
    const bool has_key = loose::member_or_null(stored, "key").string() != nullptr;
    return (has_key && stored.find(contract::kFileRootMember)) ||
           std::ranges::any_of(loose::items_or_none(stored), has_file_key) ||
           std::ranges::any_of(loose::members_or_none(stored), has_file_key,
                               &base::JsonMember::value);
}

std::vector<ledger::RecordKey> list_linked_rows(const Json& issued) {
    const Json& rows = loose::member_or_null(issued, "rows");
    std::vector<ledger::RecordKey> keys;
    for (const auto& key : loose::list_texts(rows, "keys"))
        keys.push_back({loose::text_or_empty(rows, "collection"), key});
    return keys;
}

DeclaredCertificate::DeclaredCertificate(Json contract, std::string collection)
    : contract_{std::move(contract)}, collection_{std::move(collection)} {
    for (const auto& [name, described] : loose::members_or_none(contract_, "collections"))
        descriptions_[name] = registers::Table::parse(described);
}

std::vector<DeclaredCertificate> DeclaredCertificate::request_all(const Node& node) {
    std::vector<DeclaredCertificate> all;
    const auto answer = node.find("/v1/contracts").value_or(Json{});  // Older nodes lack it.
    for (const Json& one : loose::items_or_none(loose::member_or_null(answer, "contracts")))
        for (const auto& [name, described] : members_of(member_of(one, "collections"))) {
            if (!loose::member_or_null(described, "certificate").members()) continue;
            // Another contract can have taken the collection from a retired one.
            const auto owner =
                node.get(record_path("/v1/state", ledger::collection_owner_key(name)));
            if (text_of(owner, "contract") == text_of(one, "name")) all.emplace_back(one, name);
        }
    return all;
}

const registers::Table& DeclaredCertificate::describe(const std::string& collection) const {
    static const registers::Table kUnknown;
    const auto found = descriptions_.find(collection);
    return found == descriptions_.end() ? kUnknown : found->second;
}

const Json& DeclaredCertificate::declared(std::string_view member) const {
    return loose::part_or_null(contract_, {"collections", collection_, "certificate", member});
}

std::string DeclaredCertificate::title() const {
    return declared("title").string() ? *declared("title").string() : "";
}

bool DeclaredCertificate::may_sign(const Json& wallet, const std::string& organisation) const {
    auto allowed = loose::list_texts(declared("roles"));
    allowed.emplace_back("publisher");
    return !wallet.find("revoked") &&
           (!is_owned() || loose::text_or_empty(wallet, "organisation") == organisation) &&
           std::ranges::find_first_of(allowed, texts_of(wallet, "roles")) != allowed.end();
}

std::vector<RecordSelection::Condition> DeclaredCertificate::conditions(base::Time now) const {
    return read_conditions(declared("where"), now);
}

std::string DeclaredCertificate::row_collection() const {
    return loose::text_or_empty(declared("rows"), "collection");
}

std::vector<RecordSelection::Condition> DeclaredCertificate::row_conditions(base::Time now) const {
    return read_conditions(loose::member_or_null(declared("rows"), "where"), now);
}

std::string DeclaredCertificate::find_row_parent(const Json& stored) const {
    return loose::text_or_empty(stored, loose::text_or_empty(declared("rows"), "by"));
}

std::vector<RecordSelection::Condition> DeclaredCertificate::read_conditions(const Json& described,
                                                                             base::Time now) const {
    std::vector<RecordSelection::Condition> conditions;
    for (const Json& one : loose::items_or_none(described)) {
        const auto today = lang::read_utc_offset(contract_).day_of(now);
        const auto day = contract::write_date(today + loose::number_or(one, "days", 0));
        const auto value = one.find("value") ? *one.find("value") : Json{day.value_or("")};
        const auto op = loose::text_or_empty(one, "op");
        conditions.push_back({op == "eq" ? "where" : base::percent_encode(op),
                              loose::text_or_empty(one, "member"),
                              value.string() ? *value.string() : base::write_json(value)});
    }
    return conditions;
}

ShownContent DeclaredCertificate::show(const Json& issued, const SourceRecords& records) const {
    ShownContent content;
    content.values = show_record({collection_, text_of(issued, "record")},
                                 texts_of(issued, "members"), records, content);
    if (const Json* rows = issued.find("rows")) {
        const auto paths = loose::list_texts(*rows, "members");
        Json::Array shown;
        for (const auto& key : list_linked_rows(issued))
            shown.push_back(show_record(key, paths, records, content));
        content.values.set(loose::text_or_empty(*rows, "collection"), std::move(shown));
    }
    return content;
}

Json DeclaredCertificate::show_record(const ledger::RecordKey& own,
                                      const std::vector<std::string>& paths,
                                      const SourceRecords& records, ShownContent& content) const {
    auto values = Json::object();
    content.sources.try_emplace(own);
    if (!records.contains(own)) return values;
    for (const auto& path : paths) {
        const auto dot = path.find('.');
        auto key = own;
        auto member = describe(own.collection).current_name(path.substr(0, dot));
        if (dot != std::string::npos) {
            const auto& target = describe(own.collection).type_of(member).target;
            const auto referred = loose::text_or_empty(records.at(own).stored, member);
            if (target.empty() || referred.empty()) continue;
            key = {target, referred};
            member = describe(key.collection).current_name(path.substr(dot + 1));
        }
        auto& digests = content.sources[key];
        if (!records.contains(key)) continue;
        const Json& stored = loose::member_or_null(records.at(key).stored, member);
        add_disclosed_digests(stored, digests);
        if (stored.is_null() || registers::is_cleared(stored)) continue;
        const auto& cell = records.at(key).cells.column(member).cell;
        auto value = show_member_value(registers::write_marked_cell(cell));
        if (!value.is_null() && !registers::is_cleared(value)) values.set(path, std::move(value));
    }
    return values;
}

Json DeclaredCertificate::current_form(const std::string& collection, Json stored) const {
    return describe(collection).current_form(std::move(stored));
}

}  // namespace certificates
