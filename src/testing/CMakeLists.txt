jot_module(testnet PURE TESTING USES base jose ledger chain)
jot_module(sim PURE TESTING USES base jose ledger chain testnet wire disk chain_store engine)
