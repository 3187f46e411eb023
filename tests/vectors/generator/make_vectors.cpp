// SPDX-License-Identifier: Apache-2.0
// jotchain_vectors DIR           writes all files of vectors except difficulty.txt to DIR
// jotchain_vectors --check DIR   lists the files in DIR that differ; the exit code is 1 if there
// are any
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <memory>
#include <stdexcept>

#include "tests/keys/test_keys.hpp"
#include "vectors.hpp"

namespace vectors {

namespace {

namespace fs = std::filesystem;

struct RulesWithoutVector {
    const char* rules;  // separated by spaces
    const char* reason;
};
/// Rules that no vector breaks.
constexpr RulesWithoutVector kRulesWithoutVector[]{
    {"1.01", "invalid hex in a token breaks the rule of its member (2.06, 3.02)"},
    {"1.09 1.10 1.11 1.12", "torrents, links and messages are neither tokens nor blocks"},
    {"2.11 2.12", "the encryption of key files uses random numbers"},
    {"2.15 4.08 4.09 4.10 4.11 4.12 4.13 4.14 6.05", "policy of a node"},
};

void check_rules(VectorFiles& out) {
    std::set<std::string> without_vector;
    for (const auto& [rules, reason] : kRulesWithoutVector)
        for (std::string_view rest = rules; !rest.empty();
             rest.remove_prefix(std::min(rest.size(), std::size_t{5})))
            without_vector.emplace(rest.substr(0, 4));
    for (const auto& rule : base::all_rules()) {
        const std::string number{rule.number};
        const bool has_vector = out.rules().contains(number);
        if (!has_vector && !without_vector.contains(number))
            out.report_error("no vector breaks " + number + " " + std::string{rule.name});
        if (has_vector && without_vector.contains(number))
            out.report_error("a vector breaks " + number +
                             ", but the table says that there is none");
    }
}

void write(const fs::path& folder, const std::map<std::string, std::string>& files) {
    for (const auto& [path, text] : files) {
        fs::create_directories((folder / path).parent_path());
        std::ofstream file{folder / path, std::ios::binary};
        file << text;
        if (!file.flush()) throw std::runtime_error{"cannot write " + (folder / path).string()};
    }
}

/// Returns the number of files that differ.
int compare(const fs::path& folder, const std::map<std::string, std::string>& files) {
    int differ = 0;
    for (const auto& [path, text] : files) {
        std::ifstream file{folder / path, std::ios::binary};
        const std::string found{std::istreambuf_iterator<char>{file}, {}};
        if (file.is_open() && found == text) continue;
        std::cerr << path << (file.is_open() ? " differs" : " is missing") << '\n';
        ++differ;
    }
    for (const auto& entry : fs::directory_iterator{folder / "chains"})
        if (!files.contains("chains/" + entry.path().filename().string())) {
            std::cerr << entry.path().filename().string() << " belongs to no vector\n";
            ++differ;
        }
    return differ;
}

int write_or_check(const std::vector<std::string>& arguments) {
    const bool check = arguments.size() == 2 && arguments[0] == "--check";
    if (!check && arguments.size() != 1) {
        std::cerr << "usage: jotchain_vectors [--check] DIR\n";
        return 2;
    }
    VectorFiles out;
    for (auto* add : {add_encodings,
                      add_trees,
                      add_tokens,
                      add_block_tokens,
                      add_link_tokens,
                      add_registrations,
                      add_schemas,
                      add_images,
                      add_calls,
                      add_chains,
                      add_miners,
                      add_witnesses,
                      add_changes,
                      add_full_roles,
                      add_refused_blocks,
                      add_refused_entries,
                      add_refused_actions,
                      add_refused_votes,
                      add_forks,
                      add_proofs,
                      add_disclosures,
                      add_login_tokens,
                      add_follow_ups,
                      add_stateless_headers,
                      add_second_limits,
                      add_plans,
                      add_approvals_by_version,
                      add_contracts,
                      add_contracts_in_parts,
                      add_collection_access,
                      add_organisations,
                      add_staff_actions,
                      add_version_differences,
                      add_trails,
                      add_safeguards,
                      add_held_keys})
        add(out);
    check_rules(out);
    for (const auto& error : out.errors()) std::cerr << error << '\n';
    if (!out.errors().empty()) return 1;
    const auto files = out.files();
    if (check) return compare(arguments[1], files) == 0 ? 0 : 1;
    write(arguments[0], files);
    return 0;
}

}  // namespace

void VectorFiles::add(const std::string& file, const std::string& name, Rule rule, Json members) {
    if (!names_.insert(file + ": " + name).second)
        report_error(file + " has two vectors with the name " + name);
    members.set("name", name);
    members.set("rule", rule == nullptr ? Json{} : Json{rule});
    if (rule != nullptr) rules_.insert(rule);
    vectors_[file].push_back(base::write_json(members));
}

std::string VectorFiles::chain_file(const std::string& name, const std::string& text) {
    std::string file;
    for (const char c : name) file += (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ? c : '_';
    return chain_files_.emplace(text, file + ".txt").first->second;
}

std::pair<std::string, std::size_t> VectorFiles::chain_prefix(const std::string& name,
                                                              const std::string& text) {
    std::pair<std::string, std::size_t> best{"", text.size() / 2};
    for (const auto& [front, file] : chain_files_)
        if (front.size() > best.second && text.starts_with(front)) best = {file, front.size()};
    if (best.first.empty()) return {chain_file(name, text), text.size()};
    return best;
}

void VectorFiles::expect(const std::string& name, Rule rule, const std::string& found) {
    const std::string expected = rule == nullptr ? "" : rule;
    if (found == expected) return;
    report_error(name + ": expected " + (expected.empty() ? "valid" : expected) +
                 ", the code says " + (found.empty() ? "valid" : found));
}

std::map<std::string, std::string> VectorFiles::files() const {
    std::map<std::string, std::string> files;
    for (const auto& [text, name] : chain_files_) files["chains/" + name] = text;
    for (const auto& [file, lines] : vectors_) {
        std::string text;
        for (const auto& line : lines) text += (text.empty() ? "[\n" : ",\n") + line;
        files[file] = text + "\n]\n";
    }
    return files;
}

jose::Signer& signer(const std::string& name) {
    static std::map<std::string, std::unique_ptr<jose::Signer>> signers;
    constexpr std::string_view kMember = "member ";
    auto& known = signers[name];
    if (known == nullptr)
        known = name.starts_with(kMember) ? member_signer(std::stoul(name.substr(kMember.size())))
                                          : test_keys::signer(name);
    return *known;
}

Json json(std::string_view text) {
    auto parsed = base::parse_json(text);
    if (!parsed) throw std::runtime_error{"invalid JSON: " + std::string{text}};
    return std::move(*parsed);
}

}  // namespace vectors

int main(int count, char** arguments) {
    try {
        return vectors::write_or_check({arguments + 1, arguments + count});
    } catch (const std::exception& error) {
        std::cerr << "jotchain_vectors: " << error.what() << '\n';
        return 3;
    }
}
