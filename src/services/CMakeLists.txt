jot_module(read_model
    USES base jose text contract lang registers ledger chain private_data engine api os zones
    TESTS_USE testnet lang disk chain_store
    LINKS PkgConfig::sqlite Threads::Threads)
jot_module(postgres HOT
    USES base contract registers ledger chain private_data engine api lang os
    LINKS PkgConfig::libpq Threads::Threads)
jot_module(attachments
    USES base archive jose contract ledger chain wire private_data engine api read_model store swarm log http os
    TESTS_USE testnet
    LINKS Threads::Threads)
jot_module(webhooks USES base jose chain api store log http os LINKS OpenSSL::Crypto Threads::Threads)
jot_module(inbox USES base jose text ledger registers engine api log os)
jot_module(mail USES base text contract ledger chain registers private_data api inbox read_model store log http os
    TESTS_USE testnet LINKS Threads::Threads)
jot_module(own_views
    USES base jose contract ledger registers private_data engine api read_model log os)
jot_module(read_log USES base contract ledger registers engine api log http os)
jot_module(published
    USES base text csv contract ledger lang registers private_data engine api attachments read_model inbox store log os
        zones)
jot_module(oidc USES base jose text http os TESTS_USE api LINKS OpenSSL::Crypto nlohmann_json::nlohmann_json)
jot_module(sign_on
    USES base jose text contract ledger chain registers engine api store wallet log oidc os
    TESTS_USE testnet
    LINKS Threads::Threads)
jot_module(service_accounts USES base jose text contract ledger registers engine api sign_on store log http os)

jot_embed(postgres FILES postgres/schema.sql)
