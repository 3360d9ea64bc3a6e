// The kernel as a custom operator of ONNX Runtime. The binding does not export ONNX Runtime's header, so this file
// declares the parts of the C API that it uses. That API is stable: its tables only ever grow at the end.
#include "conv.h"

#include <dlfcn.h>
#include <stddef.h>

enum { API_VERSION = 16, ORT_FAIL = 1 };
enum { FLOAT = 1, UINT8 = 2, INT8 = 3, INT32 = 6 }; // ONNXTensorElementDataType

typedef struct OrtStatus *status; // nullptr for success

static void *const *api; // struct OrtApi, a table of functions

#define API(index, result, ...) ((result (*)(__VA_ARGS__))api[index])
#define CreateStatus API(0, status, int, const char *)
#define CreateCustomOpDomain API(26, status, const char *, void **)
#define CustomOpDomain_Add API(27, status, void *, const void *)
#define AddCustomOpDomain API(28, status, void *, void *)
#define GetTensorMutableData API(51, status, void *, void **)
#define GetDimensions API(62, status, void *, int64_t *, size_t)
#define GetTensorTypeAndShape API(65, status, void *, void **)
#define KernelContext_GetInput API(90, status, void *, size_t, void **)
#define KernelContext_GetOutput API(91, status, void *, size_t, const int64_t *, size_t, void **)
#define ReleaseStatus API(93, void, status)
#define ReleaseTensorTypeAndShapeInfo API(99, void, void *)
#define KernelInfoGetConstantInput_tensor API(249, status, void *, size_t, int *, void **)

#define TRY(call) do { status failure = (call); if (failure) return failure; } while (0)

// The inputs of QConv are those of QLinearConv. QConvGelu adds the table of its activation, and three inputs from
// which the model's own function computes the same values.
enum { X, X_SCALE, X_ZERO, W, W_SCALE, W_ZERO, Y_SCALE, Y_ZERO, BIAS, TABLE, SIGMOID_SCALE, GELU_SCALE, GELU_ZERO, INPUTS };
static constexpr int conv_types[INPUTS] = {UINT8, FLOAT, UINT8, INT8, FLOAT, INT8, FLOAT, UINT8, INT32, UINT8, FLOAT, FLOAT, UINT8};

// The inputs of QGate start like those of QConv.
enum { GATES = X_ZERO + 1, GATED_SCALE, GATED_ZERO, GATE_INPUTS };
static constexpr int gate_types[GATE_INPUTS] = {UINT8, FLOAT, UINT8, FLOAT, FLOAT, UINT8};

// custom_op is struct OrtCustomOp of API_VERSION, followed by fields of its own.
typedef struct custom_op custom_op;
struct custom_op {
	uint32_t version;
	void *CreateKernel;
	const char *(*GetName)(const custom_op *);
	const char *(*GetExecutionProviderType)(const custom_op *);
	int (*GetInputType)(const custom_op *, size_t);
	size_t (*GetInputTypeCount)(const custom_op *);
	int (*GetOutputType)(const custom_op *, size_t);
	size_t (*GetOutputTypeCount)(const custom_op *);
	void *KernelCompute;
	void (*KernelDestroy)(qconv *);
	int (*GetInputCharacteristic)(const custom_op *, size_t);
	int (*GetOutputCharacteristic)(const custom_op *, size_t);
	int (*GetInputMemoryType)(const custom_op *, size_t);
	void *variadic[4];
	status (*CreateKernelV2)(const custom_op *, const void *, void *, qconv **);
	status (*KernelComputeV2)(qconv *, void *);
	void *later_versions[16];

	const char *name;
	size_t inputs;
	const int *types; // of the inputs
};

static const char *get_name(const custom_op *op) { return op->name; }
static const char *get_provider(const custom_op *) { return nullptr; } // the CPU
static int get_input_type(const custom_op *op, size_t i) { return op->types[i]; }
static size_t count_inputs(const custom_op *op) { return op->inputs; }
static int get_output_type(const custom_op *, size_t) { return UINT8; }
static size_t count_outputs(const custom_op *) { return 1; }
static int get_default(const custom_op *, size_t) { return 0; } // required, and in ordinary memory

static status get_shape(void *tensor, int64_t shape[4]) {
	void *info;
	TRY(GetTensorTypeAndShape(tensor, &info));
	status failure = GetDimensions(info, shape, 4);
	ReleaseTensorTypeAndShapeInfo(info);
	return failure;
}

static status create_conv(const custom_op *op, const void *, void *info, qconv **kernel) {
	void *in[INPUTS] = {};
	int64_t w[4] = {};
	for (size_t i = X_SCALE; i < op->inputs; i++) {
		void *tensor;
		int is_constant;
		TRY(KernelInfoGetConstantInput_tensor(info, i, &is_constant, &tensor));
		if (!is_constant) return CreateStatus(ORT_FAIL, "qconv: a parameter of the convolution is not constant");
		TRY(GetTensorMutableData(tensor, &in[i]));
		if (i == W) TRY(get_shape(tensor, w));
	}
	*kernel = qconv_new(&(qconv_spec){
		.outputs = w[0], .inputs = w[1], .weights = in[W], .weight_scales = in[W_SCALE], .bias = in[BIAS], .table = in[TABLE],
		.input_scale = *(float *)in[X_SCALE], .input_zero = *(uint8_t *)in[X_ZERO],
		.output_scale = *(float *)in[Y_SCALE], .output_zero = *(uint8_t *)in[Y_ZERO],
	});
	return *kernel ? nullptr : CreateStatus(ORT_FAIL, "qconv: cannot pack the weights: they are not supported, or memory is short");
}

static status compute_conv(qconv *kernel, void *context) {
	void *input, *output, *x, *y;
	int64_t shape[4] = {};
	TRY(KernelContext_GetInput(context, X, &input));
	TRY(get_shape(input, shape));
	if (!qconv_shape(kernel, shape)) return CreateStatus(ORT_FAIL, "qconv: the input's shape does not suit the convolution");
	TRY(KernelContext_GetOutput(context, 0, shape, 4, &output));
	TRY(GetTensorMutableData(input, &x));
	TRY(GetTensorMutableData(output, &y));
	qconv_run(kernel, x, shape[0] * shape[1] * shape[2], y);
	return nullptr;
}

// QGate has no state.
static status create_gate(const custom_op *, const void *, void *, qconv **kernel) {
	*kernel = nullptr;
	return nullptr;
}

static void destroy_gate(qconv *) {}

static status compute_gate(qconv *, void *context) {
	void *tensors[GATE_INPUTS], *in[GATE_INPUTS], *output, *y;
	int64_t shape[4] = {}, gates[4] = {};
	for (size_t i = 0; i < GATE_INPUTS; i++) {
		TRY(KernelContext_GetInput(context, i, &tensors[i]));
		TRY(GetTensorMutableData(tensors[i], &in[i]));
	}
	TRY(get_shape(tensors[X], shape));
	TRY(get_shape(tensors[GATES], gates));
	if (gates[0] != 1 || gates[3] != shape[3] || shape[3] % 16 != 0) return CreateStatus(ORT_FAIL, "qconv: the input's shape does not suit the gates");
	TRY(KernelContext_GetOutput(context, 0, shape, 4, &output));
	TRY(GetTensorMutableData(output, &y));
	qconv_range from = {*(float *)in[X_SCALE], *(uint8_t *)in[X_ZERO]}, to = {*(float *)in[GATED_SCALE], *(uint8_t *)in[GATED_ZERO]};
	qconv_gate(in[X], from, in[GATES], shape[0] * shape[1] * shape[2], shape[3], to, y);
	return nullptr;
}

#define OPERATOR(create, compute, destroy, ...) { \
	.version = API_VERSION, .GetName = get_name, .GetExecutionProviderType = get_provider, .GetInputMemoryType = get_default, \
	.GetInputType = get_input_type, .GetInputTypeCount = count_inputs, .GetInputCharacteristic = get_default, \
	.GetOutputType = get_output_type, .GetOutputTypeCount = count_outputs, .GetOutputCharacteristic = get_default, \
	.CreateKernelV2 = create, .KernelComputeV2 = compute, .KernelDestroy = destroy, __VA_ARGS__}

static const custom_op operators[] = {
	OPERATOR(create_conv, compute_conv, qconv_free, .name = "QConv", .inputs = TABLE, .types = conv_types),
	OPERATOR(create_conv, compute_conv, qconv_free, .name = "QConvGelu", .inputs = INPUTS, .types = conv_types),
	OPERATOR(create_gate, compute_gate, destroy_gate, .name = "QGate", .inputs = GATE_INPUTS, .types = gate_types),
};
static void *domain; // lives as long as the process, like the library

// succeeded releases s, and reports whether it stands for success.
static bool succeeded(status s) {
	if (s) ReleaseStatus(s);
	return !s;
}

bool qconv_init(const char *path) {
	void *library = dlopen(path, RTLD_LAZY | RTLD_NOLOAD);
	struct api_base { void *const *(*GetApi)(uint32_t); } *(*get_base)(void) = library ? dlsym(library, "OrtGetApiBase") : nullptr;
	bool ok = get_base && (api = get_base()->GetApi(API_VERSION)) && succeeded(CreateCustomOpDomain("recto", &domain));
	for (size_t i = 0; ok && i < sizeof operators / sizeof *operators; i++) ok = succeeded(CustomOpDomain_Add(domain, &operators[i]));
	return ok;
}

bool qconv_register(void *options) { return domain && succeeded(AddCustomOpDomain(options, domain)); }
