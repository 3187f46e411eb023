# Gives each test the label of its tier (docs/DEVELOPING.md).  Tests with the label `unit` are in the first tier, and
# only `scripts/test --long` runs those with `long`.  The tests that are in no tier or share below are in the
# second tier.

# These run on the program of scripts/demo, without root, and with only the packages of `scripts/setup --first-tier`.
# Name no test of playwright/ here, so that the first tier does not download Playwright.
set(first_tier three_peers import_export backup_files page_shows client_python_vectors notary_vectors)

# These run in the second tier again, because they show that the compiler of the release gives the same results.
set(both_tiers vectors compiler_destroys_once)

# CI runs one share for each commit.  These tests are slow, and rarely break.  A test of a threat, of an earlier
# release, or of a standard in docs/AUDITING.md cannot be here.  The first two shares have fewer tests, because their
# fuzz tests take longer to build, and the last two have no fuzz tests.  The time that scripts/test shows for a
# test with Chromium can lack the processes of its pages.
set(share_1
    # Simulations, and the second client
    simulated_networks_first simulated_networks_second second_client_simulated sim_scenarios sim_scenarios_version_1
    sim_attacks_version_1 second_client_files second_client_random
    # The manual
    demo_built readme_commands docs_proof docs_verify organisation_life replicate_tutorial trial_timber
    # Commands and queries
    cli_closed cli_completion contract_dev lists_changing register_queries register_types)
set(share_2
    # Packages and servers
    package_content package_released compose_runs image_runs server_office setup_server
    package_sbom package_reproduced plain_tools four_sites four_sites_https
    # Forms
    applications inbox outside_form)
set(share_3
    # The web application
    bulk_work column_menus grid_entries node_troubles office_corrections office_designer
    office_grid office_held_keys office_import_questions office_lots office_obstacles office_organisations office_rights
    office_cell_states office_tabs office_texts office_type_change office_week office_wide_register
    organisation_asks_again own_organisation page_verify private_columns rights_page sharing three_organisations
    further_server split_changes)
set(share_4
    # Libraries, keys and proofs
    client_js_types clients_files clients_organisations clients_sign_offs final_receipt keys_jwks libraries_install
    library_types notarise_files outsiders_varied proof_eras proof_offline verify_file wallet_formats
    wallet_saved
    # Failures and load
    inbox_restore
    backups_upkeep bad_days_lone finality_pinned_again load_measured node_killed replicate_connection storage_restart
    sync_downloads_once webhook_outages
    # Single sign-on, and the faculty
    client_js_sign_on office_sign_on own_record sign_on_key_sizes sign_on_providers sign_on_records sign_on_registrar
    sign_on_students sign_on_tokens faculty_term
    # Tools
    lint_catches)
set(share_5
    # From a workbook to a register
    first_week new_register later_changes proposal_questions sheet_picture identifiers cases typed_work behind_caddy
    linked_certificates linked_search page_key_sizes second_year who_has_read writing_rights page_budgets plain_page)
set(share_6
    # The days of an office
    buttons button_interrupted correct_register daily_work documents faculty_years large_register table_certificate
    trial_training
    # Nodes
    random_lives_second archive_runs key_sizes split_retries unfinal_writes)

# These try more cases if JOT_LONG_TESTS is set.
set(more_cases backups_many bad_days_lone bad_days_short libraries_install plain_api snapshot_join statement_falsified
    store_killed sign_on_students store_power_cut verify_file)

set_property(TEST ${first_tier} APPEND PROPERTY LABELS first)
foreach(label share_1 share_2 share_3 share_4 share_5 share_6 more_cases)
    set_property(TEST ${${label}} APPEND PROPERTY LABELS ${label})
endforeach()
get_directory_property(tests TESTS)
foreach(test ${tests})
    get_test_property(${test} LABELS labels)
    if(labels MATCHES "released" AND labels MATCHES "share_")
        message(FATAL_ERROR "${test} tests an earlier release, so it must run for each commit.")
    endif()
    if(test IN_LIST both_tiers OR NOT labels MATCHES "unit|first|share_|long")
        set_property(TEST ${test} APPEND PROPERTY LABELS second)
    endif()
endforeach()

# The programs that each tier needs
if(JOT_JOIN_MODULES)
    add_custom_target(first_tier)
    add_dependencies(first_tier jotchain unit_tests jotchain_vectors jotchain_history_writer compiler_destroys_once)
endif()
add_custom_target(second_tier)
add_dependencies(second_tier jotchain jotchain-sim jotchain_vectors jotchain_seeding_peer jotchain_history_writer
    compiler_destroys_once random_lives finality_replay)
