// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/secret_input.hpp"

#include <unistd.h>

#include <filesystem>

#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "store/data_format.hpp"
#include "wallet/passphrase.hpp"

namespace programs {

jose::Secret ask_for_secret(const std::string& home, const std::string& prompt) {
    if (!std::filesystem::is_directory(home))
        throw client::UsageError{home +
                                 " does not exist. Choose the node's directory with --home."};
    store::check_data_format(home);
    return jose::Secret{::isatty(STDIN_FILENO) != 0 ? wallet::passphrase_from_terminal(prompt)
                                                    : client::read_answer().value_or("")};
}

}  // namespace programs
