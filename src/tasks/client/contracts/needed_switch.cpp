// SPDX-License-Identifier: Apache-2.0
#include "client/contracts/needed_switch.hpp"

#include <fmt/format.h>

#include "client/client.hpp"
#include "client/errors.hpp"

namespace client {

namespace {

constexpr std::int64_t kOldestDesignedVersion = 4;

}  // namespace

std::int64_t request_protocol_version(const Node& node) {
    return number_of(node.get("/v1/network"), "protocol_version");
}

std::optional<std::string> describe_needed_switch(std::int64_t protocol_version) {
    if (protocol_version >= kOldestDesignedVersion) return std::nullopt;
    const auto next = protocol_version + 1;
    return fmt::format(
        "The designer and the built-in templates need protocol version {}, and this network has "
        "version {}. Upgrade all nodes, and switch with `jotchain network params "
        "--protocol-version {}`{}. Until the switch applies, all records stay writable, and "
        "`jotchain contract register FILE` still registers a source file.",
        kOldestDesignedVersion, protocol_version, next,
        next < kOldestDesignedVersion ? ", and then to each further version" : "");
}

void require_switched(std::int64_t protocol_version) {
    if (const auto refusal = describe_needed_switch(protocol_version)) throw RefusedError{*refusal};
}

void require_switched(const Node& node) { require_switched(request_protocol_version(node)); }

}  // namespace client
