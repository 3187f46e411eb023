// SPDX-License-Identifier: Apache-2.0
#include "private_data/item.hpp"

#include <algorithm>

#include "private_data/fields.hpp"

namespace private_data {

namespace {

constexpr std::size_t kGroupBytes = 16;

constexpr std::size_t kOffsetBytes = 6;
constexpr std::size_t kLengthBytes = 3;
constexpr std::size_t kPartyBytes = 3;
static_assert(Item::kEncodedBytes ==
              2 + kOffsetBytes + kLengthBytes + (2 * kTimeBytes) + kPartyBytes);

// The second byte has the kind of the copy and these bits.
constexpr unsigned kCopyKindMask = 3;
constexpr unsigned kCopyBit = 4;
constexpr unsigned kOnlyHereBit = 8;
constexpr unsigned kNeedsCopyBit = 16;

base::Hash key_in_group(base::Hash group, const base::Hash& member) {
    std::copy_n(member.begin(), kGroupBytes, group.begin() + kGroupBytes);
    return group;
}

}  // namespace

Party Item::party() const { return copy ? Party{copy->keeper, copy->opener} : Party{depositor}; }

std::string Item::encode(std::size_t party_number) const {
    std::string bytes;
    append_number(bytes, static_cast<unsigned>(kind), 1);
    append_number(bytes,
                  (copy ? static_cast<unsigned>(copy->kind) | kCopyBit : 0) |
                      (is_only_here ? kOnlyHereBit : 0) | (needs_copy ? kNeedsCopyBit : 0),
                  1);
    append_number(bytes, line.offset, kOffsetBytes);
    append_number(bytes, line.length, kLengthBytes);
    append_time(bytes, received);
    append_number(bytes, party_number, kPartyBytes);
    append_time(bytes, copy ? copy->confirmed : base::Time{});
    return bytes;
}

Item Item::decode(const base::Hash& key, std::string_view bytes,
                  const std::vector<Party>& parties) {
    FieldReader fields{bytes};
    // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): `encode` wrote the bytes
    Item item{static_cast<Kind>(fields.take_number(1)), key};
    const auto bits = fields.take_number(1);
    item.is_only_here = (bits & kOnlyHereBit) != 0;
    item.needs_copy = (bits & kNeedsCopyBit) != 0;
    item.line.offset = fields.take_number(kOffsetBytes);
    item.line.length = fields.take_number(kLengthBytes);
    item.received = fields.take_time();
    const auto& [wallet, opener] = parties.at(fields.take_number(kPartyBytes));
    if (item.kind == Kind::value) item.id = {key};
    if (item.kind == Kind::deposit) item.depositor = wallet;
    if ((bits & kCopyBit) != 0)
        item.copy =
            Copy{static_cast<Copy::Kind>(bits & kCopyKindMask), wallet, fields.take_time(), opener};
    return item;
}

base::Hash first_deposit_key(const base::ValueId& id, const wire::ReaderId& reader) {
    return key_in_group(base::sha256_of({base::view(id.hash), base::view(reader.hash)}), {});
}

base::Hash deposit_key(const base::ValueId& id, const wire::ReaderId& reader,
                       const base::WalletId& from) {
    return key_in_group(first_deposit_key(id, reader), from.hash);
}

base::Hash token_key(const wire::ReaderId& id) { return key_in_group({}, id.hash); }

bool is_same_group(const base::Hash& a, const base::Hash& b) {
    return std::equal(a.begin(), a.begin() + kGroupBytes, b.begin());
}

}  // namespace private_data
