// SPDX-License-Identifier: Apache-2.0
#include "private_data/content.hpp"

#include <cstdint>

#include "contract/disclosure.hpp"
#include "jose/gcm.hpp"
#include "ledger/private_values/digests.hpp"
#include "private_data/fields.hpp"
#include "private_data/old_lines.hpp"
#include "private_data/packed_disclosure.hpp"

namespace private_data {

namespace {

constexpr char kEscape = '=';
constexpr char kEscapedBit = 0x40;

// The first byte of the plaintext has the kind and these flags.
constexpr unsigned kKindMask = 3;
constexpr unsigned kNeedsCopyFlag = 4;
constexpr unsigned kCopyFlag = 8;
constexpr unsigned kPackedFlag = 16;

/// Newlines end lines, spaces erase them, and zeros are the sign of a torn write.
void append_escaped(std::string& line, std::string_view bytes) {
    line.reserve(line.size() + (2 * bytes.size()));
    for (const char byte : bytes)
        if (byte == '\n' || byte == ' ' || byte == '\0' || byte == kEscape)
            line += {kEscape, static_cast<char>(byte ^ kEscapedBit)};
        else
            line += byte;
}

std::string unescape(std::string_view text) {
    std::string bytes;
    bytes.reserve(text.size());
    for (auto at = text.find(kEscape); at != text.npos && at + 1 < text.size();
         at = text.find(kEscape)) {
        bytes.append(text.substr(0, at)).push_back(static_cast<char>(text[at + 1] ^ kEscapedBit));
        text.remove_prefix(at + 2);
    }
    bytes += text;
    return bytes;
}

std::string name_line(const Content& content) {
    auto key = content.id.hash;
    if (content.kind == Item::Kind::token) key = content.reader.hash;
    if (content.kind == Item::Kind::deposit)
        key = base::sha256_of({base::view(content.id.hash), base::view(content.reader.hash),
                               base::view(content.depositor.hash)});
    return base::hex(base::view(key).substr(0, kNameDigits / 2));
}

base::ValueId derive_id(const Content& value) {
    return ledger::value_id(value.origin.transaction, contract::digest_of(value.text));
}

std::string write_plaintext(const Content& content) {
    const auto kind = content.kind.value();
    const auto packed = kind == Item::Kind::value && derive_id(content) == content.id
                            ? pack_disclosure(content.text)
                            : std::nullopt;
    std::string bytes;
    append_number(bytes,
                  static_cast<unsigned>(kind) | (content.needs_copy ? kNeedsCopyFlag : 0) |
                      (content.copy ? kCopyFlag : 0) | (packed ? kPackedFlag : 0),
                  1);
    append_time(bytes, content.origin.received);
    bytes += base::view(content.origin.transaction.hash);
    if (const auto& copy = content.copy) {
        append_number(bytes, static_cast<unsigned>(copy->kind), 1);
        append_time(bytes, copy->confirmed);
        bytes += base::view(copy->keeper.hash);
        if (copy->kind == Copy::Kind::deposit) bytes += base::view(copy->opener.hash);
    }
    if (kind != Item::Kind::value) bytes += base::view(content.reader.hash);
    if (kind == Item::Kind::deposit) bytes += base::view(content.depositor.hash);
    if (packed)
        bytes += *packed;
    else
        bytes.append(base::view(content.id.hash)).append(content.text);
    return bytes;
}

Content read_plaintext(std::string_view bytes) {
    FieldReader fields{bytes};
    const auto flags = fields.take_number(1);
    Content content{.kind = static_cast<Item::Kind>(flags & kKindMask),
                    .needs_copy = (flags & kNeedsCopyFlag) != 0};
    content.origin.received = fields.take_time();
    content.origin.transaction = {fields.take_hash()};
    if ((flags & kCopyFlag) != 0) {
        auto& copy = content.copy.emplace();
        copy.kind = static_cast<Copy::Kind>(fields.take_number(1));
        copy.confirmed = fields.take_time();
        copy.keeper = {fields.take_hash()};
        if (copy.kind == Copy::Kind::deposit) copy.opener = {fields.take_hash()};
    }
    if (content.kind != Item::Kind::value) content.reader = {fields.take_hash()};
    if (content.kind == Item::Kind::deposit) content.depositor = {fields.take_hash()};
    if ((flags & kPackedFlag) != 0) {
        content.text = unpack_disclosure(fields.rest());
        content.id = derive_id(content);
    } else {
        content.id = {fields.take_hash()};
        content.text = fields.rest();
    }
    return content;
}

}  // namespace

Content Content::of_value(const base::ValueId& id, const Origin& origin,
                          const std::string& disclosure, const std::optional<Copy>& copy,
                          bool needs_copy) {
    return {Item::Kind::value, disclosure, id, origin, copy, needs_copy};
}

Content Content::of_deposit(const wire::PrivateItem& deposit, const base::WalletId& from,
                            base::Time received) {
    return {.kind = Item::Kind::deposit,
            .text = deposit.text,
            .id = deposit.id,
            .origin = {deposit.transaction, received},
            .reader = deposit.reader,
            .depositor = from};
}

Content Content::of_token(const wire::ReaderId& id, const std::string& token) {
    return {.kind = Item::Kind::token, .text = token, .reader = id};
}

Item Content::describe(const Line& line) const {
    Item item{kind.value(), id.hash, line, {}, origin.received, depositor, copy};
    switch (item.kind) {
        case Item::Kind::value:
            item.id = id;
            item.is_only_here = needs_copy || !copy;
            item.needs_copy = needs_copy;
            break;
        case Item::Kind::deposit: item.key = deposit_key(id, reader, depositor); break;
        case Item::Kind::token: item.key = token_key(reader); break;
    }
    return item;
}

std::string Content::encrypt(const jose::DataKeys& keys, std::string_view nonce) const {
    auto line = name_line(*this) + ' ';
    append_escaped(line, nonce);
    append_escaped(line, jose::seal_gcm(keys.store, nonce, write_plaintext(*this)));
    return line;
}

std::optional<Content> Content::decrypt(std::string_view line, const jose::DataKeys& keys) {
    if (is_old_line(line)) return decrypt_old_line(line, keys);
    if (line.find(' ') != kNameDigits) return std::nullopt;
    const auto bytes = unescape(line.substr(kNameDigits + 1));
    if (bytes.size() < kLineNonceBytes) return std::nullopt;
    const std::string_view sealed = bytes;
    const auto plaintext = jose::open_gcm(keys.store, sealed.substr(0, kLineNonceBytes),
                                          sealed.substr(kLineNonceBytes));
    if (!plaintext) return std::nullopt;
    auto content = read_plaintext(*plaintext);
    // A line with a wrong name would escape its deletion from the continuous backup.
    if (!line.starts_with(name_line(content))) return std::nullopt;
    return content;
}

}  // namespace private_data
