// SPDX-License-Identifier: Apache-2.0
#include "setup/param_changes.hpp"

#include <algorithm>
#include <charconv>

#include "base/nearest.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"

namespace setup {

base::Json parse_param_changes(const std::vector<std::string>& changes, const base::Json& params) {
    auto parsed = base::Json::object();
    for (const auto& change : changes) {
        const auto equals = std::min(change.find('='), change.size());
        const auto name = change.substr(0, equals);
        if (name == "protocol_version")
            throw client::UsageError{"Choose the version with --protocol-version NUMBER."};
        if (params.find(name) == nullptr) {
            std::vector<std::string> known;
            for (const auto& [other, value] : client::members_of(params)) known.push_back(other);
            const auto meant = base::closest_match(name, known);
            throw client::UsageError{"There is no parameter " + name + '.' +
                                     (meant.empty()
                                          ? " `jotchain network params` shows all parameters."
                                          : " Did you mean " + meant + '?')};
        }
        std::int64_t value = 0;
        const char* end = change.data() + change.size();
        const auto read =
            std::from_chars(change.data() + std::min(equals + 1, change.size()), end, value);
        if (read.ec != std::errc{} || read.ptr != end)
            throw client::UsageError{change + " is not NAME=VALUE with a whole number."};
        parsed.set(name, value);
    }
    return parsed;
}

}  // namespace setup
