// SPDX-License-Identifier: Apache-2.0
#include "backup/stream.hpp"

#include <set>
#include <vector>

#include "base/sha256_stream.hpp"
#include "client/errors.hpp"

namespace backup {

namespace {

constexpr std::size_t kFrameBytesMax = 1 << 20;
constexpr std::size_t kLengthBytes = 4;
constexpr std::size_t kFileNameBytesMax = 255;

class FrameReader {
  public:
    FrameReader(const Source& source, const std::string& name) : source_{source}, name_{name} {}

    template <class Error = client::RefusedError>
    [[noreturn]] void refuse(const std::string& problem) const {
        throw Error{name_ + problem + ". Nothing was restored. Use another backup."};
    }

    [[nodiscard]] std::string read(std::size_t bytes_max) const {
        std::size_t length = 0;
        for (const char byte : take(kLengthBytes))
            length = length << 8U | static_cast<unsigned char>(byte);
        if (length > bytes_max) refuse(" is damaged");
        return take(length);
    }

    void read_content(const Sink& to) const {
        for (auto frame = read(kFrameBytesMax); !frame.empty(); frame = read(kFrameBytesMax))
            to(frame);
    }

  private:
    [[nodiscard]] std::string take(std::size_t count) const {
        auto bytes = source_(count);
        if (bytes.size() != count) refuse<CutOffError>(" is cut off");
        return bytes;
    }

    const Source& source_;
    const std::string& name_;
};

}  // namespace

BackupFile StreamOutput::write(const std::string& name, const Fill& fill) {
    BackupFile file{name};
    base::Sha256Stream hash;
    write_frame(name);
    fill([&](std::string_view bytes) {
        hash.add(bytes);
        file.bytes += std::ssize(bytes);
        for (std::size_t at = 0; at < bytes.size(); at += kFrameBytesMax)
            write_frame(bytes.substr(at, kFrameBytesMax));
    });
    write_frame({});
    file.sha256 = hash.hash();
    return file;
}

void StreamOutput::write_lists(const BackupManifest& manifest) {
    write_text(kManifestFile, write_manifest(manifest));
}

void StreamOutput::write_frame(std::string_view bytes) const {
    std::string frame;
    for (auto index = kLengthBytes; index-- > 0;)
        frame += static_cast<char>(bytes.size() >> 8 * index & 0xFFU);
    sink_(frame.append(bytes));
}

BackupManifest unpack_stream(const Source& source, const std::string& name, Output& output) {
    const FrameReader frames{source, name};
    std::vector<BackupFile> files;
    std::set<std::string> names;
    for (auto file = frames.read(kFileNameBytesMax); file != kManifestFile;
         file = frames.read(kFileNameBytesMax)) {
        if (!is_backup_name(file))
            frames.refuse(
                " has a file that does not belong in a backup of this version of jotchain");
        if (!names.insert(file).second) frames.refuse(" is damaged");
        files.push_back(output.write(file, [&](const Sink& to) { frames.read_content(to); }));
    }
    std::string text;
    frames.read_content([&](std::string_view part) {
        if (text.append(part).size() > kManifestBytesMax) frames.refuse(" is damaged");
    });
    if (!source(1).empty()) frames.refuse(" has further bytes at its end");
    auto manifest = parse_manifest(text, name);
    if (manifest.files != files) frames.refuse(" does not match its checksums");
    return manifest;
}

}  // namespace backup
