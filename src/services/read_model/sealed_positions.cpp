// SPDX-License-Identifier: Apache-2.0
#include "read_model/sealed_positions.hpp"

#include <cstddef>

#include "base/hash.hpp"
#include "jose/gcm.hpp"
#include "ledger/base_format.hpp"
#include "os/random.hpp"

namespace read_model {

namespace {

constexpr std::size_t kPositionNonceBytes = 12;
/// The longest sort key then still fits into a parameter of the API.
constexpr std::size_t kPositionPaddingBytes = 128;

std::string hash_to_bytes(const std::string& bytes) {
    return std::string{base::view(base::sha256(bytes))};
}

std::string derive_position_key(const api::RecordQuery& query) {
    static const jose::Secret kOfProcess{os::random_bytes(sizeof(base::Hash))};
    return hash_to_bytes(kOfProcess.bytes + hash_to_bytes(base::write_json(base::Json::Array{
                                                query.caller, query.collection, query.sort})));
}

}  // namespace

std::string seal_position(const api::RecordQuery& query, const Cursor& position) {
    auto plain = std::string{ledger::stored_bytes(position.record)} + position.sort_key + '\1';
    plain.resize((plain.size() / kPositionPaddingBytes + 1) * kPositionPaddingBytes);
    const jose::Secret key{derive_position_key(query)};
    const auto nonce = hash_to_bytes(key.bytes + plain).substr(0, kPositionNonceBytes);
    return nonce + jose::seal_gcm(key, nonce, plain);
}

std::optional<Cursor> open_position(const api::RecordQuery& query, std::string_view sealed) {
    if (sealed.size() < kPositionNonceBytes) return std::nullopt;
    auto plain =
        jose::open_gcm(jose::Secret{derive_position_key(query)},
                       sealed.substr(0, kPositionNonceBytes), sealed.substr(kPositionNonceBytes));
    if (!plain) return std::nullopt;
    plain->erase(plain->rfind('\1'));
    return Cursor{plain->substr(sizeof(Cursor::record)),
                  ledger::stored_value<std::int64_t>(*plain)};
}

}  // namespace read_model
