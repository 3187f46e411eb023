// SPDX-License-Identifier: Apache-2.0
#include "node/vouching/log_key.hpp"

#include <stdexcept>

#include "base/base64.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"

namespace node {

using vouchers::NoteKey;

std::string expand_origin(std::string origin, const NoteKey& key) {
    constexpr std::string_view mark = "{key}";
    if (const auto at = origin.find(mark); at != std::string::npos)
        origin.replace(at, mark.size(), base::hex(base::sha256(key.bytes)));
    return origin;
}

LogKey open_log_key(const std::string& home, const std::string& origin) {
    constexpr std::size_t kSeedBytes = 32;
    const auto path = home + '/' + kLogKeyFile;
    if (const auto text = os::read_file(path, 4096)) {
        const auto lines = vouchers::split_at(*text + '\n', '\n');
        const auto key = NoteKey::parse(lines[0], NoteKey::Kind::log);
        const auto seed = base::base64_decode(lines[1]).value_or("");
        if (!key || seed.size() != kSeedBytes || public_key_of(key->name, key->kind, seed) != *key)
            throw std::runtime_error{"The file log.key is damaged. Restore it from a backup."};
        return {*key, seed};
    }
    const auto seed = os::random_bytes(kSeedBytes);
    auto key = public_key_of("", NoteKey::Kind::log, seed);
    key.name = expand_origin(origin, key);
    if (!vouchers::is_key_name(key.name))
        throw std::invalid_argument{
            "An origin has up to 255 ASCII characters, without spaces and without +."};
    os::write_file(path, key.text() + '\n' + base::base64(seed) + '\n', 0600);
    return {key, seed};
}

}  // namespace node
