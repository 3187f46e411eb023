// SPDX-License-Identifier: Apache-2.0
#include "wallet/pkcs11_uri.hpp"

#include <algorithm>
#include <charconv>

#include "base/json.hpp"
#include "wallet/error.hpp"

namespace wallet {

namespace {

constexpr std::string_view kScheme = "pkcs11:";
constexpr std::size_t kUriBytesMax = 2048;

[[noreturn]] void refuse_uri(const std::string& reason) {
    throw Error{"The PKCS#11 URI " + reason +
                ". This is an example of a valid one: "
                "'pkcs11:token=office;object=wallet?module-path=/usr/lib/softhsm/libsofthsm2.so'"};
}

std::string decode_percent(std::string_view text) {
    std::string decoded;
    for (std::size_t at = 0; at < text.size(); ++at) {
        auto byte = static_cast<unsigned char>(text[at]);
        if (byte == '%') {
            const char* const digits = text.data() + at + 1;
            at += 2;
            if (at >= text.size() ||
                std::from_chars(digits, digits + 2, byte, 16).ptr != digits + 2)
                refuse_uri("contains a % without two hexadecimal digits");
        }
        decoded += static_cast<char>(byte);
    }
    return decoded;
}

bool is_plain_text(std::string_view text) {
    return base::is_utf8(text) && !base::has_control(text);
}

}  // namespace

Pkcs11Uri::Pkcs11Uri(std::string_view text) : text_{text} {
    if (!text.starts_with(kScheme)) refuse_uri("does not begin with pkcs11:");
    if (text.size() > kUriBytesMax || !is_plain_text(text))
        refuse_uri("must be a line of text with at most 2048 bytes");
    if (text.contains("pin-value"))
        throw Error{"The PKCS#11 URI contains pin-value, which other users can see in the list of "
                    "processes. Use pin-source=file:PATH, or enter the PIN at the prompt."};
    text.remove_prefix(kScheme.size());
    const auto query = text.find('?');
    read_attributes(
        text.substr(0, query), ';',
        {"token", "serial", "manufacturer", "model", "slot-id", "object", "id", "type"});
    if (query != std::string_view::npos)
        read_attributes(text.substr(query + 1), '&', {"module-path", "pin-source"});
    // Without one of these, the PIN would go to any token that happens to be connected.
    if (!find("token") && !find("serial"))
        refuse_uri("must name the token with `token` or `serial`");
    if (!find("object") && !find("id")) refuse_uri("must name the key with `object` or `id`");
    if (find("type").value_or("private") != "private")
        refuse_uri("has a `type` other than private");
    if (!find("module-path").value_or("").starts_with('/'))
        refuse_uri("needs `module-path` with the absolute path of the library of the HSM");
    if (find("pin-source") && !pin_file().starts_with('/'))
        refuse_uri("has a `pin-source` that is not the absolute path of a file");
}

void Pkcs11Uri::read_attributes(std::string_view part, char separator,
                                std::initializer_list<std::string_view> names) {
    while (!part.empty()) {
        const auto attribute = part.substr(0, part.find(separator));
        part.remove_prefix(std::min(attribute.size() + 1, part.size()));
        const std::string name{attribute.substr(0, attribute.find('='))};
        if (name.size() + 1 >= attribute.size()) refuse_uri("has an attribute without a value");
        if (std::ranges::find(names, name) == names.end())
            refuse_uri("has the attribute `" + name + "`, which is not supported at this place");
        const auto value = decode_percent(attribute.substr(name.size() + 1));
        if (name != "id" && !is_plain_text(value))
            refuse_uri("has a `" + name + "` that is not text");
        if (!attributes_.emplace(name, value).second) refuse_uri("has `" + name + "` twice");
    }
}

std::optional<std::string> Pkcs11Uri::find(std::string_view name) const {
    const auto found = attributes_.find(name);
    if (found == attributes_.end()) return std::nullopt;
    return found->second;
}

std::string Pkcs11Uri::pin_file() const {
    auto source = find("pin-source").value_or("");
    for (const std::string_view prefix : {"file://", "file:"})
        if (source.starts_with(prefix)) return source.substr(prefix.size());
    return source;
}

}  // namespace wallet
