// SPDX-License-Identifier: Apache-2.0
#include "plain_api/turns.hpp"

#include <utility>

namespace plain_api {

Turns::Turn::Turn(Turns& turns, std::string name) : turns_{turns}, name_{std::move(name)} {
    std::unique_lock lock{turns_.mutex_};
    auto& queue = turns_.queues_[name_];
    const auto ticket = queue.next_ticket++;
    queue.moved.wait(lock, [&] { return queue.served_ticket == ticket; });
}

Turns::Turn::~Turn() {
    const std::scoped_lock lock{turns_.mutex_};
    const auto queue = turns_.queues_.find(name_);
    if (++queue->second.served_ticket == queue->second.next_ticket)
        turns_.queues_.erase(queue);
    else
        queue->second.moved.notify_all();
}

}  // namespace plain_api
