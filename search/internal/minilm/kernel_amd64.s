// SPDX-License-Identifier: Apache-2.0

#include "textflag.h"

// ACCUMULATE multiplies an element of a by the row of b in Y12 and Y13, and adds it to a row of sums.
#define ACCUMULATE(element, left, right) \
	VBROADCASTSS element, Y14;   \
	VFMADD231PS  Y12, Y14, left; \
	VFMADD231PS  Y13, Y14, right

// STORE writes a row of sums to c, and advances to the next row.
#define STORE(left, right) \
	VMOVUPS left, (DX);    \
	VMOVUPS right, 32(DX); \
	LEAQ    (DX)(R8*4), DX

// func multiplyTile(c, a, b *float32, cStride, aStride, bStride, depth int)
TEXT ·multiplyTile(SB), NOSPLIT, $0-56
	MOVQ c+0(FP), DX
	MOVQ a+8(FP), SI
	MOVQ b+16(FP), DI
	MOVQ cStride+24(FP), R8
	MOVQ aStride+32(FP), R9
	MOVQ bStride+40(FP), R10
	MOVQ depth+48(FP), CX

	// SI addresses rows 0 to 2 of a, and BX rows 3 to 5.
	LEAQ (R9)(R9*2), BX
	LEAQ (SI)(BX*4), BX
	VZEROALL

loop:
	PREFETCHT0 2048(DI)
	VMOVUPS    (DI), Y12
	VMOVUPS    32(DI), Y13
	ACCUMULATE((SI), Y0, Y1)
	ACCUMULATE((SI)(R9*4), Y2, Y3)
	ACCUMULATE((SI)(R9*8), Y4, Y5)
	ACCUMULATE((BX), Y6, Y7)
	ACCUMULATE((BX)(R9*4), Y8, Y9)
	ACCUMULATE((BX)(R9*8), Y10, Y11)
	ADDQ $4, SI
	ADDQ $4, BX
	LEAQ (DI)(R10*4), DI
	DECQ CX
	JNZ  loop

	STORE(Y0, Y1)
	STORE(Y2, Y3)
	STORE(Y4, Y5)
	STORE(Y6, Y7)
	STORE(Y8, Y9)
	STORE(Y10, Y11)
	VZEROUPPER
	RET
