// SPDX-License-Identifier: Apache-2.0
#include "node/storage/disk_space.hpp"

#include <algorithm>

#include "base/no_space.hpp"

namespace node {

std::int64_t DiskSpace::free_bytes() const { return static_cast<std::int64_t>(disk_.free_bytes()); }

void DiskSpace::delete_previous_base() {
    base::write_if_space([this] {
        if (store_.delete_previous_base())
            log_.write("base_deleted", "deleted the previous base file to free disk space");
    });
}

std::int64_t DiskSpace::make_space_for(std::int64_t bytes) {
    const auto needed = bytes + (2 * reserve_);
    if (free_bytes() < needed) delete_previous_base();
    return std::max<std::int64_t>(needed - free_bytes(), 0);
}

void DiskSpace::measure() {
    const bool is_short =
        make_space_for(0) > 0 && free_bytes() < (is_low_ ? resume_bytes() : reserve_);
    const bool is_low_now = is_short || std::chrono::steady_clock::now() < low_until_;
    if (is_low_now == is_low_) return;
    is_low_ = is_low_now;
    if (!is_low_) return log_.write("disk_free", "The disk has enough space. The node resumes.");
    log_.write("disk_low",
               "The disk is nearly full. The node serves reads, but does not mine, vote, or accept "
               "transactions and blocks. It resumes when more than " +
                   std::to_string(resume_bytes() >> 20) + " MiB are free.",
               base::Json::object(), logging::Level::warning);
}

void DiskSpace::write_has_failed() {
    low_until_ = std::chrono::steady_clock::now() + std::chrono::seconds{5};
    delete_previous_base();
    measure();
}

}  // namespace node
