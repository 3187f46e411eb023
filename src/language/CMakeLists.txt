jot_module(templates PURE USES base)
jot_module(lang PURE USES base oisc contract)
jot_module(registers PURE USES base contract ledger lang text)
jot_module(statements PURE HOT USES base archive sheets contract ledger lang registers)
jot_module(workbench PURE USES base text contract registers lang)

set(contracts ${PROJECT_SOURCE_DIR}/contracts)
file(GLOB_RECURSE template_files CONFIGURE_DEPENDS ${contracts}/*.jot ${contracts}/*.json ${contracts}/*.csv
    ${contracts}/*.diff)
jot_embed(templates BELOW ${contracts} FILES ${template_files})
