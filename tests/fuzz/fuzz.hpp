// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/assert.hpp"

/// Must be true for every input.  If it is not, libFuzzer saves the input.
#define CHECK(condition) JOT_ASSERT(condition)

/// Begins the function that libFuzzer calls with each input.
#define FUZZ(input)                                                                     \
    static void fuzz(std::string_view input);                                           \
    extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) { \
        fuzz({reinterpret_cast<const char*>(data), size});                              \
        return 0;                                                                       \
    }                                                                                   \
    static void fuzz(std::string_view input)
