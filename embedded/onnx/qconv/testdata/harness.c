// Compares the kernel with scalar code, for make test-kernel. Every buffer has exactly its documented size, so that
// AddressSanitizer reports an access that is off by one byte.
#include "conv.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#define COUNT(array) (sizeof array / sizeof *array)
#define REQUIRE(condition, ...) do { if (!(condition)) { fprintf(stderr, __VA_ARGS__); fputc('\n', stderr); exit(1); } } while (0)

// random_below returns a number from 0 to n-1. The sequence is the same in every run.
static int random_below(int n) {
	static uint64_t state = 1;
	state = state * 6364136223846793005u + 1442695040888963407u;
	return (state >> 33) % n;
}

static void *allocate(size_t size) {
	void *p = malloc(size);
	REQUIRE(p, "out of memory");
	return p;
}

static uint8_t clamp(long v) { return v < 0 ? 0 : v > UINT8_MAX ? UINT8_MAX : v; }

// random_bytes returns n bytes that differ from centre by at most spread.
static uint8_t *random_bytes(size_t n, int centre, int spread) {
	uint8_t *bytes = allocate(n);
	for (size_t i = 0; i < n; i++) bytes[i] = clamp(centre - spread + random_below(2 * spread + 1));
	return bytes;
}

// convolve returns output n for the pixel x.
static uint8_t convolve(const qconv_spec *s, const uint8_t *x, int n) {
	int32_t sum = s->bias[n];
	for (int i = 0; i < s->inputs; i++) sum += (x[i] - s->input_zero) * s->weights[n * s->inputs + i];
	uint8_t y = clamp(lrintf(sum * (s->input_scale * s->weight_scales[n] / s->output_scale)) + s->output_zero);
	return s->table ? s->table[y] : y;
}

// check_conv runs one convolution. A small spread of the inputs takes the 16-bit path, and a large one the 32-bit path.
static void check_conv(int outputs, int inputs, int pixels, int spread, bool has_table) {
	int8_t *weights = allocate(outputs * inputs);
	float *scales = allocate(outputs * sizeof *scales);
	int32_t *bias = allocate(outputs * sizeof *bias);
	uint8_t *table = has_table ? random_bytes(256, 128, 128) : nullptr;
	for (int i = 0; i < outputs * inputs; i++) weights[i] = random_below(129) - 64;
	for (int n = 0; n < outputs; n++) scales[n] = (1 + random_below(100)) / (400.0f * spread), bias[n] = random_below(2001) - 1000;
	qconv_spec s = {
		.outputs = outputs, .inputs = inputs, .weights = weights, .weight_scales = scales, .bias = bias, .table = table,
		.input_scale = 0.5f, .output_scale = 0.75f, .input_zero = random_below(256), .output_zero = random_below(256),
	};
	qconv *c = qconv_new(&s);
	REQUIRE(c && qconv_shape(c, (int64_t[]){1, 1, pixels, inputs}), "%d inputs, %d outputs and %d pixels are refused", inputs, outputs, pixels);
	REQUIRE(!qconv_shape(c, (int64_t[]){1, 1, pixels + 1, inputs}), "a partial tile is accepted");
	REQUIRE(!qconv_shape(c, (int64_t[]){1, 1, pixels, inputs - 1}), "a wrong number of channels is accepted");
	uint8_t *x = random_bytes(pixels * inputs, s.input_zero, spread), *y = allocate(pixels * outputs);
	qconv_run(c, x, pixels, y);
	for (int i = 0; i < pixels * outputs; i++) {
		uint8_t want = convolve(&s, x + i / outputs * inputs, i % outputs);
		REQUIRE(y[i] == want, "%d inputs, %d outputs, %d pixels: value %d is %d, want %d", inputs, outputs, pixels, i, y[i], want);
	}
	qconv_free(c);
	weights[outputs * inputs - 1] = 65;
	REQUIRE(!qconv_new(&s), "a weight that can overflow is accepted");
	free(weights), free(scales), free(bias), free(table), free(x), free(y);
}

static void check_gate(int channels, int pixels) {
	qconv_range from = {0.05f, random_below(256)}, to = {0.03f, random_below(256)};
	uint8_t *x = random_bytes(pixels * channels, 128, 128), *y = allocate(pixels * channels);
	float *gates = allocate(channels * sizeof *gates);
	for (int i = 0; i < channels; i++) gates[i] = random_below(1001) / 1000.0f;
	qconv_gate(x, from, gates, pixels, channels, to, y);
	for (int i = 0; i < pixels * channels; i++) {
		uint8_t want = clamp(lrintf((x[i] - from.zero) * from.scale * gates[i % channels] / to.scale) + to.zero);
		REQUIRE(y[i] == want, "gate of %d channels, %d pixels: value %d is %d, want %d", channels, pixels, i, y[i], want);
	}
	free(x), free(y), free(gates);
}

int main(void) {
	// The sizes include the smallest and the largest depth, and whole and partial spans of tiles.
	const int outputs[] = {16, 48, 96}, inputs[] = {48, 96, 768}, pixels[] = {4, 28, 32, 36, 68}, spreads[] = {8, 120, 255};
	int convolutions = 0, gates = 0;
	for (size_t o = 0; o < COUNT(outputs); o++) {
		for (size_t p = 0; p < COUNT(pixels); p++, gates++) {
			check_gate(outputs[o], pixels[p] - 1);
			for (size_t i = 0; i < COUNT(inputs); i++) {
				for (size_t s = 0; s < 2 * COUNT(spreads); s++, convolutions++) check_conv(outputs[o], inputs[i], pixels[p], spreads[s / 2], s % 2);
			}
		}
	}
	REQUIRE(!qconv_new(&(qconv_spec){.outputs = 16, .inputs = 768 + 48}), "more inputs than the kernel has room for are accepted");
	printf("qconv: %d convolutions and %d gates match the scalar code\n", convolutions, gates);
	return 0;
}
