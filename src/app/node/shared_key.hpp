// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "jose/device_signer.hpp"

namespace node {

/// Lets the threads of a node sign in turn with one key.
template <class Kind>
class SharedKey final : public Kind {
  public:
    explicit SharedKey(std::unique_ptr<jose::Signer> signer) : signer_{std::move(signer)} {}

    [[nodiscard]] const jose::PublicKey& key() const override { return signer_->key(); }
    std::string sign(std::string_view text) override {
        const std::scoped_lock lock{mutex_};
        return signer_->sign(text);
    }

  private:
    std::mutex mutex_;
    std::unique_ptr<jose::Signer> signer_;
};

/// The result is null if `key` is, and a DeviceSigner if `key` is one.
inline std::shared_ptr<jose::Signer> share_key(std::unique_ptr<jose::Signer> key) {
    if (key == nullptr) return nullptr;
    if (dynamic_cast<jose::DeviceSigner*>(key.get()) != nullptr)
        return std::make_shared<SharedKey<jose::DeviceSigner>>(std::move(key));
    return std::make_shared<SharedKey<jose::Signer>>(std::move(key));
}

}  // namespace node
