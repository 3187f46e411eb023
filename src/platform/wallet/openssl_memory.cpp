// SPDX-License-Identifier: Apache-2.0
#include "wallet/openssl_memory.hpp"

#include <malloc.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>

namespace wallet {

namespace {

void* allocate_block(std::size_t size, const char* /*file*/, int /*line*/) {
    return std::malloc(size);
}

void wipe_and_free_block(void* block, const char* /*file*/, int /*line*/) {
    if (block == nullptr) return;
    explicit_bzero(block, malloc_usable_size(block));
    std::free(block);
}

void* resize_block(void* block, std::size_t size, const char* file, int line) {
    if (block == nullptr) return std::malloc(size);
    void* copy = nullptr;
    if (size > 0) {
        copy = std::malloc(size);
        if (copy == nullptr) return nullptr;
        std::memcpy(copy, block, std::min(size, malloc_usable_size(block)));
    }
    wipe_and_free_block(block, file, line);
    return copy;
}

}  // namespace

void enable_wiping_in_openssl() {
    CRYPTO_set_mem_functions(allocate_block, resize_block, wipe_and_free_block);
}

}  // namespace wallet
