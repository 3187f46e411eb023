// SPDX-License-Identifier: Apache-2.0
// Requests for which a command must prove who sends them.  docs/SPEC.md explains the design.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/common_options.hpp"
#include "client/errors.hpp"
#include "jose/jws.hpp"

namespace client {

/// The node has answered 401: it does not accept the credential.
class SignedOutError : public RefusedError {
  public:
    using RefusedError::RefusedError;
};

/// api.key or an access token, together with the only origin to which it may be sent.
class Credential {
  public:
    Credential(std::string origin, std::string bearer)
        : origin_{std::move(origin)}, bearer_{std::move(bearer)} {}

    /// These are like the functions of client.hpp, but can also throw SignedOutError.
    [[nodiscard]] base::Json get(const std::string& path) const;
    base::Json post(const std::string& path, const base::Json& body) const;
    [[nodiscard]] const std::string& bearer() const { return bearer_; }

  private:
    std::string origin_;
    std::string bearer_;
};

/// Returns the origin of the node that the options name, followed by its path if a proxy serves it
/// under one.  Throws UsageError if others on the network could read a credential sent there.
std::string login_origin(const CommonOptions& common);

/// Signs the challenge of the node.  Returns its answer, which has the member `access_token`.
base::Json log_in(jose::Signer& signer, const std::string& origin, std::vector<std::string> scopes);

/// The file in which `jotchain login` keeps the access token of one wallet for one node.
class SavedLogin {
  public:
    SavedLogin(const CommonOptions& common, std::string origin);
    void save(const std::string& token) const;
    /// Returns nullopt if there is no token, or if it lacks the scope.  Any token has the empty
    /// one.
    [[nodiscard]] std::optional<Credential> find(const std::string& scope = {}) const;
    /// Revokes the token and removes the file.  Returns false if there was no valid token.
    bool revoke() const;

  private:
    std::string origin_;
    std::string path_;
};

/// Returns api.key.  Throws RefusedError unless the node of this data directory runs at `origin`.
Credential operator_credential(const std::string& home, const std::string& origin);

/// Returns api.key if the node is that of the data directory.  Otherwise returns the token that
/// `jotchain login` has saved, or logs in with the wallet, which it opens unless `open_wallet` is
/// set.
Credential sign_in(const CommonOptions& common, const std::string& scope,
                   jose::Signer* open_wallet = nullptr);

/// Like `get`, with the scope `private`.  A command that calls it several times logs in only once.
base::Json get_signed_in(const CommonOptions& common, const std::string& path,
                         jose::Signer* open_wallet = nullptr);

}  // namespace client
