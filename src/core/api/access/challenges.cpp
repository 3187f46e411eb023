// SPDX-License-Identifier: Apache-2.0
#include "api/access/challenges.hpp"

#include <charconv>

#include "api/access/credentials.hpp"

namespace api {

namespace {

// A challenge consists of its expiry in decimal digits, random bytes, and the tag of both.
constexpr std::size_t kExpiryBytes = 16;
constexpr std::size_t kTaggedBytes = kExpiryBytes + Challenges::kRandomBytes;
constexpr std::size_t kChallengeTagBytes = 16;

}  // namespace

/// The content has a fixed length and the hash is truncated, so a length extension is impossible.
std::string Challenges::tag_of(std::string_view content) const {
    const auto hash = base::sha256_of({secret_, content});
    return std::string{base::view(hash).substr(0, kChallengeTagBytes)};
}

std::string Challenges::issue(std::string_view random, base::Time now) const {
    auto content = std::to_string(now.seconds + kSeconds);
    content.resize(kExpiryBytes, ' ');
    content += random;
    return base::base64url(content + tag_of(content));
}

bool Challenges::is_open(const std::string& nonce, base::Time now) const {
    const auto bytes = base::base64url_decode(nonce);
    if (!bytes || bytes->size() != kTaggedBytes + kChallengeTagBytes) return false;
    if (!is_same_secret(bytes->substr(kTaggedBytes), tag_of(bytes->substr(0, kTaggedBytes))))
        return false;
    base::Time expiry;
    std::from_chars(bytes->data(), bytes->data() + kExpiryBytes, expiry.seconds);
    return now < expiry && !used_.contains(nonce);
}

void Challenges::mark_used(const std::string& nonce, base::Time now) {
    std::erase_if(used_, [now](const auto& entry) { return entry.second < now; });
    used_.emplace(nonce, base::Time{now.seconds + kSeconds});
}

}  // namespace api
