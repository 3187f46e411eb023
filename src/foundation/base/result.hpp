// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <string>
#include <utility>

#include "base/fault.hpp"

namespace base {

/// Why something was refused.  `detail` says where: the member, the JSON pointer, the action or the
/// height.
struct Refusal {
    Fault fault;
    std::string detail;

    Refusal(Fault what) : fault{what} {}  // NOLINT: allows `return Fault::x`
    Refusal(Fault what, std::string where) : fault{what}, detail{std::move(where)} {}
    bool operator==(const Refusal&) const = default;
};

constexpr Fault fault_of(Fault fault) { return fault; }
inline Fault fault_of(const Refusal& refusal) { return refusal.fault; }

/// Like std::expected, but `return Fault::x` works.
template <class T, class E = Fault>
class [[nodiscard]] Result : public std::expected<T, E> {
  public:
    using std::expected<T, E>::expected;
    // Both constructors are implicit, so that a function can name only the rule that was broken:
    // `return Fault::x`.
    constexpr Result(Fault fault) : std::expected<T, E>{std::unexpected<E>{E{fault}}} {}
    // With a detail: `return Refusal{Fault::x, "…"}`.
    constexpr Result(Refusal refusal)
        requires std::same_as<E, Refusal>
        : std::expected<T, E>{std::unexpected<E>{std::move(refusal)}} {}
    [[nodiscard]] constexpr Fault fault() const { return fault_of(this->error()); }
};

/// The result of a consensus rule: a value, or a fault with a detail.
template <class T>
using RuleResult = Result<T, Refusal>;

}  // namespace base
