// SPDX-License-Identifier: Apache-2.0
#include "certificates/site_directory.hpp"

#include "base/assert.hpp"
#include "base/hash.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"
#include "text/input_limits.hpp"

namespace certificates {

using namespace client;

namespace {

bool has_name_form(std::string_view name, std::string_view start, std::size_t id_length,
                   std::string_view end) {
    return name.starts_with(start) && name.ends_with(end) &&
           name.size() == start.size() + id_length + end.size();
}

}  // namespace

SiteDirectory::SiteDirectory(std::filesystem::path path, const std::string& network)
    : path_{std::move(path)} {
    std::filesystem::create_directories(path_);
    if (read("site.json").contains(network)) return;
    for (const auto& entry : std::filesystem::directory_iterator{path_})
        if (const auto name = entry.path().filename().string();
            !name.starts_with('.') && name != store::kLostAndFound)
            throw UsageError{path_.string() + " contains files, but no site of this network. "
                                              "Choose a new or empty directory."};
}

std::string SiteDirectory::read(const std::string& name) const {
    const auto file = path_ / name;
    return is_regular_file(symlink_status(file)) ? read_bytes(file.string(), text::kSiteFileLimit)
                                                 : "";
}

base::Json SiteDirectory::read_json(const std::string& name) const {
    return base::parse_json(read(name)).value_or(base::Json{});
}

void SiteDirectory::write(const std::string& name, std::string_view text) {
    JOT_ASSERT(!name.contains('/') || name == kSignerKeysFile);
    used_.insert(name);
    if (read(name) == text) return;
    std::filesystem::create_directories((path_ / name).parent_path());
    const auto temporary = path_ / (".new-" + base::hex(os::random_bytes(8)));
    os::write_file(path_ / name, text, 0644, temporary);
    ++written_;
}

void SiteDirectory::write_json(const std::string& name, const base::Json& value) {
    write(name, base::write_json(value) + '\n');
}

std::vector<std::string> SiteDirectory::list_unused() const {
    std::vector<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator{path_}) {
        const auto name = entry.path().filename().string();
        const bool is_ours = has_name_form(name, "certificate-", 64, ".jwe") ||
                             has_name_form(name, "key-", 43, ".json") ||
                             (name.starts_with("status-") && name.ends_with(".jwt")) ||
                             has_name_form(name, ".new-", 16, "");
        if (is_ours && !used_.contains(name)) names.push_back(name);
    }
    return names;
}

void SiteDirectory::remove(const std::string& name) {
    if (std::filesystem::remove(path_ / name)) ++deleted_;
}

}  // namespace certificates
