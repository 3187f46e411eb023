// SPDX-License-Identifier: Apache-2.0
#include "tables/column_names.hpp"

#include <algorithm>
#include <array>

#include "base/nearest.hpp"
#include "client/files/file_arguments.hpp"
#include "registers/types/kind.hpp"
#include "tables/registers/row_sealer.hpp"
#include "templates/catalog.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace {

constexpr int kHintedRank = 1;
constexpr int kTranslatedRank = 2;

/// Returns the name of a step of a path, and then its translations, all folded.  They include the
/// labels of the web application.
std::vector<std::string> translate_field_step(const std::string& step) {
    static const std::map<std::string, std::vector<std::string>> kTranslations{
        {"by", {"von"}},
        {"description", {"beschreibung"}},
        {"name", {"vollstandigername"}},
        {"new_id", {"neueid"}},
        {"state", {"status"}},
    };
    std::vector names{text::fold_name(step)};
    if (const auto found = kTranslations.find(step); found != kTranslations.end())
        names.insert(names.end(), found->second.begin(), found->second.end());
    std::ranges::copy(templates::find_word(step).translations, std::back_inserter(names));
    return names;
}

/// Makes `dateofbirth` of `Date of birth (optional)` and of `Date of birth DD.MM.YYYY`.
std::string fold_without_hint(std::string_view name) {
    const auto ascii = text::to_ascii_numerals(name.substr(0, name.find_first_of("\r\n")));
    auto folded = text::fold_name(ascii.substr(0, ascii.find_first_of("([{")));
    for (const std::string_view hint : {"yyyymmdd", "ddmmyyyy", "mmddyyyy", "ddmmyy", "mmddyy",
                                        "ttmmjjjj", "jjjjmmtt", "optional", "required"})
        if (folded.ends_with(hint)) folded.resize(folded.size() - hint.size());
    return folded;
}

}  // namespace

ColumnNames::ColumnNames(const client::ArgumentFields& fields) {
    int names = 0;
    const auto singulars = fields.description().singulars();
    for (const auto& field : fields.fields()) {
        if (client::takes_files(field)) continue;  // a cell has only the name of a file
        // A column `Reason` of a table belongs to its records, and not to their correction.
        if (fields.description().takes_record() && &field == find_reason_field(fields)) continue;
        add_field(field, singulars);
        if (field.steps.back() == "name" || field.steps.back() == "full_name")
            name_path_ = ++names == 1 ? field.path : "";
    }
}

void ColumnNames::add_field(const client::ArgumentField& field,
                            const std::vector<std::string>& singulars) {
    const auto& path = field.path;
    auto steps = field.steps;
    const bool is_member = !singulars.empty() && steps.size() > 1;  // of a declared collection
    if (is_member) steps.front() = singulars.front();
    for (const auto& exact : {path, field.short_path()})
        add('=' + exact, kPlainRank + 3, path);  // no folded name has this sign
    for (const auto& label : field.about.labels) {
        add('=' + label, kPlainRank + 2, path);
        add(text::fold_name(label), kPlainRank + 1, path);
        // The label `Weight (kg)` may have got its unit from the format of the column `Weight`.
        if (const auto kind = registers::read_kind(field.schema);
            kind == registers::Kind::integer || kind == registers::Kind::decimal)
            add(text::fold_name(label.substr(0, label.rfind(" ("))), kTranslatedRank, path);
    }
    for (const auto& name : field.about.former_names)
        add(text::fold_name(name), kTranslatedRank, path);
    add(text::fold_name(path), kPlainRank + 2, path);
    std::string end;
    for (auto step = steps.rbegin(); step != steps.rend(); ++step)
        add(end.insert(0, text::fold_name(*step)), kPlainRank + 1, path);
    for (const auto& name : templates::find_word(steps.back()).synonyms)
        add(name, kPlainRank, path);
    if (steps.back() == "name") add("fullname", kPlainRank, path);

    auto owners = translate_field_step(steps.size() > 1 ? steps[steps.size() - 2] : "");
    if (is_member && steps.size() == 2)
        std::ranges::transform(singulars, std::back_inserter(owners), text::fold_name);
    for (const auto& name : translate_field_step(steps.back())) {
        // A column `Note` may have notes, which an optional field must not publish.
        const bool is_english_word =
            name == "note" || name == "mark" || name == "status" || name == "person";
        if (field.is_required || !is_english_word) add(name, kTranslatedRank, path);
        for (const auto& owner : owners) add(owner + name, kTranslatedRank, path);
    }
    // "Book no" means both `book` and `book.id`.
    const bool is_id = steps.size() > 1 && steps.back() == "id";
    if (is_id) end.resize(end.size() - 2);
    for (const char* suffix : {"id", "no", "number"}) add(end + suffix, kPlainRank, path);
    for (const auto& subject : is_id ? owners : translate_field_step(steps.back()))
        for (const char* suffix : {"id", "nr", "nummer", "code"})
            add(subject + suffix, kTranslatedRank, path);
}

void ColumnNames::add(const std::string& folded, int rank, const std::string& path) {
    if (folded.empty()) return;
    auto& meaning = meanings_[folded];
    if (rank > meaning.rank) meaning = {rank};
    if (rank == meaning.rank && !std::ranges::contains(meaning.paths, path))
        meaning.paths.push_back(path);
}

ColumnNames::Meaning ColumnNames::find(std::string_view name) const {
    if (name.size() > kNameBytesMax) return {};
    for (const auto& key : {'=' + std::string{name}, text::fold_name(name)})
        if (const auto found = meanings_.find(key); found != meanings_.end()) return found->second;
    // `Name (first)` is no name with a hint.
    const auto found = meanings_.find(fold_without_hint(name));
    if (found == meanings_.end() || find_name_part(name) != NamePart::none) return {};
    return {kHintedRank, found->second.paths};
}

bool resembles_field(std::string_view heading, const client::ArgumentField& field) {
    constexpr std::size_t kLettersMin = 4;
    const auto folded = text::fold_name(heading);
    if (folded.size() < kLettersMin || heading.size() > ColumnNames::kNameBytesMax) return false;
    auto names = field.about.labels;
    names.push_back(field.steps.back());
    return std::ranges::any_of(names, [&folded](const std::string& name) {
        const auto own = text::fold_name(name);
        // `Address 2` is not `Address 1`, and `Date` not `Rate`.
        const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
        if (own.size() < kLettersMin || (is_digit(own.back()) && is_digit(folded.back())))
            return false;
        return folded.starts_with(own) || folded.ends_with(own) || own.starts_with(folded) ||
               (own.front() == folded.front() && !base::closest_match(folded, {own}).empty());
    });
}

NamePart find_name_part(std::string_view name) {
    constexpr std::array kGiven{"firstname", "firstnames", "first",    "namefirst", "namegiven",
                                "givenname", "givennames", "forename", "forenames", "fname",
                                "vorname",   "vornamen",   "prenom",   "nombre",    "imie",
                                "nome",      "voornaam",   "имя",      "імя",       "名"};
    constexpr std::array kMiddle{"middlename", "middlenames",   "namemiddle",
                                 "patronymic", "tussenvoegsel", "отчество"};
    constexpr std::array kFamily{
        "lastname", "last",         "namelast", "namefamily", "surname",  "familyname", "lname",
        "nachname", "familienname", "zuname",   "nom",        "apellido", "apellidos",  "cognome",
        "nazwisko", "achternaam",   "фамилия",  "прізвище",   "姓"};
    for (auto folded : {text::fold_name(name), fold_without_hint(name)}) {
        for (const auto& person : templates::list_person_words())
            if (folded.starts_with(person)) folded.erase(0, person.size());
        if (std::ranges::contains(kGiven, folded)) return NamePart::given;
        if (std::ranges::contains(kMiddle, folded)) return NamePart::middle;
        if (std::ranges::contains(kFamily, folded)) return NamePart::family;
    }
    return NamePart::none;
}

}  // namespace tables
