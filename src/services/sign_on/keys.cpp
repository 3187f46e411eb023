// SPDX-License-Identifier: Apache-2.0
#include "sign_on/keys.hpp"

#include <utility>

#include "wallet/derived_key.hpp"

namespace sign_on {

namespace {

constexpr std::size_t kCachedKeysMax = 4'096;

class SharedSigner final : public jose::Signer {
  public:
    explicit SharedSigner(std::unique_ptr<jose::Signer> signer) : signer_{std::move(signer)} {}

    [[nodiscard]] const jose::PublicKey& key() const override { return signer_->key(); }
    std::string sign(std::string_view text) override {
        const std::scoped_lock lock{mutex_};
        return signer_->sign(text);
    }

  private:
    std::mutex mutex_;
    std::unique_ptr<jose::Signer> signer_;
};

std::string derive_for(const jose::DataKeys& data_keys, const base::NetworkId& network,
                       const std::string& purpose) {
    return wallet::derive_secret(data_keys.store, base::view(network.hash),
                                 "jotchain sign-on " + purpose);
}

}  // namespace

std::shared_ptr<jose::Signer> derive_held_key(const jose::DataKeys& data_keys,
                                              const base::NetworkId& network,
                                              const std::string& purpose) {
    const jose::Secret seed{derive_for(data_keys, network, purpose)};
    const jose::Secret der{wallet::derive_private_der(seed)};
    return std::make_shared<SharedSigner>(jose::signer_from_der(der.bytes).value());
}

Subject subject_of(std::string_view issuer, std::string_view id) {
    return {base::sha256_of({issuer, "\n", id})};
}

Keys::Keys(std::shared_ptr<const jose::DataKeys> data_keys, const base::NetworkId& network)
    : data_keys_{std::move(data_keys)}, network_{network} {}

std::string Keys::derive(const std::string& purpose) const {
    return derive_for(*data_keys_, network_, purpose);
}

std::shared_ptr<jose::Signer> Keys::of_person(const Subject& subject) {
    std::unique_lock lock{mutex_};
    if (const auto known = people_.find(subject); known != people_.end()) return known->second;
    lock.unlock();
    auto key = derive_held_key(*data_keys_, network_, "person " + subject.hex());
    lock.lock();
    if (people_.size() >= kCachedKeysMax) people_.erase(people_.begin());
    return people_.emplace(subject, std::move(key)).first->second;
}

}  // namespace sign_on
