// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <utility>
#include <vector>

#include "ledger/trie.hpp"

namespace engine {

/// Collects the changes of a trie until it is read.  The engine publishes a trie once per step, and
/// each single change would copy a whole path.
template <class Value>
class BatchedTrie {
  public:
    /// Returns the value, which it shares with the trie.
    std::shared_ptr<const Value> put(base::Hash key, Value value) {
        auto leaf = std::make_shared<const typename Trie::Leaf>(key, std::move(value));
        changes_.push_back({key, leaf});
        return {leaf, &leaf->second};
    }
    void erase(const base::Hash& key) { changes_.push_back({key, nullptr}); }
    [[nodiscard]] const ledger::Trie<Value>& read() const {
        if (!changes_.empty()) trie_ = trie_.with(std::exchange(changes_, {}));
        return trie_;
    }

  private:
    using Trie = ledger::Trie<Value>;
    mutable Trie trie_;
    mutable std::vector<typename Trie::Change> changes_;
};

}  // namespace engine
