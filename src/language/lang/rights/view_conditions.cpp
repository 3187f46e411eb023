// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/view_conditions.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/cursor.hpp"
#include "lang/derived/derived_columns.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/presentation.hpp"
#include "lang/rights/paths.hpp"
#include "lang/types.hpp"

namespace lang {

using base::Json;

namespace {

/// Its functions throw a Diagnostic.
class ViewCondition {
  public:
    ViewCondition(const View& view, const Collection& collection, const File& file)
        : view_{view}, collection_{collection}, file_{file} {}

    [[nodiscard]] Json::Array describe() const {
        const auto record = require(
            add_path_fields(make_shown_type(collection_), view_.filters, collection_, file_));
        if (view_.searches.size() > kRowSearchesMax)
            throw Diagnostic{view_.position, "a view searches other collections at most 4 times",
                             ""};
        Json::Array where;
        where.reserve(view_.filters.size() + view_.searches.size());
        for (const auto& filter : view_.filters) where.push_back(describe_filter(filter, record));
        for (const auto& search : view_.searches) where.push_back(describe_search(search));
        return where;
    }

  private:
    template <class T>
    static T require(std::expected<T, Diagnostic> result) {
        if (!result) throw Diagnostic{result.error()};
        return std::move(*result);
    }

    static Json describe_revoked(const Token& member, const Type& type) {
        if (type.party != Party::wallet || type.has_private)
            throw Diagnostic{member.position, "`revoked` needs a public member of the type wallet",
                             ""};
        return Json::object({{"member", member.text}, {"op", "revoked"}, {"value", true}});
    }

    [[nodiscard]] Json describe_filter(const MemberFilter& filter, const Type& record) const {
        const auto& [member, relation, value] = filter;
        const auto type = require(find_member_type(record, member));
        if (relation == "revoked" && view_.published.empty()) return describe_revoked(member, type);
        const Expr& operand = resolve_constant(value, file_);
        if (operand.kind != Expr::Kind::name || operand.text != "now" || relation == "in")
            return require(describe_filters({filter}, record, file_, "a view")).front();
        if (!(type.is(Type::Kind::sealed) ? *type.item : type).is(Type::Kind::instant))
            throw Diagnostic{value.position, "only a `time` can be compared with `now`",
                             "compare a `date` with `today`"};
        if (!view_.published.empty())
            throw Diagnostic{value.position, "a published view cannot compare with `now`",
                             "a node renews it only after a change and at midnight; compare a "
                             "`date` with `today`"};
        return Json::object({{"member", member.text}, {"op", relation}, {"variable", "now"}});
    }

    [[nodiscard]] const Type& find_public_type(const Token& member, const Collection& owner) const {
        const auto steps = require(resolve_path(member, owner, file_));
        if (steps.size() > 1 || steps.front().field->type.has_private)
            throw Diagnostic{member.position, "a search cannot use " + quoted(member.text),
                             "it compares only public members, and follows no reference"};
        return steps.front().field->type;
    }

    /// The other side can be a member of the view's own record, as in `began <= votes.roll`.
    [[nodiscard]] Json describe_searched(const MemberFilter& filter,
                                         const Collection& searched) const {
        const auto& [member, relation, value] = filter;
        const Type& type = find_public_type(member, searched);
        if (value.kind != Expr::Kind::member || value.parts.front().kind != Expr::Kind::name ||
            value.parts.front().text != collection_.name)
            return relation == "revoked"
                       ? require(describe_filters({filter}, searched.type, file_, "a search"))
                             .front()
                       : describe_filter(filter, searched.type);
        const Type& other =
            find_public_type({member.kind, value.position, value.text}, collection_);
        const bool has_order = type.is_quantity() || type.is(Type::Kind::integer);
        const bool is_comparable = relation == "eq" || relation == "ne"
                                       ? type.is_word() || type.is(Type::Kind::text)
                                       : has_order && relation != "in";
        if (type.kind != other.kind || !is_comparable)
            throw Diagnostic{
                value.position,
                "a view cannot compare " + type.name + " with " + other.name + " in this way", ""};
        return Json::object({{"member", member.text}, {"op", relation}, {"other", value.text}});
    }

    [[nodiscard]] Json describe_search(const RowSearch& search) const {
        const Token& name = search.collection;
        const auto searched = std::ranges::find(file_.collections, name.text, &Collection::name);
        if (searched == file_.collections.end())
            throw Diagnostic{name.position, "this contract has no collection " + quoted(name.text),
                             ""};
        if (search.filters.size() + search.negated_filters.size() > kSearchComparisonsMax)
            throw Diagnostic{name.position, "a search has at most 8 comparisons", ""};
        auto entry =
            Json::object({{"collection", name.text}, {"op", search.is_negated ? "none" : "some"}});
        Json::Array where;
        bool names_caller = false;
        for (const auto& filter : search.filters) {
            const Json& added = where.emplace_back(describe_searched(filter, *searched));
            names_caller |= filter.relation == "eq" &&
                            base::loose::text_or_empty(added, "variable") == "caller";
        }
        for (const auto& filter : search.negated_filters)
            where.emplace_back(describe_searched(filter, *searched)).set("not", true);
        entry.set("where", std::move(where));
        if (const auto& reference = search.reference) {
            std::ignore = find_public_type(*reference, *searched);
            if (auto error = find_reference_error(*reference, *searched, collection_))
                throw Diagnostic{std::move(*error)};
            entry.set("by", reference->text);
        } else if (!names_caller) {
            throw Diagnostic{name.position,
                             "this search would read all of " + quoted(name.text) +
                                 " for each record",
                             "add `by REFERENCE`, or a comparison `MEMBER == caller`"};
        }
        return entry;
    }

    const View& view_;
    const Collection& collection_;
    const File& file_;
};

}  // namespace

std::optional<Diagnostic> find_reference_error(const Token& reference, const Collection& searched,
                                               const Collection& target) {
    const Type& type = find_field(searched.type, reference.text)->type;
    if (is_ref(type) && type.limits->target == target.name) return std::nullopt;
    return Diagnostic{reference.position,
                      quoted(reference.text) + " is not a reference to " + quoted(target.name), ""};
}

std::expected<Json::Array, Diagnostic> describe_view_condition(const View& view,
                                                               const Collection& collection,
                                                               const File& file) try {
    return ViewCondition{view, collection, file}.describe();
} catch (const Diagnostic& error) {
    return std::unexpected{error};
}

}  // namespace lang
