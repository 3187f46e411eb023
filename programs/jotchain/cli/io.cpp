// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/io.hpp"

#include <algorithm>
#include <cstdio>

#include "base/invisible.hpp"

namespace programs {

namespace {

void print_to(std::FILE* file, std::string_view text) {
    const auto line = base::escape_invisible(text) + '\n';
    std::fwrite(line.data(), 1, line.size(), file);
    std::fflush(file);
}

}  // namespace

void print(std::string_view line) { print_to(stdout, line); }

void print_error(std::string_view line) { print_to(stderr, line); }

void print_row(std::string_view name, std::string_view value) {
    constexpr std::size_t kNameWidth = 16;
    std::string line{name};
    line.resize(std::max(line.size() + 1, kNameWidth), ' ');
    print(line += value);
}

void print_json(const base::Json& json) { print(base::write_json(json)); }

}  // namespace programs
