// SPDX-License-Identifier: Apache-2.0
// A copy of a data directory has the same writer and the same base as the original.  So each backup
// and each increment names the one that its directory has sent before it.  Those of one directory
// then form a *line*, and a copy begins a second one.
#pragma once
#include <string>
#include <vector>

namespace backup {

/// Both are empty in the snapshots of release 0.7.0.
struct Step {
    std::string name =
        {};  // random; all attempts have the same, until one is known to have arrived
    std::string previous = {};

    static Step read_tags(const std::vector<std::string>& tags);
    /// Returns a text that begins with a comma, or an empty one.
    [[nodiscard]] std::string write_tags() const;
};

/// The steps of the backups of a data directory, or those of its increments.
class OwnSteps {
  public:
    OwnSteps(std::string home, const char* file);

    /// Call it before an attempt.  On a full disk, only this object remembers the step.
    Step begin();
    /// Call it when the attempt has succeeded.
    void finish();

    /// Returns the name of the last step that has arrived.
    [[nodiscard]] const std::string& last() const { return next_.previous; }
    [[nodiscard]] bool is_latest(const Step& step) const;
    /// Whether another directory has made this step from the place at which this one is.
    [[nodiscard]] bool is_rival(const Step& step) const;

  private:
    void save() const;

    std::string home_;
    const char* file_;
    Step next_;  // it has no name between two attempts
};

}  // namespace backup
