// SPDX-License-Identifier: Apache-2.0
#include "statements/contents.hpp"

#include <utility>

#include "base/sha256_stream.hpp"
#include "statements/refusal.hpp"

namespace statements {

namespace {

constexpr std::string_view kFilesFolder = "files/";
constexpr std::uint64_t kSubjectKiBMax = 64;
constexpr std::uint64_t kProofKiBMax = 1 << 10;
constexpr std::uint64_t kWorkbookKiBMax = 1 << 20;
constexpr std::uint64_t kUnpackedKiBMax = 8 << 20;

/// The parts that have no meaning yet.
class UnusedParts {
  public:
    explicit UnusedParts(const archive::Input& zip) {
        std::uint64_t bytes = 0;
        for (const auto& part : archive::read_directory(zip)) {
            bytes += part.size;
            parts_.emplace(part.name, part);
        }
        if (bytes > kUnpackedKiBMax << 10U)
            throw Refusal{"the parts of the file have more than 8 GiB when they are unpacked."};
    }

    std::optional<archive::Part> find(const std::string& name, std::uint64_t kib_max) {
        auto found = parts_.extract(name);
        if (!found) return std::nullopt;
        if (found.mapped().size > kib_max << 10U)
            throw Refusal{"the part " + name + " has more than " + std::to_string(kib_max) +
                          " KiB."};
        return std::move(found.mapped());
    }

    archive::Part require(const std::string& name, std::uint64_t kib_max) {
        auto part = find(name, kib_max);
        if (!part) throw Refusal{"the file lacks the part " + name + '.'};
        return std::move(*part);
    }

    /// The remaining parts must all be attached files.
    [[nodiscard]] std::map<base::Hash, archive::Part> list_files() const {
        std::map<base::Hash, archive::Part> files;
        for (const auto& [name, part] : parts_) {
            const auto hash = base::hash_from_hex(
                name.starts_with(kFilesFolder) ? name.substr(kFilesFolder.size()) : "");
            if (!hash) throw Refusal{"the part " + name + " does not belong to the statement."};
            files.emplace(*hash, part);
        }
        return files;
    }

  private:
    std::map<std::string, archive::Part> parts_;
};

}  // namespace

std::string name_trail_part(const std::string& trail) { return "trails/" + trail + ".txt"; }

std::string name_file_part(const base::Hash& hash) {
    return std::string{kFilesFolder} + base::hex(hash);
}

std::string name_head_part(std::size_t number) {
    return "heads/" + std::to_string(number) + ".jwt";
}

Contents Contents::open(const archive::Input& zip) {
    UnusedParts parts{zip};
    Contents contents{
        zip, Subject::parse(archive::read_part(zip, parts.require(kSubjectPart, kSubjectKiBMax)))};
    contents.proof = parts.require(kProofPart, kProofKiBMax);
    for (const auto& name : contents.subject.list_trails())
        contents.trails[name] = parts.require(name_trail_part(name), kUnpackedKiBMax);
    if (contents.subject.workbook)
        contents.workbook = parts.require(kWorkbookPart, kWorkbookKiBMax);
    for (std::size_t number = 1; number <= kHeadProofsMax; ++number)
        if (auto head = parts.find(name_head_part(number), kProofKiBMax))
            contents.heads.push_back(std::move(*head));
    contents.files = parts.list_files();
    return contents;
}

std::string Contents::read_proof(const archive::Part& part) const {
    auto token = archive::read_part(zip, part);
    if (token.ends_with('\n')) token.pop_back();
    if (token.contains('~')) throw Refusal{part.name + " is not a proof without disclosures."};
    return token;
}

base::Hash Contents::hash_part(const archive::Part& part) const {
    archive::PartReader reader{zip, part};
    base::Sha256Stream stream;
    for (auto piece = reader.read(); !piece.empty(); piece = reader.read()) stream.add(piece);
    return stream.hash();
}

}  // namespace statements
