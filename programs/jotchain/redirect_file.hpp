// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace programs {

/// A private file that redirects to a link with a secret.  The link itself must not be an argument
/// of the browser, because all users of the machine can read the arguments of a process.
class RedirectFile {
  public:
    RedirectFile(const std::string& path, const std::string& link);
    RedirectFile(const RedirectFile&) = delete;
    RedirectFile& operator=(const RedirectFile&) = delete;
    /// Deletes the file.
    ~RedirectFile();

    /// Starts $BROWSER or xdg-open, without the terminal and without the passphrase or the PIN.
    void open();

  private:
    std::string path_;
};

}  // namespace programs
