// SPDX-License-Identifier: Apache-2.0
#include "own_views/view_file.hpp"

#include <cstddef>
#include <utility>

#include "base/loose_json.hpp"
#include "jose/gcm.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"

namespace own_views {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kViewNonceBytes = 12;
constexpr std::size_t kViewFileBytesMax = 32U << 20U;

Json write_view_entry(const SavedView& view) {
    Json::Array originals;
    Json::Array records;
    for (const auto& one : view.originals) {
        originals.emplace_back(one.id ? one.id->hex() : "");
        records.push_back(
            Json::object({{"collection", one.record.collection}, {"key", one.record.key}}));
    }
    return Json::object({{"originals", std::move(originals)},
                         {"owner", view.owner.hex()},
                         {"records", std::move(records)},
                         {"view", view.to_json()}});
}

std::optional<SavedView> read_view_entry(const Json& entry) {
    const auto owner = base::id_from_hex<base::WalletId>(loose::text_or_empty(entry, "owner"));
    auto view =
        owner ? SavedView::parse(*owner, loose::member_or_null(entry, "view")) : std::nullopt;
    const auto originals = loose::list_texts(entry, "originals");
    if (!view || originals.size() != view->originals.size()) return std::nullopt;
    auto records = loose::items_or_none(loose::member_or_null(entry, "records"));
    records.resize(originals.size());
    for (std::size_t i = 0; i < originals.size(); ++i) {
        auto& original = view->originals[i];
        if (const auto id = base::id_from_hex<base::ValueId>(originals[i])) original.id = *id;
        original.record = {loose::text_or_empty(records[i], "collection"),
                           loose::text_or_empty(records[i], "key")};
    }
    return view;
}

}  // namespace

std::optional<SavedViews> read_view_file(const std::string& path, const jose::Secret& key) {
    const auto bytes = os::read_file(path, kViewFileBytesMax);
    if (!bytes) return SavedViews{};
    if (bytes->size() < kViewNonceBytes) return std::nullopt;
    const auto text =
        jose::open_gcm(key, bytes->substr(0, kViewNonceBytes), bytes->substr(kViewNonceBytes));
    const auto entries = base::parse_json(text.value_or(""));
    if (!entries) return std::nullopt;
    SavedViews views;
    for (const Json& entry : loose::items_or_none(*entries)) {
        auto view = read_view_entry(entry);
        if (!view) return std::nullopt;
        views.push_back(std::move(*view));
    }
    return views;
}

void write_view_file(const std::string& path, const jose::Secret& key, const SavedViews& views) {
    Json::Array entries;
    entries.reserve(views.size());
    for (const auto& view : views) entries.push_back(write_view_entry(view));
    const auto nonce = os::random_bytes(kViewNonceBytes);
    os::write_file(path, nonce + jose::seal_gcm(key, nonce, base::write_json(entries)), 0600);
}

}  // namespace own_views
