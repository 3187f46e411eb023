// SPDX-License-Identifier: Apache-2.0
#include "backup/output.hpp"

#include <algorithm>

#include "os/file.hpp"

namespace backup {

BackupFile Output::write_text(const std::string& name, std::string_view text) {
    return write(name, [text](const Sink& to) { to(text); });
}

BackupFile Output::copy(const std::string& name, const os::File& from, std::int64_t bytes_max) {
    constexpr std::int64_t kPartBytes = 256 * 1024;
    return write(name, [&](const Sink& to) {
        std::string part;
        for (auto left = bytes_max; left > 0; left -= std::ssize(part)) {
            part.clear();
            if (!os::read_some(from, static_cast<std::size_t>(std::min(left, kPartBytes)), part))
                return;
            to(part);
        }
    });
}

}  // namespace backup
