// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <limits>
#include <system_error>

#include "cli/command_line.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "oisc/classic.hpp"
#include "oisc/machine.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;

namespace {

using oisc::Dialect;

struct OiscRunOptions {
    std::string image;
    oisc::Format format = oisc::Format::automatic;
    int word = 64;  // bits
    Dialect dialect = Dialect::esolang;
    std::optional<std::int64_t> cells;
    std::optional<std::int64_t> gas;
    bool stats = false;
};

/// Connects port -1 to stdin and stdout.  A terminal or pipe receives each character at once,
/// because somebody may be waiting for it while the program continues.  Output to a regular file is
/// buffered, which saves a system call for each character.
class Terminal {
  public:
    template <class Word>
    oisc::PortAnswer in(std::int64_t port, Word& value, std::int64_t&) {
        if (port != -1) return oisc::PortAnswer::trapped;
        if (at_ == end_) refill();
        value =
            at_ == end_ ? Word{-1} : static_cast<Word>(static_cast<unsigned char>(input_[at_++]));
        return oisc::PortAnswer::ok;
    }
    template <class Word>
    oisc::PortAnswer out(std::int64_t port, Word value, std::int64_t&) {
        if (port != -1) return oisc::PortAnswer::trapped;
        output_ += static_cast<char>(static_cast<unsigned char>(value & 0xFF));
        if (!buffered_ || output_.size() >= input_.size()) flush();
        return oisc::PortAnswer::ok;
    }
    void flush() {
        for (std::string_view left = output_; !left.empty();) {
            const auto written = ::write(STDOUT_FILENO, left.data(), left.size());
            if (written < 0 && errno == EINTR) continue;
            if (written < 0) throw std::system_error{errno, std::generic_category(), "stdout"};
            left.remove_prefix(static_cast<std::size_t>(written));
        }
        output_.clear();
    }

  private:
    static bool is_regular_file(int descriptor) {
        struct stat info{};
        return ::fstat(descriptor, &info) == 0 && S_ISREG(info.st_mode);
    }
    void refill() {
        flush();
        ssize_t got = 0;
        do got = ended_ ? 0 : ::read(STDIN_FILENO, input_.data(), input_.size());
        while (got < 0 && errno == EINTR);
        if (got < 0) throw std::system_error{errno, std::generic_category(), "stdin"};
        at_ = 0;
        end_ = static_cast<std::size_t>(got);
        ended_ = got == 0;
    }

    std::array<char, 65'536> input_{};
    std::size_t at_ = 0;
    std::size_t end_ = 0;
    bool ended_ = false;
    const bool buffered_ = is_regular_file(STDOUT_FILENO);
    std::string output_;
};

template <Dialect dialect, class Word>
void run_words(const std::vector<std::int64_t>& image, std::size_t cells,
               const OiscRunOptions& options) {
    oisc::Memory<Word> memory{std::vector<Word>(cells), 0};
    std::ranges::transform(image, memory.cells.begin(),
                           [](std::int64_t cell) { return static_cast<Word>(cell); });
    const auto limit = options.gas.value_or(std::numeric_limits<std::int64_t>::max());
    auto gas = limit;
    Terminal terminal;
    const auto end = oisc::run<dialect>(memory, 0, gas, terminal);
    terminal.flush();
    const auto steps = fmt::format("{} instructions", limit - gas);
    const auto at = " at pc " + std::to_string(end.pc);
    if (options.stats) fmt::print(stderr, "{}\n", steps);
    if (end.halt == oisc::Halt::out_of_gas)
        throw RefusedError{"The program ran out of gas" + at + " after " + steps + '.'};
    if (end.halt == oisc::Halt::trapped)
        throw RefusedError{"The program stopped" + at + ": address " + std::to_string(end.where) +
                           " does not exist."};
}

template <class Word>
void run_dialect(const std::vector<std::int64_t>& image, std::size_t cells,
                 const OiscRunOptions& options) {
    if (options.dialect == Dialect::howerj)
        return run_words<Dialect::howerj, Word>(image, cells, options);
    run_words<Dialect::esolang, Word>(image, cells, options);
}

/// Decodes a program that is text.  Binary words can look like UTF-16, so it then needs its mark.
std::string read_program(const OiscRunOptions& options) {
    auto bytes = read_bytes(options.image, text::kProgramLimit);
    if (options.format == oisc::Format::binary) return bytes;
    auto decoded = text::decode_source(bytes, text::Syntax::toml);  // it has the same comments
    const bool is_unmarked = text::is_wide_text(bytes) && !bytes.starts_with("\xff\xfe") &&
                             !bytes.starts_with("\xfe\xff");
    const bool is_text = !is_unmarked && std::ranges::all_of(decoded, [](char c) {
        return c == '\t' || c == '\n' || (c >= ' ' && c <= '~');
    });
    const bool has_utf8_mark = bytes.starts_with(text::kByteOrderMark);
    if (options.format == oisc::Format::text || is_text) return decoded;
    if (has_utf8_mark && base::is_utf8(decoded) && !decoded.contains('\0'))
        throw RefusedError{options.image + " seems to be text with letters that are not ASCII. "
                                           "Choose with --format text or --format binary."};
    return bytes;
}

void run_program(const OiscRunOptions& options) {
    const auto image = oisc::read_classic(read_program(options), options.word, options.format);
    if (!image) throw RefusedError{options.image + ": " + image.error()};
    constexpr std::size_t kCells = 65'536;
    const auto cells =
        options.cells ? static_cast<std::size_t>(*options.cells) : std::max(kCells, image->size());
    if (cells < image->size())
        throw UsageError{"The program needs at least " + std::to_string(image->size()) +
                         " cells. Increase --cells."};
    if (options.word == 16) return run_dialect<std::int16_t>(*image, cells, options);
    if (options.word == 32) return run_dialect<std::int32_t>(*image, cells, options);
    run_dialect<std::int64_t>(*image, cells, options);
}

}  // namespace

void add_oisc_run(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "oisc run",
         .summary = "Run a subleq program on the one-instruction machine.",
         .details =
             "The program reads stdin and writes to stdout. The package has the folder of the "
             "example in /usr/share/jotchain, and the archive in share/jotchain.",
         .example = "jotchain oisc run examples/hello.dec --stats"});
    auto& options = command.make_options<OiscRunOptions>();
    constexpr std::int64_t kMax = std::numeric_limits<std::int64_t>::max();
    command
        .add_text("image", options.image,
                  "file with the program, as decimal numbers or as binary little-endian words")
        .required();
    command.add_choice("--format FORMAT", options.format,
                       {{"auto", oisc::Format::automatic},
                        {"text", oisc::Format::text},
                        {"binary", oisc::Format::binary}},
                       "format of the file: auto, text or binary");
    command.add_choice("--word BITS", options.word, {{"16", 16}, {"32", 32}, {"64", 64}},
                       "size of a word: 16, 32 or 64 bits");
    command.add_choice(
        "--dialect DIALECT", options.dialect,
        {{"esolang", Dialect::esolang}, {"howerj", Dialect::howerj}},
        "esolang: input is added to the cell, and can branch; howerj: input replaces "
        "the cell, and addresses are unsigned");
    command.add_number(
        "--cells NUMBER", options.cells, {3, std::int64_t{1} << 28},
        "size of the memory in words (default: 65536, or more if the program needs it)");
    command.add_number("--gas NUMBER", options.gas, {0, kMax},
                       "maximum number of instructions (default: no limit)");
    command.add_flag("--stats", options.stats,
                     "print the number of executed instructions to stderr");
    command.set_action([&options] { run_program(options); });
}

}  // namespace programs
