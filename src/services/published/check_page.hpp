// SPDX-License-Identifier: Apache-2.0
// The switch and the files of the check page for certificates.  node::CheckPageService writes them.
#pragma once
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "api/request.hpp"
#include "engine/view.hpp"

namespace published {

struct CheckSwitch {
    /// While it is `untested`, the node serves the page, but nobody has shown that the address of
    /// the certificates leads to it.  `restored` is off.
    enum class State : std::uint8_t { off, restored, untested, on };

    State state = State::off;
    std::string address = {};  // that the certificates have; empty unless the node serves them
    std::string manager = {};  // the id of the wallet that has decided

    static CheckSwitch find(const engine::View& node);
    /// Waits for the disk, and returns false if it fails.
    [[nodiscard]] bool save(const engine::View& node) const;
    [[nodiscard]] const char* name_state() const;
};

/// Decides whether the files may be served, and how long their writer pauses.  Not thread-safe.
class Freshness {
  public:
    using Instant = std::chrono::steady_clock::time_point;

    /// No answer lacks a change that is older than this.
    static constexpr std::chrono::seconds kAgeMax{60};

    /// The files have all changes that the node had at this time.
    void confirm(Instant time) { confirmed_ = time; }
    [[nodiscard]] bool is_current(Instant now) const {
        return confirmed_ && now - *confirmed_ < kAgeMax;
    }
    /// A run takes a tenth of the time, unless the files would become too old by the next one's
    /// end.
    static std::chrono::milliseconds pause_after(std::chrono::milliseconds run);

  private:
    std::optional<Instant> confirmed_;
};

/// Returns a sentence for a visitor.
api::Response tell_visitor(int status, const std::string& sentence);

/// Only the page itself is sent unless `is_current`.  It then says that it cannot tell.  `name` is
/// as a stranger has sent it.
api::Response read_site_file(const std::string& directory, std::string name, bool is_current);
api::Response read_issuer_keys(const std::string& path, bool is_current);

}  // namespace published
