// SPDX-License-Identifier: Apache-2.0
#include "swarm/encrypted/key_messages.hpp"

#include "base/bencode.hpp"

namespace swarm {

std::string encode_key_message(const KeyMessage& message) {
    base::Bencode::Dict members{{"file", base::view(message.file.hash)},
                                {"t", message.key ? "key" : "get_key"}};
    if (const auto& key = message.key) {
        members.emplace("key", base::view(key->key));
        members.emplace("length", key->bytes);
        members.emplace("torrent", base::view(key->torrent.hash));
    }
    return base::write_bencode(members);
}

std::optional<KeyMessage> decode_key_message(std::string_view bytes) {
    constexpr std::size_t kBytesMax = 256;
    if (bytes.size() > kBytesMax || !bytes.starts_with("d4:file32:")) return std::nullopt;
    const auto value = base::parse_bencode(bytes).value_or(base::Bencode{});
    const auto hash = [&](std::string_view name) {
        const auto* member = value.find(name);
        return base::hash_from_bytes(member && member->bytes() ? *member->bytes() : "")
            .value_or(base::Hash{});
    };
    KeyMessage message{{hash("file")}, std::nullopt};
    if (const auto* length = value.find("length");
        length && length->integer() && *length->integer() > 0)
        message.key = FileKey{hash("key"), {hash("torrent")}, *length->integer()};
    return encode_key_message(message) == bytes ? std::optional{message} : std::nullopt;
}

}  // namespace swarm
