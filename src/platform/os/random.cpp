// SPDX-License-Identifier: Apache-2.0
#include "os/random.hpp"

#include <openssl/rand.h>

#include <stdexcept>

namespace os {

std::string random_bytes(std::size_t count) {
    std::string bytes(count, '\0');
    auto* const data = reinterpret_cast<unsigned char*>(bytes.data());
    if (RAND_priv_bytes_ex(nullptr, data, count, 0) != 1)
        throw std::runtime_error{"Cannot get random numbers from the operating system."};
    return bytes;
}

}  // namespace os
