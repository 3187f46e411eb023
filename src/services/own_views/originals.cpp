// SPDX-License-Identifier: Apache-2.0
#include "own_views/originals.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "api/records/record_request.hpp"
#include "api/rights/read_rights.hpp"
#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "ledger/private_values/digests.hpp"
#include "registers/catalog.hpp"

namespace own_views {

using base::Json;

namespace {

bool has_revoked_owner(const SavedView& view, const engine::View& node) {
    const auto owner = ledger::find_wallet(node.tip->state, view.owner);
    return !owner || owner->revoked;
}

bool has_lost_original(const Original& source, const base::WalletId& wallet,
                       const engine::View& node) {
    if (!source.id) return false;
    const auto original = node.tip->digests.find(*source.id);
    const auto owner = ledger::find_wallet(node.tip->state, wallet);
    if (!original || original->is_removed_at(node.tip->header().iat) || !owner) return true;
    if (ledger::may_read(*owner, *original)) return false;
    return std::ranges::none_of(
        api::list_partly_readable(node.tip->state, owner),
        [&](const std::string& name) { return original->collections.contains(name); });
}

/// Whether a `read` right has opened the original, and no longer does so for its record.  Rights
/// that wait for the acceptance of a manager decide nothing.
bool is_closed_by_rights(const Original& source, const SavedView& view, api::Queries& queries,
                         const engine::View& node) {
    if (!source.id) return false;
    api::Caller caller;
    caller.wallet = view.owner;
    const auto& name =
        source.record.collection.empty() ? view.collection : source.record.collection;
    const api::PrivateReader reader{node, caller, name, &queries};
    if (reader.refuse() || !reader.rights().is_partial()) return false;
    const auto original = node.tip->digests.find(*source.id);
    if (original && !original->organisations.empty() && reader.rights().own_obstacle())
        return false;
    return !reader.may_show_in({name, source.record.key}, *source.id);
}

/// Looks for the originals of one filter, with the rights of the owner of its view.
class OriginalSearch {
  public:
    OriginalSearch(const SavedView& view, const registers::Condition& filter, api::Queries& queries,
                   const engine::View& node)
        : queries_{queries}, node_{node} {
        caller_.wallet = view.owner;
        const auto& state = queries.block().state;
        const auto own = registers::find_table(state, view.collection);
        const auto column = own->lineage.find_column(filter.column);
        is_stored_ = !own->is_declared || own->find_path(column) != nullptr;
        if (is_stored_) {
            choices_ = own->type_of(column).choices;
            places_.push_back({view.collection, own, {column}});
            return;
        }
        // A derived column can show a value of any other column.
        for (const auto& [name, table] : registers::list_tables(state)) {
            auto& place = places_.emplace_back(Place{name, table, {}});
            for (const auto* one : table->list_with_parts())
                if (one->type.is_private && one->type.choices.empty())
                    place.members.push_back(one->path);
        }
    }

    [[nodiscard]] bool is_stored_column() const { return is_stored_; }

    [[nodiscard]] bool may_be_secret(const Json& value) const {
        const auto text = registers::write_compared_value(value);
        return value.boolean() == nullptr && text.find_first_not_of("0.") != std::string::npos &&
               !std::ranges::contains(choices_, text);
    }

    /// Returns an original without an id if the value has none.
    [[nodiscard]] Original find(const Json& value) const {
        for (const auto& place : places_)
            for (const auto& member : place.members)
                if (auto found = find_in(place, member, value)) return std::move(*found);
        return {};
    }

  private:
    struct Place {
        std::string collection;
        registers::SharedTable description;
        std::vector<std::string> members;
    };

    [[nodiscard]] std::optional<Original> find_in(const Place& place, const std::string& member,
                                                  const Json& value) const {
        const auto& block = queries_.block();
        api::PrivateReader reader{node_, caller_, place.collection, &queries_};
        api::RecordRequest request{{.collection = place.collection,
                                    .filters = {{member, registers::Operator::eq, value}},
                                    .limit = 1},
                                   caller_};
        if (reader.refuse() ||
            api::complete_query(request, *place.description, queries_, node_, &reader))
            return std::nullopt;
        const auto page = queries_.list_records(request.query);
        if (!page || page->rows.empty()) return std::nullopt;
        const auto& row = page->rows.front();
        const auto record =
            place.description->lineage.current_form(base::parse_json(row.text).value());
        const auto* digest = contract::digest_in(base::loose::member_or_null(record, member));
        if (digest == nullptr) return std::nullopt;
        const ledger::RecordKey key{place.collection, row.key};
        const auto id = block.digests.find_id(key, *digest, queries_.height());
        return id ? std::optional{Original{id, key}} : std::nullopt;
    }

    api::Queries& queries_;
    const engine::View& node_;
    api::Caller caller_;
    bool is_stored_ = false;
    std::vector<std::string> choices_;
    std::vector<Place> places_;
};

SavedView renew_originals(SavedView view, api::Queries& queries, const engine::View& node,
                          bool checks_rights) {
    auto copies = view.list_values();
    for (auto& [filter, value, original] : copies) {
        if (!has_lost_original(original, view.owner, node) &&
            !(checks_rights && is_closed_by_rights(original, view, queries, node)))
            continue;
        const OriginalSearch search{view, view.filters[filter], queries, node};
        // A change of type can have made the text a choice.
        const bool is_secret = search.may_be_secret(value);
        original = is_secret ? search.find(value) : Original{};
        if (is_secret && !original.id) value = Json{};
    }
    view.set_values(copies);
    return view;
}

}  // namespace

void find_originals(SavedView& view, const std::vector<FilterValue>& earlier, api::Queries& queries,
                    const engine::View& node) {
    auto copies = view.list_values();
    for (auto& [filter, value, original] : copies) {
        const OriginalSearch search{view, view.filters[filter], queries, node};
        if (!search.may_be_secret(value)) continue;
        original = search.find(value);
        const auto known = std::ranges::find(earlier, value, &FilterValue::value);
        if (!original.id && known != earlier.end()) original = known->original;
        // The user has picked it from a record, so it was erased while the page was open.
        if (!original.id && view.filters[filter].op == registers::Operator::in &&
            search.is_stored_column())
            value = Json{};
    }
    view.set_values(copies);
}

bool has_lost_originals(const SavedViews& views, const engine::View& node) {
    return std::ranges::any_of(views, [&](const SavedView& view) {
        const auto is_lost = [&](const auto& original) {
            return has_lost_original(original, view.owner, node);
        };
        return has_revoked_owner(view, node) || std::ranges::any_of(view.originals, is_lost);
    });
}

void follow_erasures(SavedViews& views, api::Queries& queries, const engine::View& node,
                     const std::optional<base::WalletId>& asker) {
    std::erase_if(views, [&](const SavedView& view) { return has_revoked_owner(view, node); });
    for (auto& view : views) view = renew_originals(view, queries, node, view.owner == asker);
}

}  // namespace own_views
