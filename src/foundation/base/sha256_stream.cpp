// SPDX-License-Identifier: Apache-2.0
#define OPENSSL_SUPPRESS_DEPRECATED  // SHA256_*; hash.cpp says why
#include "base/sha256_stream.hpp"

#include <openssl/sha.h>

#include "base/assert.hpp"

namespace base {

struct Sha256Stream::Context : SHA256_CTX {};

Sha256Stream::Sha256Stream() : context_{std::make_unique<Context>()} {
    JOT_ASSERT(SHA256_Init(context_.get()) == 1);
}

Sha256Stream::~Sha256Stream() = default;

void Sha256Stream::add(std::string_view bytes) {
    JOT_ASSERT(SHA256_Update(context_.get(), bytes.data(), bytes.size()) == 1);
}

Hash Sha256Stream::hash() const {
    auto copy = *context_;
    Hash hash{};
    JOT_ASSERT(SHA256_Final(hash.data(), &copy) == 1);
    return hash;
}

}  // namespace base
