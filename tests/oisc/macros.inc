; Macros for all programs in this directory.  The cell Z must be 0, and is 0 again after each macro.
.macro jmp to
 Z Z to
.endm
.macro mov x y          ; y = x
 y y
 x Z
 Z y
 Z Z
.endm
.macro halt
 Z Z -1
.endm
.selfmodifying
