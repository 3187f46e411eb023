// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "private_data/situation.hpp"
#include "private_data/store.hpp"
#include "wire/messages.hpp"

namespace private_data {

inline constexpr std::int64_t kReaderLifetimeMax = 90 * 24 * 60 * 60;
inline constexpr int kReadersPerWallet = 4;
inline constexpr std::size_t kReadersMax = 4'096;

/// Returns the payload of a `reader+jwt`, with which a wallet states the encryption key of a node.
std::string reader_payload(const base::NetworkId& network, const base::Json& jwk, base::Time now);
/// The id includes the signer, so a wallet that states the key of another node gains nothing.
wire::ReaderId reader_id(const base::KeyId& signer, const base::Json& jwk);

/// The encryption keys of the nodes of members, also of those that are not connected.
class Readers {
  public:
    /// Reads the tokens in the store.
    explicit Readers(Store& store);
    /// Ignores a token that is not valid.  Members pass new tokens on, so a token replaces another
    /// one only if it is an hour younger.
    void add(const std::string& token, const Situation& situation);

    struct Reader {
        wire::ReaderId id;
        base::Json jwk;
        std::shared_ptr<const ledger::Wallet> wallet;
        base::Time signed_at;  // its token; the node was running then
    };
    /// Returns nullopt if the token has expired, or its signer is revoked or has replaced its key.
    [[nodiscard]] std::optional<Reader> find(const wire::ReaderId& id,
                                             const Situation& situation) const;
    /// The nodes that have renewed their tokens last come first.
    [[nodiscard]] std::vector<Reader> all(const Situation& situation) const;
    [[nodiscard]] bool has_other_than(const wire::ReaderId& id) const {
        return tokens_.size() > tokens_.count(id);
    }
    /// Unlike `has_other_than`, ignores the tokens that this node has signed with an earlier key.
    [[nodiscard]] bool has_other_node_than(const wire::ReaderId& id) const;
    /// Rises with each new token.
    [[nodiscard]] std::uint64_t revision() const { return revision_; }
    /// Returns the tokens for one message that were added after `revision`, and advances it.
    std::vector<std::string> take_newer(std::uint64_t& revision) const;

  private:
    struct Token {
        jose::Jws jws;
        base::Json payload;
        std::int64_t iat = 0;
        std::int64_t exp = 0;
        std::uint64_t revision = 0;
        [[nodiscard]] wire::ReaderId id() const { return reader_id(jws.kid, *payload.find("jwk")); }
    };
    static std::optional<Token> parse(const std::string& text);
    /// Returns the token that must give way to this one, or null.
    [[nodiscard]] const Token* find_replaced(const Token& token) const;
    void put(Token token);

    Store& store_;
    std::map<wire::ReaderId, Token> tokens_;
    std::uint64_t revision_ = 0;
};

}  // namespace private_data
