// SPDX-License-Identifier: Apache-2.0
#include "node/auth/metrics_tokens.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "base/json.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"

namespace node {

namespace {

constexpr std::string_view kMetricsTokenPrefix = "jotm_";

struct SavedMetricsToken {
    std::string hash;  // hex
    base::Time created;
};

std::optional<SavedMetricsToken> read_metrics_token(const std::string& path) {
    constexpr std::size_t kBytesMax = 256;
    try {
        const auto json = base::parse_json(os::read_file(path, kBytesMax).value_or(""));
        if (!json || !base::has_members(*json, {"created", "sha256"})) return std::nullopt;
        const auto* hash = json->find("sha256")->string();
        const auto* created = json->find("created")->integer();
        if (hash == nullptr || created == nullptr) return std::nullopt;
        return SavedMetricsToken{*hash, {*created}};
    } catch (const std::system_error&) {
        return std::nullopt;
    }
}

}  // namespace

bool MetricsTokens::has_prefix(std::string_view credential) {
    return credential.starts_with(kMetricsTokenPrefix);
}

std::optional<std::string> MetricsTokens::verify(std::string_view token) const {
    if (!has_prefix(token)) return std::nullopt;
    const auto rest = token.substr(kMetricsTokenPrefix.size());
    std::string name{rest.substr(0, rest.find('_'))};
    if (!store::is_entry_name(name)) return std::nullopt;  // it could lead to any other file
    const auto saved = read_metrics_token(folder_ + '/' + name);
    if (!saved || saved->hash != base::hex(base::sha256(token))) return std::nullopt;
    return name;
}

std::optional<std::string> MetricsTokens::create(const std::string& name, base::Time now) const {
    const auto path = folder_ + '/' + name;
    if (std::filesystem::exists(path)) return std::nullopt;
    if (std::filesystem::create_directory(folder_)) os::sync_directory(folder_ + "/..");
    auto token = std::string{kMetricsTokenPrefix} + name + '_' + base::hex(os::random_bytes(32));
    const auto saved =
        base::Json::object({{"created", now.seconds}, {"sha256", base::hex(base::sha256(token))}});
    os::write_file(path, base::write_json(saved) + '\n', 0644);
    return token;
}

bool MetricsTokens::revoke(const std::string& name) const {
    if (!store::is_entry_name(name) || !std::filesystem::remove(folder_ + '/' + name)) return false;
    os::sync_directory(folder_);
    return true;
}

std::vector<MetricsTokens::Entry> MetricsTokens::list() const {
    std::vector<Entry> entries;
    if (!std::filesystem::exists(folder_)) return entries;
    for (const auto& file : std::filesystem::directory_iterator{folder_}) {
        const auto name = file.path().filename().string();
        if (!store::is_entry_name(name)) continue;
        const auto saved = read_metrics_token(file.path().string());
        entries.push_back({name, saved ? std::optional{saved->created} : std::nullopt});
    }
    std::ranges::sort(entries, {}, &Entry::name);
    return entries;
}

}  // namespace node
