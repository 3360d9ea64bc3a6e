// Without VNNI, ONNX Runtime widens each pair of 8-bit products to 32 bits, which takes a second multiplication.
// This kernel adds twelve pairs in 16 bits before it widens them. Intermediate sums may wrap around, so the result is
// exact if the final sum fits. The Cauchy-Schwarz inequality proves that for nearly all inputs; the others are widened
// pair by pair.
#include "conv.h"

#include <immintrin.h>
#include <stdlib.h>
#include <string.h>

#define AVX2 [[gnu::target("avx2")]]
#define UNROLL _Pragma("GCC unroll 16")

enum {
	BLOCK = 16,     // output channels that are computed together, in two vectors
	TILE = 4,       // pixels that are computed together
	DEPTH = 48,     // input channels of a step
	MAX_STEPS = 16, // of a block
	SPAN = 8,       // tiles that are computed before the next block, whose weights then fill the L1 cache
};

// step holds the weights of one block for DEPTH input channels. Each output has two 16-bit sums: one for the first
// half of each group of four inputs, and one for the second half.
typedef struct {
	alignas(32) int8_t weights[DEPTH / 4][BLOCK][4];
	int16_t offset[BLOCK][2]; // cancels the input's zero point, modulo 65,536
	int32_t max_energy;       // all sums fit 16 bits for inputs up to this energy
} step;

typedef struct {
	int32_t bias[BLOCK];
	float scale[BLOCK];
} block;

struct qconv {
	int outputs, inputs;
	uint8_t input_zero, output_zero;
	bool has_table;
	uint8_t table[256];
	block *blocks;
	step *steps; // of all blocks, in order
};

// pack_step fills t from BLOCK rows of weights, and reports whether a pair of products always fits 16 bits.
static bool pack_step(const qconv_spec *s, const int8_t *weights, step *t) {
	int max_squares = 1, max_weight = 0;
	for (int n = 0; n < BLOCK; n++, weights += s->inputs) {
		for (int i = 0; i < DEPTH; i += 4) memcpy(t->weights[i / 4][n], weights + i, 4);
		for (int half = 0; half < 2; half++) {
			int sum = 0, squares = 0;
			for (int i = 0; i < DEPTH / 2; i++) {
				int w = t->weights[i / 2][n][2 * half + i % 2];
				sum += w, squares += w * w;
				if (abs(w) > max_weight) max_weight = abs(w);
			}
			t->offset[n][half] = (int16_t)(-sum * s->input_zero);
			if (squares > max_squares) max_squares = squares;
		}
	}
	t->max_energy = INT16_MAX * INT16_MAX / max_squares;
	return 2 * UINT8_MAX * max_weight <= INT16_MAX;
}

qconv *qconv_new(const qconv_spec *s) {
	bool ok = s->outputs > 0 && s->outputs % BLOCK == 0 && s->inputs > 0 && s->inputs % DEPTH == 0 && s->inputs <= MAX_STEPS * DEPTH;
	qconv *c = ok ? malloc(sizeof *c) : nullptr;
	if (!c) return nullptr;
	*c = (qconv){.outputs = s->outputs, .inputs = s->inputs, .input_zero = s->input_zero, .output_zero = s->output_zero, .has_table = s->table};
	if (s->table) memcpy(c->table, s->table, sizeof c->table);
	c->blocks = calloc(s->outputs / BLOCK, sizeof(block));
	step *t = c->steps = aligned_alloc(alignof(step), s->outputs / BLOCK * (s->inputs / DEPTH) * sizeof(step));
	ok = c->blocks && c->steps;
	for (int n = 0; ok && n < s->outputs; n++) {
		c->blocks[n / BLOCK].bias[n % BLOCK] = s->bias[n];
		c->blocks[n / BLOCK].scale[n % BLOCK] = s->input_scale * s->weight_scales[n] / s->output_scale;
		for (int i = 0; n % BLOCK == 0 && i < s->inputs; i += DEPTH) ok &= pack_step(s, s->weights + n * s->inputs + i, t++);
	}
	if (ok) return c;
	qconv_free(c);
	return nullptr;
}

void qconv_free(qconv *c) {
	free(c->blocks);
	free(c->steps);
	free(c);
}

bool qconv_shape(const qconv *c, int64_t shape[4]) {
	bool ok = shape[0] * shape[1] * shape[2] % TILE == 0 && shape[3] == c->inputs;
	shape[3] = c->outputs;
	return ok;
}

AVX2 static inline __m256i load(const void *at) { return _mm256_loadu_si256(at); }

// repeat returns a vector with eight copies of the four bytes at x.
AVX2 static inline __m256i repeat(const uint8_t *x) {
	int32_t four;
	memcpy(&four, x, sizeof four);
	return _mm256_set1_epi32(four);
}

// add_wide adds the two 16-bit sums of each output in narrow to sums.
AVX2 static inline __m256i add_wide(__m256i sums, __m256i narrow) { return _mm256_add_epi32(sums, _mm256_madd_epi16(narrow, _mm256_set1_epi16(1))); }

// energy returns the largest sum of squares of the inputs of any 16-bit sum of a step, over the pixels of a tile.
AVX2 static inline int32_t energy(const qconv *c, const uint8_t *x) {
	__m128i most = _mm_setzero_si128();
	for (int p = 0; p < TILE; p++, x += c->inputs) {
		__m256i pairs = _mm256_setzero_si256();
		UNROLL for (int i = 0; i < DEPTH; i += 16) {
			__m256i v = _mm256_sub_epi16(_mm256_cvtepu8_epi16(_mm_loadu_si128((const void *)(x + i))), _mm256_set1_epi16(c->input_zero));
			pairs = _mm256_add_epi32(pairs, _mm256_madd_epi16(v, v));
		}
		__m128i halves = _mm_add_epi32(_mm256_castsi256_si128(pairs), _mm256_extracti128_si256(pairs, 1));
		most = _mm_max_epi32(most, _mm_add_epi32(halves, _mm_srli_si128(halves, 8)));
	}
	return _mm_cvtsi128_si32(_mm_max_epi32(most, _mm_srli_si128(most, 4)));
}

// add_step adds step t to the sums of a tile, whose energy must not exceed t->max_energy.
AVX2 static inline void add_step(const step *t, const uint8_t *x, size_t stride, __m256i sums[TILE][2]) {
	__m256i narrow[TILE][2];
	UNROLL for (int p = 0; p < TILE; p++) narrow[p][0] = load(t->offset[0]), narrow[p][1] = load(t->offset[8]);
	UNROLL for (int i = 0; i < DEPTH / 4; i++) {
		__m256i low = load(t->weights[i][0]), high = load(t->weights[i][8]);
		UNROLL for (int p = 0; p < TILE; p++) {
			__m256i four = repeat(x + p * stride + 4 * i);
			narrow[p][0] = _mm256_add_epi16(narrow[p][0], _mm256_maddubs_epi16(four, low));
			narrow[p][1] = _mm256_add_epi16(narrow[p][1], _mm256_maddubs_epi16(four, high));
			__asm__ volatile("" : : "x"(narrow[p][0]), "x"(narrow[p][1])); // keeps this order, as any other needs more registers
		}
	}
	UNROLL for (int p = 0; p < TILE; p++) sums[p][0] = add_wide(sums[p][0], narrow[p][0]), sums[p][1] = add_wide(sums[p][1], narrow[p][1]);
}

// add_step_wide is like add_step for any energy.
AVX2 [[gnu::noinline]] static void add_step_wide(const qconv *c, const step *t, const uint8_t *x, __m256i sums[TILE][2]) {
	for (int v = 0; v < 2; v++) {
		__m256i zero_sums = _mm256_setzero_si256();
		for (int i = 0; i < DEPTH / 4; i++) zero_sums = add_wide(zero_sums, _mm256_maddubs_epi16(_mm256_set1_epi8(c->input_zero), load(t->weights[i][8 * v])));
		for (int p = 0; p < TILE; p++) {
			__m256i sum = _mm256_sub_epi32(sums[p][v], zero_sums);
			UNROLL for (int i = 0; i < DEPTH / 4; i++) sum = add_wide(sum, _mm256_maddubs_epi16(repeat(x + p * c->inputs + 4 * i), load(t->weights[i][8 * v])));
			sums[p][v] = sum;
		}
	}
}

// rescale scales eight sums and rounds them to the nearest integer. The limit keeps the conversion in range.
AVX2 static inline __m256i rescale(__m256i sums, const float *scale) {
	return _mm256_cvtps_epi32(_mm256_min_ps(_mm256_mul_ps(_mm256_cvtepi32_ps(sums), _mm256_loadu_ps(scale)), _mm256_set1_ps(UINT8_MAX)));
}

// to_bytes adds zero to two results of _mm256_packs_epi32, and returns their values as bytes, in their original order.
AVX2 static inline __m256i to_bytes(__m256i first, __m256i second, uint8_t zero) {
	__m256i bytes = _mm256_packus_epi16(_mm256_adds_epi16(first, _mm256_set1_epi16(zero)), _mm256_adds_epi16(second, _mm256_set1_epi16(zero)));
	return _mm256_permutevar8x32_epi32(bytes, _mm256_setr_epi32(0, 4, 1, 5, 2, 6, 3, 7));
}

// run_tile computes block number n for one tile of a span, given the energy of each of its steps.
AVX2 static inline void run_tile(const qconv *c, int n, int tile, const uint8_t *x, const int32_t *energies, uint8_t *y) {
	const size_t inputs = c->inputs, outputs = c->outputs, steps = inputs / DEPTH;
	const block *b = &c->blocks[n];
	const step *t = &c->steps[n * steps];
	const uint8_t zero = c->output_zero;
	__m256i sums[TILE][2];
	UNROLL for (int p = 0; p < TILE; p++) sums[p][0] = load(b->bias), sums[p][1] = load(b->bias + 8);
	for (size_t i = 0; i < steps; i++, t++, x += DEPTH) {
		const char *ahead = (const char *)(t + steps) + tile * 128; // each tile prefetches a part of the next block's weights
		_mm_prefetch(ahead, _MM_HINT_T0);
		_mm_prefetch(ahead + 64, _MM_HINT_T0);
		if (energies[i] <= t->max_energy) add_step(t, x, inputs, sums);
		else add_step_wide(c, t, x, sums);
	}
	UNROLL for (int p = 0; p < TILE; p += 2) {
		__m256i first = _mm256_packs_epi32(rescale(sums[p][0], b->scale), rescale(sums[p][1], b->scale + 8));
		__m256i second = _mm256_packs_epi32(rescale(sums[p + 1][0], b->scale), rescale(sums[p + 1][1], b->scale + 8));
		__m256i bytes = to_bytes(first, second, zero);
		_mm_storeu_si128((void *)(y + p * outputs), _mm256_castsi256_si128(bytes));
		_mm_storeu_si128((void *)(y + (p + 1) * outputs), _mm256_extracti128_si256(bytes, 1));
	}
}

// look_up replaces each of the n bytes of y by its entry in table. n is a multiple of 64.
AVX2 static void look_up(const uint8_t *table, uint8_t *y, size_t n) {
	// A shuffle selects from 16 entries, and returns 0 for a negative index. As the index counts down by 16, it selects
	// from each part of its half of the table up to its own, so each part is stored as its difference from the one before.
	__m256i parts[16];
	for (int i = 0; i < 16; i++) parts[i] = _mm256_broadcastsi128_si256(_mm_loadu_si128((const void *)(table + 16 * i)));
	for (int i = 7; i > 0; i--) parts[i] ^= parts[i - 1], parts[8 + i] ^= parts[7 + i];
	for (; n > 0; n -= 32, y += 32) {
		__m256i bytes = load(y), index = bytes & _mm256_set1_epi8(0x7f), low = _mm256_setzero_si256(), high = low;
		UNROLL for (int i = 0; i < 8; i++, index = _mm256_sub_epi8(index, _mm256_set1_epi8(16))) {
			low ^= _mm256_shuffle_epi8(parts[i], index);
			high ^= _mm256_shuffle_epi8(parts[8 + i], index);
		}
		_mm256_storeu_si256((void *)y, _mm256_blendv_epi8(low, high, bytes));
	}
}

AVX2 void qconv_run(const qconv *c, const uint8_t *x, int64_t pixels, uint8_t *y) {
	const size_t in = TILE * c->inputs, out = TILE * c->outputs;
	for (int64_t left = pixels / TILE; left > 0; left -= SPAN, x += SPAN * in, y += SPAN * out) {
		int tiles = left < SPAN ? left : SPAN;
		int32_t energies[SPAN][MAX_STEPS];
		for (int i = 0; i < tiles; i++) {
			for (int k = 0; k < c->inputs / DEPTH; k++) energies[i][k] = energy(c, x + i * in + k * DEPTH);
		}
		for (int n = 0; n < c->outputs / BLOCK; n++) {
			for (int i = 0; i < tiles; i++) run_tile(c, n, i, x + i * in, energies[i], y + i * out + n * BLOCK);
		}
		if (c->has_table) look_up(c->table, y, tiles * out);
	}
}

// gate computes eight values in the order of DequantizeLinear, Mul and QuantizeLinear, so that they round alike.
AVX2 static inline __m256i gate(const uint8_t *x, qconv_range from, const float *gates, float to_scale) {
	__m256i centred = _mm256_sub_epi32(_mm256_cvtepu8_epi32(_mm_loadl_epi64((const void *)x)), _mm256_set1_epi32(from.zero));
	return _mm256_cvtps_epi32(_mm256_cvtepi32_ps(centred) * from.scale * _mm256_loadu_ps(gates) / to_scale);
}

AVX2 void qconv_gate(const uint8_t *x, qconv_range from, const float *gates, int64_t pixels, int64_t channels, qconv_range to, uint8_t *y) {
	for (; pixels > 0; pixels--) {
		for (int64_t i = 0; i < channels; i += 16, x += 16, y += 16) {
			__m256i v = _mm256_packs_epi32(gate(x, from, gates + i, to.scale), gate(x + 8, from, gates + i + 8, to.scale));
			_mm_storeu_si128((void *)y, _mm256_castsi256_si128(to_bytes(v, v, to.zero)));
		}
	}
}
