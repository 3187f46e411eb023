; Macros for all contracts.  The cell Z must be 0, and is 0 again after each macro.
.macro in d p           ; d = port p
 d d
 p d
.endm
.macro unless d p L     ; d = port p; go to L if d <= 0
 d d
 p d L
.endm
.macro jmp L
 Z Z L
.endm
.macro done             ; end the call successfully
 Z Z -1
.endm
