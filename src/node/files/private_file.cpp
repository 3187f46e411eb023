// SPDX-License-Identifier: Apache-2.0
#include "node/files/private_file.hpp"

#include <fstream>
#include "node/options.hpp"
#include "store/file_names.hpp"

namespace node {

std::optional<base::Time> read_backup_time(const std::string& home) {
    base::Time time;
    std::ifstream file{home + '/' + store::kBackedUpFile};
    return file >> time.seconds ? std::optional{time} : std::nullopt;
}

PrivateFile::PrivateFile(const std::string& home, std::shared_ptr<const jose::DataKeys> keys,
                         jose::RandomBytes random_bytes, private_data::Exchange& exchange,
                         logging::Logger& log)
    : keys_{std::move(keys)}, random_bytes_{std::move(random_bytes)} {
    const auto path = home + "/private.log";
    std::int64_t intact = 0;
    std::int64_t complete = 0;
    const auto read = [&](const base::Hash& key, std::string_view jwe) {
        // A power failure can leave zeros in a new line, and spaces in a deleted one.  Such a line
        // says nothing about the key.
        if (jwe.contains('\0') || jwe.contains(' ')) return false;
        ++complete;
        const auto entry = base::parse_json(jose::decrypt_directly(jwe, keys_->store).value_or(""));
        // The JWE repeats the key of its line, so that nobody can exchange two values in the file.
        if (!entry || !base::has_members(*entry, {"content", "key"}) ||
            *entry->find("key") != base::Json{base::hex(key)})
            return false;
        exchange.restore(key, *entry->find("content"));
        ++intact;
        return true;
    };
    file_ = std::make_unique<store::ErasableLog>(path, read);
    const auto damaged = file_->damaged_lines();
    if (complete - intact > intact)
        throw StartupError{
            "The key in " + home + "/private.jwe does not decrypt " + path +
            ". Restore both files from the same backup. Or move private.log to another directory: "
            "the node then gets the private values from other members."};
    if (damaged > 0)
        log.write("damaged",
                  path + " had damaged lines: " + std::to_string(damaged) +
                      ". The node asks other members for the values that it lacks.",
                  base::Json::object(), logging::Level::warning);
    file_->compact();
}

void PrivateFile::write(private_data::Writes writes) {
    for (auto& [key, text] : writes)
        if (text)
            text = jose::encrypt_directly(R"({"content":)" + *text + R"(,"key":")" +
                                              base::hex(key) + R"("})",
                                          keys_->store, random_bytes_);
    file_->write(writes);
}

}  // namespace node
