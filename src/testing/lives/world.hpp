// SPDX-License-Identifier: Apache-2.0
// What the steps and the checks of one life share.
#pragma once
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "lives/model.hpp"
#include "lives/product.hpp"

namespace lives {

/// A check throws this, which ends the life.
struct BrokenPromise : std::runtime_error {
    BrokenPromise(std::string promise, const std::string& detail)
        : runtime_error{detail}, kind{std::move(promise)} {}
    std::string kind;
};

struct World {
    Model model;
    std::vector<std::string>& story;
    Product product{model.declared};
};

}  // namespace lives
