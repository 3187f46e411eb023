// SPDX-License-Identifier: Apache-2.0
#include "wallet/file.hpp"

#include <fcntl.h>

#include <system_error>

#include "os/file.hpp"
#include "os/whole_file.hpp"
#include "text/input_limits.hpp"
#include "wallet/error.hpp"

namespace wallet {

namespace fs = std::filesystem;

std::string read_file(const fs::path& path, std::size_t bytes_max) {
    const os::File file{path, O_RDONLY};
    std::string text;
    while (text.size() <= bytes_max && os::read_some(file, bytes_max + 1 - text.size(), text)) {
    }
    if (text.size() <= bytes_max) return text;
    auto limit = text::kKeyFileLimit;
    limit.bytes = bytes_max;
    std::error_code has_no_size;
    const auto size = fs::file_size(path, has_no_size);
    throw Error{text::describe_excess(path.string(), limit,
                                      has_no_size ? std::nullopt : std::optional{size})};
}

void write_new_file(const fs::path& path, std::string_view text) {
    if (!os::write_new_file(path, text, 0600))
        throw Error{path.string() + " already exists. It was not overwritten."};
}

}  // namespace wallet
