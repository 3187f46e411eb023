jot_module(hash_index PURE HOT USES base ledger disk)
jot_module(chain_store PURE HOT USES archive base jose contract ledger chain disk hash_index TESTS_USE testnet)
jot_module(private_data PURE HOT USES base jose contract ledger chain wire disk hash_index text TESTS_USE testnet lang)
jot_module(engine PURE HOT USES base jose contract ledger chain wire private_data
    TESTS_USE testnet disk chain_store lang)
jot_module(api PURE
    USES base sheets vouchers contract registers ledger chain wire private_data engine lang templates jose
        statements text
    TESTS_USE testnet)

file(GLOB openapi CONFIGURE_DEPENDS api/openapi/*.json)
jot_embed(api FILES ${openapi} ${PROJECT_SOURCE_DIR}/docs/ERRORS.md)
