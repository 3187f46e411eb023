// SPDX-License-Identifier: Apache-2.0
#include "hosting/service_settings.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include "cli/text_layout.hpp"
#include "client/errors.hpp"

namespace hosting {

namespace {

/// Follows a value that contains the domain, and is followed by the domain.
constexpr std::string_view kDomainRemark = "  # jotchain setup --domain ";

const cli::ConfigEntry* find_entry(const SettingsFile& file, std::string_view key) {
    const auto found = std::ranges::find(file.entries, key, &cli::ConfigEntry::key);
    return found == file.entries.end() ? nullptr : &*found;
}

std::string locate_entry(const SettingsFile& file, const cli::ConfigEntry& entry) {
    return file.path + ':' + std::to_string(entry.line) + ": " + entry.key;
}

int read_port(const SettingsFile& file, std::string_view key, int preset) {
    const auto* entry = find_entry(file, key);
    if (entry == nullptr) return preset;
    const bool is_number = entry->type == cli::ConfigEntry::Type::integer;
    const auto port = is_number ? std::stoll(entry->values.at(0)) : 0;
    if (port < 1024 || port > 65'535)
        throw client::UsageError{locate_entry(file, *entry) +
                                 " must be a fixed port from 1024 to 65535 for a server. Change "
                                 "or remove this line."};
    return static_cast<int>(port);
}

/// A setting whose value is a list with one text around the domain.
struct DomainSetting {
    std::string key;
    std::string before;
    std::string after;

    [[nodiscard]] std::string write(const std::string& domain) const {
        return key + " = [\"" + before + domain + after + "\"]";
    }
    [[nodiscard]] std::string write_line(const std::string& domain) const {
        return write(domain) + std::string{kDomainRemark} + domain;
    }
    /// Returns the line as it is in the text, if this module has written it for any domain.
    [[nodiscard]] std::string find_own_line(const std::string& text) const {
        for (auto at = text.find(kDomainRemark); at != text.npos;
             at = text.find(kDomainRemark, at)) {
            at += kDomainRemark.size();
            auto line = '\n' + write_line(text.substr(at, text.find('\n', at) - at)) + '\n';
            if (text.contains(line)) return line;
        }
        return {};
    }
};

}  // namespace

Ports choose_ports(const SettingsFile& file) {
    return {read_port(file, "api_port", Ports{}.api), read_port(file, "port", Ports{}.peers)};
}

MergedSettings merge_settings(const SettingsFile& file, const ServerRequest& request) {
    const auto ports = choose_ports(file);
    MergedSettings merged{file.text, {}};
    std::string added;
    const auto add = [&](const std::string& key, const std::string& value) {
        if (find_entry(file, key) != nullptr) return;
        added += merged.changes.emplace_back(key + " = " + value) + '\n';
    };
    // `alone` stays off.  The only miner needs no peers, and with a second one it would be wrong.
    if (find_entry(file, "member") == nullptr && find_entry(file, "vote") == nullptr)
        add("mine", "true");
    add("listen", "\"0.0.0.0\"");
    add("port", std::to_string(ports.peers));
    add("api_port", std::to_string(ports.api));
    if (request.uses_caddy) add("api_proxy", "true");

    const DomainSetting origin{"api_origin", "https://", ""};
    for (const auto& setting :
         {DomainSetting{"announce", "", ':' + std::to_string(ports.peers)}, origin}) {
        const auto* entry = find_entry(file, setting.key);
        const auto line = setting.write_line(request.domain) + '\n';
        const auto own = setting.find_own_line(merged.text);
        if (entry == nullptr) {
            added += line;
        } else if (!own.empty() && own != '\n' + line) {
            merged.text = cli::replace_texts(std::move(merged.text), own, '\n' + line);
        } else if (const auto url = origin.before + request.domain;
                   setting.key == origin.key && !std::ranges::contains(entry->values, url)) {
            throw client::RefusedError{locate_entry(file, *entry) + " lacks " + url +
                                       ", so nobody could sign in there. Add this address, or "
                                       "remove the line."};
        } else {
            continue;
        }
        merged.changes.push_back(setting.write(request.domain));
    }
    if (added.empty()) return merged;
    if (!merged.text.empty()) merged.text += merged.text.ends_with('\n') ? "\n" : "\n\n";
    merged.text += "# `jotchain setup` has added these settings. It keeps your changes.\n" + added;
    return merged;
}

}  // namespace hosting
