// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/dev/sample.hpp"

#include <fmt/core.h>

#include <array>

#include "base/hash.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "csv/table.hpp"
#include "tables/import.hpp"

namespace programs {

using namespace client;

namespace {

constexpr std::size_t kSampleStudents = 480;
constexpr std::size_t kCoursesOfDepartment = 5;
constexpr std::size_t kCoursesOfStudent = 3;
constexpr std::size_t kGradedCourses = 3;  // of each department; the others are still running

struct SampleDepartment {
    const char* code;
    const char* name;
    std::array<const char*, kCoursesOfDepartment> courses;

    [[nodiscard]] std::string course_id(std::size_t course) const {
        return fmt::format("{}{}01", code, course + 1);
    }
};
constexpr std::array<SampleDepartment, 8> kSampleDepartments{{
    {"CS",
     "Computer Science",
     {"Introduction to Programming", "Algorithms and Data Structures", "Databases",
      "Distributed Systems", "Cryptography"}},
    {"MA",
     "Mathematics",
     {"Linear Algebra", "Calculus", "Probability and Statistics", "Number Theory", "Topology"}},
    {"PH",
     "Physics",
     {"Classical Mechanics", "Electricity and Magnetism", "Thermodynamics", "Quantum Mechanics",
      "Astrophysics"}},
    {"BI", "Biology", {"Cell Biology", "Genetics", "Ecology", "Marine Biology", "Neuroscience"}},
    {"HI",
     "History",
     {"The Ancient World", "Medieval History", "The Silk Roads", "Empires of West Africa",
      "History of Science"}},
    {"EC",
     "Economics",
     {"Microeconomics", "Macroeconomics", "Money, Banks and Markets", "Game Theory",
      "Econometrics"}},
    {"LI",
     "Literature",
     {"World Literature", "Poetry and Form", "Shakespeare's Theatre", "The Modern Novel",
      "Literary Translation"}},
    {"AR",
     "Architecture",
     {"Drawing and Models", "Building Materials", "Structural Design", "Urban Planning",
      "Sustainable Housing"}},
}};

/// Names of one region.  The sizes have no common divisor, so counting through both lists at once
/// gives each pair once.
struct SampleNames {
    std::array<const char*, 6> given;
    std::array<const char*, 7> family;
};
constexpr std::array<SampleNames, 12> kSampleNames{{
    {{"Zoë", "Chloé", "Anaïs", "Théo", "François", "Inès"},
     {"Lefèvre", "Moreau", "Dubois", "Girard", "Rousseau", "Bélanger", "D'Arcy"}},
    {{"Siobhán", "Aoife", "Liam", "Oliver", "Grace", "Seán"},
     {"O'Brien", "Murphy", "MacLeod", "Walsh", "Bennett", "O'Connor", "Lloyd-Jones"}},
    {{"Lena", "Jonas", "Søren", "Astrid", "Björn", "Maja"},
     {"Müller", "Weiß", "Lindström", "Jørgensen", "Schäfer", "Åberg", "Hoffmann"}},
    {{"José", "Lucía", "Mateo", "João", "Camila", "Beatriz"},
     {"García", "Muñoz", "Fernández", "Gonçalves", "Rojas", "Araújo", "Quispe"}},
    {{"Łukasz", "Zofia", "Tomáš", "Milica", "Oksana", "Luka"},
     {"Nowak", "Wójcik", "Petrović", "Kovač", "Bondarenko", "Horváth", "Mazur"}},
    {{"Ayşe", "Emre", "Elif", "Çağla", "Mehmet", "Deniz"},
     {"Yılmaz", "Ünal", "Şahin", "Öztürk", "Demir", "Çelik", "Kaya"}},
    {{"Fatima", "Omar", "Layla", "Yusuf", "Nour", "Karim"},
     {"Haddad", "Al-Sayed", "Mansour", "Khalil", "Benali", "Nasser", "Rahmani"}},
    {{"Amara", "Chidi", "Kwame", "Ngozi", "Abena", "Tunde"},
     {"Okafor", "Mensah", "Adeyemi", "Boateng", "Eze", "Owusu", "Balogun"}},
    {{"Priya", "Arjun", "Ananya", "Rohan", "Meera", "Kiran"},
     {"Sharma", "Patel", "Iyer", "Banerjee", "Singh", "Nair", "Reddy"}},
    {{"Mei", "Wei", "Xinyi", "Haoran", "Jing", "Yichen"},
     {"Chen", "Wang", "Zhang", "Liu", "Huang", "Zhao", "Lin"}},
    {{"Yuki", "Haruto", "Sakura", "Ren", "Aiko", "Sōta"},
     {"Tanaka", "Satō", "Suzuki", "Watanabe", "Nakamura", "Kobayashi", "Mori"}},
    {{"Linh", "Minh", "Thảo", "Đức", "Hương", "Quang"},
     {"Nguyễn", "Trần", "Lê", "Phạm", "Hoàng", "Võ", "Bùi"}},
}};
constexpr std::array kSampleGrades{"A", "A", "A-", "A-", "B+", "B+", "B",
                                   "B", "B", "B-", "C+", "C",  "D"};

/// Returns a number below `count` that looks random and depends only on the arguments.
std::size_t choose_for(const std::string& purpose, std::size_t count) {
    return std::stoul(base::hex(base::sha256(purpose)).substr(0, 8), nullptr, 16) % count;
}

/// The contents of the CSV files.
struct SampleFiles {
    std::string courses = "id,name,department,capacity\n";
    std::string students = "id,name,born,department\n";
    std::string enrolments = "course,student\n";
    std::string grades = "course,student,grade\n";
    std::string votes = "id,description\nP002,Keep the library open until midnight during exams\n";
    std::string tokens =
        "id,name,artist,creation_date,description\n"
        "NFT002,The Old Observatory,Amara Okafor,2025-05-14,First prize of the student art show\n";

    void add_courses(const SampleDepartment& department) {
        for (std::size_t i = 0; i < kCoursesOfDepartment; ++i)
            courses += csv::write_row({department.course_id(i), department.courses[i],
                                       department.name, std::to_string(100 - 10 * i)});
    }
    void add_student(std::size_t number) {
        const auto id = fmt::format("S{}", 1001 + number);
        const auto& [given, family] = kSampleNames[number % kSampleNames.size()];
        const auto pair = number / kSampleNames.size();
        const auto name =
            fmt::format("{} {}", given[pair % given.size()], family[pair % family.size()]);
        const auto born =
            fmt::format("{}-{:02}-{:02}", 2000 + choose_for(id + "year", 8),
                        1 + choose_for(id + "month", 12), 1 + choose_for(id + "day", 28));
        const auto& department = kSampleDepartments[choose_for(id, kSampleDepartments.size())];
        students += csv::write_row({id, name, born, department.name});
        for (std::size_t i = 0; i < kCoursesOfStudent; ++i)
            enrol(id, department, (number + i) % kCoursesOfDepartment);
    }
    void enrol(const std::string& student, const SampleDepartment& department, std::size_t index) {
        const auto course = department.course_id(index);
        enrolments += csv::write_row({course, student});
        const char* grade = kSampleGrades[choose_for(course + student, kSampleGrades.size())];
        if (index < kGradedCourses) grades += csv::write_row({course, student, grade});
    }
};

}  // namespace

std::string import_sample(const CommonOptions& common, jose::Signer& signer) {
    SampleFiles files;
    for (const auto& department : kSampleDepartments) files.add_courses(department);
    for (std::size_t number = 0; number < kSampleStudents; ++number) files.add_student(number);
    const auto import_file = [&](const std::string& action, const std::string& text) {
        const tables::ImportFile file{text, ArgumentFields::request(node_url(common), action), {}};
        tables::Import job{common, {.action = action, .prints_warning = false}, file, {}};
        job.check(signer, {});
        job.send(signer, {});
        for (const auto& row : job.rows())
            if (row.status == tables::RowStatus::faulty)
                throw RefusedError{action + " has refused a row of the sample data: " + row.note};
        return job.rows().size();
    };
    const auto courses = import_file("add_course", files.courses);
    const auto students = import_file("register_student", files.students);
    const auto enrolments = import_file("enrol_student", files.enrolments);
    const auto grades = import_file("issue_grade", files.grades);
    import_file("vote_proposal", files.votes);
    import_file("generate_nft", files.tokens);
    return fmt::format(
        "Imported {} courses, {} students, {} enrolments, {} grades, an open vote and a token.",
        courses, students, enrolments, grades);
}

}  // namespace programs
