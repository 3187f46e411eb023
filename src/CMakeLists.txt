# The modules, lowest first.  A module may use only those above it in this file, so there are no cycles.
jot_module(base      PURE HOT                                        LINKS OpenSSL::Crypto)
jot_module(jose      PURE HOT USES base                              LINKS OpenSSL::Crypto)
jot_module(oisc      PURE HOT USES base)
jot_module(wire      PURE HOT USES base)
jot_module(text      PURE     USES base                              LINKS PkgConfig::icu)
jot_module(csv       PURE                                            TESTS_USE base)
jot_module(archive   PURE                                            LINKS PkgConfig::zlib)
jot_module(sheets    PURE     USES base text csv archive             LINKS PkgConfig::libzip PkgConfig::expat)
jot_module(disk      PURE     USES base)
jot_module(templates PURE     USES base)
jot_module(contract  PURE HOT USES base oisc)
jot_module(ledger    PURE HOT USES base jose contract                TESTS_USE chain testnet)
jot_module(chain     PURE HOT USES base jose ledger                  TESTS_USE contract testnet)
jot_module(hash_index PURE HOT USES base ledger disk)
jot_module(chain_store PURE HOT USES base jose contract ledger chain disk hash_index
                         TESTS_USE testnet)
jot_module(testnet   PURE TESTING USES base jose ledger chain)
jot_module(vouchers  PURE     USES base jose chain disk              TESTS_USE ledger testnet LINKS OpenSSL::Crypto)
jot_module(lang      PURE     USES base oisc contract)
jot_module(registers PURE     USES base contract ledger lang)
jot_module(statements PURE HOT USES base archive sheets contract ledger lang registers)
jot_module(workbench PURE     USES base contract registers lang)
jot_module(private_data PURE  USES base jose contract ledger chain wire disk hash_index
                         TESTS_USE testnet lang)
jot_module(engine    PURE HOT USES base contract ledger chain wire private_data
                         TESTS_USE testnet disk chain_store)
jot_module(api       PURE     USES base vouchers contract registers ledger chain private_data engine lang templates
                         TESTS_USE testnet)
jot_module(sim       PURE TESTING USES base jose ledger chain testnet wire disk chain_store engine)
jot_module(store              USES base disk engine api)
jot_module(read_model         USES base text contract registers ledger chain private_data engine api
                         TESTS_USE testnet lang disk chain_store LINKS PkgConfig::sqlite Threads::Threads)
jot_module(postgres       HOT USES base contract registers ledger chain private_data engine api lang
                         LINKS PkgConfig::libpq Threads::Threads)
jot_module(swarm              USES base wire                         LINKS PkgConfig::libtorrent OpenSSL::SSL Threads::Threads)
jot_module(miner          HOT USES base                              LINKS Threads::Threads)
jot_module(wallet             USES base jose text                    TESTS_USE ledger LINKS OpenSSL::Crypto)
jot_module(log                USES base)
jot_module(worker                                                    LINKS Threads::Threads)
jot_module(installation)
jot_module(http               USES base jose api store log installation
                         LINKS OpenSSL::SSL Threads::Threads PkgConfig::libcurl)
jot_module(attachments        USES base jose contract ledger chain wire private_data engine api read_model store swarm wallet
                              log worker http
                         TESTS_USE testnet LINKS Threads::Threads)
jot_module(webhooks           USES base jose chain api store wallet log worker http
                         LINKS OpenSSL::Crypto Threads::Threads)
jot_module(mail               USES base text contract ledger chain registers api store read_model wallet log worker http
                         LINKS Threads::Threads)
jot_module(oidc               USES base jose text store http         TESTS_USE api LINKS OpenSSL::Crypto nlohmann_json::nlohmann_json)
jot_module(sign_on            USES base jose text ledger chain registers engine api store wallet log worker oidc
                         TESTS_USE testnet LINKS Threads::Threads)
jot_module(client             USES base jose oisc wire text templates contract ledger chain vouchers lang registers
                              workbench api store wallet log http
                         TESTS_USE testnet)
jot_module(backup             USES base jose text chain chain_store api store wallet log installation attachments webhooks
                              client)
jot_module(tables             USES base jose text csv sheets contract registers ledger api store read_model wallet log http client
                              templates lang)
jot_module(statement_files    USES base jose archive sheets contract ledger chain lang registers statements api wallet
                              http client tables)
jot_module(design             USES base text sheets contract ledger lang api http client tables
                         TESTS_USE registers workbench)
jot_module(node               USES base vouchers jose ledger chain wire private_data engine api read_model store swarm miner wallet
                              contract disk chain_store log worker http attachments webhooks mail sign_on tables design statement_files
                              backup
                         TESTS_USE testnet LINKS Threads::Threads PkgConfig::prometheus jot_allocator jot_version)
jot_module(certificates       USES base jose text archive contract registers lang ledger api store wallet log client
                         TESTS_USE chain testnet)
jot_module(setup              USES base jose wire text templates ledger chain chain_store lang api store miner wallet http client
                              node)
jot_module(notary             USES base jose text ledger chain api wallet log client LINKS Threads::Threads)
jot_module(cli                USES base wire text store client LINKS PkgConfig::toml jot_version)
jot_module(launch             USES base wire text ledger chain api store wallet log http mail oidc client node backup setup
                              notary cli installation LINKS Threads::Threads)
jot_module(hosting            USES base text store wallet installation http client setup cli launch)
jot_module(devnet             USES base jose text templates contract ledger chain lang workbench store wallet log http
                              client tables setup cli launch installation)

jot_source_properties(ledger/protocol_version.cpp SKIP_UNITY_BUILD_INCLUSION ON)  # a test replaces it

set(contracts ${PROJECT_SOURCE_DIR}/contracts)
file(GLOB_RECURSE template_files CONFIGURE_DEPENDS ${contracts}/*.jot ${contracts}/*.json ${contracts}/*.csv)
jot_embed(templates BELOW ${contracts} FILES ${template_files})

file(GLOB openapi CONFIGURE_DEPENDS api/openapi/*.json)
jot_embed(api FILES ${openapi} ${PROJECT_SOURCE_DIR}/docs/ERRORS.md)

# The mining kernels need unrolled loops and variables in registers, so every build type optimises them.
jot_source_properties(miner/kernels.cpp COMPILE_OPTIONS "-O3;-fno-sanitize=all" SKIP_PRECOMPILE_HEADERS ON)
jot_source_properties(wallet/pkcs11.cpp INCLUDE_DIRECTORIES "${p11kit_INCLUDE_DIRS}")
if(JOT_TESTS)
    target_link_libraries(swarm_test PRIVATE PkgConfig::libtorrent)
endif()
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=")
    # Boost frees the frames of its coroutines with the operator delete that belongs to their new.  With
    # a sanitizer's calls between them, g++ 12 no longer sees the pair.
    jot_source_properties(http/http_server.cpp COMPILE_OPTIONS -Wno-mismatched-new-delete)
endif()
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=.*undefined")
    # This check needs the type information of libtorrent's internal classes, which the library does not export.
    target_compile_options(swarm PRIVATE -fno-sanitize=vptr)
endif()

jot_embed(postgres FILES postgres/schema.sql)

jot_embed(certificates FILES ${PROJECT_BINARY_DIR}/web/check.html AFTER web)
if(JOT_TESTS)
    target_link_libraries(certificates_test PRIVATE PkgConfig::zlib)
endif()

set(packaging ${PROJECT_SOURCE_DIR}/packaging)
file(GLOB units CONFIGURE_DEPENDS ${packaging}/*.service ${packaging}/*.timer)
jot_embed(node FILES ${PROJECT_SOURCE_DIR}/web/index.html ${PROJECT_BINARY_DIR}/web/app.pack
    ${PROJECT_BINARY_DIR}/web/docs.pack AFTER web)
jot_embed(cli FILES ${packaging}/jotchain.1.in)
jot_embed(hosting FILES ${units} ${packaging}/Caddyfile)

# CLI11 and toml++ are slow to compile, and must not meet the macros of other libraries in a joined unit.
jot_source_properties(cli/command_line.cpp SKIP_UNITY_BUILD_INCLUSION ON)
jot_source_properties(cli/config_file.cpp SKIP_UNITY_BUILD_INCLUSION ON)
