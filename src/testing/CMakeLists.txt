jot_module(testnet PURE TESTING USES base jose ledger chain)
jot_module(sim PURE TESTING USES base jose contract ledger chain testnet wire disk chain_store engine api lang)

if(NOT JOT_TESTS)  # the next module needs GoogleTest
    return()
endif()
jot_module(test_node TESTING
    USES base testnet tables statement_files read_model private_data os node log lang jose http engine disk design csv
        client chain archive api inbox
    TESTS_USE contract published registers
    LINKS source_tree GTest::gtest)
jot_module(lives TESTING
    USES base certificates client design os registers sheets sim statement_files statements tables test_node testnet contract
        archive api read_model)
