// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <condition_variable>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>

namespace plain_api {

/// Locks with names.  Threads get each lock in the order in which they have asked for it.
class Turns {
  public:
    /// Waits for the lock, and holds it until it is destroyed.
    class Turn {
      public:
        Turn(Turns& turns, std::string name);
        Turn(const Turn&) = delete;
        Turn& operator=(const Turn&) = delete;
        ~Turn();

      private:
        Turns& turns_;
        std::string name_;
    };

  private:
    struct Queue {
        std::uint64_t next_ticket = 0;
        std::uint64_t served_ticket = 0;
        std::condition_variable moved = {};
    };

    std::mutex mutex_;
    std::map<std::string, Queue> queues_;  // only those that are held
};

}  // namespace plain_api
