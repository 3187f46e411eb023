// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"

namespace design {

/// An object of a request whose members are all optional.  An unknown member, or one of another
/// type, throws client::RefusedError.
class OptionalMembers {
  public:
    OptionalMembers(const base::Json& json, std::initializer_list<std::string_view> known)
        : json_{json} {
        if (!base::has_members(json, {}, known)) throw client::RefusedError{"A member is unknown."};
    }
    [[nodiscard]] std::string text(const char* name) const {
        return has(name) ? client::text_of(json_, name) : "";
    }
    [[nodiscard]] std::optional<bool> flag(const char* name) const {
        return has(name) ? std::optional{client::flag_of(json_, name)} : std::nullopt;
    }
    [[nodiscard]] std::size_t number(const char* name, std::int64_t max) const {
        const auto value = has(name) ? client::number_of(json_, name) : 0;
        if (value < 0 || value > max) throw client::RefusedError{"A number is out of range."};
        return static_cast<std::size_t>(value);
    }
    [[nodiscard]] std::vector<std::string> texts(const char* name) const {
        return has(name) ? client::texts_of(json_, name) : std::vector<std::string>{};
    }
    [[nodiscard]] std::span<const base::Json> list(const char* name) const {
        return has(name) ? std::span{client::list_of(json_, name)} : std::span<const base::Json>{};
    }
    [[nodiscard]] std::optional<std::int64_t> integer(const char* name) const {
        return has(name) ? std::optional{client::number_of(json_, name)} : std::nullopt;
    }
    [[nodiscard]] const base::Json* find(const char* name) const { return json_.find(name); }
    [[nodiscard]] bool has(const char* name) const { return json_.find(name) != nullptr; }

  private:
    const base::Json& json_;
};

}  // namespace design
