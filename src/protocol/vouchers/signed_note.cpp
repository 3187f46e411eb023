// SPDX-License-Identifier: Apache-2.0
#include "vouchers/signed_note.hpp"

#include <fmt/core.h>
#include <openssl/err.h>
#include <openssl/evp.h>

#include <algorithm>
#include <charconv>

#include "base/assert.hpp"
#include "base/base64.hpp"
#include "base/json.hpp"
#include "jose/openssl_call.hpp"

namespace vouchers {

namespace {

constexpr std::string_view kSignatureMark = "\u2014 ";
constexpr std::size_t kKeyIdBytes = 4;
constexpr std::size_t kKeyBytes = 32;
constexpr std::size_t kTimeBytes = 8;
constexpr std::size_t kSignatureBytes = 64;

using Ed25519Key = jose::OpenSslPtr<EVP_PKEY, EVP_PKEY_free>;
using Ed25519Context = jose::OpenSslPtr<EVP_MD_CTX, EVP_MD_CTX_free>;

Ed25519Key key_of_seed(std::string_view seed) {
    Ed25519Key key{
        EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, jose::bytes(seed), seed.size())};
    JOT_ASSERT(key != nullptr);
    return key;
}

bool is_signed_by(const NoteKey& signer, std::string_view message, std::string_view signature) {
    const Ed25519Key key{EVP_PKEY_new_raw_public_key(
        EVP_PKEY_ED25519, nullptr, jose::bytes(signer.bytes), signer.bytes.size())};
    const Ed25519Context context{EVP_MD_CTX_new()};
    const bool is_valid =
        key && EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, key.get()) == 1 &&
        EVP_DigestVerify(context.get(), jose::bytes(signature), signature.size(),
                         jose::bytes(message), message.size()) == 1;
    ERR_clear_error();
    return is_valid;
}

std::string signed_message(const Note& note, const NoteKey& key, base::Time time) {
    if (key.kind == NoteKey::Kind::log) return note.body();
    return fmt::format("cosignature/v1\ntime {}\n{}", time.seconds, note.body());
}

std::optional<Note::Signature> parse_signature(std::string_view line) {
    if (!line.starts_with(kSignatureMark)) return std::nullopt;
    const auto words = split_at(line.substr(kSignatureMark.size()), ' ');
    const auto bytes = words.size() == 2 ? base::base64_decode(words[1]) : std::nullopt;
    if (!bytes || bytes->size() <= kKeyIdBytes) return std::nullopt;
    return Note::Signature{words[0], *bytes};
}

}  // namespace

std::optional<std::int64_t> parse_size(std::string_view text) {
    std::int64_t size = -1;
    std::from_chars(text.begin(), text.end(), size);
    if (size < 0 || text.size() > 15 || std::to_string(size) != text) return std::nullopt;
    return size;
}

std::vector<std::string> split_at(std::string_view text, char separator) {
    std::vector<std::string> parts(1);
    for (const char c : text)
        if (c == separator)
            parts.emplace_back();
        else
            parts.back() += c;
    return parts;
}

bool is_key_name(std::string_view name) {
    return !name.empty() && name.size() <= 255 &&
           std::ranges::all_of(name, [](char c) { return c > ' ' && c <= '~' && c != '+'; });
}

std::optional<NoteKey> NoteKey::parse(std::string_view text, Kind kind) {
    const auto name = text.substr(0, text.find('+'));
    const auto key_at = name.size() + 2 + (2 * kKeyIdBytes);
    const auto typed =
        key_at < text.size() ? base::base64_decode(text.substr(key_at)) : std::nullopt;
    if (!is_key_name(name) || !typed || typed->size() != 1 + kKeyBytes) return std::nullopt;
    NoteKey key{std::string{name}, kind, typed->substr(1)};
    if (key.text() != text) return std::nullopt;
    return key;
}

bool NoteKey::has_other_type(std::string_view text) {
    const auto key_at = text.substr(0, text.find('+')).size() + 2 + (2 * kKeyIdBytes);
    const auto typed = base::base64_decode(text.substr(std::min(key_at, text.size()))).value_or("");
    return typed.size() > 1 + kKeyBytes && typed[0] != static_cast<char>(Kind::log) &&
           typed[0] != static_cast<char>(Kind::witness);
}

std::string NoteKey::text() const {
    return name + '+' + base::hex(id()) + '+' + base::base64(static_cast<char>(kind) + bytes);
}

std::string NoteKey::id() const {
    const auto hash = base::sha256(name + '\n' + static_cast<char>(kind) + bytes);
    return std::string{base::view(hash).substr(0, kKeyIdBytes)};
}

std::optional<Note> Note::parse(std::string_view text) {
    if (text.size() > kNoteBytesMax || !text.ends_with('\n') || !base::is_utf8(text))
        return std::nullopt;
    const auto lines = split_at(text.substr(0, text.size() - 1), '\n');
    const auto gap = std::ranges::find(lines, "");
    if (gap - lines.begin() < 3 || std::ranges::any_of(lines, base::has_control))
        return std::nullopt;
    const auto size = parse_size(lines[1]);
    const auto root = base::hash_from_bytes(base::base64_decode(lines[2]).value_or(""));
    if (!size || !root) return std::nullopt;
    Note note{lines[0], *size, *root, {lines.begin() + 3, gap}};
    if (gap == lines.end()) return note;
    for (auto line = gap + 1; line != lines.end(); ++line) {
        auto signature = parse_signature(*line);
        if (!signature) return std::nullopt;
        note.signatures.push_back(std::move(*signature));
    }
    return note;
}

std::string Note::body() const {
    auto text = fmt::format("{}\n{}\n{}\n", origin, size, base::base64(base::view(root)));
    for (const auto& line : extensions) text += line + '\n';
    return text;
}

std::string Note::text() const {
    auto text = signatures.empty() ? body() : body() + '\n';
    for (const auto& [name, bytes] : signatures)
        text += fmt::format("{}{} {}\n", kSignatureMark, name, base::base64(bytes));
    return text;
}

Checked<std::optional<base::Time>> find_signature(const Note& note, const NoteKey& key) {
    const bool is_log = key.kind == NoteKey::Kind::log;
    const auto found = std::ranges::find_if(note.signatures, [&](const auto& signature) {
        return signature.name == key.name && signature.bytes.starts_with(key.id());
    });
    if (found == note.signatures.end() || (is_log && key.name != note.origin)) return std::nullopt;
    const auto time_bytes = found->bytes.substr(kKeyIdBytes, is_log ? 0 : kTimeBytes);
    std::uint64_t seconds = 0;
    for (const char byte : time_bytes) seconds = (seconds << 8U) | static_cast<std::uint8_t>(byte);
    const base::Time time{static_cast<std::int64_t>(seconds)};
    if (seconds > kSecondsMax ||
        !is_signed_by(key, signed_message(note, key, time),
                      found->bytes.substr(kKeyIdBytes + time_bytes.size())))
        return std::unexpected{"The signature of " + key.name + " on a checkpoint is wrong."};
    return time;
}

NoteKey public_key_of(std::string name, NoteKey::Kind kind, std::string_view seed) {
    NoteKey key{std::move(name), kind, std::string(kKeyBytes, '\0')};
    auto size = kKeyBytes;
    const int result =
        EVP_PKEY_get_raw_public_key(key_of_seed(seed).get(), jose::bytes(key.bytes), &size);
    JOT_ASSERT(result == 1);
    return key;
}

void sign_note(Note& note, const NoteKey& key, std::string_view seed, base::Time time) {
    const auto message = signed_message(note, key, time);
    std::string signature(kSignatureBytes, '\0');
    auto size = signature.size();
    const auto secret = key_of_seed(seed);
    const Ed25519Context context{EVP_MD_CTX_new()};
    const bool is_signed =
        EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, secret.get()) == 1 &&
        EVP_DigestSign(context.get(), jose::bytes(signature), &size, jose::bytes(message),
                       message.size()) == 1;
    JOT_ASSERT(is_signed);
    auto bytes = key.id();
    for (auto i = kTimeBytes; key.kind == NoteKey::Kind::witness && i > 0; --i)
        bytes += static_cast<char>(static_cast<std::uint64_t>(time.seconds) >> (8 * (i - 1)));
    note.signatures.push_back({key.name, bytes + signature});
}

}  // namespace vouchers
