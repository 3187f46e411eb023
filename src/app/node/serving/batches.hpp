// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>

#include "api/endpoints.hpp"
#include "http/http_server.hpp"
#include "node/event_queue.hpp"

namespace node {

/// Queues all transactions of a batch at once, so that none waits for the disk or for the copies of
/// an earlier one.  Responds when each has its answer.
///
/// The engine never sees the transactions after the first refusal.  Their sender signs their
/// actions again, possibly with other numbers, so a late copy of the batch must not apply them.
/// `on_refusal` gets the index of that refusal.
void submit_batch(api::SubmitBatch batch, EventQueue& queue, http::Respond respond,
                  bool has_backups = false, std::function<void(std::size_t)> on_refusal = {});

}  // namespace node
