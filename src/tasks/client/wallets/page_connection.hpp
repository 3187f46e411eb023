// SPDX-License-Identifier: Apache-2.0
// The connection of `jotchain login` with a page that the user has signed in.
#pragma once
#include <string>

#include "base/hash.hpp"
#include "base/id.hpp"
#include "base/json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/sign_in.hpp"
#include "jose/jws.hpp"
#include "ledger/tokens/login_token.hpp"

namespace client {

/// The command's side of a browser session.  Its functions throw SignedOutError when it has ended.
class PageConnection {
  public:
    PageConnection(jose::Signer& signer, const Node& node)
        : signer_{signer},
          node_{node.at_login_origin()},
          credential_{request_token()},
          session_{credential_.post("/v1/browser/open", base::Json::object())} {}
    PageConnection(const PageConnection&) = delete;
    PageConnection& operator=(const PageConnection&) = delete;
    ~PageConnection() {
        try {
            credential_.post("/v1/logout", base::Json::object());
        } catch (const std::exception&) {
            // The session has already ended, or the node ends it after a minute of silence.
        }
    }

    [[nodiscard]] std::string link() const {
        const auto code = text_of(session_, "code");
        // The code becomes part of a local HTML file, so the node must not be able to add markup.
        if (!base::hash_from_hex(code)) throw RefusedError{"The node has sent an invalid code."};
        return node_.address() + "/#login/" + code;
    }

    [[nodiscard]] const Credential& credential() const { return credential_; }

    /// Returns `has_page`, `number`, and `actions` or `certificate` if the page waits for an
    /// answer.
    base::Json poll(base::Json answer = base::Json::object()) {
        if (node_.clock().now().seconds - logged_in_.seconds >= ledger::kLoginSecondsMax / 2) {
            credential_ = request_token();
            logged_in_ = node_.clock().now();
        }
        answer.set("id", text_of(session_, "id"));
        return credential_.post("/v1/browser/poll", answer);
    }

  private:
    Credential request_token() {
        return {node_, text_of(log_in(signer_, node_, {"browser", "private"}), "access_token")};
    }

    jose::Signer& signer_;
    Node node_;
    base::Time logged_in_ = node_.clock().now();
    Credential credential_;
    base::Json session_;
};

}  // namespace client
