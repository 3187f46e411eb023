// SPDX-License-Identifier: Apache-2.0
#include "certificates/declared_certificate.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "api/request.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/proofs.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "contract/formats.hpp"
#include "ledger/contracts/ownership.hpp"
#include "registers/parser/parser.hpp"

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

Json drop_unneeded_fallbacks(Json values, const Json& rows) {
    const auto paths = loose::list_texts(rows, "members");
    const auto fallbacks = loose::list_texts(rows, "fallbacks");
    for (std::size_t i = 1; i < paths.size(); ++i)
        if (std::ranges::contains(fallbacks, paths[i]) && values.find(paths[i - 1]) != nullptr &&
            values.find(paths[i]) != nullptr)
            values.erase(paths[i]);
    return values;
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

DeclaredCertificate::DeclaredCertificate(registers::SharedRegister contract, std::string collection)
    : contract_{std::move(contract)},
      collection_{std::move(collection)},
      declared_{contract_->table(collection_).certificate.value_or(registers::Certificate{})},
      rows_{declared_.rows.value_or(registers::Certificate::Rows{})} {}

std::vector<DeclaredCertificate> DeclaredCertificate::request_all(const Node& node) {
    std::vector<DeclaredCertificate> all;
    const auto answer = node.get("/v1/contracts");
    for (const Json& item : list_of(answer, "contracts")) {
        const auto one = registers::parse_register(item);
        for (const auto& table : one->tables) {
            if (!table.certificate) continue;
            // Another contract can have taken the collection from a retired one.
            const auto owner =
                node.get(record_path("/v1/state", ledger::collection_owner_key(table.name)));
            if (text_of(owner, "contract") == one->name) all.emplace_back(one, table.name);
        }
    }
    return all;
}

bool DeclaredCertificate::may_sign(const Json& wallet, const std::string& organisation) const {
    auto allowed = declared_.roles;
    allowed.emplace_back("publisher");
    return !wallet.find("revoked") &&
           (!is_owned() || loose::text_or_empty(wallet, "organisation") == organisation) &&
           std::ranges::find_first_of(allowed, texts_of(wallet, "roles")) != allowed.end();
}

registers::Conditions DeclaredCertificate::conditions(base::Time now) const {
    return bind_today(declared_.where, now);
}

registers::Conditions DeclaredCertificate::row_conditions(base::Time now) const {
    return bind_today(rows_.where, now);
}

std::string DeclaredCertificate::find_row_parent(const Json& stored) const {
    return loose::text_or_empty(stored, rows_.reference);
}

registers::Conditions DeclaredCertificate::bind_today(const registers::Conditions& where,
                                                      base::Time now) const {
    registers::Conditions bound;
    for (const auto& one : where) {
        const auto day =
            contract::write_date(contract_->utc_offset.day_of(now) + one.days.value_or(0));
        bound.push_back(
            {one.column, one.op, one.value.is_null() ? day.value_or("") : one.write_value()});
    }
    return bound;
}

ShownContent DeclaredCertificate::show(const Json& issued, const SourceRecords& records) const {
    ShownContent content;
    content.values = show_record({collection_, text_of(issued, "record")},
                                 texts_of(issued, "members"), records, content);
    if (const Json* rows = issued.find("rows")) {
        const auto paths = loose::list_texts(*rows, "members");
        Json::Array shown;
        for (const auto& key : list_linked_rows(issued))
            shown.push_back(
                drop_unneeded_fallbacks(show_record(key, paths, records, content), *rows));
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
    const auto& table = contract_->table(own.collection);
    for (const auto& path : paths) {
        const auto dot = path.find('.');
        auto key = own;
        auto member = table.lineage.current_name(path.substr(0, dot));
        if (dot != std::string::npos) {
            const auto& target = table.type_of(member).target;
            const auto referred = loose::text_or_empty(records.at(own).stored, member);
            if (target.empty() || referred.empty()) continue;
            key = {target, referred};
            member = contract_->table(target).lineage.current_name(path.substr(dot + 1));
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

bool DeclaredCertificate::agrees_with_day(const Json& issued, const std::string& day,
                                          base::Time now) const {
    if (const auto stated = loose::text_or_empty(issued, "expires"); !stated.empty())
        return stated == day;
    return contract::parse_date(day).value_or(INT64_MAX) >= contract_->utc_offset.day_of(now);
}

std::set<std::string> DeclaredCertificate::list_private_tables(const Json& issued) const {
    std::set<std::string> tables;
    if (declared_.is_until_stated) tables.insert(collection_);
    const auto add = [&](std::string collection, std::string path) {
        if (const auto dot = path.find('.'); dot != std::string::npos) {
            const auto& own = contract_->table(collection);
            collection = own.type_of(own.lineage.current_name(path.substr(0, dot))).target;
            path.erase(0, dot + 1);
        }
        // Any column of a table that the contract does not describe can be private.
        const auto* table = contract_->find_table(collection);
        if (table == nullptr || table->column(table->lineage.current_name(path)).has_private_part())
            tables.insert(std::move(collection));
    };
    for (const auto& path : texts_of(issued, "members")) add(collection_, path);
    const Json& rows = loose::member_or_null(issued, "rows");
    for (const auto& path : loose::list_texts(rows, "members"))
        add(loose::text_or_empty(rows, "collection"), path);
    return tables;
}

Json DeclaredCertificate::current_form(const std::string& collection, Json stored) const {
    return contract_->table(collection).lineage.current_form(std::move(stored));
}

}  // namespace certificates
