// SPDX-License-Identifier: Apache-2.0
#include "own_views/view_store.hpp"

#include <algorithm>
#include <cstddef>

#include "own_views/originals.hpp"
#include "own_views/view_file.hpp"
#include "private_data/snapshot.hpp"

namespace own_views {

namespace {

constexpr std::size_t kSavedViewBytesMax = 8'192;
constexpr std::size_t kSavedFiltersMax = 16;
constexpr std::size_t kSavedValuesMax = 64;
constexpr std::ptrdiff_t kViewsOfWalletMax = 50;
constexpr std::size_t kViewsOfNodeMax = 2'000;

SavedViews::iterator find_saved_view(SavedViews& views, const base::WalletId& owner,
                                     const std::string& id) {
    return std::ranges::find_if(
        views, [&](const SavedView& one) { return one.owner == owner && one.id == id; });
}

}  // namespace

SavedViews ViewStore::list(const base::WalletId& owner, const engine::View& node) {
    const std::scoped_lock lock{mutex_};
    SavedViews own;
    for (const auto& view : load(node))
        if (view.owner == owner) own.push_back(view);
    return own;
}

std::optional<std::string> ViewStore::save(SavedView view, api::Queries& queries,
                                           const engine::View& node) {
    if (view.filters.size() > kSavedFiltersMax || view.originals.size() > kSavedValuesMax ||
        base::write_json(view.to_json()).size() > kSavedViewBytesMax)
        return "A view can have 16 private filters, 64 values and 8 KiB. Remove a filter.";
    const std::scoped_lock lock{mutex_};
    auto views = load(node);
    auto slot = find_saved_view(views, view.owner, view.id);
    if (slot == views.end()) {
        if (std::ranges::count(views, view.owner, &SavedView::owner) >= kViewsOfWalletMax ||
            views.size() >= kViewsOfNodeMax)
            return "The node keeps 50 views for each person, and 2,000 in all. Remove one first.";
        slot = views.emplace(slot);
    }
    find_originals(view, slot->list_values(), queries, node);
    *slot = std::move(view);
    replace(std::move(views), node);
    return std::nullopt;
}

void ViewStore::remove(const base::WalletId& owner, const std::string& id,
                       const engine::View& node) {
    const std::scoped_lock lock{mutex_};
    auto views = load(node);
    if (const auto found = find_saved_view(views, owner, id); found != views.end())
        views.erase(found);
    replace(std::move(views), node);
}

bool ViewStore::awaits_erasures(const engine::View& node) {
    const std::scoped_lock lock{mutex_};
    return has_lost_originals(load(node), node);
}

void ViewStore::apply_erasures(api::Queries& queries, const engine::View& node,
                               const std::optional<base::WalletId>& asker) {
    const std::scoped_lock lock{mutex_};
    auto views = load(node);
    try {
        follow_erasures(views, queries, node, asker);
    } catch (...) {
        // The time of a query is limited, so the next one continues.
        replace(std::move(views), node);
        throw;
    }
    replace(std::move(views), node);
}

void ViewStore::warn(const std::string& problem) const {
    log_.write("api", "The node cannot use the saved views: " + problem, base::Json::object(),
               logging::Level::warning);
}

const SavedViews& ViewStore::load(const engine::View& node) {
    if (!views_) views_ = read_view_file(path_, node.private_values->values.disk_key());
    if (views_) return *views_;
    warn("views.bin is damaged or has another key, so the node has emptied it.");
    write_view_file(path_, node.private_values->values.disk_key(), {});
    return views_.emplace();
}

void ViewStore::replace(SavedViews views, const engine::View& node) {
    if (views == views_) return;
    write_view_file(path_, node.private_values->values.disk_key(), views);
    views_ = std::move(views);
}

}  // namespace own_views
