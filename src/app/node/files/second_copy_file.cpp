// SPDX-License-Identifier: Apache-2.0
#include "node/files/second_copy_file.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "os/whole_file.hpp"

namespace node {

bool SecondCopyFile::exists() const { return std::filesystem::exists(path_); }

std::string SecondCopyFile::read_address() const {
    constexpr int kAddressBytesMax = 64;
    std::ifstream in{path_};
    std::string address;
    in.width(kAddressBytesMax);
    in >> address;
    return std::ranges::all_of(address, [](char c) { return c > ' ' && c <= '~'; }) ? address : "";
}

void SecondCopyFile::write(const std::string& address) const {
    os::write_file(path_, address + '\n', 0600);
}

void SecondCopyFile::remove() const { std::filesystem::remove(path_); }

}  // namespace node
