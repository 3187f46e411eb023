// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <vector>

#include "lives/model.hpp"
#include "lives/product.hpp"

namespace lives {

/// A value that kPartialUser may not read, as each world has it.
struct HiddenValue {
    std::string key;
    std::string first;
    std::string second;
};

/// By the id of their column, the oldest first.  Reasons have an empty id.
using HiddenValues = std::map<std::string, std::vector<HiddenValue>>;

/// Makes the values of the second world.  The twin of a hidden value is as long, and gives the
/// conditions of the rights the same results.  Twins have the opposite order.
class TwinValues {
  public:
    /// The present record decides what is hidden, so the first world must have ended its life.
    explicit TwinValues(const Model& first) : first_{first} {}

    /// The result follows `second`, whose model keeps the values of the first world.
    [[nodiscard]] Disguise make_disguise(const Model& second);
    [[nodiscard]] const HiddenValues& hidden() const { return hidden_; }

  private:
    bool is_hidden(const Model& second, const std::string& key, Column column,
                   const std::string& text);

    const Model& first_;
    std::map<std::string, bool> phones_;  // whether each is hidden
    HiddenValues hidden_;
};

}  // namespace lives
