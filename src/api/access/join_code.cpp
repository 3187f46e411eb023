// SPDX-License-Identifier: Apache-2.0
#include "api/access/join_code.hpp"

#include "base/json.hpp"
#include "ledger/tx.hpp"

namespace api {

namespace {

constexpr std::string_view kJoinCodeAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr std::size_t kJoinCodeLength = 16;

std::string group_join_code(std::string code) {
    for (std::size_t at = 4; at < code.size(); at += 5) code.insert(at, 1, '-');
    return code;
}

std::string make_join_code(const base::KeyId& key, const std::string& name) {
    const auto hash = base::sha256(base::text(key) + '.' + name);
    std::string code;
    for (std::size_t i = 0; i < kJoinCodeLength; ++i)
        code += kJoinCodeAlphabet[hash[i] % kJoinCodeAlphabet.size()];
    return group_join_code(std::move(code));
}

}  // namespace

std::optional<Applicant> read_applicant(std::string_view token) {
    const auto jws = jose::parse_jws(token, jose::Typ::wallet);
    if (!jws) return std::nullopt;
    const auto payload = base::parse_json(jws->payload).value_or(base::Json{});
    const auto* name = payload.find("name");
    const auto* exp = payload.find("exp");
    if (!name || !name->string() || !exp || !exp->integer()) return std::nullopt;
    return Applicant{
        make_join_code(jws->kid, *name->string()), *name->string(), jws->kid, {*exp->integer()}};
}

std::optional<std::string> parse_join_code(std::string_view text) {
    std::string code;
    for (char c : text) {
        if (c == '-' || c == ' ') continue;
        if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
        if (c == 'O') c = '0';
        if (c == 'I' || c == 'L') c = '1';
        if (!kJoinCodeAlphabet.contains(c)) return std::nullopt;
        code += c;
    }
    if (code.size() != kJoinCodeLength) return std::nullopt;
    return group_join_code(std::move(code));
}

}  // namespace api
