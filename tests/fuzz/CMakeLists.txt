add_custom_target(fuzz)

# jot_fuzz(NAME USES module… SOURCES file…) adds the target NAME_fuzz, built from NAME_fuzz.cpp.
function(jot_fuzz name)
    cmake_parse_arguments(FUZZ "" "" "USES;SOURCES" ${ARGN})
    add_executable(${name}_fuzz ${name}_fuzz.cpp ${FUZZ_SOURCES})
    target_link_libraries(${name}_fuzz PRIVATE ${FUZZ_USES} source_tree Threads::Threads)
    target_link_options(${name}_fuzz PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzz ${name}_fuzz)
endfunction()

jot_fuzz(assembler USES lang)
jot_fuzz(base64url USES base)
jot_fuzz(base_file USES ledger)
jot_fuzz(block     USES chain)
jot_fuzz(compiler  USES workbench)
# Uses single files of `http`, because the server needs neither libcurl nor the logger.
set(http_sources http/http_server.cpp http/detached_connection.cpp http/http_tls.cpp
    http/addresses.cpp http/connection_slots.cpp)
list(TRANSFORM http_sources PREPEND ${PROJECT_SOURCE_DIR}/src/platform/)
jot_fuzz(http      USES base api store os OpenSSL::SSL SOURCES ${http_sources})
jot_fuzz(image     USES lang contract)
jot_fuzz(json      USES base contract)
jot_fuzz(magnet    USES wire)
jot_fuzz(message   USES wire)
# Uses single files, because `client` depends on most other modules.
jot_fuzz(saved_text USES wire text fmt::fmt SOURCES ${PROJECT_SOURCE_DIR}/src/tasks/client/links/pasted_link.cpp)
target_include_directories(saved_text_fuzz PRIVATE ${PROJECT_SOURCE_DIR}/src/tasks)
jot_fuzz(ods       USES sheets)
jot_fuzz(sheet     USES sheets)
jot_fuzz(statement USES statements)
jot_fuzz(token     USES jose)
jot_fuzz(torrent   USES base)
# Uses a single file, because the bridge needs libcurl.
jot_fuzz(tunnel    USES base api os ${WSLAY} SOURCES ${PROJECT_SOURCE_DIR}/src/platform/tunnel/frames.cpp)
jot_fuzz(xlsx      USES sheets)
