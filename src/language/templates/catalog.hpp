// SPDX-License-Identifier: Apache-2.0
// The templates that are built into the program.  Each has a file contracts/NAME/template.json,
// which contracts/README.md describes.  Other modules know of a template only what it says there.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace templates {

/// The template of the demo and of `dev`.
inline constexpr const char* kFacultyName = "faculty";
inline constexpr const char* kUniversityName = "university";

struct SourceFile {
    std::string path;  // below contracts/
    std::string_view text;
};

struct SampleTable {
    std::string action;
    std::string noun;  // for its rows
    std::string_view csv;
    std::string wallet;  // the name of a second one that submits the rows, or empty
    /// The name of an organisation that this wallet manages, and whose id is the name of the
    /// wallet.
    std::string organisation;
};

struct Replacement {
    std::string before;
    std::string after;
};

/// A fault of an earlier version, which networks may still have.
struct KnownFault {
    std::vector<std::string> functions;  // single functions, which have the fault in `version`
    std::int64_t version = 0;
    std::string notice;
    /// These correct the source of a contract, which has the fault if it has the text of the first
    /// one.  Its version does not tell, because each change in the designer raises that.
    std::vector<Replacement> replacements = {};
};

/// It leads from an earlier source to the present one, and keeps what admins have added.
struct Upgrade {
    std::string earlier_source;  // made from its patch
    std::string kept_action;     // both versions have it
    std::string new_action;
    std::string notice;
};

struct BuiltIn {
    std::string name;
    base::Json title;    // by language
    base::Json summary;  // by language
    std::vector<SourceFile> sources = {};
    std::vector<SampleTable> sample = {};       // in the order of the import
    std::vector<std::string> clerk_roles = {};  // if admins can do without them
    std::vector<std::string> node_roles = {};
    /// A network that has or had all these functions was created with this template.
    std::vector<std::string> recognised_by = {};
    std::vector<KnownFault> faults = {};
    std::vector<Upgrade> upgrades = {};            // the oldest first
    std::vector<std::string> withheld_roles = {};  // only the node of `setup` gets these
    bool is_retired = false;                       // networks have it, but a new one cannot get it
};

/// The faculty is first, and the empty one is last.
const std::vector<BuiltIn>& list_built_in();
/// Returns null if there is none with this name.
const BuiltIn* find_built_in(std::string_view name);
/// Returns the source of contracts/campus.jot that networks of the university got before its
/// present one.
std::string make_campus_version_2();

/// What the name of an argument means, for sources that cannot declare types and labels.
struct Word {
    bool is_birth_date = false;
    bool is_score = false;                       // spreadsheets turn values such as 1.3 into dates
    bool is_person = false;                      // the name of a column may begin with the word
    std::vector<std::string> synonyms = {};      // in English, folded
    std::vector<std::string> translations = {};  // folded
};

/// Returns an empty word if no template knows this one.
const Word& find_word(std::string_view name);
/// Returns the words that have `is_person`.
const std::vector<std::string>& list_person_words();

}  // namespace templates
