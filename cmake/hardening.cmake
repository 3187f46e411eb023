# An optimised build gets the flags of Debian 13's `dpkg-buildflags` with hardening=+all, on each system.  The demo goes
# without them, because _FORTIFY_SOURCE needs the optimiser, and the sanitizers have their own checks.
if(NOT CMAKE_BUILD_TYPE MATCHES "^Rel")
    return()
endif()
add_compile_options(-fPIE -fstack-protector-strong -Wformat -Werror=format-security
    "SHELL:-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2" -fstack-clash-protection)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
    add_compile_options(-fcf-protection)
elseif(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
    add_compile_options(-mbranch-protection=standard)
endif()
add_link_options(-pie LINKER:-z,relro,-z,now)
