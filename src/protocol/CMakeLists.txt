jot_module(oisc PURE HOT USES base)
jot_module(wire PURE HOT USES base)
jot_module(contract PURE HOT USES base oisc)
jot_module(ledger PURE HOT USES base jose contract TESTS_USE chain testnet)
jot_module(chain PURE HOT USES base jose ledger TESTS_USE contract testnet)
jot_module(vouchers PURE USES base jose chain disk TESTS_USE ledger testnet LINKS OpenSSL::Crypto)

jot_source_properties(ledger/protocol_version.cpp SKIP_UNITY_BUILD_INCLUSION ON)  # a test replaces it
