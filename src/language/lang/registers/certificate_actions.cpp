// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/certificate_actions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>
#include <vector>

#include "lang/ownership.hpp"
#include "lang/parser.hpp"
#include "lang/registers/certificates.hpp"
#include "lang/registers/refusals.hpp"
#include "lang/registers/signed_certificates.hpp"

namespace lang {

using base::Json;

namespace {

// In these texts, $NAME is replaced by a value of CertificateWriter::words_.

constexpr std::string_view kCertificateCollections = R"(collection $ISSUED$OWNED: {
    record: string; members: [string]; expires?: date; index: int;
    link: $PRIVATE string; shows: $PRIVATE string;$SIGNED$ROWS
    state: string; issued_at: int; issued_by: string; withdrawn_at?: int; withdrawn_by?: string;
};
collection $SITES$OWNED: {
    url: string; name: string; pins: [{ height: int; id: string; }]; count: int;
    published?: { height: int; time: int; by: string; left_out: [string]; };
};
collection $LOGOS$OWNED: { logo: string; };

)";

struct ActionText {
    std::string_view head;
    std::string_view body;
};

constexpr ActionText kCertificateActions[] = {
    {"certify_$ONE(id: key(45..45), record: key, link: $PRIVATE string(66..66), "
     "shows: $PRIVATE string(64..64)$ROW_KEYS$STATED_DAY) by $ISSUERS",
     R"(require(exists($CERTIFIED[record]), $IS_MISSING);
let _stored = $CERTIFIED[record];
$CHECK_OWNER
$CHECK_WHILE
$CHECK_SITE
require(!exists($ISSUED[id]), "this certificate exists already");
let _index = $SITE.count;
$SITE.count = _index + 1;
$ISSUED[id] = { record, members: $MEMBERS, index: _index, link, shows,
    state: "issued", issued_at: time, issued_by: caller };
$SET_EXPIRY
$SET_ROWS
$CHECK_SIGNED
emit("Certified $NOUN", { id, key: record });)"},

    {"withdraw_$ONE_certificate(id: key(45..45)) by $ISSUERS",
     R"(require(exists($ISSUED[id]), "there is no such certificate");
let _stored = $ISSUED[id];
require(_stored.state != "withdrawn", "this certificate is withdrawn already");
$ISSUED[id] = _stored with { state: "withdrawn", withdrawn_at: time, withdrawn_by: caller,
    link: none, shows: none };
emit("Withdrew certificate", { id, key: _stored.record });)"},

    {"set_$ONE_site(url: string(12..200), name: string(1..200)) by $SETTERS",
     R"($CHECK_STAFF
require(slice(url, 0, 8) == "https://" || len(url) > 17 && slice(url, 0, 17) == "http://127.0.0.1:",
    "the address must begin with https://");
let _url = url;
if (slice(url, len(url) - 1, 1) == "/") { _url = slice(url, 0, len(url) - 1); }
if (!exists($SITE)) { $SITE = { url: _url, name, pins: [], count: 0 }; }
$SITE = { url: _url, name, pins: $SITE.pins, count: $SITE.count };
emit("Set certificate site", { url: _url, name });)"},

    {"set_$ONE_logo(logo: string(0..14_000)) by $SETTERS",
     R"($CHECK_STAFF
$LOGOS[$KEY] = { logo };
emit("Set certificate logo", { count: len(logo) });)"},

    {"set_$ONE_pins(pins: [{ height: int(1..1_000_000_000_000); id: string(64..64); }](0..100)) "
     "by $SETTERS",
     R"($CHECK_STAFF
$CHECK_SITE
$SITE.pins = pins;
emit("Set certificate pins", { count: len(pins) });)"},

    {"record_$ONE_publication(block: int(0..1_000_000_000_000), "
     "left_out: [string(45..45)](0..50)) by $PUBLISHERS",
     R"($CHECK_STAFF
$CHECK_SITE
require(block < height, "this block does not exist yet");
$SITE.published = { height: block, time, by: caller, left_out };
emit("Published certificate site", { block });)"}};

std::string write_filter_literal(const Json& value, const Type& type) {
    return type.is_quantity() && !type.is(Type::Kind::instant) ? *value.string()
                                                               : base::write_json(value);
}

/// Returns an expression about `_stored` that agrees with the filter of a list in the API.
std::string write_filter_test(const Json& condition, const Type& record) {
    const Field& field = *find_field(record, *condition.find("member")->string());
    const auto& op = *condition.find("op")->string();
    const auto member = "_stored." + field.name;
    const auto if_present = field.optional ? "exists(" + member + ") && " : "";
    const Json* value = condition.find("value");
    if (op == "empty") {
        const bool has_length = field.type.is(Type::Kind::text) || field.type.is(Type::Kind::list);
        return fmt::format("{}({}{})", *value->boolean() ? "!" : "", if_present,
                           has_length ? "len(" + member + ") > 0" : "true");
    }
    if (op == "in") {
        std::string test = "false";
        for (const Json& item : *value->array())
            test += fmt::format(" || {} == {}", member, write_filter_literal(item, field.type));
        return fmt::format("{}({})", if_present, test);
    }
    const Json* days = condition.find("days");
    const auto other = value != nullptr
                           ? write_filter_literal(*value, field.type)
                           : fmt::format("today + {}", days != nullptr ? *days->integer() : 0);
    const std::map<std::string, std::string_view> signs{{"eq", "=="}, {"ne", "=="}, {"lt", "<"},
                                                        {"le", "<="}, {"gt", ">"},  {"ge", ">="}};
    return fmt::format("{}({}{} {} {})", op == "ne" ? "!" : "", if_present, member, signs.at(op),
                       other);
}

class CertificateWriter {
  public:
    CertificateWriter(const Certificate& certificate, const File& file)
        : certificate_{certificate},
          certified_{*std::ranges::find(file.collections, certificate.collection.text,
                                        &Collection::name)} {
        add_names();
        words_["SIGNED"] = file.generation >= 4 ? " signed?: value;" : "";
        words_["CHECK_SIGNED"] = write_signed_values_check(certified_, file);
        const auto entry = describe_certificate(certificate, file).value();
        add_checks(entry);
        add_expiry(entry.find("stated") != nullptr);
        add_rows(entry.find("rows"));
    }

    std::string add_collections(File& file, TypeTable& types) const {
        auto source = fill(kCertificateCollections);
        std::vector<Diagnostic> none;
        for (auto& collection : parse("contract generated;" + source, none).collections) {
            collection.position = certificate_.position;
            collection.is_generated = true;
            collection.type = types.resolve(collection.type_expr);
            if (collection.is_owned) collection.type = with_owner(collection.type);
            file.collections.push_back(std::move(collection));
        }
        return source;
    }

    void write_actions(SourceWriter& out) const {
        out.set_origin(certificate_.position);
        for (const auto& [head, body] : kCertificateActions) {
            out.open_function("action " + fill(head) + " gas 650_000", certified_.name);
            for (const auto line : std::views::split(body, '\n'))
                if (const auto text = fill({line.begin(), line.end()}); !text.empty())
                    out.add_lines(text);
            out.close();
        }
    }

  private:
    void add_names() {
        const bool is_owned = certified_.is_owned;
        const auto& roles = certificate_.roles;
        const auto issuers = fmt::format("{}", fmt::join(roles, ", "));
        words_ = {{"CERTIFIED", certified_.name},
                  {"ISSUED", name_issued_collection(certificate_)},
                  {"SITES", certified_.name + "_sites"},
                  {"LOGOS", certified_.name + "_logos"},
                  {"ONE", certified_.declared.value().singular},
                  {"NOUN", name_record(certified_)},
                  {"OWNED", is_owned ? " owned" : ""},
                  {"PRIVATE", is_owned ? "private(owner)" : "private"},
                  {"KEY", is_owned ? "organisation" : R"("site")"},
                  {"ISSUERS", issuers},
                  {"SETTERS", is_owned ? issuers : "admin"},
                  {"PUBLISHERS",
                   issuers + (std::ranges::contains(roles, "publisher") ? "" : ", publisher")}};
        words_["IS_MISSING"] = write_refusal(kRecordMissing, {{fill("$NOUN "), "record"}});
        words_["IS_FOREIGN"] = write_refusal(kRecordForeign, {{fill("$NOUN")}});
        words_["SITE"] = fill("$SITES[$KEY]");
    }

    void add_checks(const Json& entry) {
        words_["MEMBERS"] = base::write_json(*entry.find("show"));
        words_["CHECK_SITE"] =
            fill(R"(require(exists($SITE), "the address of the web site is not set yet");)");
        words_["CHECK_STAFF"] = fill_if(
            certified_.is_owned,
            R"(require(organisation != "", "only the staff of an organisation can do this");)");
        words_["CHECK_OWNER"] = fill_if(
            certified_.is_owned, "require(exists(_stored.owner) && _stored.owner == organisation, "
                                 "$IS_FOREIGN);");
        std::vector<std::string> tests;
        for (const Json& condition : *entry.find("where")->array())
            tests.push_back(write_filter_test(condition, certified_.type));
        words_["WHILE"] = fmt::format("{}", fmt::join(tests, " && "));
        words_["CHECK_WHILE"] = fill_if(
            !tests.empty(),
            R"(require($WHILE, "this $NOUN does not meet the condition of its certificate");)");
    }

    void add_expiry(bool is_stated) {
        words_["STATED_DAY"] = fill_if(is_stated, ", expires?: date");
        words_["SET_EXPIRY"] = "";
        if (!certificate_.until) return;
        const auto& column = certificate_.until->text;
        const auto day = is_stated ? "expires" : "_stored." + column;
        const auto text =
            fmt::format(R"(require({0} >= today, "its certificate would have expired already"); )"
                        "{1}[id].expires = {0};",
                        day, words_.at("ISSUED"));
        words_["SET_EXPIRY"] = is_stated || find_field(certified_.type, column)->optional
                                   ? fmt::format("if (exists({})) {{ {} }}", day, text)
                                   : text;
    }

    /// The action reads no row, because 120 wide ones exceed the limits of a call.  The proof shows
    /// that each belongs to the record and meets the condition.
    void add_rows(const Json* rows) {
        words_["ROWS"] = fill_if(rows != nullptr, " rows?: value;");
        words_["ROW_KEYS"] = fill_if(rows != nullptr, ", rows: [key](0..120)");
        words_["SET_ROWS"] = "";
        if (rows == nullptr) return;
        const auto write = [rows](const char* name) { return base::write_json(*rows->find(name)); };
        words_["SET_ROWS"] = fmt::format(
            "{}[id].rows = {{ keys: rows, collection: {}, members: {}, formulas: {}{} }};",
            words_.at("ISSUED"), write("collection"), write("show"), write("formulas"),
            rows->find("fallbacks") != nullptr ? ", fallbacks: " + write("fallbacks") : "");
    }

    /// The values are not searched again, so a `$` in a string of the author stays.
    [[nodiscard]] std::string fill(std::string_view text) const {
        std::string filled;
        for (auto at = text.find('$'); at != std::string_view::npos; at = text.find('$')) {
            auto word = text.substr(at + 1);
            word = word.substr(0, word.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_"));
            if (word.ends_with('_')) word.remove_suffix(1);
            filled.append(text.substr(0, at)).append(words_.at(std::string{word}));
            text.remove_prefix(at + 1 + word.size());
        }
        return filled.append(text);
    }

    [[nodiscard]] std::string fill_if(bool is_needed, std::string_view text) const {
        return is_needed ? fill(text) : "";
    }

    const Certificate& certificate_;
    Collection certified_;  // a copy, because the list of collections grows
    std::map<std::string, std::string> words_;
};

}  // namespace

std::string expand_certificate(const Certificate& certificate, File& file, TypeTable& types,
                               SourceWriter& out) {
    const CertificateWriter writer{certificate, file};
    writer.write_actions(out);
    return writer.add_collections(file, types);
}

}  // namespace lang
