// The kernel, which is independent of ONNX Runtime.
#include <stdint.h>

// qconv_spec describes a 1×1 convolution of 8-bit images with the channels last, as QLinearConv defines it.
typedef struct {
	int outputs, inputs;        // channels: multiples of 16 and of 48
	const int8_t *weights;      // outputs × inputs, from -64 to 64
	const float *weight_scales; // for each output
	const int32_t *bias;        // for each output
	float input_scale, output_scale;
	uint8_t input_zero, output_zero;
	const uint8_t *table; // maps each of the 256 output values, or is nullptr
} qconv_spec;

typedef struct qconv qconv;

// qconv_new copies and packs the weights. It returns nullptr if memory is short or the kernel does not support spec.
qconv *qconv_new(const qconv_spec *spec);
void qconv_free(qconv *c);

// qconv_shape changes the shape of an input to that of its output. It returns false if the input does not suit c.
bool qconv_shape(const qconv *c, int64_t shape[4]);

// qconv_run convolves the pixels of x, whose shape qconv_shape accepts, into y. Several threads may run one c at once.
void qconv_run(const qconv *c, const uint8_t *x, int64_t pixels, uint8_t *y);

// qconv_range maps an 8-bit value v to the number (v - zero) × scale.
typedef struct {
	float scale;
	uint8_t zero;
} qconv_range;

// qconv_gate multiplies each channel of x by its gate, and rounds the products to y. channels is a multiple of 16.
void qconv_gate(const uint8_t *x, qconv_range from, const float *gates, int64_t pixels, int64_t channels, qconv_range to, uint8_t *y);
