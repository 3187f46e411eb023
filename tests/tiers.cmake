# Gives each test the label of its tier (docs/DEVELOPING.md).  Tests with the label `unit` are in the first tier, and
# those with `long` in the third.  Any other test is in the second tier unless this file names it.

# These run on the unoptimised program, without root, and with only the packages of `scripts/setup --first-tier`.
# Name no test of playwright/ here, so that the first tier does not download Playwright.
set(first_tier
    sim_short
    # What a newcomer does first
    demo_story readme_commands three_peers contracts_tutorial cli_usage submit_lists
    # What releases have stored and offered
    released_register released_files released_closed released_interface format0_migrated
    # Peers and consensus
    node_join node_restart chain_final leader_replaced members_join closed_outsiders snapshot_private torrent_foreign
    # Registers
    import_export contract_changed private_commands earlier_values statement_commands
    # Keys, proofs, backups, the API and its libraries
    wallet_recover proof_offline token_pyjwt backup_files api_described client_js client_python
    # The web application
    first_register office_week page_shows)

# These run in the second tier again, because they show that the compiler of the release gives the same results.
set(both_tiers vectors compiler_keeps_stores released_files released_register)

# These would make the second tier too slow.  Run those that concern your change.
set(third_tier
    # More networks, faults and inputs
    sim_scenarios_version_1 sim_attacks second_client_random bad_days_short storage_restart import_large load_measured
    statement_falsified outsiders_varied format0_unusual
    # Tools, and other programs
    lint_catches libraries_install second_client_files docs_verify wallet_formats compose_runs
    # Whole stories in the browser
    trial_timber trial_training office_organisations organisation_asks_again office_lots office_corrections
    sign_on_registrar
    # Further cases in the browser
    office_wide_register bulk_work office_grid office_transfer office_type_change office_import_interrupted
    office_import_questions office_statement office_tabs office_texts office_certificates_hsm record_certificates
    site_checks)

set_property(TEST ${first_tier} APPEND PROPERTY LABELS first)
set_property(TEST ${third_tier} APPEND PROPERTY LABELS long)
get_directory_property(tests TESTS)
foreach(test ${tests})
    get_test_property(${test} LABELS labels)
    if(test IN_LIST both_tiers OR NOT labels MATCHES "unit|first|long")
        set_property(TEST ${test} APPEND PROPERTY LABELS second)
    endif()
endforeach()

# The second tier needs none of the programs with unit tests.
add_custom_target(second_tier)
add_dependencies(second_tier jotchain jotchain-sim jotchain_vectors jotchain_seeding_peer jotchain_history_writer
    compiler_keeps_stores random_lives)
