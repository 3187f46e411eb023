// SPDX-License-Identifier: Apache-2.0
#include "own_views/originals.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "api/records/record_filters.hpp"
#include "api/records/record_request.hpp"
#include "api/rights/read_rights.hpp"
#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "ledger/private_values/digests.hpp"
#include "registers/table.hpp"

namespace own_views {

using base::Json;

namespace {

bool has_revoked_owner(const SavedView& view, const engine::View& node) {
    const auto owner = ledger::find_wallet(node.tip->state, view.owner);
    return !owner || owner->revoked;
}

bool has_lost_original(const FilterValue& copy, const base::WalletId& wallet,
                       const engine::View& node) {
    if (!copy.original) return false;
    const auto original = node.tip->digests.find(*copy.original);
    const auto owner = ledger::find_wallet(node.tip->state, wallet);
    if (!original || original->is_removed_at(node.tip->header().iat) || !owner) return true;
    if (ledger::may_read(*owner, *original)) return false;
    return std::ranges::none_of(
        api::list_partly_readable(node.tip->state, owner),
        [&](const std::string& name) { return original->collections.contains(name); });
}

/// Whether a `read` right has opened the original, and no longer does so for its record.  Rights
/// that wait for the acceptance of a manager decide nothing.
bool is_closed_by_rights(const FilterValue& copy, const SavedView& view, api::Queries& queries,
                         const engine::View& node) {
    if (!copy.original) return false;
    api::Caller caller;
    caller.wallet = view.owner;
    const auto& name = copy.record.collection.empty() ? view.collection : copy.record.collection;
    const api::PrivateReader reader{node, caller, name, &queries};
    if (reader.refuse() || !reader.rights().is_partial()) return false;
    const auto original = node.tip->digests.find(*copy.original);
    if (original && !original->organisations.empty() && reader.rights().own_obstacle())
        return false;
    return !reader.may_show_in({name, copy.record.key}, *copy.original);
}

/// Looks for the originals of one filter, with the rights of the owner of its view.
class OriginalSearch {
  public:
    OriginalSearch(const SavedView& view, const SavedFilter& filter, api::Queries& queries,
                   const engine::View& node)
        : queries_{queries}, node_{node} {
        caller_.wallet = view.owner;
        auto entries = registers::list_collection_entries(queries.block().state);
        const Json& own = entries[view.collection];
        const auto described = registers::Table::parse(own);
        const auto member = described.find_column(filter.member);
        is_stored_ = !described.is_declared || described.types.contains(member);
        if (is_stored_) {
            choices_ = described.type_of(member).choices;
            places_.push_back({view.collection, described, {member}});
            return;
        }
        // A derived column can show a value of any other column.
        for (const auto& [name, entry] : entries) {
            auto& place = places_.emplace_back(Place{name, registers::Table::parse(entry), {}});
            for (const auto& [path, type] : place.description.types)
                if (type.is_private && type.choices.empty()) place.members.push_back(path);
        }
    }

    [[nodiscard]] bool is_stored_column() const { return is_stored_; }

    [[nodiscard]] bool may_be_secret(const Json& value) const {
        const auto text = api::write_filter_value(value);
        return value.boolean() == nullptr && text.find_first_not_of("0.") != std::string::npos &&
               std::ranges::count(choices_, text) == 0;
    }

    /// Returns the value with its original, if it has one.
    [[nodiscard]] FilterValue find(const Json& value) const {
        for (const auto& place : places_)
            for (const auto& member : place.members)
                if (auto found = find_in(place, member, value)) return std::move(*found);
        return {value};
    }

  private:
    struct Place {
        std::string collection;
        registers::Table description;
        std::vector<std::string> members;
    };

    [[nodiscard]] std::optional<FilterValue> find_in(const Place& place, const std::string& member,
                                                     const Json& value) const {
        const auto& block = queries_.block();
        api::PrivateReader reader{node_, caller_, place.collection, &queries_};
        api::RecordRequest request{{.collection = place.collection,
                                    .filters = {{member, api::write_filter_value(value)}},
                                    .limit = 1},
                                   caller_};
        if (reader.refuse() ||
            api::complete_query(request, place.description, queries_, node_, &reader))
            return std::nullopt;
        const auto page = queries_.list_records(request.query);
        if (!page || page->rows.empty()) return std::nullopt;
        const auto& row = page->rows.front();
        const auto record = place.description.current_form(base::parse_json(row.text).value());
        const auto* digest = contract::digest_in(base::loose::member_or_null(record, member));
        if (digest == nullptr) return std::nullopt;
        const ledger::RecordKey key{place.collection, row.key};
        const auto id = block.digests.find_id(key, *digest, queries_.height());
        return id ? std::optional{FilterValue{value, id, key}} : std::nullopt;
    }

    api::Queries& queries_;
    const engine::View& node_;
    api::Caller caller_;
    bool is_stored_ = false;
    std::vector<std::string> choices_;
    std::vector<Place> places_;
};

/// Removes the values that were set to null.
void drop_forgotten(SavedView& view) {
    for (auto& filter : view.filters)
        if (std::erase_if(filter.values, [](const auto& one) { return one.value.is_null(); }) > 0)
            view.name.clear();
}

SavedView renew_originals(SavedView view, api::Queries& queries, const engine::View& node,
                          bool checks_rights) {
    for (auto& filter : view.filters)
        for (auto& copy : filter.values) {
            if (!has_lost_original(copy, view.owner, node) &&
                !(checks_rights && is_closed_by_rights(copy, view, queries, node)))
                continue;
            const OriginalSearch search{view, filter, queries, node};
            // A change of type can have made the text a choice.
            const bool is_secret = search.may_be_secret(copy.value);
            copy = is_secret ? search.find(copy.value) : FilterValue{copy.value};
            if (is_secret && !copy.original) copy.value = Json{};
        }
    drop_forgotten(view);
    return view;
}

}  // namespace

void find_originals(SavedView& view, const std::vector<FilterValue>& earlier, api::Queries& queries,
                    const engine::View& node) {
    for (auto& filter : view.filters) {
        const OriginalSearch search{view, filter, queries, node};
        for (auto& copy : filter.values) {
            if (!search.may_be_secret(copy.value)) continue;
            copy = search.find(copy.value);
            const auto known = std::ranges::find(earlier, copy.value, &FilterValue::value);
            if (!copy.original && known != earlier.end()) copy = *known;
            // The user has picked it from a record, so it was erased while the page was open.
            if (!copy.original && filter.op == "in" && search.is_stored_column())
                copy.value = Json{};
        }
    }
    drop_forgotten(view);
}

bool has_lost_originals(const SavedViews& views, const engine::View& node) {
    return std::ranges::any_of(views, [&](const SavedView& view) {
        const auto is_lost = [&](const auto& copy) {
            return has_lost_original(copy, view.owner, node);
        };
        return has_revoked_owner(view, node) || std::ranges::any_of(view.list_values(), is_lost);
    });
}

void follow_erasures(SavedViews& views, api::Queries& queries, const engine::View& node,
                     const std::optional<base::WalletId>& asker) {
    std::erase_if(views, [&](const SavedView& view) { return has_revoked_owner(view, node); });
    for (auto& view : views) view = renew_originals(view, queries, node, view.owner == asker);
}

}  // namespace own_views
