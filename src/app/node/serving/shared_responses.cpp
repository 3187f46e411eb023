// SPDX-License-Identifier: Apache-2.0
#include "node/serving/shared_responses.hpp"

#include <utility>

namespace node {

namespace {

/// A response that counts in `bytes` as long as it exists.
struct CountedResponse {
    api::Response response;
    std::shared_ptr<std::atomic<std::size_t>> bytes;

    CountedResponse(api::Response r, std::shared_ptr<std::atomic<std::size_t>> b)
        : response{std::move(r)}, bytes{std::move(b)} {
        *bytes += response.body.size();
    }
    CountedResponse(const CountedResponse&) = delete;
    CountedResponse& operator=(const CountedResponse&) = delete;
    ~CountedResponse() { *bytes -= response.body.size(); }
};

}  // namespace

ResponsePtr SharedResponses::find(const std::shared_ptr<const void>& state,
                                  const std::string& target) {
    const std::scoped_lock lock{mutex_};
    return find_locked(state, target);
}

ResponsePtr SharedResponses::find_locked(const std::shared_ptr<const void>& state,
                                         const std::string& target) {
    // Compares the owners, because a new state may have the address of a deleted one.
    if (state_.owner_before(state) || state.owner_before(state_)) {
        state_ = state;
        responses_.clear();
    }
    const auto at = responses_.find(target);
    return at == responses_.end() ? nullptr : at->second.lock();
}

ResponsePtr SharedResponses::admit(api::Response response) {
    const std::scoped_lock lock{mutex_};
    return admit_locked(std::move(response));
}

ResponsePtr SharedResponses::admit_locked(api::Response response) {
    const auto size = response.body.size();
    if (size < kLargeResponseBytes)
        return std::make_shared<const api::Response>(std::move(response));
    if (*bytes_ > 0 && *bytes_ + size > bytes_max_) return nullptr;
    response.body.shrink_to_fit();
    const auto counted = std::make_shared<const CountedResponse>(std::move(response), bytes_);
    return {counted, &counted->response};
}

ResponsePtr SharedResponses::add(const std::shared_ptr<const void>& state,
                                 const std::string& target, api::Response response) {
    const std::scoped_lock lock{mutex_};
    // Another thread may have added the same response in the meantime.
    if (auto same = find_locked(state, target)) return same;
    auto admitted = admit_locked(std::move(response));
    if (admitted == nullptr || admitted->body.size() < kLargeResponseBytes) return admitted;
    std::erase_if(responses_, [](const auto& entry) { return entry.second.expired(); });
    responses_[target] = admitted;
    return admitted;
}

}  // namespace node
