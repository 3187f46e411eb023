// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace launch {

/// Opens a file or an address with $BROWSER or xdg-open.  That program gets neither the terminal
/// nor the passphrase or the PIN.
void open_in_browser(std::string target);

/// A private file that redirects to a link with a secret.  The link itself must not be an argument
/// of the browser, because all users of the machine can read the arguments of a process.
class RedirectFile {
  public:
    RedirectFile(const std::string& path, const std::string& link);
    RedirectFile(const RedirectFile&) = delete;
    RedirectFile& operator=(const RedirectFile&) = delete;
    /// Deletes the file.
    ~RedirectFile();

    void open() { open_in_browser(path_); }

  private:
    std::string path_;
};

}  // namespace launch
