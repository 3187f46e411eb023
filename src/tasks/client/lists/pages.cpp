// SPDX-License-Identifier: Apache-2.0
#include "client/lists/pages.hpp"

#include <future>
#include <set>
#include <unordered_set>

#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"

namespace client {

using base::Json;

namespace {

/// Notices that a node repeats itself, so that its list would never end.
class PagingProgress {
  public:
    /// Throws RefusedError.
    void check(const Json& page, const std::string& cursor) {
        const auto known = items_.size();
        for (const auto& member : members_of(page))
            if (const auto* items = member.value.array())
                for (const Json& item : *items) items_.insert(identify(item));
        idle_pages_ = items_.size() == known ? idle_pages_ + 1 : 0;
        if (!cursors_.insert(cursor).second || idle_pages_ == kIdlePagesMax)
            throw RefusedError{"The node repeats its pages, so the list would never end. Try "
                               "again, or use another node."};
    }

  private:
    /// An honest node sends an empty page only after it has searched 10,000 records.
    static constexpr int kIdlePagesMax = 1'000;

    static std::size_t identify(const Json& item) {
        const Json* key = item.find(item.find("id") ? "id" : "key");
        return std::hash<std::string>{}(base::write_json(key ? *key : item));
    }

    std::set<std::string> cursors_;
    std::unordered_set<std::size_t> items_;
    int idle_pages_ = 0;  // consecutive pages without a new item
};

}  // namespace

void for_each_page(const RequestPage& request) {
    for_each_page(request, [](Json&) { return true; }, false);
}

void for_each_page(const RequestPage& request, const std::function<bool(Json&)>& use,
                   bool reads_ahead) {
    PagingProgress progress;
    auto page = request("");
    while (const Json* next = page.find("next")) {
        const auto after =
            "&after=" +
            base::percent_encode(next->string() ? *next->string() : base::write_json(*next));
        auto following = std::async(reads_ahead ? std::launch::async : std::launch::deferred,
                                    std::cref(request), after);
        if (!use(page)) return;
        progress.check(page, after);
        page = {};  // while the node works
        page = following.get();
    }
    use(page);
}

}  // namespace client
