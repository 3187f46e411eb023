// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/certificates.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "lang/derived/derived_columns.hpp"
#include "lang/registers/certificate_formulas.hpp"
#include "lang/registers/presentation.hpp"
#include "lang/types.hpp"

namespace lang {

using base::Json;

namespace {

constexpr std::size_t kShownMembersMax = 64;
constexpr std::size_t kCertificateTitleMax = 100;
/// The generated names are longer than these, and a name has at most 64 characters.
constexpr std::size_t kCertifiedNameMax = 40;
// A list of the API tests the conditions of `while`, and these are its limits.
constexpr std::size_t kWhileConditionsMax = 8;
constexpr std::size_t kWhileValueBytesMax = 1'024;

/// Its functions throw the first mistake as a Diagnostic.
class CertificateDescriber {
  public:
    CertificateDescriber(const Certificate& certificate, const File& file)
        : certificate_{certificate}, file_{file}, collection_{find_certified()} {}

    Json run() {
        const auto at = certificate_.position;
        if (certificate_.title.empty() ||
            base::code_points(certificate_.title) > kCertificateTitleMax)
            throw Diagnostic{at, "the title of a certificate has 1 to 100 characters", ""};
        if (certificate_.shown.empty() && !certificate_.rows)
            throw Diagnostic{at, "this certificate shows nothing", "add `show MEMBER, MEMBER;`"};
        if (certificate_.roles.empty())
            throw Diagnostic{at, "this certificate does not say who issues it",
                             "add `issue by ROLE;`"};
        for (const auto& path : certificate_.shown) add_own(path);
        auto entry = Json::object(
            {{"roles", Json::Array(certificate_.roles.begin(), certificate_.roles.end())},
             {"title", certificate_.title},
             {"where", describe_conditions(certificate_.filters, collection_, "`while`")}});
        if (certificate_.until) add_until(*certificate_.until, entry);
        entry.set("show", shown_);
        if (certificate_.rows) add_rows(*certificate_.rows, entry);
        return entry;
    }

  private:
    template <class T>
    static T value_or_throw(std::expected<T, Diagnostic> result) {
        if (!result) throw Diagnostic{result.error()};
        return std::move(*result);
    }

    [[nodiscard]] const Collection& find_named(const Token& name) const {
        std::vector<std::string> known;
        const auto found = std::ranges::find_if(file_.collections, [&](const Collection& one) {
            return known.emplace_back(one.name) == name.text;
        });
        if (found == file_.collections.end())
            throw Diagnostic{name.position, "this contract has no collection " + quoted(name.text),
                             suggest_name(name.text, known)};
        return *found;
    }

    [[nodiscard]] const Collection& find_certified() const {
        const Token& name = certificate_.collection;
        const Collection* found = &find_named(name);
        if (!found->declared || found->is_foreign)
            throw Diagnostic{name.position, quoted(name.text) + " cannot have a certificate",
                             "it must declare its members, and cannot be `foreign`"};
        if (std::max(name.text.size(), found->declared->singular.size()) > kCertifiedNameMax)
            throw Diagnostic{name.position, quoted(name.text) + " is too long for a certificate",
                             "the name of the collection and its singular can have 40 characters"};
        for (const Certificate& other : file_.certificates) {
            if (&other == &certificate_) break;
            if (other.collection.text == name.text)
                throw Diagnostic{name.position, quoted(name.text) + " has a certificate already",
                                 "a collection can have only one"};
            if (other.title == certificate_.title)
                throw Diagnostic{certificate_.position, "each certificate needs a title of its own",
                                 ""};
        }
        return *found;
    }

    void check_reference(const std::vector<Token>& path, const Type& type) const {
        if (path.size() > 2 || !is_ref(type))
            throw Diagnostic{path.back().position, "a certificate cannot show this member",
                             "it shows whole members of its record, or of one that a `ref` names"};
        const auto target =
            std::ranges::find(file_.collections, type.limits->target, &Collection::name);
        if (target->is_foreign)
            throw Diagnostic{path.back().position,
                             "a certificate cannot show members of the `foreign` collection " +
                                 quoted(target->name),
                             ""};
        value_or_throw(find_member_type(target->type, path.back()));
    }

    void add_own(const std::vector<Token>& path) {
        const Token& name = path.front();
        if (!certificate_.rows || path.size() > 1 ||
            find_derived(collection_, name.text) == nullptr)
            return add_shown(path, collection_, shown_);
        if (std::ranges::contains(derived_, name.text, &Token::text))
            throw Diagnostic{name.position, quoted(name.text) + " is shown twice", ""};
        derived_.push_back(name);
    }

    void add_rows(const ShownRows& rows, Json& entry) const {
        const auto at = rows.collection.position;
        const auto& linked = find_named(rows.collection);
        if (!linked.declared || linked.is_foreign)
            throw Diagnostic{at, "a certificate cannot show rows of " + quoted(linked.name),
                             "it must declare its members, and cannot be `foreign`"};
        if (is_shown(linked.name))
            throw Diagnostic{at, quoted(linked.name) + " is also the name of a shown member", ""};
        const auto type = value_or_throw(find_member_type(linked.type, rows.reference));
        if (!is_ref(type) || type.limits->target != collection_.name)
            throw Diagnostic{
                rows.reference.position,
                quoted(rows.reference.text) + " is not a " + quoted("ref " + collection_.name), ""};
        Json::Array columns;
        for (const auto& path : rows.shown) add_shown(path, linked, columns);
        auto described =
            Json::object({{"by", rows.reference.text},
                          {"collection", linked.name},
                          {"show", columns},
                          {"where", describe_conditions(rows.filters, linked, "`where`")}});
        if (!rows.fallbacks.empty())
            described.set("fallbacks", list_fallbacks(rows, linked, columns));
        entry.set("rows", described);
        described.set("formulas", write_shown_formulas(derived_, collection_, entry, file_));
        entry.set("rows", std::move(described));
    }

    /// `columns` has the paths of `rows.shown`.
    [[nodiscard]] Json::Array list_fallbacks(const ShownRows& rows, const Collection& linked,
                                             const Json::Array& columns) const {
        const auto is_private = [&](const std::vector<Token>& path) {
            const Type& type = find_field(linked.type, path.front().text)->type;
            if (path.size() == 1) return type.has_private;
            return find_field(find_named({{}, {}, type.limits->target}).type, path.back().text)
                ->type.has_private;
        };
        Json::Array paths;
        for (const auto place : rows.fallbacks) {
            if (is_private(rows.shown[place - 1]) || is_private(rows.shown[place]) ||
                std::ranges::contains(rows.fallbacks, place - 1))
                throw Diagnostic{rows.shown[place].front().position,
                                 "`or` must join two public members",
                                 "write `credits or course.credits`"};
            paths.push_back(columns[place]);
        }
        return paths;
    }

    void add_shown(const std::vector<Token>& path, const Collection& source,
                   Json::Array& shown) const {
        const auto type = value_or_throw(find_member_type(source.type, path.front()));
        auto name = path.front().text;
        if (path.size() > 1) {
            check_reference(path, type);
            name += '.' + path.back().text;
        }
        if (std::ranges::contains(shown, Json{name}))
            throw Diagnostic{path.back().position, quoted(name) + " is shown twice", ""};
        if (shown.size() == kShownMembersMax)
            throw Diagnostic{path.back().position, "a certificate can show at most 64 members", ""};
        shown.emplace_back(std::move(name));
    }

    [[nodiscard]] bool is_shown(const std::string& name) const {
        return std::ranges::contains(shown_, Json{name});
    }

    /// A public date is always shown, so that a change of it makes the certificate out of date.  A
    /// contract cannot read a private or a derived one, so the issuer states it.
    void add_until(const Token& column, Json& entry) {
        const auto* derived = find_derived(collection_, column.text);
        const auto type = derived != nullptr
                              ? derived->type
                              : value_or_throw(find_member_type(collection_.type, column));
        const bool is_private = type.is(Type::Kind::sealed);
        if (!(is_private ? *type.item : type).is(Type::Kind::date))
            throw Diagnostic{column.position, "`until` needs a member of the type date", ""};
        entry.set("until", column.text);
        if (is_private || derived != nullptr)
            entry.set("stated", true);
        else if (!is_shown(column.text))
            add_own({column});
    }

    [[nodiscard]] Json::Array describe_conditions(const std::vector<View::Filter>& filters,
                                                  const Collection& source,
                                                  const std::string& word) const {
        for (const auto& filter : filters)
            if (filter.member.text.contains('.'))
                throw Diagnostic{filter.member.position, word + " cannot follow a reference",
                                 "a certificate tests only the members of " + quoted(source.name)};
        auto conditions = value_or_throw(describe_filters(filters, source.type, file_, word));
        for (std::size_t i = 0; i < filters.size(); ++i) {
            const Token& member = filters[i].member;
            if (find_field(source.type, member.text)->type.has_private)
                throw Diagnostic{member.position, word + " cannot test a private member",
                                 "a contract cannot read a private value"};
            const Json* variable = conditions[i].find("variable");
            if (variable != nullptr && *variable != Json{"today"})
                throw Diagnostic{filters[i].value.position, word + " cannot depend on who asks",
                                 "use a literal or `today`"};
            if (i == kWhileConditionsMax ||
                base::write_json(conditions[i]).size() > kWhileValueBytesMax)
                throw Diagnostic{member.position, "this " + word + " is too long",
                                 "it can have 8 conditions of 1 KiB each"};
        }
        return conditions;
    }

    const Certificate& certificate_;
    const File& file_;
    const Collection& collection_;
    Json::Array shown_;
    std::vector<Token> derived_;
};

}  // namespace

std::string name_issued_collection(const Certificate& certificate) {
    return certificate.collection.text + "_certificates";
}

std::expected<Json, Diagnostic> describe_certificate(const Certificate& certificate,
                                                     const File& file) try {
    return CertificateDescriber{certificate, file}.run();
} catch (const Diagnostic& mistake) {
    return std::unexpected{mistake};
}

}  // namespace lang
