// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/certificates.hpp"

#include <algorithm>
#include <utility>
#include <vector>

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
        if (certificate_.shown.empty())
            throw Diagnostic{at, "this certificate shows nothing", "add `show MEMBER, MEMBER;`"};
        if (certificate_.roles.empty())
            throw Diagnostic{at, "this certificate does not say who issues it",
                             "add `issue by ROLE;`"};
        for (const auto& path : certificate_.shown) add_shown(path);
        auto entry = Json::object(
            {{"roles", Json::Array(certificate_.roles.begin(), certificate_.roles.end())},
             {"title", certificate_.title},
             {"where", describe_while()}});
        if (certificate_.until) entry.set("until", add_until(*certificate_.until));
        entry.set("show", std::move(shown_));
        return entry;
    }

  private:
    template <class T>
    static T value_or_throw(std::expected<T, Diagnostic> result) {
        if (!result) throw Diagnostic{result.error()};
        return std::move(*result);
    }

    [[nodiscard]] const Collection& find_certified() const {
        const Token& name = certificate_.collection;
        std::vector<std::string> known;
        const auto found = std::ranges::find_if(file_.collections, [&](const Collection& one) {
            return known.emplace_back(one.name) == name.text;
        });
        if (found == file_.collections.end())
            throw Diagnostic{name.position, "this contract has no collection " + quoted(name.text),
                             suggest_name(name.text, known)};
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

    void add_shown(const std::vector<Token>& path) {
        const auto type = value_or_throw(find_member_type(collection_.type, path.front()));
        auto name = path.front().text;
        if (path.size() > 1) {
            check_reference(path, type);
            name += '.' + path.back().text;
        }
        if (is_shown(name))
            throw Diagnostic{path.back().position, quoted(name) + " is shown twice", ""};
        if (shown_.size() == kShownMembersMax)
            throw Diagnostic{path.back().position, "a certificate can show at most 64 members", ""};
        shown_.emplace_back(std::move(name));
    }

    [[nodiscard]] bool is_shown(const std::string& name) const {
        return std::ranges::count(shown_, Json{name}) > 0;
    }

    /// The date is always shown, so that a change of it makes the certificate out of date.
    std::string add_until(const Token& member) {
        if (!value_or_throw(find_member_type(collection_.type, member)).is(Type::Kind::date))
            throw Diagnostic{member.position, "`until` needs a public member of the type date", ""};
        if (!is_shown(member.text)) add_shown({member});
        return member.text;
    }

    [[nodiscard]] Json::Array describe_while() const {
        const auto& filters = certificate_.filters;
        auto conditions =
            value_or_throw(describe_filters(filters, collection_.type, file_, "`while`"));
        for (std::size_t i = 0; i < filters.size(); ++i) {
            const Token& member = filters[i].member;
            if (find_field(collection_.type, member.text)->type.has_private)
                throw Diagnostic{member.position, "`while` cannot test a private member",
                                 "a contract cannot read a private value"};
            const Json* variable = conditions[i].find("variable");
            if (variable != nullptr && *variable != Json{"today"})
                throw Diagnostic{filters[i].value.position, "`while` cannot depend on who asks",
                                 "use a literal or `today`"};
            if (i == kWhileConditionsMax ||
                base::write_json(conditions[i]).size() > kWhileValueBytesMax)
                throw Diagnostic{member.position, "this `while` is too long",
                                 "it can have 8 conditions of 1 KiB each"};
        }
        return conditions;
    }

    const Certificate& certificate_;
    const File& file_;
    const Collection& collection_;
    Json::Array shown_;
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
