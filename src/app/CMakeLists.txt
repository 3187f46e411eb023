jot_module(node
    USES base vouchers jose ledger chain wire private_data engine api read_model store swarm miner wallet contract disk
        chain_store log http attachments webhooks mail own_views read_log sign_on tables design statement_files backup os client
        statements service_accounts published plain_api inbox tunnel certificates
    TESTS_USE testnet
    LINKS Threads::Threads PkgConfig::prometheus jot_allocator jot_version)
jot_module(setup
    USES base jose wire text templates contract ledger chain chain_store lang api store wallet miner http client node
        os log)
jot_module(cli USES base wire text store client LINKS PkgConfig::toml jot_version)
jot_module(launch
    USES base wire text ledger chain api store wallet log http mail oidc client node backup setup notary cli os
    LINKS Threads::Threads)
jot_module(hosting USES base jose text store wallet log http client backup setup cli launch os)
jot_module(devnet
    USES base jose text templates contract ledger chain lang registers workbench store wallet log http client
        tables setup cli launch os)

set(packaging ${PROJECT_SOURCE_DIR}/packaging)
file(GLOB units CONFIGURE_DEPENDS ${packaging}/*.service ${packaging}/*.timer)
jot_embed(node FILES ${PROJECT_SOURCE_DIR}/web/index.html ${PROJECT_BINARY_DIR}/web/app.pack
    ${PROJECT_BINARY_DIR}/web/docs.pack AFTER web)
jot_embed(cli FILES ${packaging}/jotchain.1.in)
jot_embed(hosting FILES ${units} ${packaging}/Caddyfile)

# CLI11 and toml++ are slow to compile, and must not meet the macros of other libraries in a joined unit.
jot_source_properties(cli/command_line.cpp SKIP_UNITY_BUILD_INCLUSION ON)
jot_source_properties(cli/config_file.cpp SKIP_UNITY_BUILD_INCLUSION ON)
