// SPDX-License-Identifier: Apache-2.0
#include "notary/notary_files.hpp"

#include <fmt/core.h>

#include <filesystem>
#include <ranges>
#include <set>

#include "client/user_files.hpp"
#include "log/notes.hpp"
#include "text/saved_text.hpp"
#include "wallet/file.hpp"

namespace notary {

using namespace client;
using base::Json;

namespace {

/// A broken link counts, too.
bool is_name_taken(const std::string& path) {
    std::error_code ignored;
    return std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
}

std::string describe_unrecorded(const std::string& path, const std::vector<std::string>& files,
                                const Json::Array& unrecorded) {
    if (files.empty()) return show_path(path) + " contains no files.";
    if (files.front() == path)
        return show_path(path) + " is not in this proof. It has changed, or it has another proof.";
    return fmt::format("the proof lacks {} of the {} files in {}, such as {}.", unrecorded.size(),
                       files.size(), show_path(path), *unrecorded.front().string());
}

}  // namespace

NotaryProof read_notary_proof(const std::string& file) {
    return parse_notary_proof(text::unwrap_token(read_bytes(file, text::kProofLimit)),
                              show_path(file));
}

std::string choose_proof_name(const std::string& out, const std::string& path) {
    constexpr std::size_t kStemBytesMax = 200;  // the name of a temporary file must fit into 255
    if (!out.empty() && is_name_taken(out))
        throw UsageError{show_path(out) + " exists already, and a proof never replaces a file. "
                                          "Choose another name with --out."};
    if (!out.empty()) return out;
    // "drawings/" and "." get the name of their folder.
    auto stem = path.empty() ? ""
                             : (std::filesystem::absolute(path) / "")
                                   .lexically_normal()
                                   .parent_path()
                                   .filename()
                                   .string();
    if (stem.empty() || stem.size() > kStemBytesMax || show_path(stem) != stem) stem = "batch";
    auto name = stem + ".proof";
    for (int number = 2; is_name_taken(name); ++number)
        name = fmt::format("{}-{}.proof", stem, number);
    return name;
}

void write_notary_file(const std::string& file, const Json& json) try {
    wallet::write_new_file(file, base::write_json(json) + '\n');
} catch (const std::system_error& error) {
    throw std::runtime_error{show_path(file) + " cannot be written: " + error.code().message() +
                             ". Choose another place with --out."};
}

std::vector<std::string> list_and_warn(const std::vector<std::string>& paths,
                                       const std::vector<std::string>& ignored) {
    constexpr std::size_t kShownMax = 10;
    auto [files, skipped] = list_files(paths, ignored);
    for (const auto& path : skipped | std::views::take(kShownMax))
        logging::write_note("warning: " + show_path(path) +
                            " is left out: it is a link or a special file.");
    if (skipped.size() > kShownMax)
        logging::write_note(
            fmt::format("warning: {} more are left out.", skipped.size() - kShownMax));
    return std::move(files);
}

FileVerdict compare_with_proof(const std::string& path, const std::vector<std::string>& ignored,
                               const NotaryProof& proof, const Notarisation& notarisation) {
    const auto files = list_and_warn({path}, ignored);
    const auto hashes = hash_files(files);
    std::set<base::Hash> recorded;
    for (const auto& file : proof.files) recorded.insert(file.sha256);
    auto others = recorded;
    Json::Array unrecorded;
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (!recorded.contains(hashes[i])) unrecorded.emplace_back(show_path(files[i]));
        others.erase(hashes[i]);
    }
    if (files.empty() || !unrecorded.empty())
        return {false, describe_unrecorded(path, files, unrecorded),
                Json::object({{"unrecorded", unrecorded}})};

    auto json = notarisation_document(notarisation);
    json.set("files", std::ssize(files));
    json.set("other_files", std::ssize(others));
    const auto recording = " recorded " + describe_notarisation(notarisation) + '.';
    if (files.front() == path) return {true, show_path(path) + " was" + recording, json};
    auto sentence =
        fmt::format("each file in {} ({} in all) was{}", show_path(path), files.size(), recording);
    if (!others.empty())
        sentence += fmt::format(" The folder lacks {} of the recorded files.", others.size());
    return {true, sentence, json};
}

Json notarisation_document(const Notarisation& notarisation) {
    auto json = Json::object({{"name", notarisation.name},
                              {"proven_time", notarisation.proven_time.seconds},
                              {"root", notarisation.root},
                              {"time", notarisation.time.seconds},
                              {"wallet", notarisation.wallet}});
    if (notarisation.was_key_held) json.set("held", true);
    if (!notarisation.organisation.empty())
        json.set("organisation", Json::object({{"id", notarisation.organisation},
                                               {"name", notarisation.organisation_name}}));
    return json;
}

}  // namespace notary
