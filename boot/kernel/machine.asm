# What Small C cannot say: privileged instructions, the way into a program and back, and three loops over bytes.
#
# A routine takes its arguments in ebx, ecx and edx, returns eax, and keeps ebp. The code runs wherever the monitor has
# put it, so it never uses a label's address. A line with .byte spells an instruction that asm does not know; its
# comment is that instruction, which a test assembles.

KERNEL_CODE = 0x08              # the segments of machine.c
KERNEL_DATA = 0x10
USER_DATA = 0x23
TASK = 0x28
THREAD = 0x33
LOCAL_TABLE = 0x38
KERNEL_STACK = 0x3000           # a variable: the kernel's esp while a program runs
KERNEL_ENTRY = 0x08048094       # of every program that scc compiles

# Each jump takes five bytes. machine.c lists them in the same order.
            jmp start; jmp enter; jmp copy; jmp zero; jmp length; jmp get_port; jmp put_port
            jmp load_space; jmp forget_page; jmp load_thread; jmp save_floats; jmp load_floats; jmp halt
            jmp on_call; jmp on_page; jmp on_arithmetic; jmp on_illegal; jmp on_other

# Turn on paging with the directory ebx, and move to the segments at ecx and the gates at edx.
start:      .byte 0x0f, 0x01, 0x11          # lgdt [ecx]
            .byte 0x0f, 0x01, 0x1a          # lidt [edx]
            .byte 0x0f, 0x22, 0xdb          # mov cr3, ebx
            mov eax, 0x80000033             # paging, protected mode, and an x87 that reports errors as exceptions
            .byte 0x0f, 0x22, 0xc0          # mov cr0, eax
            mov eax, KERNEL_DATA
            .byte 0x8e, 0xd8                # mov ds, eax
            .byte 0x8e, 0xc0                # mov es, eax
            .byte 0x8e, 0xd0                # mov ss, eax
            mov eax, TASK
            .byte 0x0f, 0x00, 0xd8          # ltr ax
            mov eax, LOCAL_TABLE
            .byte 0x0f, 0x00, 0xd0          # lldt ax
            pop eax; push KERNEL_CODE; push eax
            .byte 0xcb                      # retf

# Run the program whose registers are in the frame ebx. Its next trap writes them back, and returns from here.
enter:      push ebp; mov [KERNEL_STACK], esp; mov esp, ebx
            mov eax, USER_DATA
            .byte 0x8e, 0xd8                # mov ds, eax
            .byte 0x8e, 0xc0                # mov es, eax
            .byte 0x61                      # popad
            add esp, 8
            .byte 0xcf                      # iret

# Each pushes an error code unless the processor has, and then the cause: 0, -1 or a signal.
on_call:        push 0; push 0; jmp trap
on_page:        push -1; jmp trap
on_arithmetic:  push 0; push 8; jmp trap
on_illegal:     push 0; push 4; jmp trap
on_other:       push 11
trap:       .byte 0x60                      # pushad
            .byte 0xfc                      # cld
            mov eax, KERNEL_DATA
            .byte 0x8e, 0xd8                # mov ds, eax
            .byte 0x8e, 0xc0                # mov es, eax
            .byte 0x0f, 0x20, 0xd0          # mov eax, cr2
            mov [esp + 12], eax
            cmp byte ptr [esp + 44], KERNEL_CODE; je broken
            mov esp, [KERNEL_STACK]; pop ebp; ret
# The kernel itself has failed. It is started again as main(0, frame), to say where.
broken:     push 0; mov eax, KERNEL_ENTRY; jmp eax

# Copy edx bytes from ecx to ebx.
copy:       mov edi, ebx; mov esi, ecx; mov ecx, edx; shr ecx, 2
            .byte 0xf3, 0xa5                # rep movsd
            mov ecx, edx; and ecx, 3; rep movsb; ret

# Clear ecx bytes at ebx.
zero:       mov edi, ebx; mov edx, ecx; xor eax, eax; shr ecx, 2; rep stosd
            mov ecx, edx; and ecx, 3; rep stosb; ret

# The number of bytes at ebx before the first zero, but at most ecx, which is not 0.
length:     mov eax, ebx; add ecx, ebx
length_1:   cmp byte ptr [eax], 0; je length_2
            inc eax; cmp eax, ecx; jne length_1
length_2:   sub eax, ebx; ret

get_port:   mov edx, ebx; xor eax, eax
            .byte 0xec                      # in al, dx
            ret
put_port:   mov edx, ebx; mov eax, ecx
            .byte 0xee                      # out dx, al
            ret

# The processor caches page tables and segments. These three make it read them again.
load_space:
            .byte 0x0f, 0x22, 0xdb          # mov cr3, ebx
            ret
forget_page:
            .byte 0x0f, 0x01, 0x3b          # invlpg [ebx]
            ret
load_thread:
            mov eax, THREAD
            .byte 0x8e, 0xe8                # mov gs, eax
            ret

save_floats:
            .byte 0xdd, 0x33                # fnsave [ebx]
            ret
load_floats:
            .byte 0xdd, 0x23                # frstor [ebx]
            ret

halt:       .byte 0xf4                      # hlt
            jmp halt
