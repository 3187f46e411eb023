// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"
#include "jose/secret.hpp"

namespace wallet {

/// Overwrites all strings in a JSON value at the end of the scope.
class WipeStrings {
  public:
    explicit WipeStrings(base::Json& json) : json_{json} {}
    WipeStrings(const WipeStrings&) = delete;
    WipeStrings& operator=(const WipeStrings&) = delete;
    ~WipeStrings() { wipe(json_); }

  private:
    static void wipe(const base::Json& json) {
        // Json has no way to change a string.
        if (const auto* text = json.string()) jose::wipe(const_cast<std::string&>(*text));
        if (const auto* array = json.array())
            for (const auto& element : *array) wipe(element);
        if (const auto* members = json.members())
            for (const auto& member : *members) wipe(member.value);
    }

    base::Json& json_;
};

}  // namespace wallet
