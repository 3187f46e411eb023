jot_module(client
    USES base jose oisc wire text templates contract ledger chain vouchers lang registers workbench api store wallet
        log http os zones
    TESTS_USE testnet test_node)
jot_module(backup
    USES base disk jose text chain chain_store api store wallet log attachments client os private_data read_log
    TESTS_USE testnet)
jot_module(tables
    USES base jose text csv sheets contract registers ledger engine api read_model log http client templates lang os
        archive zones
    TESTS_USE test_node)
jot_module(plain_api
    USES base jose text csv contract ledger lang registers engine api store wallet http os client tables
    TESTS_USE test_node)
jot_module(statement_files
    USES base jose archive sheets contract ledger chain lang registers statements api os wallet client tables
    TESTS_USE test_node http)
jot_module(design
    USES base text sheets contract lang api client tables registers templates zones
    TESTS_USE workbench test_node sim)
jot_module(certificates
    USES base jose text archive contract registers ledger api store client os
    TESTS_USE lang chain testnet test_node
    TESTS_LINK PkgConfig::zlib)
jot_module(notary USES base jose text ledger chain api wallet log client os LINKS Threads::Threads)

jot_embed(certificates FILES ${PROJECT_BINARY_DIR}/web/check.html AFTER web)
