// SPDX-License-Identifier: Apache-2.0
#include "attachments/file_messages.hpp"

#include <utility>

namespace attachments {

std::string encode_file_message(std::string_view store, std::span<const Statement> statements) {
    std::string bytes{store};
    for (const auto& statement : statements) {
        bytes += std::to_underlying(statement.verb);
        bytes += base::view(statement.file.hash);
    }
    return bytes;
}

std::optional<FileMessage> decode_file_message(std::string_view bytes) {
    constexpr std::size_t kStatementBytes = 1 + sizeof(base::Hash);
    if (bytes.size() % kStatementBytes != kStoreIdBytes ||
        bytes.size() / kStatementBytes > kStatementsMax)
        return std::nullopt;
    FileMessage message{std::string{bytes.substr(0, kStoreIdBytes)}, {}};
    for (auto at = kStoreIdBytes; at < bytes.size(); at += kStatementBytes)
        message.statements.push_back(
            {static_cast<Verb>(bytes[at]),
             {base::hash_from_bytes(bytes.substr(at + 1, sizeof(base::Hash))).value()}});
    return message;
}

}  // namespace attachments
