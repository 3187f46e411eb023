set(root ${PROJECT_SOURCE_DIR})
set(python /usr/bin/python3)

# jot_check(NAME COMMAND…): a test that needs no GoogleTest and no running node.
function(jot_check name)
    jot_add_test(${name} unit ${ARGN})
endfunction()

# Rules for the sources and documents themselves.
jot_check(tidy ${root}/scripts/tidy.py ${root})
jot_check(tidy_catches ${root}/scripts/tidy.py --self-test)
jot_check(version_copies ${root}/scripts/version.py --check)
jot_check(security_tables ${root}/scripts/security_tables.py --check)
jot_check(reference_pages ${root}/scripts/reference_pages.py $<TARGET_FILE:jotchain> --check)
jot_check(actions_listed ${python} ${root}/tests/modules/actions_listed.py ${root})
jot_check(grammar_keywords ${python} -B ${root}/tests/modules/grammar_keywords.py)
jot_check(translations ${python} -B ${root}/tests/modules/translations.py)
jot_check(document_links ${python} -B ${root}/tests/modules/document_links.py)
jot_check(release_numbers ${python} -B ${root}/tests/modules/release_numbers.py)
if(JOT_JOIN_MODULES)  # `scripts/test --changed` needs such a build, in which the unit tests name their files
    jot_check(test_selection env JOT_BUILD=${CMAKE_BINARY_DIR} ${python} -B -m pytest --noconftest
        ${root}/tests/modules/test_selection_test.py)
endif()
jot_add_test(format lint ${root}/scripts/format --check)
jot_add_test(lint_catches lint ${python} -B ${root}/tests/modules/lint_catches.py)

# The logic of the web application and of the library for JavaScript, without a browser.
jot_check(web_test ${root}/web/test/run)
jot_check(client_js_vectors node --test ${root}/clients/js/test/vectors.js ${root}/clients/js/test/notary_vectors.js)

# Tests that concern several modules.
jot_test(torrent_libtorrent_test SOURCES modules/torrent_libtorrent_test.cpp USES base LINKS jot_libtorrent)
jot_test(oisc_programs_test SOURCES oisc/programs_test.cpp USES lang oisc)
jot_test(swarm_contract_test SOURCES modules/swarm_contract_test.cpp USES swarm wire)
jot_test(register_versions_test SOURCES modules/register_versions_test.cpp USES registers workbench LINKS fmt::fmt)
jot_test(json_schema_suite_test SOURCES modules/json_schema_suite_test.cpp USES contract)
jot_test(released_sources_test SOURCES modules/released_sources_test.cpp modules/current_forms_test.cpp
    USES api workbench)
jot_test(damaged_descriptions_test SOURCES modules/damaged_descriptions_test.cpp USES api LINKS fmt::fmt)

add_executable(compiler_destroys_once modules/compiler_destroys_once.cpp)  # optimised as the program is
jot_check(compiler_destroys_once compiler_destroys_once)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")  # so that we notice when g++ is corrected
    set_property(TEST compiler_destroys_once PROPERTY WILL_FAIL ON)
endif()

# Test vectors: the committed files are what the program computes, and a second client agrees with them.
file(GLOB vector_sources CONFIGURE_DEPENDS vectors/generator/*.cpp)
add_executable(jotchain_vectors ${vector_sources})
jot_compile_for_tests(jotchain_vectors)
target_link_libraries(jotchain_vectors PRIVATE chain testnet lang jot_fixed_contracts source_tree)
jot_check(vectors jotchain_vectors --check ${root}/tests/vectors)
jot_check(second_client_vectors ${python} ${root}/tests/second_client/verify.py --vectors ${root}/tests/vectors)
jot_check(jose_attack_vectors ${python} ${root}/tests/vectors/jose/make_attacks.py --check)
jot_check(jose_signature_vectors ${python} ${root}/tests/vectors/jose/make_signatures.py --check)
jot_check(difficulty_oracle ${python} ${root}/tests/vectors/difficulty_oracle.py
    --check ${root}/tests/vectors/difficulty.txt)

# The gas that the tests of the built-in contracts use; `jotchain contract gas FILE --write` accepts a change.
foreach(contract campus certificates nfts proposals)
    jot_check(contract_gas_${contract} jotchain contract gas ${root}/contracts/${contract}.jot --check)
endforeach()
foreach(name buttons calibration custody documents faculty incidents membership notary)
    jot_check(template_${name} jotchain contract test ${root}/contracts/${name}/${name}.jot --fuzz 2000)
endforeach()
jot_check(template_nft_pictures jotchain contract test ${root}/contracts/university/nft_pictures.jot)

# Simulations have fixed seeds.  `scripts/test --long` multiplies their number.
set(JOT_SEED_FACTOR 1 CACHE STRING "how many times as many networks the tests simulate")
option(JOT_LONG_TESTS "let tests with real nodes try more cases" OFF)

# Networks with random failures.  The second half has protocol version 1.  The second client validates all chains.
set(simulated ${CMAKE_BINARY_DIR}/simulated_${JOT_SEED_FACTOR})
math(EXPR seeds "5 * ${JOT_SEED_FACTOR}")
math(EXPR second_half "${seeds} + 1")
foreach(half first second)
    set(range --seed 1 --write ${simulated} --partitions 4)  # version 2 replaces blocks only after a failure
    if(half STREQUAL second)
        set(range --seed ${second_half} --write ${simulated} --partitions 2 --protocol-version 1)
    endif()
    jot_check(simulated_networks_${half} jotchain-sim ${range} --seeds ${seeds} --nodes 5 --hours 2 --deep-at-least 50)
endforeach()
set_tests_properties(simulated_networks_first simulated_networks_second PROPERTIES FIXTURES_SETUP simulated)
math(EXPR chains "2 * ${seeds}")
jot_check(second_client_simulated ${python} ${root}/tests/second_client/validate_simulated.py
    $<TARGET_FILE:jotchain> ${simulated} ${chains})
set_tests_properties(second_client_simulated PROPERTIES FIXTURES_REQUIRED simulated)
jot_check(sim_scenarios jotchain-sim --scenario all --seeds ${JOT_SEED_FACTOR})
jot_check(sim_scenarios_version_1 jotchain-sim --scenario all --seeds ${JOT_SEED_FACTOR} --protocol-version 1)
math(EXPR seeds "3 * ${JOT_SEED_FACTOR}")
jot_check(sim_closed_ports jotchain-sim --seeds ${seeds} --nodes 5 --hours 1 --closed-ports 3)
jot_check(sim_short jotchain-sim --seed 1 --nodes 4 --hours 1)

# Random registers go through random lives, beside a plain model.
add_executable(random_lives modules/random_lives.cpp)
jot_compile_for_tests(random_lives)
target_link_libraries(random_lives PRIVATE lives jot_allocator fmt::fmt)
math(EXPR seeds "30 * ${JOT_SEED_FACTOR}")  # for each of two cores
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=")
    set(seeds 3)
endif()
math(EXPR second_half "${seeds} + 1")
jot_check(random_lives random_lives 1 ${seeds})
jot_check(random_lives_second random_lives ${second_half} ${seeds})
math(EXPR seeds "(${seeds} + 9) / 10")
jot_check(two_worlds random_lives 1 ${seeds} --two-worlds --whole)

# Strangers attack members.  Seeds take the 13 attacks in turn.
math(EXPR seeds "13 * ${JOT_SEED_FACTOR}")
jot_check(sim_attacks jotchain-sim --attack all --seeds ${seeds})
jot_check(sim_attacks_version_1 jotchain-sim --attack all --seeds 13 --protocol-version 1)
math(EXPR seconds "3600 * ${JOT_SEED_FACTOR}")
set_tests_properties(simulated_networks_first simulated_networks_second second_client_simulated sim_scenarios
    sim_scenarios_version_1 sim_short sim_closed_ports sim_attacks sim_attacks_version_1 random_lives
    random_lives_second two_worlds
    PROPERTIES LABELS simulation TIMEOUT ${seconds})
set_tests_properties(random_lives random_lives_second two_worlds PROPERTIES LABELS lives)

# The model of finality, its replay and the twins (finality/README.md).
add_executable(finality_replay finality/replay/main.cpp finality/replay/replay.cpp)
jot_compile_for_tests(finality_replay)
target_link_libraries(finality_replay PRIVATE engine testnet source_tree fmt::fmt)
jot_add_test(finality_model finality env JOT_REPLAY=$<TARGET_FILE:finality_replay> PYTHONPATH=${root}/tests/finality
    ${python} -B -m pytest --noconftest -rP ${root}/tests/finality/model_test.py)
math(EXPR seeds "60 * ${JOT_SEED_FACTOR}")
jot_add_test(sim_twins finality jotchain-sim --twins --seed 31 --seeds ${seeds} --forks-at-least 1)
jot_add_test(sim_twins_newcomer finality jotchain-sim --twins --seed 6135)  # it has lost its votes, and is no miner
jot_add_test(sim_twins_options finality jotchain-sim --twins --witnesses 4)
set_tests_properties(sim_twins_options PROPERTIES PASS_REGULAR_EXPRESSION "cannot be combined with --witnesses")
if(JOT_LONG_TESTS)
    set_property(TEST finality_model PROPERTY ENVIRONMENT JOT_LONG_TESTS=1)
    jot_add_test(planted_in_code finality ${python} ${root}/tests/finality/planted_in_code.py ${CMAKE_BINARY_DIR})
endif()

# Programs that the scripts below start.
add_executable(jotchain_seeding_peer support/programs/seeding_peer.cpp)
target_link_libraries(jotchain_seeding_peer PRIVATE swarm wire)
jot_compile_for_tests(jotchain_seeding_peer)
add_executable(jotchain_history_writer support/programs/history_writer.cpp)
target_link_libraries(jotchain_history_writer PRIVATE chain_store store testnet source_tree)
jot_compile_for_tests(jotchain_history_writer)

# Scripts that run real nodes on loopback or in network namespaces.  Each Python file in these folders is a test, and
# has the name of its file; CMake refuses two tests with one name.  What they import is in support/.  To run one:
#
#     PYTHONPATH=tests/support /usr/bin/python3 tests/functional/cli/cli_usage.py build/dev/jotchain
#
# A file NAME_test.py is the test NAME, and runs with pytest (conftest.py).  New tests take that form.
#
# Only `scripts/test --long` runs those in long/.  The exit code 77 means that the test could not run, because
# something that it needs is missing.
foreach(label functional foreign browser network released package long)
    file(GLOB_RECURSE scripts CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${label}/*.py)
    list(FILTER scripts EXCLUDE REGEX "^released/[0-9a-f]+/")  # the files of a release, with the script that wrote them
    foreach(script ${scripts})
        get_filename_component(name ${script} NAME_WLE)
        set(program $<TARGET_FILE:jotchain>)
        if(name STREQUAL "package_upgrades")
            set(program /usr/bin/jotchain)
        endif()
        if(name MATCHES "^(.+)_test$")
            set(name ${CMAKE_MATCH_1})
            jot_add_test(${name} ${label} env JOT_PROGRAM=${program} ${python} -m pytest ${root}/tests/${script})
        else()
            jot_add_test(${name} ${label} ${python} ${root}/tests/${script} ${program})
        endif()
        set_tests_properties(${name} PROPERTIES COST 100 TIMEOUT 1800 SKIP_RETURN_CODE 77
            ENVIRONMENT PYTHONPATH=${root}/tests/support)
        if(JOT_LONG_TESTS)
            set_tests_properties(${name} PROPERTIES TIMEOUT 3600)
            set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT JOT_LONG_TESTS=1)
        endif()
        if(label STREQUAL browser)  # Chromium keeps a core busy, and the pages have real deadlines
            set_tests_properties(${name} PROPERTIES PROCESSORS 3)
        endif()
        if(label MATCHES "package|long")
            set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED package TIMEOUT 7200)
        endif()
    endforeach()
endforeach()

# Each file playwright/NAME.spec.js is the test NAME.  The first one that runs downloads Playwright.
file(GLOB specs CONFIGURE_DEPENDS playwright/*.spec.js)
foreach(spec ${specs})
    get_filename_component(name ${spec} NAME_WE)
    jot_add_test(${name} browser env JOT_PROGRAM=$<TARGET_FILE:jotchain> ${root}/tests/playwright/run
        playwright/${name}.spec.js --forbid-only --output ${CMAKE_BINARY_DIR}/playwright/${name})
    set_tests_properties(${name} PROPERTIES COST 100 TIMEOUT 1800 PROCESSORS 3)
endforeach()
if(JOT_LONG_TESTS)
    jot_add_test(bulk_work_long more_cases env JOT_PROGRAM=$<TARGET_FILE:jotchain> JOT_BULK_ROWS=10000
        PAGE_WAIT_SECONDS=1200 ${root}/tests/playwright/run playwright/bulk_work.spec.js -g "all rows"
        --output ${CMAKE_BINARY_DIR}/playwright/bulk_work_long)
    set_tests_properties(bulk_work_long PROPERTIES TIMEOUT 7200 PROCESSORS 3)
endif()

# The package, the archive and the image contain the program of build/release, on which the other tests run too.
jot_add_test(package_built package bash -c [[built=$(scripts/package) && scripts/image "$(tail -n 1 <<<"$built")"]])
set_tests_properties(package_built PROPERTIES WORKING_DIRECTORY ${root} FIXTURES_SETUP package COST 2000)

# readme_commands runs scripts/demo, whose first build would not fit into the deadline of a command.
jot_add_test(demo_built functional ${root}/scripts/demo --help)
set_tests_properties(demo_built PROPERTIES FIXTURES_SETUP demo COST 2000)
set_tests_properties(readme_commands PROPERTIES FIXTURES_REQUIRED demo)

# Each attack of scripts/pentest, without measurements.
jot_add_test(pentest_brief functional ${python} ${root}/tests/pentest/brief.py $<TARGET_FILE:jotchain>)

# Long tests start first, so that the run does not end with a few tests that only wait.
set_tests_properties(sim_attacks sim_attacks_version_1 sim_scenarios sim_scenarios_version_1 simulated_networks_first
    simulated_networks_second random_lives random_lives_second two_worlds office_wide_register
    office_organisations office_members office_certificates office_tabs office_register office_designer
    second_client_random second_client_files libraries_install record_certificates docs_verify
    secrets_never_leak node_killed second_copy swarm_reconnects metrics_alerts storage_restart finality_recover
    status_problems package_mixed package_upgrades package_installs source_installs
    archive_other_releases server_releases four_sites four_sites_https bad_days_lone
    released_files PROPERTIES COST 1000)
set_tests_properties(pentest_brief second_client_simulated lint_catches PROPERTIES COST 100)
# These run whole demos.  Miners give way to other programs, so beside nine tests a demo could miss its deadlines.
set_tests_properties(readme_commands PROPERTIES PROCESSORS 7 COST 2000)
set_tests_properties(demo_story PROPERTIES PROCESSORS 3 COST 2000)
# Its programs write and read until the nodes have recovered, so it takes much more processor time on a busy machine.
set_tests_properties(bad_days_short PROPERTIES PROCESSORS 7 COST 2000)
# Each of these tests uses up to four of the eleven default ports.  Without a network namespace for each, they run one
# after the other.
execute_process(COMMAND unshare --net true RESULT_VARIABLE lacks_namespaces OUTPUT_QUIET ERROR_QUIET)
if(lacks_namespaces)
    set_tests_properties(contracts_tutorial demo_json demo_story readme_commands replicate_tutorial restore_guide
        first_register organisation_life second_client_files three_peers PROPERTIES RESOURCE_LOCK default_ports)
endif()

include(tiers.cmake)
