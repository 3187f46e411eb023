# Gives each test the label of its tier (docs/DEVELOPING.md).  Tests with the label `unit` are in the first tier, and
# only `scripts/test --long` runs those with `long`.  Any other test is in the second tier, unless this file names it.

# These run on the program of scripts/demo, without root, and with only the packages of `scripts/setup --first-tier`.
# Name no test of playwright/ here, so that the first tier does not download Playwright.
set(first_tier three_peers import_export backup_files released_files page_shows)

# These run in the second tier again, because they show that the compiler of the release gives the same results.
set(both_tiers vectors compiler_keeps_stores released_files)

# CI runs one share for each commit.  These tests are slow, and rarely break.  A test of a threat, or of a standard in
# docs/AUDITING.md, cannot be here.  Keep the shares about equal; `scripts/test --share N` prints the times.
set(share_1 sim_scenarios_version_1)
set(share_2 second_client_random)
set(share_3 sim_attacks_version_1)
set(share_4 trial_timber)

# These try more cases if JOT_LONG_TESTS is set.
set(more_cases bad_days_lone bad_days_short libraries_install plain_api snapshot_join statement_falsified store_killed
    store_power_cut verify_file)

set_property(TEST ${first_tier} APPEND PROPERTY LABELS first)
foreach(label share_1 share_2 share_3 share_4 more_cases)
    set_property(TEST ${${label}} APPEND PROPERTY LABELS ${label})
endforeach()
get_directory_property(tests TESTS)
foreach(test ${tests})
    get_test_property(${test} LABELS labels)
    if(test IN_LIST both_tiers OR NOT labels MATCHES "unit|first|share_|long")
        set_property(TEST ${test} APPEND PROPERTY LABELS second)
    endif()
endforeach()

# The programs that each tier needs
if(JOT_JOIN_MODULES)
    add_custom_target(first_tier)
    add_dependencies(first_tier jotchain unit_tests jotchain_vectors jotchain_history_writer compiler_keeps_stores)
endif()
add_custom_target(second_tier)
add_dependencies(second_tier jotchain jotchain-sim jotchain_vectors jotchain_seeding_peer jotchain_history_writer
    compiler_keeps_stores random_lives)
