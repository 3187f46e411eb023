// SPDX-License-Identifier: Apache-2.0
#include "backup/own_files.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <stdexcept>
#include <system_error>

#include "base/hash.hpp"
#include "os/file.hpp"
#include "os/whole_file.hpp"
#include "text/input_limits.hpp"

namespace backup {

namespace {

std::optional<std::string> read_if_possible(const std::string& home, const char* name) try {
    return read_own_file(home, name);
} catch (const std::runtime_error&) {
    return std::nullopt;
}

}  // namespace

std::optional<std::string> read_own_file(const std::string& home, const char* name) try {
    const auto path = home + '/' + name;
    const os::File file{path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK};
    std::string content;
    while (os::read_some(file, 4'096, content))
        if (content.size() > text::kKeyFileLimit.bytes)
            throw std::runtime_error{path + " is too large, so it is damaged. Delete it."};
    return content;
} catch (const std::system_error& error) {
    if (error.code() != std::errc::no_such_file_or_directory) throw;
    return std::nullopt;
}

base::Json read_own_json(const std::string& home, const char* name) {
    return base::parse_json(read_if_possible(home, name).value_or("")).value_or(base::Json{});
}

void write_own_json(const std::string& home, const char* name, const base::Json& json) {
    const auto path = home + '/' + name;
    // The node and a command can write at the same time.
    os::write_file(path, base::write_json(json) + '\n', 0600,
                   path + '.' + std::to_string(::getpid()));
}

std::string hash_own_file(const std::string& home, const char* name) {
    const auto content = read_if_possible(home, name);
    return content ? base::hex(base::sha256(*content)) : "";
}

}  // namespace backup
