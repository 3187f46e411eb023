// SPDX-License-Identifier: Apache-2.0
// People know organisations and wallets by their names, and records have their ids.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/json.hpp"
#include "client/node.hpp"
#include "contract/formats.hpp"

namespace client {

/// Returns nothing unless the schema is that of an organisation or a wallet.
std::optional<contract::Format::Kind> find_party_kind(const base::Json& schema);

struct PartyMatch {
    enum class Quality : std::uint8_t {
        exact,
        doubtful,   // the name is spelt differently, or the id is also the name of another one
        ambiguous,  // several have the name
        unknown,
    };
    Quality quality = Quality::unknown;
    std::string id = {};    // if it is exact or doubtful
    std::string name = {};  // of `id`, or a similar one if it is unknown
};

/// Revoked wallets count too: one admin can revoke a wallet and register another with its name.
/// The first call for a kind asks the node, and throws as the requests of client::Node do.
class PartyNames {
  public:
    using Kind = contract::Format::Kind;               // organisation or wallet
    using Names = std::map<std::string, std::string>;  // by id

    explicit PartyNames(const Node& node);
    explicit PartyNames(std::function<Names(Kind)> list) : list_{std::move(list)} {}

    /// `text` is an id or a name.
    const PartyMatch& find(Kind kind, const std::string& text);
    /// Returns the name if `find` gives this id for it, and otherwise the id.
    std::string show(Kind kind, const std::string& id);

  private:
    struct Directory {
        Names names;
        std::multimap<std::string, std::string> ids;  // by folded name and by folded id
        std::map<std::string, PartyMatch> matches;    // by text

        [[nodiscard]] PartyMatch match(const std::string& text) const;
    };
    Directory& open(Kind kind);

    std::function<Names(Kind)> list_;
    std::map<Kind, Directory> directories_;
};

}  // namespace client
