// SPDX-License-Identifier: Apache-2.0
// Only this file is compiled with the path of the checkout.  Therefore, ccache can share all other
// object files between checkouts.
#include "tests/source_tree.hpp"

#include <fstream>
#include <iterator>
#include <stdexcept>

namespace source_tree {

std::string read(const std::string& path) {
    const auto full_path = JOT_SOURCE_DIR "/" + path;
    std::ifstream in{full_path, std::ios::binary};
    if (!in) throw std::runtime_error{"cannot read " + full_path};
    return {std::istreambuf_iterator<char>{in}, {}};
}

}  // namespace source_tree
