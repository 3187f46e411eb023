// SPDX-License-Identifier: Apache-2.0
#include "wallet/agent/agent_client.hpp"

#include <string_view>
#include <system_error>
#include <utility>

#include "base/base64url.hpp"
#include "base/json.hpp"
#include "base/loose_json.hpp"
#include "os/file.hpp"
#include "wallet/agent/agent_socket.hpp"
#include "wallet/error.hpp"
#include "wallet/key_file.hpp"

namespace wallet {

namespace {

namespace fs = std::filesystem;

/// Returns JSON's null if the agent does not answer.
base::Json exchange_messages(const os::File& connection, std::string_view request) {
    constexpr std::size_t kAnswerBytesMax = 8'192;
    std::string answer;
    try {
        if (!send_message(connection, request)) return {};
        while (answer.size() < kAnswerBytesMax &&
               os::read_some(connection, kAnswerBytesMax - answer.size(), answer)) {
        }
    } catch (const std::system_error&) {
        return {};
    }
    return base::parse_json(answer).value_or(base::Json{});
}

class AgentSigner final : public jose::Signer {
  public:
    AgentSigner(UnlockedWallet wallet, OpenWithoutAgent open)
        : wallet_{std::move(wallet)}, open_{std::move(open)} {}

    [[nodiscard]] const jose::PublicKey& key() const override { return wallet_.key; }

    std::string sign(std::string_view text) override {
        if (opened_) return opened_->sign(text);
        const auto agent = connect_to_agent(agent_socket_path(wallet_.file));
        const auto request = std::string{base::view(wallet_.file_hash)}.append(text);
        const auto answer = agent ? exchange_messages(*agent, request) : base::Json{};
        const auto member = [&](auto name) { return base::loose::text_or_empty(answer, name); };
        if (auto signature = base::base64url_decode(member("signature")).value_or("");
            signature.size() == key().modulus().size())
            return signature;
        if (answer.find("error") != nullptr) throw Error{member("error")};
        auto opened =
            open_(answer.find("refusal") != nullptr
                      ? "An unlocked wallet does not sign " + member("refusal") + " without asking."
                      : "The agent of " + wallet_.file.string() + " no longer signs.");
        if (opened->key() != key())
            throw Error{wallet_.file.string() +
                        " was replaced while this command was running. Run it again."};
        opened_ = std::move(opened);
        return opened_->sign(text);
    }

  private:
    UnlockedWallet wallet_;
    OpenWithoutAgent open_;
    std::unique_ptr<jose::Signer> opened_;
};

}  // namespace

std::optional<UnlockedWallet> find_unlocked_wallet(const fs::path& wallet_file) {
    const auto agent = connect_to_agent(agent_socket_path(wallet_file));
    if (!agent || !fs::exists(wallet_file)) return std::nullopt;
    const auto hash = base::sha256(read_key_file(wallet_file));
    const auto answer = exchange_messages(*agent, base::view(hash));
    const auto* jwk = answer.find("jwk");
    auto key = jose::PublicKey::from_jwk(jwk != nullptr ? *jwk : base::Json{});
    if (!key) return std::nullopt;
    return UnlockedWallet{wallet_file, hash, std::move(*key),
                          base::loose::number_or(answer, "pid", 0),
                          std::chrono::seconds{base::loose::number_or(answer, "seconds", 0)}};
}

std::unique_ptr<jose::Signer> make_agent_signer(UnlockedWallet wallet, OpenWithoutAgent open) {
    return std::make_unique<AgentSigner>(std::move(wallet), std::move(open));
}

bool lock_wallet(const fs::path& wallet_file) {
    const auto path = agent_socket_path(wallet_file);
    const auto agent = connect_to_agent(path);
    fs::remove(path);
    // Any request makes the agent look for its socket.  It then ends without an answer.
    if (agent) exchange_messages(*agent, {});
    return agent != nullptr;
}

}  // namespace wallet
